package network.mycelium.ipfs.provider.sharing;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import network.mycelium.ipfs.exchange.BlockSession;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.libp2p.multiformats.Multihash;
import network.mycelium.support.loop.ControlLoop;

/// The blocks under the roots that must stay in the network. It lists them only while something is shared, and
/// forbids every block until the list is complete. Thread-safe.
final class NoExportMarks {
    private static final Duration RETRY = Duration.ofSeconds(30);

    /// An empty file, in both of its encodings, and an empty directory. Unrelated trees share them.
    private static final Set<Multihash> EMPTY_BLOCKS = Set.of(hash(""), hash("0a0408021800"), hash("0a020801"));

    private final Supplier<Optional<Set<Cid>>> marks;
    private final Supplier<BlockSession> sessions;

    /// Held while blocks are listed.
    private final ReentrantLock listing = new ReentrantLock();
    private final Map<Cid, BlockIndex> byRoot = new ConcurrentHashMap<>();

    /// Null while it is incomplete.
    private volatile BlockIndex forbidden;

    // These are guarded by this.
    private long changes;
    private int users;
    private ControlLoop loop;

    /// @param marks the marked roots; empty while they are unknown
    NoExportMarks(Supplier<Optional<Set<Cid>>> marks, Supplier<BlockSession> sessions) {
        this.marks = marks;
        this.sessions = sessions;
    }

    private static Multihash hash(String hex) {
        return Multihash.digest(Multicodec.SHA2_256, HexFormat.of().parseHex(hex));
    }

    /// Keeps the list current until [#release].
    synchronized void retain() {
        if (users++ == 0) {
            loop = ControlLoop.adaptive("ipfs no-export", RETRY, () -> {
                        list();
                        return ControlLoop.UNTIL_WOKEN;
                    })
                    .start();
        }
    }

    synchronized void release() {
        if (--users == 0) {
            loop.cancel();
        }
    }

    /// Never blocks.
    synchronized void changed() {
        changes++;
        forbidden = null;
        if (users > 0) {
            loop.wake();
        }
    }

    private synchronized long changes() {
        return changes;
    }

    private synchronized void complete(BlockIndex all, long since) {
        if (changes == since) {
            forbidden = all;
        }
    }

    private BlockIndex list() throws IOException {
        try {
            listing.lockInterruptibly();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while the no-export marks are read");
        }
        try {
            long since = changes();
            BlockIndex known = forbidden;
            if (known != null) {
                return known;
            }
            Set<Cid> roots =
                    marks.get().orElseThrow(() -> new IOException("The network's no-export marks are not loaded yet."));
            byRoot.keySet().retainAll(roots);
            for (Cid root : roots) {
                if (!byRoot.containsKey(root)) {
                    byRoot.put(root, under(root));
                }
            }
            BlockIndex all = BlockIndex.union(byRoot.values());
            complete(all, since);
            return all;
        } finally {
            listing.unlock();
        }
    }

    private BlockIndex under(Cid root) throws IOException {
        try (BlockSession session = sessions.get()) {
            return BlockIndex.under(root, session, cid -> !EMPTY_BLOCKS.contains(cid.hash()));
        } catch (IOException e) {
            throw new IOException(
                    ("Nothing is exported, because %s is marked no-export and cannot be read: %s. Restore that"
                                    + " content, or remove its mark.")
                            .formatted(root, e.getMessage()),
                    e);
        }
    }

    /// Whether a block may leave the network. Never blocks.
    boolean allows(Cid block) {
        BlockIndex known = forbidden;
        return known != null && !known.contains(block);
    }

    /// Whether a block is known to be under a marked root. Never blocks.
    boolean covers(Cid block) {
        BlockIndex known = forbidden;
        return known != null
                ? known.contains(block)
                : byRoot.values().stream().anyMatch(index -> index.contains(block))
                        || marks.get().orElse(Set.of()).contains(block);
    }

    /// @throws IOException unless all these blocks may leave the network
    void require(Cid root, BlockIndex blocks) throws IOException {
        if (list().overlaps(blocks)) {
            String marked = byRoot.entrySet().stream()
                    .filter(entry -> entry.getValue().overlaps(blocks))
                    .map(entry -> entry.getKey().toString())
                    .findFirst()
                    .orElse("content");
            throw new IOException(
                    marked.equals(root.toString())
                            ? "%s is marked no-export.".formatted(root)
                            : "%s shares blocks with %s, which is marked no-export.".formatted(root, marked));
        }
    }
}
