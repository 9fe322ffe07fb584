package network.mycelium.containers.machines.disk;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.files.AtomicFiles;
import network.mycelium.ram.GuestDisk;

/// The boot disk of a VM and its further disks, in one directory. They are replicated, copied and deleted together.
/// As a [GuestDisk] they follow each other: the boot disk first, then the others in the order of their names.
///
/// It has every disk of its directory, also one that the VM does not use now. Thread-safe.
public final class DiskSet implements GuestDisk, AutoCloseable {
    /// The image of further disks.
    public static final Path NO_IMAGE = Path.of("/dev/null");

    /// Has one directory for each further disk.
    private static final String DATA = "data";

    private static final Pattern NAME = Pattern.compile("[a-z0-9_][a-z0-9-]{0,31}");

    /// @param name empty for the boot disk
    private record Member(String name, Disk disk, long start) {
        long end() {
            return start + disk.bytes();
        }
    }

    private interface Part {
        /// @param offset in that disk
        void apply(Disk disk, long offset, long length) throws IOException;
    }

    private final List<Member> members;

    private DiskSet(List<Member> members) {
        this.members = List.copyOf(members);
    }

    /// Opens the disks in a directory, and creates or grows those that are wanted.
    ///
    /// @param bytes of the boot disk, as for [Disk#open]
    /// @param wanted the least size of further disks, by name
    public static DiskSet open(Path image, Path folder, long bytes, Map<String, Long> wanted) throws IOException {
        Map<String, Long> sizes = stored(folder);
        wanted.forEach((name, size) -> sizes.merge(name, size, Math::max));
        List<Member> members = new ArrayList<>(List.of(new Member("", Disk.open(image, folder, bytes), 0)));
        try {
            for (var size : sizes.entrySet()) {
                Disk disk = Disk.open(NO_IMAGE, directory(folder, size.getKey()), size.getValue());
                members.add(new Member(size.getKey(), disk, members.getLast().end()));
            }
        } catch (IOException | RuntimeException e) {
            new DiskSet(members).close();
            throw e;
        }
        return new DiskSet(members);
    }

    private static Path directory(Path folder, String name) throws IOException {
        if (!NAME.matcher(name).matches()) {
            throw new IOException("Invalid name of a data disk: \"%s\"".formatted(name));
        }
        return folder.resolve(DATA).resolve(name);
    }

    private static List<Path> within(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.toList();
        }
    }

    /// The capacity of each further disk in a directory.
    private static Map<String, Long> stored(Path folder) throws IOException {
        Map<String, Long> sizes = new TreeMap<>();
        for (Path each : within(folder.resolve(DATA))) {
            long capacity = Disk.size(each).capacity();
            if (capacity > 0) {
                sizes.put(each.getFileName().toString(), capacity);
            }
        }
        return sizes;
    }

    /// The capacity of the boot disk in a directory, and what was written to all its disks.
    public static Disk.Size size(Path folder) throws IOException {
        Disk.Size boot = Disk.size(folder);
        long written = boot.written();
        for (Path each : within(folder.resolve(DATA))) {
            written += Disk.size(each).written();
        }
        return new Disk.Size(boot.capacity(), written);
    }

    /// When a disk in a directory was last written.
    public static Instant modified(Path folder) throws IOException {
        List<Instant> times = new ArrayList<>(List.of(Disk.modified(folder)));
        for (Path each : within(folder.resolve(DATA))) {
            times.add(Disk.modified(each));
        }
        return Collections.max(times);
    }

    /// @param name empty for the boot disk
    public Disk disk(String name) throws IOException {
        return members.stream()
                .filter(member -> member.name.equals(name))
                .map(Member::disk)
                .findFirst()
                .orElseThrow(() -> new IOException("it has no data disk " + name));
    }

    /// The sizes of the further disks, by name. A set that is opened with them has the same layout.
    public Map<String, Long> further() {
        return members.stream().skip(1).collect(Collectors.toMap(Member::name, member -> member.disk.bytes()));
    }

    @Override
    public long bytes() {
        return members.getLast().end();
    }

    @Override
    public List<Range> changed() {
        return members.stream()
                .flatMap(member -> member.disk.changed().stream()
                        .map(range -> new Range(member.start + range.offset(), range.length())))
                .toList();
    }

    private void split(long offset, long length, Part part) throws IOException {
        if (offset < 0 || length < 0 || offset > bytes() - length) {
            throw new IllegalArgumentException(
                    "%d bytes at offset %d are outside disks of %d bytes".formatted(length, offset, bytes()));
        }
        for (Member member : members) {
            long from = Math.max(offset, member.start);
            long to = Math.min(offset + length, member.end());
            if (from < to) {
                part.apply(member.disk, from - member.start, to - from);
            }
        }
    }

    private static ByteBuffer take(ByteBuffer buffer, long length) {
        ByteBuffer part = buffer.slice(buffer.position(), (int) length);
        buffer.position(buffer.position() + part.limit());
        return part;
    }

    @Override
    public void read(long offset, ByteBuffer into) throws IOException {
        split(offset, into.remaining(), (disk, at, length) -> disk.read(at, take(into, length)));
    }

    public void write(long offset, ByteBuffer from) throws IOException {
        split(offset, from.remaining(), (disk, at, length) -> disk.write(at, take(from, length)));
    }

    public void zero(Range range) throws IOException {
        split(range.offset(), range.length(), (disk, at, length) -> disk.zero(new Range(at, length)));
    }

    /// See [Disk#flush].
    public void flush() throws IOException {
        for (Member member : members) {
            member.disk.flush();
        }
    }

    @Override
    public void tell(Changes changes) {
        for (Member member : members) {
            member.disk.tell(new Changes() {
                @Override
                public void written(long offset, ByteBuffer data) throws IOException {
                    changes.written(member.start + offset, data);
                }

                @Override
                public void zeroed(Range range) throws IOException {
                    changes.zeroed(new Range(member.start + range.offset(), range.length()));
                }
            });
        }
    }

    @Override
    public void tellNobody() {
        members.forEach(member -> member.disk.tellNobody());
    }

    /// As [Disk#keep] for all disks. They are of the same moment if the VM is paused.
    public Copy keep(Path folder) throws IOException {
        var copy = new Copy(folder);
        try {
            for (Member member : members) {
                copy.parts.add(member.disk.keep(member.name.isEmpty() ? folder : copy.staged.resolve(member.name)));
            }
            return copy;
        } catch (IOException e) {
            copy.close();
            throw e;
        }
    }

    /// A copy of all disks that is being made. Its directory is complete only when [#finish] has returned.
    public static final class Copy implements Closeable {
        private final Path folder;
        /// The directory of the boot disk appears by a rename, so the others wait beside it.
        private final Path staged;

        private final List<DiskCopy> parts = new ArrayList<>();

        private Copy(Path folder) {
            this.folder = folder;
            this.staged = AtomicFiles.temporary(folder.toAbsolutePath().getParent());
        }

        /// See [DiskCopy#finish].
        public long finish() throws IOException {
            long bytes = 0;
            for (DiskCopy part : parts) {
                bytes += part.finish();
            }
            if (parts.size() > 1) {
                AtomicFiles.move(staged, folder.resolve(DATA));
            }
            return bytes;
        }

        @Override
        public void close() throws IOException {
            closeAll(parts.stream().<Closeable>map(part -> part::close).toList());
            // Only an unfinished copy has left something there.
            for (Path disk : within(staged)) {
                Files.delete(disk.resolve(Disk.MAP));
                Files.delete(disk.resolve(Disk.DATA));
                Files.delete(disk);
            }
            Files.deleteIfExists(staged);
        }
    }

    /// Flushes all disks first.
    @Override
    public void close() throws IOException {
        closeAll(members.stream().<Closeable>map(member -> member.disk::close).toList());
    }

    /// Closes all, also if one fails.
    public static void closeAll(List<? extends Closeable> all) throws IOException {
        if (!all.isEmpty()) {
            try (Closeable _ = all.getFirst()) {
                closeAll(all.subList(1, all.size()));
            }
        }
    }
}
