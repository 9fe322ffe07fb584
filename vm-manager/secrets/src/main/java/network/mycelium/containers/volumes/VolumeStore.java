package network.mycelium.containers.volumes;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mycelium.containers.secrets.Mounts;
import network.mycelium.containers.secrets.Tool;
import network.mycelium.support.deadline.ProcessTimeout;

/// The named volumes of this node. Each is a file system in a sparse file, so that it has a hard size limit, can be
/// encrypted, and leaves nothing behind. Thread-safe.
///
/// ```
/// NAME/image    ext4
/// NAME/mounted/ while it is used; the container sees mounted/data
/// NAME/key      identifies the key of an encrypted one
/// NAME/cache    marks the working copy of a network volume
/// NAME/raw      marks the retained disk of a VM
/// NAME/snapshot an archive of it, if one was requested
/// ```
public final class VolumeStore {
    private static final String DATA = VolumeImage.DATA;
    static final String IMAGE = "image";
    private static final String NEXT = "image.next";
    static final String MOUNTED = "mounted";
    static final String KEY = "key";
    static final String RAW = "raw";
    static final String CACHE = "cache";
    private static final String SNAPSHOT = "snapshot";
    private static final long LEAST_BYTES = 16L << 20;

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("-yyyyMMdd-HHmmss");
    private static final Pattern ASIDE = Pattern.compile("-\\d{8}-\\d{6}$|\\.imported$");

    private final Path folder;
    private long bytes;
    /// How many use each.
    private final Map<String, Integer> used = new HashMap<>();

    private final AtomicLong changes = new AtomicLong();

    private volatile SizePolicy sizes = (_, usual) -> usual;

    /// @param folder in the node home
    /// @param bytes that a new volume takes at most
    public VolumeStore(Path folder, long bytes) {
        this.folder = folder;
        limit(bytes);
    }

    /// @param most bytes that a new volume takes at most
    public final synchronized void limit(long most) {
        bytes = Math.max(most, LEAST_BYTES);
    }

    public void sizes(SizePolicy policy) {
        sizes = policy;
    }

    /// Mounts a volume, which is made if there is none. One that a process left mounted is taken over.
    ///
    /// @param key 64 bytes, for one that is encrypted
    /// @return the directory that the container is to see
    public Path open(String name, Optional<byte[]> key) throws IOException {
        return open(name, key, 0);
    }

    /// The same for a volume that is created with a size, or enlarged to it.
    ///
    /// @param requested bytes; 0 for no particular size
    public synchronized Path open(String name, Optional<byte[]> key, long requested) throws IOException {
        Path volume = folder.resolve(name);
        long size = Math.min(requested, sizes.most(name));
        if (Files.exists(volume.resolve(IMAGE)) && Files.size(volume.resolve(IMAGE)) < size) {
            grow(name, size);
        }
        Path mounted = volume.resolve(MOUNTED);
        Path data = mounted.resolve(DATA);
        if (Files.exists(volume.resolve(RAW))) {
            throw new IOException("%s is the disk of a VM, and can only be exported".formatted(name));
        }
        if (!Mounts.isPoint(mounted)) {
            Path image = volume.resolve(IMAGE);
            boolean isNew = !Files.exists(image);
            if (isNew) {
                // The policy may refuse the volume, whatever its size.
                long usual = sizes.of(name, bytes);
                make(image, key.isPresent(), Math.max(LEAST_BYTES, size > 0 ? size : usual));
            } else if (key.isPresent() != Files.exists(volume.resolve(KEY))) {
                throw new IOException("The volume %s is %sencrypted, and this cannot be changed: use another name"
                        .formatted(name, key.isPresent() ? "not " : ""));
            }
            Files.createDirectories(mounted);
            Tool.run(List.of("mount", "-o", "loop,nosuid,nodev", image.toString(), mounted.toString()));
            boolean done = false;
            try {
                if (key.isPresent()) {
                    Encryption.unlock(mounted, data, key.get(), volume.resolve(KEY));
                }
                Files.createDirectories(data);
                if (isNew) {
                    // The mode must not depend on the node's umask.
                    Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("rwxr-xr-x"));
                }
                done = true;
            } finally {
                if (!done) {
                    Mounts.unmount(mounted);
                }
            }
        } else if (!used.containsKey(name)) {
            FileSystemSnapshot.release(data);
        }
        used.merge(name, 1, Integer::sum);
        return data;
    }

    /// Turns an image into a volume of this node. A crash leaves the image in one of the two places.
    ///
    /// @param name of no existing volume
    /// @param isRaw whether it is a VM's disk, which a guest wrote and the host never mounts
    public synchronized void add(String name, Path image, boolean isRaw) throws IOException {
        Path volume = Files.createDirectories(folder.resolve(name));
        if (Files.exists(volume.resolve(IMAGE))) {
            throw new IOException("The volume %s exists".formatted(name));
        }
        Files.deleteIfExists(volume.resolve(KEY));
        Files.deleteIfExists(volume.resolve(RAW));
        if (isRaw) {
            Files.createFile(volume.resolve(RAW));
        } else if (VolumeImage.isEncrypted(image)) {
            // The first key that opens it is compared with the one that encrypted it.
            Files.createFile(volume.resolve(KEY));
        }
        Tool.run(List.of("sync", volume.toString(), folder.toString()));
        Files.move(image, volume.resolve(IMAGE), StandardCopyOption.ATOMIC_MOVE);
        Tool.run(List.of("sync", volume.toString()));
        changes.incrementAndGet();
    }

    /// Moves the image of an unused volume out of this store.
    public synchronized void take(String name, Path target) throws IOException {
        throwIfUsed(name);
        Files.move(folder.resolve(name).resolve(IMAGE), target, StandardCopyOption.ATOMIC_MOVE);
        Tool.run(List.of("sync", target.toString(), target.getParent().toString()));
        remove(name);
    }

    /// Deletes a scratch volume, also one that a killed process left mounted.
    public synchronized void discard(String name) throws IOException {
        if (!used.containsKey(name) && isUsed(name)) {
            close(name);
        }
        remove(name);
    }

    /// A file for the image of a volume that [#add] is to create. [#remove] deletes it.
    public Path scratch(String name) throws IOException {
        return Files.createDirectories(folder.resolve(name)).resolve(NEXT);
    }

    /// The size of a volume; 0 if there is none.
    public long capacity(String name) {
        return folder.resolve(name).resolve(IMAGE).toFile().length();
    }

    /// Creates an empty volume of a given size.
    public synchronized void create(String name, boolean encrypted, long size) throws IOException {
        remove(name);
        make(folder.resolve(name).resolve(IMAGE), encrypted, size);
    }

    /// Whole or not at all: a file that was not finished has another name.
    private void make(Path image, boolean encrypted, long size) throws IOException {
        Files.createDirectories(image.getParent());
        Path next = image.resolveSibling(NEXT);
        Files.deleteIfExists(image.resolveSibling(KEY));
        if (encrypted) {
            Files.createFile(image.resolveSibling(KEY));
        }
        VolumeImage.format(next, encrypted, size);
        Files.move(next, image, StandardCopyOption.ATOMIC_MOVE);
        // A container's fsync reaches the file's content, but not its name.
        Tool.run(List.of("sync", image.getParent().toString(), folder.toString()));
        changes.incrementAndGet();
    }

    /// Makes an [Archive] of a volume as it is at one moment, whatever its container does. The container's writing
    /// waits meanwhile, for ten seconds at most.
    ///
    /// @param name of one that the caller has open
    /// @param key 32 bytes, to encrypt the archive
    /// @return the archive, which the caller deletes
    /// @throws TooLargeException if it takes longer
    public Path snapshot(String name, Optional<byte[]> key) throws IOException {
        Path volume = folder.resolve(name);
        if (!Mounts.isPoint(volume.resolve(MOUNTED))) {
            throw new IOException("The volume %s is not in use".formatted(name));
        }
        Path snapshot = volume.resolve(SNAPSHOT);
        FileSystemSnapshot.write(volume.resolve(MOUNTED).resolve(DATA), key, snapshot, FileSystemSnapshot.LONGEST);
        return snapshot;
    }

    /// Somebody who opened it needs it no more. What is in it stays.
    public synchronized void close(String name) throws IOException {
        if (used.merge(name, -1, Integer::sum) > 0) {
            return;
        }
        used.remove(name);
        Path volume = folder.resolve(name);
        Path mounted = volume.resolve(MOUNTED);
        if (Mounts.isPoint(mounted)) {
            if (Files.exists(volume.resolve(KEY))) {
                Encryption.lock(mounted, volume.resolve(KEY));
            }
            Mounts.unmount(mounted);
        }
    }

    /// Puts one volume in the place of another. Nobody uses either.
    ///
    /// @param aside the name that the old one gets; empty to delete it
    public synchronized void replace(String name, String by, Optional<String> aside) throws IOException {
        throwIfUsed(name);
        throwIfUsed(by);
        new VolumeSwitch(this, folder).run(name, by, aside);
        changes.incrementAndGet();
    }

    /// Completes or drops what a crash interrupted. Call it before any volume is opened.
    public synchronized void recover() {
        new VolumeSwitch(this, folder).recover();
    }

    /// Renames a volume that nobody uses, so that the next [#open] creates an empty one.
    ///
    /// @return its new name
    public synchronized String setAside(String name) throws IOException {
        throwIfUsed(name);
        String aside = asideName(name);
        Files.move(folder.resolve(name), folder.resolve(aside));
        changes.incrementAndGet();
        return aside;
    }

    /// An unused name for a volume that is set aside now.
    public String asideName(String name) {
        return Stream.iterate(LocalDateTime.now(ZoneOffset.UTC), time -> time.plusSeconds(1))
                .map(time -> name + time.format(TIME))
                .filter(aside -> !Files.exists(folder.resolve(aside)))
                .findFirst()
                .orElseThrow();
    }

    /// The local volume with the data that waits to replace a replicated volume's.
    public static String imported(String name) {
        return name + ".imported";
    }

    /// The name that a volume had before it was set aside or [#imported]; else the name itself.
    public static String original(String name) {
        return ASIDE.matcher(name).replaceFirst("");
    }

    /// Records whether a volume is the working copy of a network volume.
    public synchronized void markCache(String name, boolean isCache) throws IOException {
        Path mark = folder.resolve(name).resolve(CACHE);
        if (isCache != Files.exists(mark)) {
            if (!Files.deleteIfExists(mark)) {
                Files.createFile(mark);
            }
            changes.incrementAndGet();
        }
    }

    /// Enlarges a volume, also while a container uses it.
    public synchronized void grow(String name, long size) throws IOException {
        Path image = folder.resolve(name).resolve(IMAGE);
        Path mounted = image.resolveSibling(MOUNTED);
        long before = Files.size(image);
        if (Files.exists(image.resolveSibling(RAW))) {
            throw new IOException("%s is the disk of a VM, and can only be exported".formatted(name));
        }
        if (size < before) {
            throw new IOException("The volume %s has %d bytes, and cannot shrink".formatted(name, before));
        }
        try (var file = new RandomAccessFile(image.toFile(), "rw")) {
            file.setLength(size);
        }
        changes.incrementAndGet();
        if (Mounts.isPoint(mounted)) {
            String device = Tool.run(List.of("findmnt", "-n", "-o", "SOURCE", "--mountpoint", mounted.toString()));
            Tool.run(List.of("losetup", "--set-capacity", device));
            Tool.run(List.of("resize2fs", device));
        } else {
            Mounts.release(mounted);
            // Exit code 1 means that e2fsck has repaired something, as after a power cut.
            Tool.run(List.of("sh", "-c", "e2fsck -f -p \"$1\" || [ $? = 1 ]", "sh", image.toString()));
            Tool.run(List.of("resize2fs", image.toString()));
        }
    }

    /// Writes an unencrypted [Archive] of a volume at one moment, with its checksum, or the raw image of a disk.
    ///
    /// @param key of a volume that is encrypted
    /// @throws TooLargeException if a container uses it, and would wait for longer than ten seconds
    public void export(String name, Optional<byte[]> key, Path target) throws IOException {
        if (Files.exists(folder.resolve(name).resolve(RAW))) {
            String image = folder.resolve(name).resolve(IMAGE).toString();
            Tool.run(
                    List.of("cp", "--sparse=always", image, target.toString()),
                    new byte[0],
                    new ProcessTimeout(Duration.ofDays(1)));
            return;
        }
        Duration longest = isUsed(name) ? FileSystemSnapshot.LONGEST : Duration.ofDays(1);
        Path data = open(name, key);
        try {
            FileSystemSnapshot.write(data, ArchiveChecksum::added, target, longest);
        } finally {
            close(name);
        }
    }

    public Path image(String name) {
        return folder.resolve(name).resolve(IMAGE);
    }

    /// Whether it is mounted.
    public synchronized boolean isUsed(String name) throws IOException {
        return used.containsKey(name) || Mounts.isPoint(folder.resolve(name).resolve(MOUNTED));
    }

    /// Grows whenever a volume is created, renamed, resized or removed.
    public long changes() {
        return changes.get();
    }

    /// Describes all volumes, without waiting for other calls.
    public List<VolumeInfo> describe() throws IOException {
        List<VolumeInfo> all = new ArrayList<>();
        for (String name : names()) {
            all.add(VolumeInfo.of(folder.resolve(name)));
        }
        return all;
    }

    private void throwIfUsed(String name) throws IOException {
        if (isUsed(name)) {
            throw new IOException("The volume %s is in use by a container".formatted(name));
        }
    }

    /// The names of all that there are, in their order.
    public List<String> names() throws IOException {
        if (!Files.exists(folder)) {
            return List.of();
        }
        try (var volumes = Files.list(folder)) {
            return volumes.filter(volume -> Files.exists(volume.resolve(IMAGE)))
                    .map(volume -> volume.getFileName().toString())
                    .sorted()
                    .toList();
        }
    }

    /// Deletes a volume and all that is in it.
    ///
    /// @throws IOException if a container uses it
    public synchronized void remove(String name) throws IOException {
        throwIfUsed(name);
        Path volume = folder.resolve(name);
        for (String file : List.of(IMAGE, NEXT, SNAPSHOT, KEY, MOUNTED, CACHE, RAW)) {
            Files.deleteIfExists(volume.resolve(file));
        }
        Files.deleteIfExists(volume);
        changes.incrementAndGet();
    }
}
