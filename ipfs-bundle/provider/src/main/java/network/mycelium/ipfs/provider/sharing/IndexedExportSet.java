package network.mycelium.ipfs.provider.sharing;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import network.mycelium.ipfs.ExportSet;
import network.mycelium.ipfs.exchange.BlockSession;
import network.mycelium.libp2p.multiformats.Cid;

/// An [ExportSet] with an index for each root, and one for all.
final class IndexedExportSet implements ExportSet {
    private final NoExportMarks marks;
    private final Supplier<BlockSession> sessions;
    private final Map<Cid, BlockIndex> byRoot = new ConcurrentHashMap<>();
    private final AtomicBoolean closed = new AtomicBoolean();

    /// Null after a change, so that a series of changes merges the indexes once.
    private volatile BlockIndex all = BlockIndex.EMPTY;

    IndexedExportSet(NoExportMarks marks, Supplier<BlockSession> sessions) {
        this.marks = marks;
        this.sessions = sessions;
        marks.retain();
    }

    @Override
    public void add(Cid root) throws IOException {
        BlockIndex blocks = byRoot.get(root);
        if (blocks == null) {
            try (BlockSession session = sessions.get()) {
                blocks = BlockIndex.under(root, session, _ -> true);
            }
        }
        try {
            marks.require(root, blocks);
        } catch (IOException e) {
            remove(root);
            throw e;
        }
        put(root, blocks);
    }

    private synchronized void put(Cid root, BlockIndex blocks) throws IOException {
        if (byRoot.containsKey(root)) {
            return;
        }
        if (blocks.size() + byRoot.values().stream().mapToInt(BlockIndex::size).sum() > BlockIndex.MAX_BLOCKS) {
            throw new IOException("The %,d blocks of %s exceed the limit of %,d shared blocks."
                    .formatted(blocks.size(), root, BlockIndex.MAX_BLOCKS));
        }
        byRoot.put(root, blocks);
        all = null;
    }

    @Override
    public synchronized void remove(Cid root) {
        if (byRoot.remove(root) != null) {
            all = null;
        }
    }

    @Override
    public Set<Cid> roots() {
        return Set.copyOf(byRoot.keySet());
    }

    @Override
    public boolean contains(Cid block) {
        BlockIndex known = all;
        return !closed.get() && (known == null ? merge() : known).contains(block) && marks.allows(block);
    }

    @Override
    public Optional<byte[]> read(Cid block) throws IOException {
        // Waits for the list of marked blocks, so that a new mark does not break unrelated transfers.
        marks.require(block, BlockIndex.EMPTY);
        if (!contains(block)) {
            return Optional.empty();
        }
        try (BlockSession session = sessions.get()) {
            return Optional.of(session.get(block).data().clone());
        }
    }

    private synchronized BlockIndex merge() {
        if (all == null) {
            all = BlockIndex.union(byRoot.values());
        }
        return all;
    }

    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            marks.release();
        }
    }
}
