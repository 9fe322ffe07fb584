package network.mycelium.containers.secrets;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import network.mycelium.files.FileTrees;

/// A directory whose files are replaced atomically: a reader sees one version, even if this process is killed
/// meanwhile.
///
/// ```
/// password  -> ..data/password
/// ..data    -> ..v-1f0c…        replaced by a rename
/// ..v-1f0c…/password
/// ```
final class VersionedFolder {
    private static final String PRESENT = "..data";
    private static final String NEXT = "..next";
    private static final String VERSION = "..v-";

    private final Path folder;

    VersionedFolder(Path folder) throws IOException {
        this.folder = Files.createDirectories(folder);
        open(folder, "rwxr-xr-x");
    }

    /// The container's user need not be root. The parent directory keeps other users out.
    static void open(Path file, String permissions) throws IOException {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));
    }

    /// @param files by their names
    /// @return whether anything was different
    boolean replace(Map<String, byte[]> files) throws IOException {
        if (isSame(files)) {
            return false;
        }
        replaceTree(files.keySet(), version -> {
            for (var file : files.entrySet()) {
                open(Files.write(version.resolve(file.getKey()), file.getValue()), "r--r--r--");
            }
        });
        return true;
    }

    /// Writes the files of a new version into an empty directory.
    interface Content {
        void write(Path version) throws IOException;
    }

    /// @param paths of the files that `content` writes
    void replaceTree(Set<String> paths, Content content) throws IOException {
        Path version = Files.createDirectory(folder.resolve(VERSION + UUID.randomUUID()));
        open(version, "rwxr-xr-x");
        try {
            content.write(version);
        } catch (IOException e) {
            FileTrees.delete(version);
            throw e;
        }
        Path next = folder.resolve(NEXT);
        Files.deleteIfExists(next);
        Files.createSymbolicLink(next, version.getFileName());
        Files.move(next, folder.resolve(PRESENT), StandardCopyOption.ATOMIC_MOVE);
        Set<String> names = paths.stream().map(path -> path.split("/", 2)[0]).collect(Collectors.toSet());
        for (String name : names) {
            Path link = folder.resolve(name);
            if (!Files.exists(link, LinkOption.NOFOLLOW_LINKS)) {
                Files.createSymbolicLink(link, Path.of(PRESENT, name));
            }
        }
        clean(names, version);
    }

    private boolean isSame(Map<String, byte[]> files) throws IOException {
        Path present = folder.resolve(PRESENT);
        if (!Files.isDirectory(present)) {
            return false;
        }
        try (var there = Files.list(present)) {
            if (there.count() != files.size()) {
                return false;
            }
        }
        for (var file : files.entrySet()) {
            Path there = folder.resolve(file.getKey());
            if (!Files.isRegularFile(there) || !Arrays.equals(Files.readAllBytes(there), file.getValue())) {
                return false;
            }
        }
        return true;
    }

    /// Also of versions that were begun and never taken.
    private void clean(Set<String> names, Path version) throws IOException {
        List<Path> there;
        try (var all = Files.list(folder)) {
            there = all.toList();
        }
        for (Path path : there) {
            String name = path.getFileName().toString();
            boolean old = name.startsWith(VERSION) && !path.equals(version);
            if (old || !name.startsWith("..") && !names.contains(name)) {
                FileTrees.delete(path);
            }
        }
    }
}
