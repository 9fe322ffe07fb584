package network.mycelium.spores.provider.raft;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.function.Consumer;
import network.mycelium.spores.core.raft.Raft;
import network.mycelium.spores.core.store.Store;
import network.mycelium.spores.core.store.StoreCodec;

/// Puts the store in place of the log whenever the log has grown by so much. The store is written down on a thread
/// of its own, for heartbeats do not wait that long.
///
/// Threading: of the group's thread.
final class Compaction {
    private static final Logger LOG = System.getLogger(Compaction.class.getName());

    private final String name;
    private final Raft raft;
    private final StateMachine machine;
    private final long bytes;
    private final Consumer<Runnable> events;
    private boolean encoding;
    private long compacted;

    /// @param bytes by how much the log may grow
    /// @param events takes what the group's thread is to do
    Compaction(String name, Raft raft, StateMachine machine, long bytes, Consumer<Runnable> events) {
        this.name = name;
        this.raft = raft;
        this.machine = machine;
        this.bytes = bytes;
        this.events = events;
    }

    void look() {
        if (encoding || raft.logBytes() - compacted <= bytes) {
            return;
        }
        encoding = true;
        long index = machine.applied();
        Store source = machine.store();
        Store copy = source.copy();
        Thread.ofPlatform().name("snapshot of " + name).daemon().start(() -> {
            try {
                byte[] data = StoreCodec.encode(copy);
                events.accept(() -> {
                    // Otherwise the leader has replaced the store meanwhile, perhaps by one of another history.
                    if (source.equals(machine.store())) {
                        raft.compact(index, data);
                    }
                });
            } catch (RuntimeException | Error e) {
                LOG.log(
                        Level.WARNING,
                        "cannot take a snapshot of " + name + "; retrying when its log has grown by the same amount",
                        e);
            }
            events.accept(() -> {
                compacted = raft.logBytes();
                encoding = false;
            });
        });
    }
}
