package network.mycelium.containers.secrets;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// A tree of files with their own permissions, which is replaced atomically while containers have it mounted. Not
/// thread-safe.
public final class ProjectedFolder {
    /// No name in it is a dot, or begins with two.
    private static final Pattern PATH = Pattern.compile("(/(?!\\.\\.|\\.(/|$))[^/\\p{Cntrl}]{1,255}){1,32}");

    private static final int GROUP_READ = 0440;

    private final Path folder;
    private final Optional<Long> group;

    /// @param mode its permissions, from 0 to 0777
    public record File(byte[] content, int mode) {}

    /// @param folder in a [MemoryFolder]
    /// @param group a group that may read all files
    public ProjectedFolder(Path folder, Optional<Long> group) {
        this.folder = folder;
        this.group = group;
    }

    /// @param files by their relative paths
    /// @throws IOException if a path is invalid, or the memory is exhausted
    public void replace(Map<String, File> files) throws IOException {
        for (String path : files.keySet()) {
            if (!PATH.matcher("/" + path).matches()) {
                throw new IOException("Invalid name for a file in a container: " + path);
            }
        }
        new VersionedFolder(folder).replaceTree(files.keySet(), version -> {
            for (var file : files.entrySet()) {
                write(version, version.resolve(file.getKey()), file.getValue());
            }
        });
    }

    private void write(Path version, Path path, File file) throws IOException {
        Files.createDirectories(path.getParent());
        for (Path parent = path.getParent(); !parent.equals(version); parent = parent.getParent()) {
            VersionedFolder.open(parent, "rwxr-xr-x");
        }
        Files.write(path, file.content());
        Files.setAttribute(path, "unix:mode", file.mode() & 0777 | (group.isPresent() ? GROUP_READ : 0));
        if (group.isPresent()) {
            Files.setAttribute(path, "unix:gid", group.get().intValue());
        }
    }

    public boolean has(String entry) {
        return Files.exists(folder.resolve(entry));
    }

    /// What to mount.
    ///
    /// @param entry a relative path; empty for the whole tree
    /// @throws IOException if there is no such entry
    public Path source(String entry) throws IOException {
        if (!has(entry)) {
            throw new IOException("The mounted value has no file " + entry);
        }
        return folder.resolve(entry);
    }
}
