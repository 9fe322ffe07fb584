package network.mycelium.storage.provider.blocks;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicBoolean;
import network.mycelium.storage.Blocks;
import network.mycelium.storage.StorageException;
import network.mycelium.storage.StorageFullException;
import network.mycelium.storage.provider.disk.Failures;

/// Appends blocks to the last segment of a [BlockStore], within its quota.
final class BlockWriter {
    private static final Logger LOG = System.getLogger(BlockWriter.class.getName());
    private static final int BUFFER = 256 << 10;
    /// So much is synced along the way, so that neither the end of a segment nor who syncs waits for all of it.
    private static final int ALONG = 16 << 20;

    private final BlockStoreState state;
    private final BlockCompactor compactor;
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER);
    /// Whether blocks are being synced along the way.
    private final AtomicBoolean along = new AtomicBoolean();

    BlockWriter(BlockStoreState state, BlockCompactor compactor) {
        this.state = state;
        this.compactor = compactor;
    }

    boolean add(byte[] key, byte[] block) {
        if (block.length > Blocks.MAX_BLOCK) {
            throw new IllegalArgumentException("A block has %,d bytes; at most %,d are kept. Cut it into smaller ones."
                    .formatted(block.length, Blocks.MAX_BLOCK));
        }
        BlockFiles seen = state.files();
        long flushes = seen.index.flushes();
        boolean looked = state.broken.isEmpty();
        if (looked && seen.index.find(key) != null) {
            return false;
        }
        BlockFrame frame = BlockFrame.of(key, block);
        makeRoom(frame.extent());
        boolean isAdded = state.change("To keep a block", () -> {
            if (!state.files.index.isNew(key, looked && state.files == seen ? flushes : -1)) {
                return false;
            }
            checkQuota(frame.extent());
            BlockSegment segment = room(frame.extent());
            Location at = write(segment, frame, block);
            state.files.index.add(key, at);
            segment.live().addAndGet(frame.extent());
            state.checkpointIfMany();
            return true;
        });
        syncAlong();
        return isAdded;
    }

    /// Syncs while other threads continue hashing. The next explicit sync reports a failure.
    private void syncAlong() {
        var last = state.files.segments.lastEntry();
        if (last != null
                && last.getValue().end() - last.getValue().synced() > ALONG
                && along.compareAndSet(false, true)) {
            Thread.ofPlatform().daemon().name("blocks").start(() -> {
                try {
                    state.sync();
                } catch (StorageException e) {
                    LOG.log(Level.DEBUG, "not synced along the way: {0}", e.getMessage());
                } finally {
                    along.set(false);
                }
            });
        }
    }

    private void makeRoom(int bytes) {
        BlockFiles now = state.files();
        if (now.bytes() + bytes + BlockSegment.HEADER > state.quota && now.garbage() > bytes) {
            compactor.compact();
        }
    }

    private void checkQuota(int bytes) {
        long taken = state.files.bytes();
        if (taken + bytes > state.quota) {
            throw new StorageFullException(
                    "The blocks in %s take %,d bytes of their quota of %,d, and %,d more were to come. The block was not kept. Remove blocks, or raise the quota."
                            .formatted(state.disk.place(), taken, state.quota, bytes),
                    null);
        }
    }

    private BlockSegment room(int bytes) throws IOException {
        BlockSegment last = state.files.last();
        if (last == null || last.end() > BlockSegment.HEADER && last.end() + bytes > state.segmentBytes()) {
            if (last != null) {
                last.sync();
            }
            return beginOrSay();
        }
        return last;
    }

    /// A full disk keeps a segment from beginning, and breaks nothing.
    private BlockSegment beginOrSay() throws IOException {
        try {
            return state.files.begin();
        } catch (IOException e) {
            if (Failures.isFull(e)) {
                throw Failures.of("The blocks in %s took no block".formatted(state.disk.place()), e, "");
            }
            throw e;
        }
    }

    private Location write(BlockSegment segment, BlockFrame frame, byte[] block) throws IOException {
        int before = segment.end();
        try {
            return segment.append(frame, block, buffer);
        } catch (IOException e) {
            segment.cut(before);
            if (Failures.isFull(e)) {
                throw Failures.of("The blocks in %s took no block".formatted(state.disk.place()), e, "");
            }
            throw e;
        }
    }
}
