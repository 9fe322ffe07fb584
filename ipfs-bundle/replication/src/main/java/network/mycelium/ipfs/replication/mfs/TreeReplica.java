package network.mycelium.ipfs.replication.mfs;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.BlockSource;
import network.mycelium.ipfs.core.unixfs.UnixFsReader;
import network.mycelium.ipfs.replication.mfs.VersionStore.Workspace;
import network.mycelium.libp2p.multiformats.Cid;

/// This node's replica of the file system. The current version is always complete and durable here. Thread-safe.
///
/// The pins are the only stored state. A new version is pinned before the old one is released, and the versions that a
/// crash leaves pinned are merged at the next start.
public final class TreeReplica {
    private static final Logger LOG = System.getLogger(TreeReplica.class.getName());

    /// The operations of one change.
    public interface Change {
        void apply(TreeEdit edit) throws IOException;
    }

    private final VersionStore store;
    private final long writer;
    private final ReentrantLock changing = new ReentrantLock();
    /// How many users each pinned version has: the current version, and running merges.
    private final Map<Cid, Integer> users = new HashMap<>();

    private final AtomicLong conflicts = new AtomicLong();
    private volatile TreeVersion current = TreeVersion.EMPTY;
    private volatile boolean isOpen;

    /// @param writer random and new at each start, so that a node restored from a backup reuses no dot
    public TreeReplica(VersionStore store, long writer) {
        this.store = store;
        this.writer = writer;
    }

    /// The current version. The first call loads it.
    ///
    /// @throws IOException if the stored version cannot be read; the next call tries again
    public TreeVersion current() throws IOException {
        if (!isOpen) {
            changing.lock();
            try {
                if (!isOpen) {
                    load();
                    isOpen = true;
                }
            } finally {
                changing.unlock();
            }
        }
        return current;
    }

    private void load() throws IOException {
        try (Workspace blocks = store.open(Duration.ZERO)) {
            for (Cid root : store.pinned()) {
                mergePinned(TreeVersion.parse(blocks.get(root).data()), blocks);
                synchronized (users) {
                    if (!users.containsKey(root)) {
                        store.unpin(root);
                    }
                }
            }
        } catch (IOException | IllegalArgumentException e) {
            throw new IOException("The stored file system cannot be read; run `ipfs scrub`: " + e.getMessage(), e);
        }
    }

    /// Opens the blocks for an operation. Close them.
    public Workspace open(Duration timeout) {
        return store.open(timeout);
    }

    /// The CID at a path of the current version.
    public Cid find(MfsPath path, Workspace blocks) throws IOException {
        return new TreeEdit(blocks, current(), writer).cid(path);
    }

    /// Applies a change atomically. Other changes wait meanwhile, so fetch its content into the workspace first.
    ///
    /// @return the version with the change, which is durable on this node
    public TreeVersion change(Workspace blocks, Change change) throws IOException {
        changing.lock();
        try {
            var edit = new TreeEdit(blocks, current(), writer);
            change.apply(edit);
            install(edit.result(), blocks);
            return current;
        } finally {
            changing.unlock();
        }
    }

    /// Fetches the version of another node, and merges it into the current one. Changes continue during the fetch.
    ///
    /// @param source the workspace, or a view of it
    public void merge(TreeVersion other, Workspace blocks, BlockSource source) throws IOException {
        if (current().includes(other)) {
            return;
        }
        retain(other, blocks, source);
        try {
            changing.lock();
            try {
                mergePinned(other, blocks);
            } finally {
                changing.unlock();
            }
        } catch (IllegalArgumentException e) {
            throw new IOException("The version %s is invalid: %s".formatted(other.root(), e.getMessage()), e);
        } finally {
            release(other);
        }
    }

    private void mergePinned(TreeVersion other, Workspace blocks) throws IOException {
        if (current.includes(other)) {
            return;
        }
        if (!new UnixFsReader(blocks).isDirectory(other.root())) {
            throw new IllegalArgumentException("its root is not a directory");
        }
        if (other.includes(current)) {
            install(other, blocks);
            return;
        }
        var merge = new TreeMerge(blocks, current, other, writer);
        install(merge.run(), blocks);
        conflicts.addAndGet(merge.conflicts().size());
        merge.conflicts().forEach(path -> LOG.log(Level.WARNING, "Concurrent writes left the copy {0}", path));
    }

    private void install(TreeVersion next, Workspace blocks) throws IOException {
        TreeVersion old = current;
        if (!next.equals(old)) {
            retain(next, blocks, blocks);
            current = next;
            if (!old.equals(TreeVersion.EMPTY)) {
                release(old);
            }
        }
    }

    private void retain(TreeVersion version, Workspace blocks, BlockSource source) throws IOException {
        Block block = version.block();
        synchronized (users) {
            users.merge(block.cid(), 1, Integer::sum);
        }
        boolean isPinned = false;
        try {
            blocks.put(block);
            blocks.put(TreeVersion.EMPTY_DIRECTORY);
            store.pin(block.cid(), source);
            isPinned = true;
        } finally {
            if (!isPinned) {
                // A pin from before the start must survive a failed load.
                synchronized (users) {
                    users.computeIfPresent(block.cid(), (_, count) -> count == 1 ? null : count - 1);
                }
            }
        }
    }

    private void release(TreeVersion version) {
        Cid root = version.block().cid();
        synchronized (users) {
            if (users.computeIfPresent(root, (_, count) -> count == 1 ? null : count - 1) == null) {
                store.unpin(root);
            }
        }
    }

    /// How many conflict copies this node has created since it started.
    public long conflicts() {
        return conflicts.get();
    }
}
