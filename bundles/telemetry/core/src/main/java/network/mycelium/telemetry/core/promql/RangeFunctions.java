package network.mycelium.telemetry.core.promql;

import static java.util.Map.entry;

import java.util.Map;
import java.util.function.ToDoubleFunction;

/// The functions of a range vector. Each takes a window with at least one sample, and may return [Row#ABSENT].
final class RangeFunctions {
    /// Those without another parameter.
    static final Map<String, ToDoubleFunction<Window>> PLAIN = Map.ofEntries(
            entry("rate", window -> extrapolate(window, true, window.range / 1000.0)),
            entry("increase", window -> extrapolate(window, true, 1)),
            entry("delta", window -> extrapolate(window, false, 1)),
            entry("irate", RangeFunctions::irate),
            entry("idelta", w -> w.count() < 2 ? Row.ABSENT : w.values[w.to - 1] - w.values[w.to - 2]),
            entry("deriv", w -> w.count() < 2 ? Row.ABSENT : fit(w, w.times[w.from]).slope),
            entry("changes", RangeFunctions::changes),
            entry("resets", RangeFunctions::resets),
            entry("sum_over_time", window -> sum(window, 1)),
            entry("avg_over_time", RangeFunctions::average),
            entry("min_over_time", window -> extreme(window, -1)),
            entry("max_over_time", window -> extreme(window, 1)),
            entry("stdvar_over_time", RangeFunctions::variance),
            entry("stddev_over_time", window -> Math.sqrt(variance(window))),
            entry("count_over_time", Window::count),
            entry("present_over_time", _ -> 1),
            entry("first_over_time", window -> window.values[window.from]),
            entry("last_over_time", window -> window.values[window.to - 1]));

    private record Line(double slope, double intercept) {}

    private RangeFunctions() {}

    /// Extends the change between the first and the last sample to the edges of the window. If the series seems to
    /// start or end within the window, it extends by half an interval only. A counter never extends below zero.
    private static double extrapolate(Window window, boolean counter, double divisor) {
        if (window.count() < 2) {
            return Row.ABSENT;
        }
        double first = window.values[window.from];
        double change = counter ? window.increase() : window.values[window.to - 1] - first;
        double sampled = (window.times[window.to - 1] - window.times[window.from]) / 1000.0;
        double interval = sampled / (window.count() - 1);
        double before = gap(window.times[window.from] - (window.end - window.range), interval);
        double after = gap(window.end - window.times[window.to - 1], interval);
        if (counter && change > 0 && first >= 0) {
            double sinceZero = sampled * (first / change);
            before = sinceZero < before ? sinceZero : before;
        }
        return change * ((sampled + before + after) / sampled / divisor);
    }

    private static double gap(long millis, double interval) {
        double seconds = millis / 1000.0;
        return seconds >= interval * 1.1 ? interval / 2 : seconds;
    }

    private static double irate(Window window) {
        if (window.count() < 2) {
            return Row.ABSENT;
        }
        double last = window.values[window.to - 1];
        double previous = window.values[window.to - 2];
        double seconds = (window.times[window.to - 1] - window.times[window.to - 2]) / 1000.0;
        return (last < previous ? last : last - previous) / seconds;
    }

    private static double changes(Window window) {
        int changes = 0;
        for (int i = window.from + 1; i < window.to; i++) {
            double value = window.values[i];
            double previous = window.values[i - 1];
            changes += value == previous || (Double.isNaN(value) && Double.isNaN(previous)) ? 0 : 1;
        }
        return changes;
    }

    private static double resets(Window window) {
        int resets = 0;
        for (int i = window.from + 1; i < window.to; i++) {
            resets += window.values[i] < window.values[i - 1] ? 1 : 0;
        }
        return resets;
    }

    private static double sum(Window window, double scale) {
        var sum = new Statistics.Sum();
        for (int i = window.from; i < window.to; i++) {
            sum.add(window.values[i] * scale);
        }
        return sum.value();
    }

    private static double average(Window window) {
        double sum = sum(window, 1);
        return Double.isFinite(sum)
                ? sum / window.count()
                : sum(window, Statistics.SHRINK) / window.count() / Statistics.SHRINK;
    }

    private static double extreme(Window window, int sign) {
        double best = Double.NaN;
        for (int i = window.from; i < window.to; i++) {
            if (Statistics.beats(window.values[i], best, sign)) {
                best = window.values[i];
            }
        }
        return best;
    }

    /// Welford's method.
    private static double variance(Window window) {
        var mean = new Statistics.Sum();
        var squares = new Statistics.Sum();
        for (int i = window.from; i < window.to; i++) {
            double distance = window.values[i] - mean.value();
            mean.add(distance / (i - window.from + 1));
            squares.add(distance * (window.values[i] - mean.value()));
        }
        return squares.value() / window.count();
    }

    /// The value that a straight line through the samples has some seconds after `time`.
    static double predict(Window window, long time, double seconds) {
        if (window.count() < 2) {
            return Row.ABSENT;
        }
        Line line = fit(window, time);
        return line.slope * seconds + line.intercept;
    }

    /// The least-squares line, in seconds since `origin`.
    private static Line fit(Window window, long origin) {
        var sumX = new Statistics.Sum();
        var sumY = new Statistics.Sum();
        var sumXy = new Statistics.Sum();
        var sumXx = new Statistics.Sum();
        double first = window.values[window.from];
        boolean constant = Double.isFinite(first);
        for (int i = window.from; i < window.to; i++) {
            double x = (window.times[i] - origin) / 1000.0;
            double y = window.values[i];
            constant &= y == first;
            sumX.add(x);
            sumY.add(y);
            sumXy.add(x * y);
            sumXx.add(x * x);
        }
        if (constant) {
            return new Line(0, first);
        }
        int n = window.count();
        double x = sumX.value();
        double slope = (sumXy.value() - x * sumY.value() / n) / (sumXx.value() - x * x / n);
        return new Line(slope, sumY.value() / n - slope * x / n);
    }
}
