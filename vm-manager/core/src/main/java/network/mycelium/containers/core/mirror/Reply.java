package network.mycelium.containers.core.mirror;

/// What a copy sends to its writer.
public sealed interface Reply {
    /// The oldest unanswered request succeeded.
    record Done() implements Reply {}

    /// Answers [Request.ListStamps].
    record Stamps(long[] values) implements Reply {}

    /// Answers a [Request.Check] whose hash is not that of the extent.
    record Differs() implements Reply {}

    /// Answers no request: the copy is still receiving or syncing.
    record Busy() implements Reply {}

    /// The copy has a newer token. The connection ends.
    record Rejected() implements Reply {}

    /// The connection ends, for this reason.
    record Failed(String reason) implements Reply {}
}
