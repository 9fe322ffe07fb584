package network.mycelium.spores.core.raft.log;

import java.util.zip.CRC32C;
import network.mycelium.spores.core.raft.membership.Configuration;

/// The application's state after an entry, in place of all entries up to it.
///
/// @param index of that entry; 0 before the first one
/// @param term of that entry
/// @param configuration as of that entry, never a later one
/// @param data of the application; must not be changed
public record Snapshot(long index, long term, Configuration configuration, byte[] data) implements JournalRecord {
    /// Where a group begins, or a node that joins one and knows nobody yet.
    public static Snapshot first(Configuration configuration) {
        return new Snapshot(0, 0, configuration, new byte[0]);
    }

    /// The CRC-32C of the data.
    public long checksum() {
        var crc = new CRC32C();
        crc.update(data);
        return crc.getValue();
    }
}
