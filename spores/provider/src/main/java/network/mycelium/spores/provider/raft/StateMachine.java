package network.mycelium.spores.provider.raft;

import network.mycelium.spores.core.raft.log.Entry;
import network.mycelium.spores.core.raft.log.Snapshot;
import network.mycelium.spores.core.store.Result;
import network.mycelium.spores.core.store.Store;
import network.mycelium.spores.core.store.StoreCodec;

/// The store as a group's entries make it. One thread at a time.
public final class StateMachine {
    private Store store;
    private long applied;

    /// @throws IllegalArgumentException if the snapshot holds no store
    public StateMachine(Snapshot snapshot) {
        restore(snapshot);
    }

    void restore(Snapshot snapshot) {
        applied = snapshot.index();
        store = snapshot.data().length == 0
                ? new Store(Store.Limits.DEFAULT)
                : StoreCodec.decodeStore(snapshot.data(), Store.Limits.DEFAULT);
    }

    /// Applies the next entry. A command that makes no sense is refused, by each node alike.
    ///
    /// @return null if the entry is no command
    public Result apply(Entry entry) {
        applied = entry.index();
        if (entry.kind() != Entry.Kind.COMMAND) {
            return null;
        }
        try {
            return store.apply(StoreCodec.decodeCommand(entry.data()));
        } catch (IllegalArgumentException e) {
            return new Result.Refused(Result.Reason.INVALID, e.getMessage());
        }
    }

    public Store store() {
        return store;
    }

    /// Index of the last entry that is in it.
    long applied() {
        return applied;
    }
}
