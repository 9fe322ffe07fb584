package network.mycelium.telemetry.stream;

/// Decides a stream's share of the connection to a member that reads several streams. In ascending order.
public enum Priority {
    /// For bulk data.
    LOW,
    /// The default.
    NORMAL,
    /// Gets four times the share of [#NORMAL].
    HIGH,
    /// Gets four times the share of [#HIGH].
    CRITICAL
}
