package network.mycelium.storage.provider.blocks;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import network.mycelium.storage.StorageException;
import network.mycelium.storage.provider.disk.Disk;
import network.mycelium.storage.provider.disk.Failures;

/// The open files of a [BlockStore] and the lock for changes. After a failure, the next change reopens the files.
final class BlockStoreState {
    private static final Logger LOG = System.getLogger(BlockStoreState.class.getName());
    private static final int MIN_SEGMENT = 1 << 20;
    private static final int MAX_SEGMENT = 256 << 20;
    /// A quota is so many segments, so that compaction needs little room.
    private static final int SEGMENTS = 64;
    /// So many changes wait in memory for the next checkpoint, 150 bytes each.
    private static final int MAX_CHANGES = 32_000;

    final Disk disk;
    private final Path indexFile;
    private final LongSupplier salts;
    private final int fixedSegment;
    /// Held by who changes something.
    private final ReentrantLock lock = new ReentrantLock();
    /// Held by who syncs; never waited for with the other one in the other order.
    private final ReentrantLock syncing = new ReentrantLock();

    volatile BlockFiles files;
    volatile long quota;
    private volatile boolean closed;
    volatile String broken = "";

    BlockStoreState(Disk disk, Path indexFile, long quota, int segment, LongSupplier salts) throws IOException {
        this.disk = disk;
        this.indexFile = indexFile;
        this.quota = quota;
        this.fixedSegment = segment;
        this.salts = salts;
        this.files = new BlockOpening(disk, indexFile, salts).open();
    }

    int segmentBytes() {
        return fixedSegment > 0 ? fixedSegment : Math.clamp(quota / SEGMENTS, MIN_SEGMENT, MAX_SEGMENT);
    }

    BlockFiles files() {
        checkOpen();
        return files;
    }

    private void checkOpen() {
        if (closed) {
            throw new StorageException("The blocks in " + disk.place() + " are closed. Open them again.", null);
        }
    }

    /// Retries what failed before, from the state on the disk.
    private void checkUsable() {
        checkOpen();
        if (!broken.isEmpty()) {
            files.close();
            try {
                files = new BlockOpening(disk, indexFile, salts).open();
                LOG.log(Level.INFO, "the blocks in {0} were opened again after: {1}", disk.place(), broken);
                broken = "";
            } catch (IOException e) {
                throw Failures.of(
                        "The blocks in %s failed (%s) and could not be opened again".formatted(disk.place(), broken),
                        e,
                        "Look after the disk, and try again.");
            }
        }
    }

    interface Change<T> {
        T run() throws IOException;
    }

    <T> T change(String what, Change<T> change) {
        lock.lock();
        try {
            checkUsable();
            return change.run();
        } catch (IOException e) {
            throw failed(what, e);
        } catch (org.h2.mvstore.MVStoreException e) {
            throw failed(what, new IOException(e.getMessage() + causes(e), e));
        } finally {
            lock.unlock();
        }
    }

    /// MVStore tells in a cause what the disk said.
    private static String causes(Throwable failure) {
        var text = new StringBuilder();
        for (Throwable t = failure.getCause(); t != null; t = t.getCause()) {
            text.append("; ").append(t.getMessage());
        }
        return text.toString();
    }

    StorageException failed(String what, IOException cause) {
        broken = String.valueOf(cause.getMessage());
        return Failures.of(
                "%s in %s failed".formatted(what, disk.place()),
                cause,
                "What was synced is kept; look after the disk, and try again.");
    }

    void checkpointIfMany() throws IOException {
        if (files.index.changes() > MAX_CHANGES) {
            files.checkpoint();
        }
    }

    void sync() {
        BlockFiles now = files();
        BlockSegment last = now.last();
        if (last == null) {
            return;
        }
        int until = last.end();
        syncing.lock();
        try {
            if (last.synced() < until) {
                last.sync();
            }
        } catch (IOException e) {
            if (now.segments.containsKey(last.number())) {
                throw failed("To sync", e);
            }
        } finally {
            syncing.unlock();
        }
    }

    Location find(byte[] multihash) {
        if (!broken.isEmpty()) {
            change("To find a block", () -> true);
        }
        return files().index.find(multihash);
    }

    /// What was put is synced. What fails is logged, and found again when it is opened.
    void close() {
        lock.lock();
        try {
            if (closed) {
                return;
            }
            if (broken.isEmpty() && files.index.changes() > 0) {
                files.checkpoint();
            }
        } catch (IOException | RuntimeException e) {
            LOG.log(Level.WARNING, "the blocks in {0} closed without a checkpoint: {1}", disk.place(), e.getMessage());
        } finally {
            if (!closed) {
                closed = true;
                files.close();
            }
            lock.unlock();
        }
    }
}
