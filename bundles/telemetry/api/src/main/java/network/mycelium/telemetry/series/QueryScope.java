package network.mycelium.telemetry.series;

/// Whose series a query reads.
public enum QueryScope {
    /// This node's own series. The query uses no network.
    NODE,
    /// The series of all members. A replica answers for a member that is down.
    NETWORK
}
