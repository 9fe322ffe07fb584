package network.mycelium.spores.core.raft.log;

import java.util.List;
import network.mycelium.spores.core.raft.log.JournalRecord.Ballot;

/// What a node knows when it starts.
///
/// @param ballot the newest one
/// @param entries those after the snapshot, without a gap
public record DurableState(Ballot ballot, Snapshot snapshot, List<Entry> entries) {
    /// Reads a journal again, by the rules that its writer followed: an entry replaces those from its index on only if
    /// its term is another one, and a snapshot keeps what follows it only if it fits.
    ///
    /// @param first where a node without any record begins
    /// @param journal all records since the last one that was discarded, in their order
    public static DurableState replay(Snapshot first, Iterable<JournalRecord> journal) {
        var ballot = new Ballot(0, "");
        Snapshot snapshot = first;
        var log = new EntryLog(first);
        for (JournalRecord record : journal) {
            switch (record) {
                case Ballot b -> ballot = b;
                case Snapshot s -> {
                    snapshot = s;
                    log.restore(s);
                }
                case Entry entry -> log.put(entry);
            }
        }
        return new DurableState(ballot, snapshot, log.from(log.first(), Integer.MAX_VALUE));
    }
}
