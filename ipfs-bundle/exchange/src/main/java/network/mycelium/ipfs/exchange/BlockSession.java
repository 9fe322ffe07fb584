package network.mycelium.ipfs.exchange;

import network.mycelium.ipfs.core.BlockSource;

/// Reads related blocks, and protects them from garbage collection until it is closed.
public interface BlockSession extends BlockSource, AutoCloseable {
    @Override
    void close();
}
