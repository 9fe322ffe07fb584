package network.mycelium.telemetry.core.promql;

import java.util.Arrays;
import network.mycelium.telemetry.core.promql.syntax.Expr;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.Series;

/// Slides over the samples of one series. It covers the indexes from `from` up to, but without, `to`.
///
/// One window serves all series of a range vector in turn, so that its arrays are allocated once.
final class Window {
    long[] times = new long[0];
    double[] values = new double[0];
    int from;
    int to;
    /// The window's last millisecond. The time `end - range` is outside it.
    long end;

    final long range;
    Labels labels = Labels.EMPTY;
    boolean derived;

    private final Query query;
    private final Expr.Shift shift;
    private int size;
    /// No value from `from + 1` up to this index, exclusive, is less than its predecessor.
    private int risesUntil;

    Window(Query query, Expr.Ranged ranged) {
        this.query = query;
        this.range = ranged.range();
        this.shift = ranged.shift();
    }

    /// Starts another series.
    void reset(Labels labels, boolean derived, int capacity) {
        this.labels = labels;
        this.derived = derived;
        if (times.length < capacity) {
            times = new long[capacity];
            values = new double[capacity];
        }
        size = 0;
        from = 0;
        to = 0;
        risesUntil = 0;
    }

    /// Appends a sample, unless it is a stale marker.
    void add(long time, double value) {
        if (Row.isPresent(value)) {
            times[size] = time;
            values[size++] = value;
        }
    }

    /// Moves forward to the samples for an evaluation time.
    void moveTo(long time) {
        end = query.shifted(shift, time);
        while (to < size && times[to] <= end) {
            to++;
        }
        while (from < to && times[from] <= end - range) {
            from++;
        }
    }

    int count() {
        return to - from;
    }

    /// The growth of a counter, which starts from zero whenever it falls. Only a window with a reset is scanned.
    double increase() {
        risesUntil = Math.max(risesUntil, from + 1);
        while (risesUntil < to && !(values[risesUntil] < values[risesUntil - 1])) {
            risesUntil++;
        }
        double increase = values[to - 1] - values[from];
        for (int i = risesUntil; i < to; i++) {
            if (values[i] < values[i - 1]) {
                increase += values[i - 1];
            }
        }
        return increase;
    }

    double[] copyValues() {
        return Arrays.copyOfRange(values, from, to);
    }

    Series toSeries() {
        Labels result = derived ? labels.without(Labels.NAME) : labels;
        return new Series(result, Arrays.copyOfRange(times, from, to), copyValues(), count());
    }
}
