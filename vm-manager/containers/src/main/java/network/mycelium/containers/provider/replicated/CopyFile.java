package network.mycelium.containers.provider.replicated;

import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.BitSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.containers.core.mirror.CopyState;
import network.mycelium.containers.core.mirror.CopyStorage;
import network.mycelium.containers.machines.disk.Extents;
import network.mycelium.files.AtomicFiles;
import network.mycelium.files.SteadyFile;

/// A copy in a sparse file, with its state beside it. Thread-safe.
final class CopyFile implements CopyStorage, Closeable {
    static final int EXTENT = 1 << 20;
    static final String IMAGE = "image";
    static final String STATE = "state";
    static final String LOCK = "lock";
    private static final Pattern STATE_LINE = Pattern.compile("(\\d{1,18}) (\\d{1,18}) (complete|incomplete) (\\w*)\n");
    private static final ByteBuffer ZEROS = ByteBuffer.allocate(1 << 16).asReadOnlyBuffer();

    private final Path directory;
    /// Excludes an earlier activation of the component that is still closing the copy.
    private final FileChannel lock;

    private final SteadyFile image;
    private final Extents extents;
    private volatile long bytes;
    private volatile CopyState state;
    /// Guarded by this; null while none is made.
    private Snapshot snapshot;

    CopyFile(Path directory) throws IOException {
        this.directory = directory;
        this.lock = FileChannel.open(directory.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            if (lock.tryLock() == null) {
                throw new OverlappingFileLockException();
            }
            this.state = readState(directory);
            this.bytes = Files.size(directory.resolve(IMAGE));
            // A volume that was local may end within an extent.
            if (bytes % EXTENT != 0) {
                grow(Math.ceilDiv(bytes, EXTENT) * EXTENT);
            }
            this.image = SteadyFile.open(directory.resolve(IMAGE));
            this.extents = new Extents(directory.resolve(IMAGE));
        } catch (OverlappingFileLockException e) {
            lock.close();
            throw new IOException(directory + " is still in use", e);
        } catch (IOException e) {
            lock.close();
            throw e;
        }
    }

    static CopyState readState(Path directory) throws IOException {
        Path file = directory.resolve(STATE);
        Matcher line = STATE_LINE.matcher(Files.readString(file, StandardCharsets.ISO_8859_1));
        if (!line.matches()) {
            throw new IOException(file + " is damaged");
        }
        return new CopyState(
                Long.parseLong(line.group(1)),
                line.group(4),
                Long.parseLong(line.group(2)),
                line.group(3).equals("complete"));
    }

    static void writeState(Path directory, CopyState state) throws IOException {
        AtomicFiles.write(
                directory.resolve(STATE),
                state.version() + " " + state.serial() + (state.complete() ? " complete " : " incomplete ")
                        + state.writer() + "\n");
    }

    @Override
    public CopyState state() {
        return state;
    }

    @Override
    public void state(CopyState next) throws IOException {
        writeState(directory, next);
        state = next;
    }

    @Override
    public int extentBytes() {
        return EXTENT;
    }

    @Override
    public long bytes() {
        return bytes;
    }

    @Override
    public void grow(long size) throws IOException {
        try (var file = new RandomAccessFile(directory.resolve(IMAGE).toFile(), "rw")) {
            file.setLength(size);
            file.getFD().sync();
        }
        bytes = size;
    }

    @Override
    public void read(long offset, ByteBuffer into) throws IOException {
        image.read(into, offset);
        if (into.hasRemaining()) {
            throw new IOException(directory.resolve(IMAGE) + " was truncated");
        }
    }

    @Override
    public synchronized void write(long offset, ByteBuffer from) throws IOException {
        preserve(offset, from.remaining());
        image.write(from, offset);
    }

    @Override
    public synchronized void zero(long offset, long length) throws IOException {
        preserve(offset, length);
        if (length > 0 && !extents.punch(offset, length)) {
            for (long at = offset; at < offset + length; at += ZEROS.capacity()) {
                image.write(ZEROS.slice(0, (int) Math.min(ZEROS.capacity(), offset + length - at)), at);
            }
        }
    }

    @Override
    public long nextData(long offset) throws IOException {
        return extents.nextData(offset).orElse(bytes);
    }

    @Override
    public void sync() throws IOException {
        try {
            image.sync();
        } catch (IOException e) {
            extents.dropCache();
            throw e;
        }
    }

    /// Copies the image as it is now. Writes continue, and first save each extent that is not copied yet.
    ///
    /// @param target a new file
    void snapshot(Path target) throws IOException {
        try (var file = new RandomAccessFile(target.toFile(), "rw")) {
            Snapshot own = beginSnapshot(file);
            try {
                for (int extent = 0; extent < own.extents && own.failure == null; extent++) {
                    synchronized (this) {
                        own.save(extent);
                    }
                }
            } finally {
                synchronized (this) {
                    snapshot = null;
                }
            }
            if (own.failure != null) {
                throw own.failure;
            }
        }
    }

    private synchronized Snapshot beginSnapshot(RandomAccessFile file) throws IOException {
        if (snapshot != null || !state.complete()) {
            throw new IOException(
                    snapshot != null ? "another snapshot is in progress" : "this node's copy is being rebuilt");
        }
        file.setLength(bytes);
        snapshot = new Snapshot(file);
        return snapshot;
    }

    private void preserve(long offset, long length) {
        for (long at = offset / EXTENT * EXTENT; snapshot != null && at < offset + length; at += EXTENT) {
            snapshot.save((int) (at / EXTENT));
        }
    }

    /// Its failure does not fail the volume's writes.
    private final class Snapshot {
        private final RandomAccessFile file;
        private final int extents = (int) (bytes / EXTENT);
        private final BitSet saved = new BitSet();
        private final byte[] buffer = new byte[EXTENT];
        private volatile IOException failure;

        Snapshot(RandomAccessFile file) {
            this.file = file;
        }

        void save(int extent) {
            long offset = (long) extent * EXTENT;
            try {
                if (failure == null && extent < extents && !saved.get(extent) && nextData(offset) < offset + EXTENT) {
                    read(offset, ByteBuffer.wrap(buffer));
                    file.seek(offset);
                    file.write(buffer);
                }
                saved.set(extent);
            } catch (IOException e) {
                failure = e;
            }
        }
    }

    @Override
    public void close() throws IOException {
        try (lock;
                extents) {
            image.close();
        }
    }
}
