package network.mycelium.telemetry.core.promql;

import java.util.BitSet;
import network.mycelium.telemetry.core.promql.syntax.Aggregator;
import network.mycelium.telemetry.series.Labels;

/// Folds the rows of one group into a value for each step, without keeping them.
final class Accumulator {
    private final Aggregator operator;
    private final int[] counts;
    /// The sum, the extreme or the mean.
    private final double[] values;
    /// The rounding error of the sum, or the sum of the squared distances from the mean.
    private final double[] extra;
    /// The steps at which the sum for an average overflowed, and is since kept scaled down.
    private final BitSet shrunk = new BitSet(0);

    private boolean derived;

    Accumulator(Aggregator operator, int steps) {
        this.operator = operator;
        counts = new int[steps];
        values = new double[steps];
        extra = new double[steps];
    }

    void add(Row row) {
        derived |= row.derived();
        double[] added = row.values();
        for (int i = 0; i < added.length; i++) {
            if (Row.isPresent(added[i])) {
                add(i, added[i]);
            }
        }
    }

    void add(int step, double value) {
        counts[step]++;
        switch (operator) {
            case SUM -> sum(step, value);
            case AVG -> average(step, value);
            case MIN, MAX -> {
                if (counts[step] == 1 || Statistics.beats(value, values[step], operator == Aggregator.MAX ? 1 : -1)) {
                    values[step] = value;
                }
            }
            case STDDEV, STDVAR -> {
                double distance = value - values[step];
                values[step] += distance / counts[step];
                extra[step] += distance * (value - values[step]);
            }
            default -> values[step] = operator == Aggregator.GROUP ? 1 : counts[step];
        }
    }

    private void sum(int step, double value) {
        extra[step] += Statistics.roundingError(values[step], value);
        values[step] += value;
    }

    private void average(int step, double value) {
        if (Double.isInfinite(values[step] + value) && !shrunk.get(step)) {
            shrunk.set(step);
            values[step] *= Statistics.SHRINK;
            extra[step] *= Statistics.SHRINK;
        }
        sum(step, shrunk.get(step) ? value * Statistics.SHRINK : value);
    }

    Row finish(Labels labels) {
        for (int i = 0; i < values.length; i++) {
            values[i] = counts[i] == 0 ? Row.ABSENT : result(i);
        }
        return new Row(labels, derived, values);
    }

    private double result(int step) {
        return switch (operator) {
            case SUM -> values[step] + extra[step];
            case AVG -> (values[step] + extra[step]) / counts[step] / (shrunk.get(step) ? Statistics.SHRINK : 1);
            case STDVAR -> extra[step] / counts[step];
            case STDDEV -> Math.sqrt(extra[step] / counts[step]);
            default -> values[step];
        };
    }
}
