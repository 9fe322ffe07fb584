package network.mycelium.capsules.runner;

/// What the owner of a node shares with other members.
///
/// @param milliCpus thousandths of a CPU
public record SharedCapacity(long milliCpus, long memoryBytes) {
    /// The owner shares nothing, or has paused.
    public static final SharedCapacity NONE = new SharedCapacity(0, 0);
}
