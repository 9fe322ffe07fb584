package network.mycelium.ipfs.store;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.BlockSource;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multihash;
import network.mycelium.storage.Blocks;
import network.mycelium.storage.DamagedException;
import network.mycelium.storage.StorageException;
import network.mycelium.storage.StorageFullException;

/// The blocks of this node. CIDs that differ only in codec or version name one block. A block with the identity hash is
/// stored only in its CID. Thread-safe.
public final class BlockStore {
    private final Blocks blocks;
    private final Holds holds = new Holds();
    private final References references;
    private final Pins pins;
    private final Collector collector;
    private final List<Consumer<Block>> listeners = new CopyOnWriteArrayList<>();
    /// How often something was let go that kept blocks.
    private final AtomicLong releases = new AtomicLong();

    /// @param blocks of which nobody else removes any; pins are noted there too
    public BlockStore(Blocks blocks) {
        this.blocks = blocks;
        this.references = new References(blocks);
        this.pins = new Pins(this, references);
        this.collector = new Collector(blocks, references, holds, pins);
    }

    /// @return empty if it is not here, or damaged
    public Optional<Block> get(Cid cid) {
        if (Nodes.isInline(cid)) {
            return Optional.of(new Block(cid, cid.hash().digest()));
        }
        try {
            return blocks.get(cid.hash().bytes()).map(bytes -> new Block(cid, bytes));
        } catch (DamagedException e) {
            return Optional.empty();
        }
    }

    public boolean has(Cid cid) {
        return Nodes.isInline(cid) || blocks.has(cid.hash().bytes());
    }

    /// Bytes of a block, if it is here.
    public OptionalInt size(Cid cid) {
        if (Nodes.isInline(cid)) {
            return OptionalInt.of(cid.hash().digest().length);
        }
        return blocks.size(cid.hash().bytes()).map(OptionalInt::of).orElse(OptionalInt.empty());
    }

    public Pins pins() {
        return pins;
    }

    /// How much is here.
    ///
    /// @param bytes on the disk
    /// @param quota beyond which nothing more is taken
    public record Usage(long blocks, long bytes, long quota) {}

    public Usage usage() {
        return new Usage(blocks.count(), blocks.bytes(), blocks.quota());
    }

    /// Begins an operation. The blocks that it puts or touches are not collected until it ends.
    public Hold hold() {
        return new Hold(this, holds);
    }

    /// Tells of each block that was not here before, when it is; on the thread that put it, which must not wait.
    ///
    /// @return closing it ends that
    public AutoCloseable listen(Consumer<Block> listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    boolean isHeld(Cid cid) {
        return holds.has(cid.hash().bytes());
    }

    void released() {
        releases.incrementAndGet();
    }

    /// A store that is full is collected once, unless nothing was let go since the last time.
    void put(Block block) throws IOException {
        if (Nodes.isInline(block.cid())) {
            return;
        }
        if (isNew(block)) {
            listeners.forEach(listener -> listener.accept(block));
        }
    }

    private boolean isNew(Block block) throws IOException {
        byte[] multihash = block.cid().hash().bytes();
        try {
            try {
                return put(multihash, block);
            } catch (StorageFullException e) {
                collector.makeRoom(releases.get());
                return put(multihash, block);
            }
        } catch (StorageFullException e) {
            throw new IOException(
                    ("No space for block %s of %,d bytes: blocks use %,d of %,d bytes, and none can be removed."
                                    + " Unpin something, or raise the quota. (%s)")
                            .formatted(
                                    block.cid(), block.data().length, blocks.bytes(), blocks.quota(), e.getMessage()),
                    e);
        } catch (StorageException | IllegalArgumentException e) {
            throw new IOException("Block %s was not stored: %s".formatted(block.cid(), e.getMessage()), e);
        }
    }

    private boolean put(byte[] multihash, Block block) {
        return block.isHashed() ? blocks.putHashed(multihash, block.data()) : blocks.put(multihash, block.data());
    }

    /// Removes the blocks that no pin and no running operation protects. Other operations continue meanwhile.
    public Collected collect() throws IOException {
        return collect(hash -> {});
    }

    /// The same, and tells of each removed block on the calling thread.
    public Collected collect(Consumer<Multihash> removed) throws IOException {
        return collector.collect(removed);
    }

    /// Visits every stored block. Blocks that come or go meanwhile may be missed.
    public void forEach(Consumer<Multihash> visitor) {
        blocks.forEach(multihash -> {
            visitor.accept(Multihash.parse(multihash));
            return true;
        });
    }

    /// Removes one block.
    ///
    /// @return whether it was here
    /// @throws IOException if it is kept by a pin or held by an operation
    public boolean remove(Cid cid) throws IOException {
        return collector.remove(cid);
    }

    /// Reads and checks every block, and looks whether all that pins keep is here. What is damaged or gone is put again
    /// from replicas, if there are any. Others work on meanwhile.
    ///
    /// @param goOn receives the progress periodically, and returns whether to continue
    /// @throws IOException if the disk fails
    public Scrubbed scrub(Optional<BlockSource> replicas, Predicate<Scrubbed> goOn) throws IOException {
        return new Scrub(this, blocks, references, replicas, goOn).run();
    }

    /// What was put before is on the disk when this returns.
    public void sync() throws IOException {
        try {
            blocks.sync();
        } catch (StorageException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
