package network.mycelium.mycorrhiza.core.forecast;

import java.util.Random;

/// Synthetic demand: a daily wave, quiet weekends, 5 % growth per week and 8 % noise.
public final class SeasonalDemand {
    private SeasonalDemand() {}

    public static double[] hourly(int hours, long seed) {
        Random random = new Random(seed);
        double[] demand = new double[hours];
        for (int hour = 0; hour < hours; hour++) {
            double daily = 1 + 0.5 * Math.sin(2 * Math.PI * hour / 24);
            double weekly = hour % 168 >= 120 ? 0.6 : 1;
            demand[hour] = 40 * daily * weekly * (1 + 0.05 * hour / 168) * (1 + 0.08 * random.nextGaussian());
        }
        return demand;
    }
}
