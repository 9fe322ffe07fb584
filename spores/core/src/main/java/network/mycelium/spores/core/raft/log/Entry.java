package network.mycelium.spores.core.raft.log;

/// A line of the log: the same on every node once it is committed.
///
/// @param index from 1, without a gap
/// @param term of the leader that made it
/// @param data a command of the application, or a configuration; must not be changed
public record Entry(long index, long term, Kind kind, byte[] data) implements JournalRecord {
    /// Bytes that an entry takes beside its data, about.
    static final int OVERHEAD = 32;

    /// What an entry is for.
    public enum Kind {
        /// For the application.
        COMMAND,
        /// Who belongs to the group from here on.
        CONFIGURATION,
        /// The first of a leader: what came before it is committed with it.
        LEADER
    }

    /// The approximate bytes that the entry takes in memory.
    public int size() {
        return OVERHEAD + data.length;
    }
}
