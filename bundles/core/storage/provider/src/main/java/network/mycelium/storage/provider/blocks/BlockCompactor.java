package network.mycelium.storage.provider.blocks;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import network.mycelium.storage.StorageException;
import network.mycelium.storage.provider.disk.FileTaker;

/// Runs one [Compaction] of a [BlockStore] at a time, and excludes it while the store is copied or closed.
final class BlockCompactor {
    private static final Logger LOG = System.getLogger(BlockCompactor.class.getName());

    private final BlockStoreState state;
    private final BlockReader reader;
    /// Held by who compacts; taken before the others.
    private final ReentrantLock compacting = new ReentrantLock();

    private volatile boolean ending;

    BlockCompactor(BlockStoreState state, BlockReader reader) {
        this.state = state;
        this.reader = reader;
    }

    long compact() {
        long before = state.files().bytes();
        compacting.lock();
        try {
            boolean isChanged = false;
            while (!ending && compactSome()) {
                isChanged = true;
            }
            if (isChanged) {
                // So that nothing is read again when it is opened.
                state.change("To compact", () -> {
                    state.files.checkpoint();
                    return true;
                });
            }
        } finally {
            compacting.unlock();
        }
        return Math.max(0, before - state.files().bytes());
    }

    /// @return whether there was anything to do
    private boolean compactSome() {
        Compaction some = state.change("To compact", () -> Compaction.begin(state.files, state.segmentBytes()));
        if (some == null) {
            return false;
        }
        try {
            some.copy(reader::quarantine);
            boolean isPublished = state.change("To compact", () -> {
                if (some.isOf(state.files)) {
                    some.publish(reader::quarantine);
                    state.checkpointIfMany();
                }
                return some.isOf(state.files);
            });
            if (isPublished) {
                some.deleteSources();
            }
            return isPublished;
        } catch (StorageException e) {
            some.giveUp(e);
            throw e;
        } catch (IOException e) {
            some.giveUp(e);
            if (some.isOf(state.files)) {
                throw state.failed("To compact", e);
            }
            LOG.log(Level.DEBUG, "the blocks were opened again while they were compacted", e);
            return false;
        }
    }

    /// Copies the files as a power cut would leave them now, except the index, which is rebuilt from them.
    void copyTo(FileTaker taker) throws IOException {
        // Nothing moves meanwhile.
        compacting.lock();
        try {
            BlockFiles now = state.files();
            // First: what it tells of is in the segments by then.
            now.journal.copyTo(taker.in("journal"));
            for (BlockSegment segment : List.copyOf(now.segments.values())) {
                taker.take(segment.name(), segment.file(), segment.end());
            }
        } finally {
            compacting.unlock();
        }
    }

    /// Ends compaction after its current step, and closes the store.
    void closeStore() {
        ending = true;
        compacting.lock();
        try {
            state.close();
        } finally {
            compacting.unlock();
        }
    }
}
