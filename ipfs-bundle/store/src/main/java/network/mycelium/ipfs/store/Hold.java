package network.mycelium.ipfs.store;

import java.io.IOException;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.BlockSink;
import network.mycelium.libp2p.multiformats.Cid;

/// Protects the blocks of one operation from garbage collection until it is closed. Holds are not persisted, so they
/// end when the node stops. Thread-safe.
public final class Hold implements BlockSink, AutoCloseable {
    private final BlockStore store;
    private final Holds holds;
    private Fingerprints blocks = new Fingerprints();
    private boolean everything;
    private boolean closed;

    Hold(BlockStore store, Holds holds) {
        this.store = store;
        this.holds = holds;
        holds.open(this);
    }

    @Override
    public void put(Block block) throws IOException {
        keep(block.cid());
        store.put(block);
    }

    /// Keeps a block that is here already, or comes by another way. If it is here when this returns, it stays.
    ///
    /// @throws IllegalStateException if the hold is closed
    public void keep(Cid cid) {
        long fingerprint = Fingerprints.of(cid.hash().bytes());
        synchronized (this) {
            if (closed) {
                throw new IllegalStateException("%s cannot be protected: the operation has ended".formatted(cid));
            }
            if (!everything && blocks.add(fingerprint) && !holds.remember()) {
                holds.forget(blocks.size() - 1);
                blocks = new Fingerprints();
                everything = true;
            }
        }
        holds.await(fingerprint);
    }

    synchronized boolean has(long fingerprint) {
        return everything || blocks.has(fingerprint);
    }

    @Override
    public void close() {
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
            holds.close(this, blocks.size());
        }
        store.released();
    }
}
