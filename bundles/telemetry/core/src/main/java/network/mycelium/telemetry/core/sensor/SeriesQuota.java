package network.mycelium.telemetry.core.sensor;

/// Limits the series of a node's sensors, so that a flood of topics or keys leaves the store room for other metrics.
/// Thread-safe.
public final class SeriesQuota {
    static final int PER_SENSOR = 2000;
    static final int PER_NODE = 5000;

    private int used;

    /// @param own the series that the sensor has already
    /// @throws IllegalArgumentException if the new ones would exceed a limit
    synchronized void take(int own, int more) {
        if (own + more > PER_SENSOR) {
            throw new IllegalArgumentException("the sensor has reached its limit of %d series".formatted(PER_SENSOR));
        }
        if (used + more > PER_NODE) {
            throw new IllegalArgumentException(
                    "the sensors of this node have reached their limit of %d series".formatted(PER_NODE));
        }
        used += more;
    }

    /// Counts restored series, or releases some.
    synchronized void adjust(int change) {
        used += change;
    }
}
