package network.mycelium.ipfs.store;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multihash;
import network.mycelium.storage.Blocks;
import network.mycelium.storage.StorageException;

/// Removes what nothing keeps, a few blocks at a time, so that nobody waits for long.
final class Collector {
    private static final int BATCH = 1_000;

    private final Blocks blocks;
    private final References references;
    private final Holds holds;
    private final Pins pins;
    /// Held by who removes.
    private final ReentrantLock lock = new ReentrantLock();
    /// What had been let go when nothing more could be removed.
    private long fruitless = -1;

    Collector(Blocks blocks, References references, Holds holds, Pins pins) {
        this.blocks = blocks;
        this.references = references;
        this.holds = holds;
        this.pins = pins;
    }

    private boolean isKept(byte[] multihash) {
        // First the holds: who pins holds until it is counted.
        return holds.has(multihash) || references.has(multihash) || blocks.pinned(multihash);
    }

    Collected collect(Consumer<Multihash> removed) throws IOException {
        lock.lock();
        try {
            pins.forgetFree();
            var collected = new Object() {
                Collected all = new Collected(0, 0);
            };
            List<byte[]> batch = new ArrayList<>();
            blocks.forEach(multihash -> {
                if (!isKept(multihash)) {
                    batch.add(multihash);
                }
                if (batch.size() == BATCH) {
                    collected.all = remove(batch, collected.all, removed);
                    batch.clear();
                }
                return true;
            });
            return remove(batch, collected.all, removed);
        } catch (StorageException e) {
            throw new IOException("Garbage collection failed: " + e.getMessage(), e);
        } finally {
            lock.unlock();
        }
    }

    /// @param before what was removed already
    private Collected remove(List<byte[]> candidates, Collected before, Consumer<Multihash> removed) {
        if (candidates.isEmpty()) {
            return before;
        }
        var sum = new Object() {
            long count = before.blocks();
            long bytes = before.bytes();
        };
        List<byte[]> garbage = new ArrayList<>();
        holds.removing(candidates, () -> {
            candidates.stream().filter(multihash -> !isKept(multihash)).forEach(garbage::add);
            long bytes = garbage.stream()
                    .mapToLong(multihash -> blocks.size(multihash).orElse(0))
                    .sum();
            sum.count += blocks.remove(garbage);
            sum.bytes += bytes;
        });
        garbage.forEach(multihash -> removed.accept(Multihash.parse(multihash)));
        return new Collected(sum.count, sum.bytes);
    }

    /// Collects, unless that was in vain and nothing was let go since.
    ///
    /// @param releases how often something was let go
    void makeRoom(long releases) throws IOException {
        lock.lock();
        try {
            if (fruitless != releases && collect(hash -> {}).blocks() == 0) {
                fruitless = releases;
            }
        } finally {
            lock.unlock();
        }
    }

    boolean remove(Cid cid) throws IOException {
        byte[] multihash = cid.hash().bytes();
        lock.lock();
        try {
            Collected removed = remove(List.of(multihash), new Collected(0, 0), hash -> {});
            if (removed.blocks() == 0 && blocks.has(multihash)) {
                throw new IOException("%s is in use: %s. It was not removed."
                        .formatted(
                                cid,
                                references.has(multihash)
                                        ? "it is pinned, or below a pin"
                                        : "a running operation needs it"));
            }
            return removed.blocks() > 0;
        } catch (StorageException e) {
            throw new IOException("%s was not removed: %s".formatted(cid, e.getMessage()), e);
        } finally {
            lock.unlock();
        }
    }
}
