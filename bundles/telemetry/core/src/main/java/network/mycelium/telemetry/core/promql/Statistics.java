package network.mycelium.telemetry.core.promql;

import java.util.Arrays;

/// Arithmetic that aggregations over series and over time share.
final class Statistics {
    /// Values scaled by this power of two have a sum that cannot overflow.
    static final double SHRINK = 0x1p-64;

    private Statistics() {}

    /// A sum with Neumaier's compensation of rounding errors.
    static final class Sum {
        private double sum;
        private double error;

        void add(double value) {
            error += roundingError(sum, value);
            sum += value;
        }

        double value() {
            return sum + error;
        }
    }

    /// What the addition of two values loses.
    static double roundingError(double a, double b) {
        double sum = a + b;
        if (!Double.isFinite(sum)) {
            return 0;
        }
        return Math.abs(a) >= Math.abs(b) ? (a - sum) + b : (b - sum) + a;
    }

    /// Whether a value is greater than another, or with a negative sign less. Any number beats NaN.
    static boolean beats(double value, double other, int sign) {
        return sign * value > sign * other || (Double.isNaN(other) && !Double.isNaN(value));
    }

    /// Interpolates a quantile of the first `size` values, and reorders them. NaN counts as the least value.
    static double quantile(double q, double[] values, int size) {
        if (!(q >= 0 && q <= 1)) {
            return outOfRange(q);
        }
        Arrays.sort(values, 0, size);
        int numbers = size;
        while (numbers > 0 && Double.isNaN(values[numbers - 1])) {
            numbers--;
        }
        double rank = q * (size - 1);
        int lower = (int) rank;
        double weight = rank - lower;
        // The sort puts NaN last, so the ranks start there and wrap around.
        return values[(numbers + lower) % size] * (1 - weight)
                + values[(numbers + Math.min(lower + 1, size - 1)) % size] * weight;
    }

    /// The result for a quantile that is not between 0 and 1.
    static double outOfRange(double q) {
        return q * Double.POSITIVE_INFINITY;
    }
}
