package network.mycelium.containers.machines.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import network.mycelium.files.AtomicFiles;
import network.mycelium.files.SteadyFile;
import network.mycelium.ram.GuestDisk;

/// The disk of a virtual machine: an image that others may use too, and what was written over it.
///
/// What was written survives the end of this process at any moment. What was written before the last [#flush] survives
/// a power cut; of later writes a power cut leaves each sector old or new, as on any disk.
///
/// Thread-safe. Writes are serialized; reads do not wait for them.
public final class Disk implements GuestDisk, BlockDevice, AutoCloseable {
    /// Its map then takes 16 MiB of memory.
    public static final long LARGEST = 512L << 30;

    /// What a file system may keep back when it says that it is full.
    private static final long SPACE = 1 << 20;

    private static final Path BOOT = Path.of("/proc/sys/kernel/random/boot_id");
    static final String MAP = "map";
    static final String DATA = "written";
    private static final ByteBuffer ZEROS = ByteBuffer.allocateDirect(1 << 16).asReadOnlyBuffer();

    private final long bytes;
    private final Path folder;
    private final SteadyFile image;
    private final SteadyFile data;
    private final Extents extents;
    private final BlockMap map;

    private final ReentrantLock writing = new ReentrantLock();
    private final ReentrantLock flushing = new ReentrantLock();
    /// How many writes there were, and how many of them are on the disk.
    private final AtomicLong writes = new AtomicLong();

    /// Guarded by the lock of writing; null while none is made.
    private DiskCopy copying;

    private long flushed;
    private IOException lost;
    private volatile Changes changes;

    private Disk(long bytes, Path image, Path folder, String boot) throws IOException {
        this.bytes = bytes;
        this.folder = folder;
        this.image = SteadyFile.read(image);
        this.map = BlockMap.open(folder.resolve(MAP), bytes, this.image.size(), boot);
        // A killed process may have left writes that the next flush must cover.
        this.writes.set(1);
        this.data = SteadyFile.open(folder.resolve(DATA));
        this.extents = new Extents(folder.resolve(DATA));
    }

    /// Opens the disk in a directory, or creates it there.
    ///
    /// @param image its first content; zeros follow, if the disk is larger
    /// @param folder of this disk alone, which one process uses at a time
    /// @param bytes its size; a smaller disk in the directory grows to it
    /// @throws IOException in one line for people, if it is another disk, or damaged
    public static Disk open(Path image, Path folder, long bytes) throws IOException {
        return open(image, folder, bytes, Files.readString(BOOT).strip());
    }

    /// @param boot identifies this boot of the host. Under another one, only flushed blocks are trusted
    public static Disk open(Path image, Path folder, long bytes, String boot) throws IOException {
        if (bytes <= 0 || bytes > LARGEST || Files.size(image) > bytes) {
            throw new IOException("A disk based on %s must have %d to %d bytes, not %d"
                    .formatted(image, Files.size(image), LARGEST, bytes));
        }
        AtomicFiles.createFolders(folder);
        if (!Files.exists(folder.resolve(MAP))) {
            Files.deleteIfExists(folder.resolve(DATA));
            Files.createFile(folder.resolve(DATA));
            BlockMap.create(folder.resolve(MAP), bytes, Files.size(image), new BitSet());
        }
        long before = size(folder).capacity();
        if (before < bytes) {
            grow(new Disk(before, image, folder, boot), bytes);
        }
        return new Disk(bytes, image, folder, boot);
    }

    /// The larger map replaces the old one atomically, and lists only blocks that are flushed.
    private static void grow(Disk smaller, long bytes) throws IOException {
        try (smaller) {
            smaller.data.sync();
            BlockMap.create(smaller.folder.resolve(MAP), bytes, smaller.image.size(), smaller.map.written());
        }
    }

    /// @param capacity bytes that the guest sees
    /// @param written bytes that differ from the image
    public record Size(long capacity, long written) {}

    /// The size of the disk in a directory, which may be open. Both are zero if there is no disk.
    public static Size size(Path folder) throws IOException {
        return Files.exists(folder.resolve(MAP)) ? BlockMap.size(folder.resolve(MAP)) : new Size(0, 0);
    }

    /// When the disk in a directory was last written.
    public static Instant modified(Path folder) throws IOException {
        Path data = folder.resolve(DATA);
        return Files.getLastModifiedTime(Files.exists(data) ? data : folder).toInstant();
    }

    @Override
    public long bytes() {
        return bytes;
    }

    /// Whether the file system has no space for what is written.
    @Override
    public boolean full() throws IOException {
        return Files.getFileStore(folder).getUsableSpace() < SPACE;
    }

    @Override
    public List<Range> changed() {
        return map.ranges(bytes);
    }

    private void check(long offset, long length) {
        if (offset < 0 || length < 0 || offset > bytes - length) {
            throw new IllegalArgumentException(
                    "%d bytes at offset %d are outside a disk of %d bytes".formatted(length, offset, bytes));
        }
    }

    @Override
    public void read(long offset, ByteBuffer into) throws IOException {
        check(offset, into.remaining());
        long at = offset;
        while (into.hasRemaining()) {
            long alike = map.alike(at, at + into.remaining());
            ByteBuffer part = into.slice(into.position(), (int) (Math.abs(alike) - at));
            (alike > 0 ? data : image).read(part, at);
            while (part.hasRemaining()) {
                part.put(ZEROS.slice(0, Math.min(part.remaining(), ZEROS.capacity())));
            }
            into.position(into.position() + part.limit());
            at = Math.abs(alike);
        }
    }

    /// A change of the disk, without telling of it.
    private interface Change {
        void make() throws IOException;
    }

    private interface Notification {
        void to(Changes changes) throws IOException;
    }

    /// Makes changes one after the other, so that all hear of them in that order.
    private void change(Change change, Notification telling) throws IOException {
        writing.lock();
        try {
            change.make();
            writes.incrementAndGet();
            Changes hearing = changes;
            if (hearing != null) {
                telling.to(hearing);
            }
        } finally {
            writing.unlock();
        }
    }

    /// @throws IOException also if a change listener failed; the disk is changed in that case
    @Override
    public void write(long offset, ByteBuffer from) throws IOException {
        check(offset, from.remaining());
        change(() -> put(offset, from.duplicate()), hearing -> hearing.written(offset, from.asReadOnlyBuffer()));
        from.position(from.limit());
    }

    /// Has a part read as zeros, and gives its space back where the file system can do that.
    @Override
    public void zero(Range range) throws IOException {
        check(range.offset(), range.length());
        change(() -> clear(range.offset(), range.offset() + range.length()), hearing -> hearing.zeroed(range));
    }

    /// Frees the written blocks in a range, which then read as zeros. Other blocks take no space, and zeroing them
    /// would
    /// make snapshots and standbys process all the free space of a guest.
    @Override
    public void discard(Range range) throws IOException {
        check(range.offset(), range.length());
        // What is no whole block may stay.
        long first = (range.offset() + BlockMap.BLOCK - 1) / BlockMap.BLOCK * BlockMap.BLOCK;
        long limit = range.offset() + range.length();
        long end = limit == bytes ? limit : limit / BlockMap.BLOCK * BlockMap.BLOCK;
        for (long at = first; at < end; ) {
            long alike = map.alike(at, end);
            if (alike > 0) {
                zero(new Range(at, alike - at));
            }
            at = Math.abs(alike);
        }
    }

    /// Of a block that is not in the map yet, the rest comes from the image first. Nobody reads it before it is whole.
    private void put(long offset, ByteBuffer from) throws IOException {
        if (!from.hasRemaining()) {
            return;
        }
        long end = offset + from.remaining();
        long first = offset / BlockMap.BLOCK * BlockMap.BLOCK;
        long last = Math.min(bytes, (end + BlockMap.BLOCK - 1) / BlockMap.BLOCK * BlockMap.BLOCK);
        save(first, last);
        complete(first, offset);
        complete(end, last);
        data.write(from, offset);
        map.add((int) (first / BlockMap.BLOCK), BlockMap.blocks(last));
    }

    private void complete(long from, long to) throws IOException {
        if (from < to && !map.contains(from)) {
            ByteBuffer rest = ByteBuffer.allocate((int) (to - from));
            image.read(rest, from);
            data.write(rest.clear(), from);
        }
    }

    private void clear(long from, long to) throws IOException {
        long first = (from + BlockMap.BLOCK - 1) / BlockMap.BLOCK * BlockMap.BLOCK;
        long last = to == bytes ? to : to / BlockMap.BLOCK * BlockMap.BLOCK;
        save(Math.min(first, last), last);
        if (first < last && extents.punch(first, last - first)) {
            map.add((int) (first / BlockMap.BLOCK), BlockMap.blocks(last));
            fill(from, first);
            fill(last, to);
        } else {
            fill(from, to);
        }
    }

    private void fill(long from, long to) throws IOException {
        for (long at = from; at < to; at += ZEROS.capacity()) {
            put(at, ZEROS.slice(0, (int) Math.min(ZEROS.capacity(), to - at)));
        }
    }

    /// Has all that was written before survive a power cut. Costs nothing if nothing was written since the last time.
    ///
    /// After a failure the disk's content is unknown, so all further calls fail until it is reopened.
    @Override
    public void flush() throws IOException {
        flushing.lock();
        try {
            if (lost != null) {
                throw new IOException("An earlier write was lost: " + lost.getMessage(), lost);
            }
            long until = writes.get();
            if (until != flushed) {
                sync();
                flushed = until;
            }
        } finally {
            flushing.unlock();
        }
    }

    private void sync() throws IOException {
        try {
            BitSet fresh = map.fresh();
            data.sync();
            map.keep(fresh);
        } catch (IOException e) {
            lost = e;
            throw e;
        }
    }

    /// Fixes what was written until this moment, to be copied while the disk changes.
    ///
    /// @param folder must not exist yet
    /// @throws IOException also while another copy is made
    public DiskCopy keep(Path folder) throws IOException {
        writing.lock();
        try {
            if (copying != null) {
                throw new IOException("Another copy of this disk is in progress");
            }
            copying = DiskCopy.begin(
                    new DiskCopy.Source(data, extents, bytes, image.size(), map.written(), writing),
                    folder,
                    this::kept);
            return copying;
        } finally {
            writing.unlock();
        }
    }

    private void kept() {
        writing.lock();
        try {
            copying = null;
        } finally {
            writing.unlock();
        }
    }

    /// The lock of writing is held.
    private void save(long from, long to) {
        if (copying != null) {
            copying.save((int) (from / BlockMap.BLOCK), BlockMap.blocks(to));
        }
    }

    @Override
    public void tell(Changes hearing) {
        changes = hearing;
    }

    @Override
    public void tellNobody() {
        changes = null;
    }

    /// Flushes it first.
    @Override
    public void close() throws IOException {
        try (image;
                data;
                extents;
                map) {
            flush();
        }
    }
}
