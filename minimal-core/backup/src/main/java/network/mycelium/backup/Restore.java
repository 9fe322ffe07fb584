package network.mycelium.backup;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import network.mycelium.files.AtomicFiles;
import network.mycelium.files.FileTrees;

/// Restores a node home from a backup. Meanwhile the home contains the file [#MARKER]: no node starts there, and the
/// next restore removes what a crash left and starts over. So a home is restored completely or not at all.
public final class Restore {
    /// In a home that is not whole yet.
    static final String MARKER = "restoring";

    /// In a home that came back from a backup: when that was made, and when it came back. Who promised something since
    /// then, such as a vote, does not know it.
    static final String RESTORED = "state/restored";

    private static final String LOCK = "run/lock";

    private final Path home;
    private final BackupReader backup;

    /// @param home missing or empty
    public Restore(Path home, BackupReader backup) {
        this.home = home.toAbsolutePath();
        this.backup = backup;
    }

    /// Checks all of the backup before it writes anything.
    ///
    /// @throws BackupException if the home is used or not empty, or the backup cannot be used
    public Manifest run() throws IOException {
        return run(List.of(), Map.of());
    }

    /// A further backup, which gives the files that the home lacks.
    ///
    /// @param prefix of the paths that are taken from it
    public record Supplement(BackupReader backup, String prefix) {}

    /// As [#run()], with more content.
    ///
    /// @param files by their paths in the home; they replace those of the backups
    public Manifest run(List<Supplement> supplements, Map<String, byte[]> files) throws IOException {
        checkFree(home);
        Manifest manifest = backup.check(room());
        for (Supplement supplement : supplements) {
            supplement.backup.check(room() - manifest.bytes());
        }
        AtomicFiles.createFolders(home);
        Path marker = home.resolve(MARKER);
        var mode = Files.exists(marker) ? StandardOpenOption.WRITE : StandardOpenOption.CREATE_NEW;
        try (var channel = FileChannel.open(marker, mode, StandardOpenOption.WRITE)) {
            // One that has just ended took its marker away before it gave up the lock.
            if (!isLocked(channel) || !Files.exists(marker)) {
                throw new BackupException("Another restore into %s is under way.".formatted(home));
            }
            AtomicFiles.sync(home);
            boolean isWhole = false;
            try {
                erase();
                write(manifest, supplements, files);
                isWhole = true;
            } finally {
                if (!isWhole) {
                    erase();
                }
                // From here on it counts.
                AtomicFiles.delete(marker);
            }
        }
        return manifest;
    }

    private static boolean isLocked(FileChannel channel) throws IOException {
        try {
            return channel.tryLock() != null;
        } catch (OverlappingFileLockException e) {
            return false;
        }
    }

    /// @throws BackupException if the home is used or not empty
    public static void checkFree(Path home) throws IOException {
        if (!Files.exists(home)
                || Files.exists(home.resolve(MARKER))
                || list(home).isEmpty()) {
            return;
        }
        throw new BackupException(
                isUsed(home)
                        ? "A node runs in %s. Restore into an empty home: name one with --home DIR.".formatted(home)
                        : "The home %s is not empty. Move it away, or name another with --home DIR.".formatted(home));
    }

    private static boolean isUsed(Path home) throws IOException {
        Path lock = home.resolve(LOCK);
        if (!Files.exists(lock)) {
            return false;
        }
        try (var channel = FileChannel.open(lock, StandardOpenOption.WRITE)) {
            return !isLocked(channel);
        }
    }

    private static List<Path> list(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.toList();
        }
    }

    /// On the disk where the home is or will be.
    private long room() throws IOException {
        Path there = home;
        while (!Files.exists(there)) {
            there = there.getParent();
        }
        return Files.getFileStore(there).getUsableSpace();
    }

    private void write(Manifest checked, List<Supplement> supplements, Map<String, byte[]> files) throws IOException {
        close(home);
        Path restored = home.resolve(RESTORED);
        Files.createDirectories(restored.getParent());
        Set<Path> folders = new HashSet<>(Set.of(home, restored.getParent()));
        Manifest written = backup.read(checked.bytes(), (path, content) -> write(path, content, folders));
        if (!written.equals(checked)) {
            throw new BackupException("The backup was changed while it was read: restore it again.");
        }
        for (Supplement supplement : supplements) {
            supplement.backup.read(Long.MAX_VALUE, (path, content) -> {
                if (path.startsWith(supplement.prefix) && !Files.exists(home.resolve(path))) {
                    write(path, content, folders);
                }
            });
        }
        for (var file : files.entrySet()) {
            Files.deleteIfExists(home.resolve(file.getKey()));
            write(file.getKey(), new ByteArrayInputStream(file.getValue()), folders);
        }
        AtomicFiles.write(restored, "made %s\nrestored %s\n".formatted(checked.made(), Instant.now()));
        for (Path folder : folders) {
            AtomicFiles.sync(folder);
        }
    }

    private void write(String path, InputStream content, Set<Path> folders) throws IOException {
        Path file = home.resolve(path);
        for (Path folder = file.getParent(); folders.add(folder); folder = folder.getParent()) {
            // Those above it are made with it.
        }
        Files.createDirectories(file.getParent());
        try (var channel = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            close(file);
            content.transferTo(Channels.newOutputStream(channel));
            channel.force(true);
        }
    }

    /// For its owner's eyes only.
    private static void close(Path path) throws IOException {
        if (path.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.setPosixFilePermissions(
                    path, PosixFilePermissions.fromString(Files.isDirectory(path) ? "rwx------" : "rw-------"));
        }
    }

    /// What this or an earlier restore has written so far.
    private void erase() throws IOException {
        for (Path old : list(home)) {
            if (!old.getFileName().toString().equals(MARKER)) {
                FileTrees.delete(old);
            }
        }
    }

    /// Whether a restore into a home was cut short: what is there is not whole.
    public static boolean isCutShort(Path home) {
        return Files.exists(home.resolve(MARKER));
    }
}
