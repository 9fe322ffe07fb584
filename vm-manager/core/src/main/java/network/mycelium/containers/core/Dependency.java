package network.mycelium.containers.core;

/// A deployment that must reach a condition before a replica of another one starts.
///
/// @param instance as [Deployment#instance()]
public record Dependency(String instance, Condition condition) {
    public enum Condition {
        /// One of its replicas has started.
        STARTED,
        /// All its replicas are ready.
        HEALTHY,
        /// It is a job, and its last run succeeded.
        COMPLETED
    }
}
