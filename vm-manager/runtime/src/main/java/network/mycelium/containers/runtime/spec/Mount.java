package network.mycelium.containers.runtime.spec;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// A file or directory of the host that is mounted into a container.
///
/// @param source what it sees; an empty path for one in memory
/// @param target where, absolute; made if the image lacks it
/// @param inMemory an empty in-memory directory, for scratch files that never reach a disk. In-memory files that the
///     node provides, such as secrets, are an ordinary source, and the container sees their changes.
public record Mount(Path source, String target, boolean readOnly, boolean inMemory) {
    /// Where Linux systems have their programs and libraries.
    private static final List<String> PROGRAMS = List.of("/bin", "/lib", "/lib64", "/usr", "/nix/store", "/gnu/store");

    /// Scratch space that ends with the container's program.
    public static Mount inMemory(String target) {
        return new Mount(Path.of(""), target, false, true);
    }

    /// The machine's own programs, which cannot be written to: for a container that needs no image.
    public static List<Mount> programs() {
        return PROGRAMS.stream()
                .filter(folder -> Files.isDirectory(Path.of(folder)))
                .map(folder -> new Mount(Path.of(folder), folder, true, false))
                .toList();
    }

    public Mount {
        if (!target.startsWith("/") || target.equals("/") || target.contains("/../") || target.endsWith("/..")) {
            throw new IllegalArgumentException(
                    "Invalid mount target " + target + ": expected an absolute path below / without \"..\"");
        }
        if (inMemory != source.toString().isEmpty()) {
            throw new IllegalArgumentException("The mount at " + target + " must either have a source or be in memory");
        }
    }
}
