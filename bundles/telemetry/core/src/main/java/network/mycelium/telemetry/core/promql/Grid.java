package network.mycelium.telemetry.core.promql;

import java.util.Arrays;

/// The times at which an expression is evaluated.
record Grid(long start, long step, int size) {
    long time(int index) {
        return start + index * step;
    }

    long end() {
        return time(size - 1);
    }

    double[] filled(double value) {
        double[] values = new double[size];
        Arrays.fill(values, value);
        return values;
    }

    /// The times in seconds.
    double[] seconds() {
        double[] values = new double[size];
        Arrays.setAll(values, index -> time(index) / 1000.0);
        return values;
    }
}
