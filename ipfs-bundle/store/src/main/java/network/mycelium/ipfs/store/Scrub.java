package network.mycelium.ipfs.store;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;
import network.mycelium.ipfs.core.BlockSource;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multihash;
import network.mycelium.storage.Blocks;
import network.mycelium.storage.StorageException;

/// Reads every block, and puts those again that are damaged or gone. One thread calls
/// it.
final class Scrub {
    /// So many are asked for at once.
    private static final int BATCH = 1_000;
    /// So many are waited for at once: each may be in vain.
    private static final int AT_ONCE = 64;

    private final BlockStore store;
    private final Blocks blocks;
    private final References references;
    private final Optional<BlockSource> replicas;
    private final Predicate<Scrubbed> goOn;

    private Blocks.Scrub read = new Blocks.Scrub(0, 0, List.of());
    private long damaged;
    private long repaired;
    private final List<Scrubbed.Lost> lost = new ArrayList<>();

    Scrub(
            BlockStore store,
            Blocks blocks,
            References references,
            Optional<BlockSource> replicas,
            Predicate<Scrubbed> goOn) {
        this.store = store;
        this.blocks = blocks;
        this.references = references;
        this.replicas = replicas;
        this.goOn = goOn;
    }

    private Scrubbed soFar() {
        return new Scrubbed(
                read.blocks(), read.bytes(), Math.max(damaged, read.damaged().size()), repaired, lost);
    }

    Scrubbed run() throws IOException {
        var going = new Object() {
            boolean on = true;
        };
        try {
            read = blocks.scrub(soFar -> {
                read = soFar;
                going.on = goOn.test(soFar());
                return going.on;
            });
            dropGarbage();
            List<Cid> batch = new ArrayList<>();
            references.forEachBlock((hash, counts) -> {
                if (!blocks.has(hash.bytes())) {
                    batch.add(new Cid(1, counts.codec(), hash));
                }
                if (batch.size() == BATCH) {
                    repair(batch);
                    batch.clear();
                    going.on &= goOn.test(soFar());
                }
                return going.on;
            });
            repair(batch);
            store.sync();
            return soFar();
        } catch (StorageException e) {
            throw new IOException("The scrub did not verify all blocks: " + e.getMessage(), e);
        }
    }

    private void dropGarbage() {
        for (byte[] multihash : blocks.quarantined()) {
            Cid cid = Nodes.leaf(Multihash.parse(multihash));
            if (!references.has(multihash) && !store.isHeld(cid)) {
                damaged++;
                repaired++;
                blocks.remove(List.of(multihash));
            }
        }
    }

    /// An interrupt ends it and stays set: what was not put again yet is lost for now.
    private void repair(List<Cid> missing) {
        damaged += missing.size();
        BlockSource source = replicas.orElse(cid -> {
            throw new IOException("no replicas were queried");
        });
        source.expect(List.copyOf(missing));
        var room = new Semaphore(AT_ONCE);
        try (Hold hold = store.hold();
                ExecutorService workers = Executors.newThreadPerTaskExecutor(
                        Thread.ofVirtual().name("ipfs-repair").factory())) {
            for (Cid cid : missing) {
                room.acquire();
                workers.execute(() -> {
                    try {
                        repair(cid, source, hold);
                    } finally {
                        room.release();
                    }
                });
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void repair(Cid cid, BlockSource source, Hold hold) {
        Optional<String> problem = Optional.empty();
        try {
            hold.put(source.get(cid));
            if (!store.has(cid)) {
                problem = Optional.of("the replica returned a different block");
            }
        } catch (IOException | RuntimeException e) {
            problem = Optional.of(String.valueOf(e.getMessage()));
        }
        synchronized (this) {
            if (problem.isEmpty()) {
                repaired++;
            } else if (lost.size() < Scrubbed.MAX_LOST) {
                lost.add(new Scrubbed.Lost(cid, problem.get()));
            }
        }
    }
}
