package network.mycelium.spores.core.raft;

import java.util.TreeMap;
import network.mycelium.spores.core.raft.log.Entry;
import network.mycelium.spores.core.raft.log.Entry.Kind;
import network.mycelium.spores.core.raft.log.Snapshot;
import network.mycelium.spores.core.raft.membership.Configuration;

/// The configurations in a log. A node goes by the latest one, committed or not (thesis, section 4.1), and goes back
/// when
/// its entry is replaced.
final class Memberships {
    private final TreeMap<Long, Configuration> byIndex = new TreeMap<>();

    Memberships(Snapshot snapshot) {
        restore(snapshot);
    }

    Configuration latest() {
        return byIndex.lastEntry().getValue();
    }

    /// Index of the entry that holds the latest one.
    long latestIndex() {
        return byIndex.lastKey();
    }

    /// The configuration as of an entry.
    Configuration at(long index) {
        return byIndex.floorEntry(index).getValue();
    }

    /// An entry came into the log, and all from its index on went.
    void put(Entry entry) {
        byIndex.tailMap(entry.index(), true).clear();
        if (entry.kind() == Kind.CONFIGURATION) {
            byIndex.put(entry.index(), Configuration.decode(entry.data()));
        }
    }

    /// The log begins after a snapshot.
    ///
    /// @param kept the last entry that the log still has
    void restore(Snapshot snapshot, long kept) {
        byIndex.tailMap(kept, false).clear();
        byIndex.headMap(snapshot.index(), true).clear();
        byIndex.put(snapshot.index(), snapshot.configuration());
    }

    private void restore(Snapshot snapshot) {
        byIndex.put(snapshot.index(), snapshot.configuration());
    }
}
