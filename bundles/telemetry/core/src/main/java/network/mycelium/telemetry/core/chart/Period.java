package network.mycelium.telemetry.core.chart;

import java.util.List;
import java.util.stream.LongStream;
import network.mycelium.telemetry.series.Series;

/// The time axis of a chart, in milliseconds since 1970.
///
/// @param step the distance between the points of a series; 0 if they are irregular
public record Period(long start, long end, long step) {
    static final long SECOND = 1000;
    static final long MINUTE = 60 * SECOND;
    static final long HOUR = 60 * MINUTE;
    static final long DAY = 24 * HOUR;

    private static final int MOST_POINTS = 300;
    private static final long[] ROUND_SECONDS = {
        1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 10_800, 21_600, 43_200, 86_400
    };

    /// The points between two times. The last one is at `end`, so that it shows the latest sample.
    public static Period between(long earliest, long end, long step) {
        return new Period(end - (end - earliest) / step * step, end, step);
    }

    /// From the first sample of some series to their last.
    public static Period around(List<Series> all) {
        var times = all.stream()
                .filter(series -> series.size() > 0)
                .flatMapToLong(series -> LongStream.of(series.time(0), series.time(series.size() - 1)))
                .summaryStatistics();
        return times.getCount() == 0 ? new Period(0, 0, 0) : new Period(times.getMin(), times.getMax(), 0);
    }

    /// A round step that divides a length into at most 300 parts.
    public static long defaultStep(long length) {
        return roundStep(length, MOST_POINTS);
    }

    static long roundStep(long length, int mostParts) {
        long least = Math.ceilDiv(length, mostParts);
        return LongStream.of(ROUND_SECONDS)
                .map(seconds -> seconds * SECOND)
                .filter(step -> step >= least)
                .findFirst()
                .orElse(Math.ceilDiv(least, DAY) * DAY);
    }

    /// A length in the largest unit that divides it, such as `6 hours` or `90 seconds`.
    public static String inWords(long length) {
        long[] units = {DAY, HOUR, MINUTE, SECOND};
        String[] names = {"day", "hour", "minute", "second"};
        long rounded = Math.round(length / (double) SECOND) * SECOND;
        int unit = 0;
        while (unit < units.length - 1 && (rounded == 0 || rounded % units[unit] != 0)) {
            unit++;
        }
        long count = rounded / units[unit];
        return count + " " + names[unit] + (count == 1 ? "" : "s");
    }

    public long length() {
        return end - start;
    }
}
