package network.mycelium.mycorrhiza.core.forecast;

/// The level, cycle and growth of the first hours of a series: a classical multiplicative decomposition.
final class DemandModel {
    static final int DAY = 24;
    static final int WEEK = 168;
    private static final int MAX_WEEKS = 8;
    private static final int MAX_DAYS = 7;

    private final double[] hourly;
    private final int known;
    private final int season;
    private final int first;
    private final double level;
    private final double slope;

    /// @param known how many hours of the series the model may read; at least two days
    DemandModel(double[] hourly, int known) {
        this.hourly = hourly;
        this.known = known;
        season = known >= 2 * WEEK ? WEEK : DAY;
        int seasons = Math.min(known / season, season == WEEK ? MAX_WEEKS : MAX_DAYS);
        first = known - seasons * season;
        double sum = 0;
        double covariance = 0;
        double variance = 0;
        for (int i = 0; i < seasons; i++) {
            double mean = mean(first + i * season);
            double offset = (i - (seasons - 1) / 2.0) * season;
            sum += mean;
            covariance += offset * mean;
            variance += offset * offset;
        }
        // With less than two weeks, a weekend cannot be told from a decline.
        slope = season == WEEK ? covariance / variance : 0;
        // A line that falls below zero would hide the demand that still exists.
        double fitted = sum / seasons + slope * (known - 1 - first) / 2;
        level = fitted > 0 ? fitted : mean(known - season);
    }

    private double mean(int from) {
        double sum = 0;
        for (int hour = from; hour < from + season; hour++) {
            sum += hourly[hour];
        }
        return sum / season;
    }

    int season() {
        return season;
    }

    /// The demand of the last known hour, without its cycle.
    double level() {
        return level;
    }

    double weeklyRate() {
        return level == 0 ? 0 : slope * WEEK / level;
    }

    /// The ratio of demand to trend, summed over the earlier hours at the same point of the cycle.
    double cycle(int ahead) {
        double demand = 0;
        double trend = 0;
        for (int hour = sameHour(ahead); hour >= first; hour -= season) {
            demand += hourly[hour];
            trend += Math.max(0, level + slope * (hour - known + 1));
        }
        return trend == 0 ? 1 : demand / trend;
    }

    double formula(int ahead) {
        return level * cycle(ahead) * Math.max(0, 1 + weeklyRate() * ahead / WEEK);
    }

    double seasonalNaive(int ahead) {
        return hourly[sameHour(ahead)];
    }

    double lastValue() {
        return hourly[known - 1];
    }

    /// The latest known hour at the same point of the cycle.
    private int sameHour(int ahead) {
        return known - season + (ahead - 1) % season;
    }
}
