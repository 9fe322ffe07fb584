package network.mycelium.spores.provider.raft;

import java.util.List;
import network.mycelium.spores.core.raft.log.JournalRecord;
import network.mycelium.spores.core.raft.message.JournalCodec;
import network.mycelium.storage.Log;

/// Reads Raft journals.
public final class Journals {
    private Journals() {}

    /// Reads a whole journal.
    ///
    /// @throws network.mycelium.storage.StorageException if it is damaged; this node must not participate then
    public static List<JournalRecord> records(Log log) {
        return JournalCodec.decode(log.records().toList());
    }
}
