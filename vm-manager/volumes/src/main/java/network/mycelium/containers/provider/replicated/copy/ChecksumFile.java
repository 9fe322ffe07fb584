package network.mycelium.containers.provider.replicated.copy;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.zip.CRC32C;
import network.mycelium.files.AtomicFiles;
import network.mycelium.files.SteadyFile;

/// The CRC-32C of each extent of a copy that was not written since a scrub read it. Not thread-safe.
///
/// A stored checksum must not outlast a power cut if the write that outdates it does. So the first write to a group of
/// extents erases the group's checksums on the disk, and [#save] writes them again.
public final class ChecksumFile implements Closeable {
    public static final String NAME = "checksums";
    /// In place of a checksum.
    public static final int UNKNOWN = 0;

    private static final int HEAD = 32;
    private static final int GROUP = 64;
    /// Above the checksum in an entry: the extent does not match it.
    private static final long DAMAGED = 1L << 32;

    /// How far scrubs are.
    ///
    /// @param finishedMillis when the last one ended; 0 if none has
    /// @param next the extent at which the present one continues; 0 if none is running
    /// @param disputed extents in which copies differ without a majority, as found since the last one began
    public record Progress(long finishedMillis, int next, int disputed) {}

    /// @param damaged extents that no other copy could replace yet
    public record Summary(Progress progress, int damaged) {}

    private final SteadyFile file;
    /// The groups that have checksums on the disk.
    private final BitSet saved = new BitSet();

    private long[] entries;
    private boolean isChanged;
    private Progress progress;

    public ChecksumFile(Path directory, int extents) throws IOException {
        Path path = directory.resolve(NAME);
        if (!Files.exists(path)) {
            AtomicFiles.write(path, new byte[HEAD]);
        }
        ByteBuffer stored = read(path);
        this.progress = progress(stored);
        this.entries = Arrays.copyOf(entries(stored), extents);
        IntStream.range(0, extents).filter(one -> entries[one] != 0).forEach(one -> saved.set(one / GROUP));
        this.file = SteadyFile.open(path);
    }

    private static ByteBuffer read(Path path) throws IOException {
        byte[] stored = Files.exists(path) ? Files.readAllBytes(path) : new byte[0];
        return ByteBuffer.wrap(stored.length < HEAD ? new byte[HEAD] : stored);
    }

    private static Progress progress(ByteBuffer stored) {
        return new Progress(stored.getLong(), Math.max(0, stored.getInt()), stored.getInt());
    }

    private static long[] entries(ByteBuffer stored) {
        long[] entries = new long[(stored.limit() - HEAD) / Long.BYTES];
        stored.position(HEAD).asLongBuffer().get(entries);
        return entries;
    }

    /// As it was last saved.
    public static Summary summary(Path directory) throws IOException {
        ByteBuffer stored = read(directory.resolve(NAME));
        return new Summary(progress(stored), (int) LongStream.of(entries(stored))
                .filter(one -> (one & DAMAGED) != 0)
                .count());
    }

    /// Never [#UNKNOWN].
    public static int of(byte[] content) {
        var crc = new CRC32C();
        crc.update(content);
        return crc.getValue() == UNKNOWN ? 1 : (int) crc.getValue();
    }

    public int get(int extent) {
        return (int) entries[extent];
    }

    boolean isDamaged(int extent) {
        return (entries[extent] & DAMAGED) != 0;
    }

    List<Integer> damaged() {
        return IntStream.range(0, entries.length)
                .filter(this::isDamaged)
                .boxed()
                .toList();
    }

    /// @param checksum of the right content
    void set(int extent, int checksum, boolean isDamaged) {
        long entry = Integer.toUnsignedLong(checksum) | (isDamaged ? DAMAGED : 0);
        isChanged |= entries[extent] != entry;
        entries[extent] = entry;
    }

    /// Call it before an extent is written.
    void outdate(int extent) throws IOException {
        int group = extent / GROUP;
        if (saved.get(group)) {
            int count = Math.min(GROUP, entries.length - group * GROUP);
            file.write(ByteBuffer.allocate(count * Long.BYTES), HEAD + (long) group * GROUP * Long.BYTES);
            file.sync();
            saved.clear(group);
            isChanged = true;
        }
        entries[extent] = 0;
    }

    void grow(int extents) {
        entries = Arrays.copyOf(entries, extents);
    }

    Progress progress() {
        return progress;
    }

    void progress(Progress next) {
        progress = next;
        isChanged = true;
    }

    /// The image must be synced, and not be written until this returns.
    void save() throws IOException {
        if (isChanged) {
            IntStream.range(0, entries.length).filter(one -> entries[one] != 0).forEach(one -> saved.set(one / GROUP));
            ByteBuffer head = ByteBuffer.allocate(HEAD).putLong(progress.finishedMillis);
            file.write(head.putInt(progress.next).putInt(progress.disputed).clear(), 0);
            file.write(ByteBuffer.wrap(MirrorCodec.bytes(entries)), HEAD);
            file.sync();
            isChanged = false;
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
