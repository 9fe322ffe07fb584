package network.mycelium.spores.core.raft.log;

/// What a node writes to its disk. The records in their order are its state: [DurableState#replay].
public sealed interface JournalRecord permits Entry, Snapshot, JournalRecord.Ballot {
    /// The node's term, and whom it voted for in it.
    ///
    /// @param vote empty if for nobody
    /// @param commit an entry that was committed when this was written; 0 from a version that does not record it
    record Ballot(long term, String vote, long commit) implements JournalRecord {
        public Ballot(long term, String vote) {
            this(term, vote, 0);
        }
    }
}
