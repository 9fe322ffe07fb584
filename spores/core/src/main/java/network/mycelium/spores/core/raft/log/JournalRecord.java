package network.mycelium.spores.core.raft.log;

/// What a node writes to its disk. The records in their order are its state: [DurableState#replay].
public sealed interface JournalRecord permits Entry, Snapshot, JournalRecord.Ballot {
    /// The node's term, and whom it voted for in it.
    ///
    /// @param vote empty if for nobody
    record Ballot(long term, String vote) implements JournalRecord {}
}
