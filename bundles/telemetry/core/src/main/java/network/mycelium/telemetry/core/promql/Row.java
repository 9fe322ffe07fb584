package network.mycelium.telemetry.core.promql;

import java.util.BitSet;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.QueryException;
import network.mycelium.telemetry.series.QueryException.Kind;
import network.mycelium.telemetry.series.Sample;

/// The values of one series at all steps of a grid. The receiver of a row owns its array and may change it.
///
/// Two rows of one expression may have the same labels, and are then parts of one series.
///
/// @param derived whether the result omits the metric's name. The name stays until then, to keep series apart.
@SuppressWarnings("ArrayRecordComponent") // Rows are never compared.
record Row(Labels labels, boolean derived, double[] values) {
    /// Marks a step without a value. Arithmetic never produces this NaN.
    static final double ABSENT = Sample.STALE;

    static boolean isPresent(double value) {
        return !Sample.isStale(value);
    }

    /// This row without its metric's name in the result.
    Row derive() {
        return new Row(labels, true, values);
    }

    Labels resultLabels() {
        return derived ? labels.without(Labels.NAME) : labels;
    }

    /// Sets the bits of the steps that have a value.
    void mark(BitSet steps) {
        for (int i = 0; i < values.length; i++) {
            if (isPresent(values[i])) {
                steps.set(i);
            }
        }
    }

    /// Copies the values of another part of the same series.
    Row merge(Row other) {
        for (int i = 0; i < values.length; i++) {
            if (isPresent(other.values[i])) {
                if (isPresent(values[i])) {
                    throw duplicate(labels);
                }
                values[i] = other.values[i];
            }
        }
        return this;
    }

    static QueryException duplicate(Labels labels) {
        return new QueryException(
                Kind.EXECUTION,
                "Several series end up with the same labels %s. Keep a label that tells them apart, or aggregate them."
                        .formatted(labels));
    }
}
