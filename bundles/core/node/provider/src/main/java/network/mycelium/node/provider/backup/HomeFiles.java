package network.mycelium.node.provider.backup;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import network.mycelium.files.AtomicFiles;
import network.mycelium.files.BackupMarks;
import network.mycelium.node.backup.Backup;

/// Adds the files of a node home to a backup as they lie on the disk, but those for which somebody else answers. Each
/// is as a power cut would leave it: they are made for that, alone and together.
final class HomeFiles extends SimpleFileVisitor<Path> {
    private static final List<String> FOLDERS = List.of("config", "state", "data");
    /// What is fetched or unpacked again where it is missing.
    private static final List<String> CACHES = List.of("cache", "cores");

    /// A core that was to be tried: it is in a cache.
    private static final List<String> TRIALS = List.of("state/core-next", "state/core-trying");

    /// What was set aside when it was damaged.
    private static final String DAMAGED = ".damaged";

    private final Path home;
    private final Set<Path> others = new HashSet<>();
    private final Backup backup;

    /// @param others files and directories that are passed over, as paths in the home
    HomeFiles(Path home, List<String> others, Backup backup) {
        this.home = home;
        others.forEach(path -> this.others.add(home.resolve(path)));
        TRIALS.forEach(path -> this.others.add(home.resolve(path)));
        this.backup = backup;
    }

    /// Whether only a full backup has this file.
    static boolean isCached(Path home, String path) {
        for (Path folder = Path.of(path).getParent(); folder != null; folder = folder.getParent()) {
            if (CACHES.contains(folder.toString()) || !BackupMarks.allow(home.resolve(folder), false)) {
                return true;
            }
        }
        return false;
    }

    void add() throws IOException {
        for (String folder : FOLDERS) {
            walk(folder);
        }
        if (backup.isFull()) {
            for (String folder : CACHES) {
                walk(folder);
            }
        }
    }

    /// Also where a directory or a file is a link to another disk.
    private void walk(String folder) throws IOException {
        if (Files.isDirectory(home.resolve(folder))) {
            Files.walkFileTree(home.resolve(folder), EnumSet.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, this);
        }
    }

    @Override
    public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
        return !others.contains(folder) && BackupMarks.allow(folder, backup.isFull())
                ? FileVisitResult.CONTINUE
                : FileVisitResult.SKIP_SUBTREE;
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
        boolean isKept = !others.contains(file)
                && !AtomicFiles.isTemporary(file)
                && !file.getFileName().toString().endsWith(DAMAGED)
                // Never a socket or a device.
                && attributes.isRegularFile();
        if (isKept) {
            try (InputStream in = Files.newInputStream(file)) {
                backup.add(home.relativize(file).toString().replace('\\', '/'), in::transferTo);
            } catch (NoSuchFileException e) {
                return visitFileFailed(file, e);
            }
        }
        return FileVisitResult.CONTINUE;
    }

    /// What went away meanwhile is not missed.
    @Override
    public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
        if (e instanceof NoSuchFileException) {
            return FileVisitResult.CONTINUE;
        }
        throw e;
    }
}
