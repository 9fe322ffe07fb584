package network.mycelium.ipfs.replication.mfs;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import network.mycelium.ipfs.core.BlockSink;
import network.mycelium.ipfs.core.BlockSource;
import network.mycelium.ipfs.exchange.Exchange;
import network.mycelium.ipfs.store.BlockStore;
import network.mycelium.libp2p.multiformats.Cid;

/// Where a node stores versions of the file system.
public interface VersionStore {
    /// The blocks of one operation. What it reads or puts is protected from garbage collection until it is closed.
    interface Workspace extends BlockSource, BlockSink, AutoCloseable {
        @Override
        void close();
    }

    /// @param timeout for a block that must be fetched; zero uses only local blocks
    Workspace open(Duration timeout);

    /// Fetches and protects all blocks below a root. They are durable when this returns.
    void pin(Cid root, BlockSource source) throws IOException;

    void unpin(Cid root);

    /// The roots that [#pin] protects, also from before a restart.
    List<Cid> pinned();

    /// The node's block store, where versions are internal pins.
    static VersionStore of(BlockStore store, Exchange exchange) {
        return new PinnedVersions(store, exchange);
    }
}
