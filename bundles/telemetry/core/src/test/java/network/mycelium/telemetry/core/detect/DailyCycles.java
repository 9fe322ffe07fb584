package network.mycelium.telemetry.core.detect;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import network.mycelium.telemetry.series.Series;

/// Forecasts one day from each midnight of a series, with only the values before it, as `metrics forecast` does.
///
/// @param ratio the mean absolute error, divided by that of repeating the previous day
/// @param coverage the share of the true values that lie within the interval
record DailyCycles(String name, double ratio, double coverage) {
    private static final long DAY = 86_400_000;
    /// The step of the command for two weeks of history.
    private static final long STEP = 900_000;
    private static final int FIRST_DAY = 5;
    private static final int HISTORY_DAYS = 14;

    /// The files with a daily cycle: their hourly means correlate by at least 0.5 with those a day earlier, and by at
    /// least 0.2 more than with those half a day earlier. A file that repeats exactly has no error to compare with.
    static List<DailyCycles> of(List<Nab.Case> cases) {
        return cases.stream()
                .filter(one -> hasCycle(one.series()))
                .map(one -> measure(one.name(), one.series()))
                .filter(result -> Double.isFinite(result.ratio))
                .toList();
    }

    static double meanRatio(List<DailyCycles> all) {
        return all.stream().mapToDouble(DailyCycles::ratio).average().orElseThrow();
    }

    static double meanCoverage(List<DailyCycles> all) {
        return all.stream().mapToDouble(DailyCycles::coverage).average().orElseThrow();
    }

    private static boolean hasCycle(Series series) {
        double[] minutes = sample(series, 60_000);
        double[] hours = IntStream.range(0, minutes.length / 60)
                .mapToDouble(hour ->
                        Arrays.stream(minutes, 60 * hour, 60 * hour + 60).sum())
                .toArray();
        return hours.length > 24 * (FIRST_DAY + 1)
                && correlation(hours, 24) >= Math.max(0.5, correlation(hours, 12) + 0.2);
    }

    private static double correlation(double[] values, int lag) {
        double mean = Arrays.stream(values).average().orElseThrow();
        return IntStream.range(lag, values.length)
                        .mapToDouble(i -> (values[i] - mean) * (values[i - lag] - mean))
                        .sum()
                / Arrays.stream(values)
                        .map(value -> (value - mean) * (value - mean))
                        .sum();
    }

    /// The latest value at each step, as in a range query.
    private static double[] sample(Series series, long step) {
        double[] values = new double[(int) ((series.time(series.size() - 1) - series.time(0)) / step) + 1];
        for (int i = 0, row = 0; i < values.length; i++) {
            while (row + 1 < series.size() && series.time(row + 1) <= series.time(0) + i * step) {
                row++;
            }
            values[i] = series.value(row);
        }
        return values;
    }

    private static DailyCycles measure(String name, Series series) {
        int day = (int) (DAY / STEP);
        double[] values = sample(series, STEP);
        double ours = 0;
        double naive = 0;
        int within = 0;
        int count = 0;
        for (int origin = FIRST_DAY * day; origin + day <= values.length; origin += day) {
            double[] history = Arrays.copyOfRange(values, Math.max(0, origin - HISTORY_DAYS * day), origin);
            List<Forecast.Point> points = Forecast.of(history, day, day).points();
            for (int step = 0; step < day; step++, count++) {
                double actual = values[origin + step];
                Forecast.Point point = points.get(step);
                ours += Math.abs(point.value() - actual);
                naive += Math.abs(values[origin + step - day] - actual);
                within += point.low() <= actual && actual <= point.high() ? 1 : 0;
            }
        }
        return new DailyCycles(name, naive == 0 ? Double.NaN : ours / naive, (double) within / count);
    }
}
