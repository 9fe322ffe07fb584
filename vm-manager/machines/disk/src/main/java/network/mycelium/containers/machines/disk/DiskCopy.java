package network.mycelium.containers.machines.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.concurrent.locks.Lock;
import network.mycelium.files.AtomicFiles;
import network.mycelium.files.SteadyFile;

/// A point-in-time copy of a disk's writes into a directory. The disk may change meanwhile: blocks are copied before
/// they are overwritten.
///
/// One thread finishes and closes it.
public final class DiskCopy implements AutoCloseable {
    /// Blocks that are copied at a time.
    private static final int PART = 16;

    private static final ByteBuffer ZEROS =
            ByteBuffer.allocateDirect(PART * BlockMap.BLOCK).asReadOnlyBuffer();

    /// Of the disk that is copied.
    ///
    /// @param bytes of the disk
    /// @param image bytes of its image
    /// @param written blocks that are not the image's
    /// @param writing held while it changes
    record Source(SteadyFile data, Extents extents, long bytes, long image, BitSet written, Lock writing) {}

    private final Source source;
    private final Path whole;
    private final Path half;
    private final SteadyFile to;
    private final Runnable over;
    /// Blocks that are still to be copied. Guarded by the lock of writing, as all below.
    private final BitSet left = new BitSet();

    private long copied;
    private IOException fault;

    private DiskCopy(Source source, Path whole, Path half, SteadyFile to, Runnable over) {
        this.source = source;
        this.whole = whole;
        this.half = half;
        this.to = to;
        this.over = over;
    }

    /// Takes no longer for a large disk. The lock of writing is held.
    ///
    /// @param over called when no more is to be saved
    static DiskCopy begin(Source source, Path folder, Runnable over) throws IOException {
        Path whole = folder.toAbsolutePath();
        Path half = Files.createDirectories(AtomicFiles.temporary(whole.getParent()));
        Path data = Files.createFile(half.resolve(Disk.DATA));
        var copy = new DiskCopy(source, whole, half, SteadyFile.open(data), over);
        try (var shared = new Extents(data)) {
            if (!shared.share(source.extents)) {
                copy.left.or(source.written);
            }
        }
        return copy;
    }

    /// Copies blocks that are about to change. If that fails, the copy fails, but the disk keeps working.
    void save(int from, int end) {
        for (int first = left.nextSetBit(from); first >= 0 && first < end; first = left.nextSetBit(first)) {
            int next = Math.min(Math.min(left.nextClearBit(first), end), first + PART);
            left.clear(first, next);
            try {
                copied += write(first, read(first, next));
            } catch (IOException e) {
                fault = e;
                left.clear();
            }
        }
    }

    private ByteBuffer read(int from, int end) throws IOException {
        long offset = (long) from * BlockMap.BLOCK;
        int length = (int) (Math.min(source.bytes, (long) end * BlockMap.BLOCK) - offset);
        ByteBuffer part = ByteBuffer.allocate(length);
        // A file that ends sooner has zeros there.
        source.data.read(part, offset);
        return part.clear();
    }

    /// Leaves out zeros.
    private int write(int block, ByteBuffer part) throws IOException {
        int length = part.remaining();
        if (part.equals(ZEROS.slice(0, length))) {
            return 0;
        }
        to.write(part, (long) block * BlockMap.BLOCK);
        return length;
    }

    /// Copies the rest. On return the directory is durable, and [Disk#open] accepts it with the same image.
    ///
    /// @return bytes that were copied; none where the file system shares them
    public long finish() throws IOException {
        for (int first = next(0); first >= 0; first = next(first + PART)) {
            // Nobody waits for this: what changes meanwhile was saved, and is not taken.
            ByteBuffer part = read(first, first + PART);
            BitSet mine = take(first, first + PART);
            for (int from = mine.nextSetBit(0); from >= 0; ) {
                int end = mine.nextClearBit(from);
                int offset = from * BlockMap.BLOCK;
                int length = Math.min(part.capacity(), end * BlockMap.BLOCK) - offset;
                add(write(first + from, part.slice(offset, length)));
                from = mine.nextSetBit(end);
            }
        }
        long all = add(0);
        to.sync();
        BlockMap.create(half.resolve(Disk.MAP), source.bytes, source.image, source.written);
        AtomicFiles.move(half, whole);
        return all;
    }

    private int next(int from) {
        source.writing.lock();
        try {
            return left.nextSetBit(from);
        } finally {
            source.writing.unlock();
        }
    }

    private BitSet take(int from, int end) {
        source.writing.lock();
        try {
            BitSet mine = left.get(from, end);
            left.clear(from, end);
            return mine;
        } finally {
            source.writing.unlock();
        }
    }

    private long add(int bytes) throws IOException {
        source.writing.lock();
        try {
            if (fault != null) {
                throw new IOException("The disk cannot be copied: " + fault.getMessage(), fault);
            }
            copied += bytes;
            return copied;
        } finally {
            source.writing.unlock();
        }
    }

    /// Gives it up if it is not whole.
    @Override
    public void close() throws IOException {
        over.run();
        to.close();
        Files.deleteIfExists(half.resolve(Disk.MAP));
        Files.deleteIfExists(half.resolve(Disk.DATA));
        Files.deleteIfExists(half);
    }
}
