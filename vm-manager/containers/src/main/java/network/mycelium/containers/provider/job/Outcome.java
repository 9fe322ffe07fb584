package network.mycelium.containers.provider.job;

/// The state of an attempt on its own node.
sealed interface Outcome {
    /// Its container is starting or running.
    record Pending() implements Outcome {}

    /// Its program exited, or the runtime could not execute it.
    ///
    /// @param code -1 if there is none
    record Exited(int code, String reason) implements Outcome {}

    /// The node could not create its container, so it does not count.
    ///
    /// @param unfit whether another node may do better
    record NotStarted(String reason, boolean unfit) implements Outcome {}

    /// The node stopped it, or did not observe its exit.
    record Lost(String reason) implements Outcome {}
}
