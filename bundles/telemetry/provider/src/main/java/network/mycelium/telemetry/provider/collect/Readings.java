package network.mycelium.telemetry.provider.collect;

/// Receives the values of the host.
@FunctionalInterface
interface Readings {
    /// @param series a name with its labels, as in Prometheus's text format
    /// @param value NaN if the host does not have it
    void put(String series, double value);
}
