package network.mycelium.mycorrhiza.core.forecast;

import java.util.Arrays;

/// Turns intervals of demand for one resource into the mean demand of each hour. Not thread-safe.
public final class DemandHistory {
    /// The longest history that a forecast reads: eight weeks to fit, and one more to measure its error.
    public static final int MAX_HOURS = 9 * DemandModel.WEEK;

    private static final long HOUR_MILLIS = 3_600_000;

    private final long startMillis;
    private final long endMillis;
    private final double[] hours;

    /// The history has the whole hours that end at `nowMillis`, and at most [#MAX_HOURS] of them.
    ///
    /// @param sinceMillis when recording began; an hour without demand after it counts as zero
    public DemandHistory(long sinceMillis, long nowMillis) {
        hours = new double[Math.clamp((nowMillis - sinceMillis) / HOUR_MILLIS, 0, MAX_HOURS)];
        endMillis = nowMillis;
        startMillis = nowMillis - hours.length * HOUR_MILLIS;
    }

    /// Adds an amount that was in demand during an interval. The part outside the history is left out.
    ///
    /// @throws IllegalArgumentException if the amount is negative or not finite
    public DemandHistory add(long fromMillis, long untilMillis, double amount) {
        DemandForecaster.requireAmount(amount);
        long until = Math.min(untilMillis, endMillis);
        for (long at = Math.max(fromMillis, startMillis); at < until; ) {
            int hour = (int) ((at - startMillis) / HOUR_MILLIS);
            long next = Math.min(until, startMillis + (hour + 1) * HOUR_MILLIS);
            hours[hour] += amount * (next - at) / HOUR_MILLIS;
            at = next;
        }
        return this;
    }

    /// The mean demand of each hour, oldest first.
    public double[] hourly() {
        return Arrays.copyOf(hours, hours.length);
    }
}
