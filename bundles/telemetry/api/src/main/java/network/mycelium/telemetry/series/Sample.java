package network.mycelium.telemetry.series;

/// One value of a series.
public record Sample(Labels labels, long time, double value) {
    private static final long STALE_BITS = 0x7ff0000000000002L;

    /// Prometheus's stale marker: a special NaN that ends a series until its next sample.
    public static final double STALE = Double.longBitsToDouble(STALE_BITS);

    /// Whether a value is [#STALE], and not an ordinary NaN.
    public static boolean isStale(double value) {
        return Double.doubleToRawLongBits(value) == STALE_BITS;
    }
}
