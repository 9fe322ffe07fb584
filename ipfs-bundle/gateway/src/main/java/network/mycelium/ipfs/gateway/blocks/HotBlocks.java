package network.mycelium.ipfs.gateway.blocks;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import network.mycelium.libp2p.multiformats.Multihash;

/// A cache of recently requested small blocks, so that popular ones are read from disk once. Thread-safe.
public final class HotBlocks {
    /// A larger one costs more to send than to read.
    private static final int MAX_BLOCK = 256 << 10;
    /// What a block costs beside its bytes.
    private static final int OVERHEAD = 200;

    private final long capacity;
    private final Map<Multihash, byte[]> blocks = new LinkedHashMap<>(16, 0.75f, true);
    private long bytes;

    /// @param capacity in bytes; zero keeps nothing
    public HotBlocks(long capacity) {
        this.capacity = capacity;
    }

    synchronized Optional<byte[]> get(Multihash hash) {
        return Optional.ofNullable(blocks.get(hash));
    }

    synchronized void put(Multihash hash, byte[] block) {
        if (block.length > Math.min(MAX_BLOCK, capacity / 8) || blocks.putIfAbsent(hash, block) != null) {
            return;
        }
        bytes += block.length + OVERHEAD;
        for (Iterator<byte[]> oldest = blocks.values().iterator(); bytes > capacity && oldest.hasNext(); ) {
            bytes -= oldest.next().length + OVERHEAD;
            oldest.remove();
        }
    }

    /// Bytes in use.
    public synchronized long size() {
        return bytes;
    }
}
