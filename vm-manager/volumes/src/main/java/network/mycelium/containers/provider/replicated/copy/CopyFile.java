package network.mycelium.containers.provider.replicated.copy;

import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.containers.core.mirror.CopyState;
import network.mycelium.containers.core.mirror.CopyStorage;
import network.mycelium.containers.core.mirror.FlushHistory;
import network.mycelium.containers.machines.disk.Extents;
import network.mycelium.files.AtomicFiles;
import network.mycelium.files.SteadyFile;

/// A copy in a sparse file, with its state, history and checksums beside it. Thread-safe.
public final class CopyFile implements CopyStorage, Closeable {
    private static final Logger LOG = System.getLogger(CopyFile.class.getName());
    public static final int EXTENT = 1 << 20;
    public static final String IMAGE = "image";
    public static final String STATE = "state";
    public static final String LOCK = "lock";
    private static final Pattern STATE_LINE = Pattern.compile("(\\d{1,18}) (\\d{1,18}) (complete|incomplete) (\\w*)\n");
    private static final ByteBuffer ZEROS = ByteBuffer.allocate(1 << 16).asReadOnlyBuffer();

    private final Path directory;
    /// Excludes an earlier activation of the component that is still closing the copy.
    private final FileChannel lock;

    private final SteadyFile image;
    private final Extents extents;
    private final HistoryFile historyFile;
    /// Guarded by this, as are the two sets and the snapshot.
    private final ChecksumFile checksums;
    /// Damaged extents that a rebuild waits for, and those that it may send because their repair has failed.
    private final BitSet awaited = new BitSet();

    private final BitSet released = new BitSet();
    private final Runnable damaged;
    private volatile FlushHistory history;
    private volatile long bytes;
    private volatile CopyState state;
    /// The failure of a sync that was not the writer's; guarded by the history file.
    private IOException unreported;
    /// Null while none is made.
    private CopySnapshot snapshot;

    /// @param damaged is run when an extent requires a repair; it must not block
    public CopyFile(Path directory, Runnable damaged) throws IOException {
        this.damaged = damaged;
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
                extend(Math.ceilDiv(bytes, EXTENT) * EXTENT);
            }
            Optional<FlushHistory> stored = HistoryFile.read(directory, state);
            if (stored.isEmpty()) {
                // An earlier release may have written the image.
                AtomicFiles.delete(directory.resolve(ChecksumFile.NAME));
            }
            this.history = stored.orElse(FlushHistory.unknown(state.version()));
            this.checksums = new ChecksumFile(directory, extents());
            this.historyFile = new HistoryFile(directory);
            if (stored.isEmpty()) {
                historyFile.write(state, history);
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

    public static CopyState readState(Path directory) throws IOException {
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

    public static void writeState(Path directory, CopyState state) throws IOException {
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
    public FlushHistory history() {
        return history;
    }

    @Override
    public void state(CopyState next, FlushHistory nextHistory) throws IOException {
        historyFile.write(next, nextHistory);
        historyFile.sync();
        history = nextHistory;
        writeState(directory, next);
        state = next;
    }

    @Override
    public void advance(FlushHistory next) throws IOException {
        historyFile.write(state, next);
        history = next;
    }

    public int extents() {
        return (int) (bytes / EXTENT);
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
    public synchronized void grow(long size) throws IOException {
        extend(size);
        checksums.grow(extents());
    }

    private void extend(long size) throws IOException {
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
        prepare(offset, from.remaining());
        image.write(from, offset);
    }

    @Override
    public synchronized void zero(long offset, long length) throws IOException {
        prepare(offset, length);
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
        // The kernel reports a failed write to one sync only, so a failure must also reach the next flush.
        synchronized (historyFile) {
            try {
                IOException missed = unreported;
                unreported = null;
                historyFile.syncWith(image);
                if (missed != null) {
                    throw missed;
                }
            } catch (IOException e) {
                extents.dropCache();
                throw e;
            }
        }
    }

    /// Makes the next reads come from the disk.
    public void dropCache() throws IOException {
        extents.dropCache();
    }

    /// The checksum of what an extent has now; [ChecksumFile#UNKNOWN] if the disk cannot read it.
    public synchronized int measure(int extent) {
        byte[] content = new byte[EXTENT];
        try {
            read((long) extent * EXTENT, ByteBuffer.wrap(content));
            return ChecksumFile.of(content);
        } catch (IOException e) {
            LOG.log(Level.WARNING, "MiB {0} of {1} is unreadable: {2}", extent, directory, e.getMessage());
            return ChecksumFile.UNKNOWN;
        }
    }

    /// The checksum that an extent should have; [ChecksumFile#UNKNOWN] if it was written since the last scrub.
    public synchronized int expected(int extent) {
        return checksums.get(extent);
    }

    /// Records the checksum that an extent should have, and whether it has another.
    public synchronized void expect(int extent, int checksum, int actual) {
        checksums.set(extent, checksum, actual != checksum || actual == ChecksumFile.UNKNOWN);
    }

    /// Marks an extent as damaged unless it has the expected checksum.
    synchronized void verify(int extent, int actual) {
        if (expected(extent) != ChecksumFile.UNKNOWN) {
            expect(extent, expected(extent), actual);
        }
    }

    @Override
    public synchronized boolean isUsable(int extent, byte[] content) {
        verify(extent, ChecksumFile.of(content));
        if (!checksums.isDamaged(extent) || released.get(extent)) {
            released.clear(extent);
            return true;
        }
        if (!awaited.get(extent)) {
            awaited.set(extent);
            damaged.run();
        }
        return false;
    }

    public synchronized List<Integer> damaged() {
        return checksums.damaged();
    }

    /// Replaces a damaged extent if the content has its checksum.
    public synchronized boolean repair(int extent, byte[] content) throws IOException {
        boolean fits =
                checksums.isDamaged(extent) && content.length == EXTENT && ChecksumFile.of(content) == expected(extent);
        if (fits) {
            image.write(ByteBuffer.wrap(content), (long) extent * EXTENT);
            expect(extent, expected(extent), expected(extent));
            awaited.clear(extent);
        }
        return fits;
    }

    /// No other copy has an extent intact, so a rebuild that waits for it continues.
    public synchronized void release(int extent) {
        released.set(extent, awaited.get(extent));
        awaited.clear(extent);
    }

    public synchronized ChecksumFile.Progress progress() {
        return checksums.progress();
    }

    /// Saves the checksums. Writes pause meanwhile.
    public void save(ChecksumFile.Progress progress) throws IOException {
        // Most of what is cached is written while writes continue.
        syncAside();
        synchronized (this) {
            syncAside();
            checksums.progress(progress);
            checksums.save();
        }
    }

    private void syncAside() throws IOException {
        synchronized (historyFile) {
            try {
                sync();
            } catch (IOException e) {
                unreported = e;
                throw e;
            }
        }
    }

    /// Copies the image as it is now. Writes continue, and first save each extent that is not copied yet.
    ///
    /// @param target a new file
    public void snapshot(Path target) throws IOException {
        try (var file = new RandomAccessFile(target.toFile(), "rw")) {
            CopySnapshot own = beginSnapshot(file);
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

    private synchronized CopySnapshot beginSnapshot(RandomAccessFile file) throws IOException {
        if (snapshot != null || !state.complete()) {
            throw new IOException(
                    snapshot != null ? "another snapshot is in progress" : "this node's copy is being rebuilt");
        }
        snapshot = new CopySnapshot(this, file);
        return snapshot;
    }

    /// Before a range is changed.
    private void prepare(long offset, long length) throws IOException {
        for (int extent = (int) (offset / EXTENT); (long) extent * EXTENT < offset + length; extent++) {
            if (snapshot != null) {
                snapshot.save(extent);
            }
            checksums.outdate(extent);
            awaited.clear(extent);
        }
    }

    /// Call it when the image is synced, and nothing writes it any more.
    public synchronized void saveChecksums() throws IOException {
        checksums.save();
    }

    @Override
    public void close() throws IOException {
        try (lock;
                historyFile;
                checksums;
                extents) {
            image.close();
        }
    }
}
