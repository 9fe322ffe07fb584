package network.mycelium.containers.secrets;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// An in-memory directory of this host: a tmpfs that is never swapped if the kernel supports that (Linux 6.4). Only its
/// owner can enter it. Its content survives the node's process.
public final class MemoryFolder {
    private final Path path;

    private MemoryFolder(Path path) {
        this.path = path;
    }

    /// @param bytes that fit into it
    /// @throws IOException if there is no memory to be had there; nothing is ever put onto a disk instead
    public static MemoryFolder at(Path path, long bytes) throws IOException {
        Files.createDirectories(path);
        if (!Mounts.isPoint(path)) {
            String options = "size=" + bytes + ",mode=0700,nosuid,nodev,noexec";
            try {
                mount(path, options + ",noswap");
            } catch (IOException e) {
                mount(path, options);
            }
        }
        return new MemoryFolder(path);
    }

    private static void mount(Path path, String options) throws IOException {
        Tool.run(List.of("mount", "-t", "tmpfs", "-o", options, "mycelium", path.toString()));
    }

    public Path path() {
        return path;
    }

    /// Takes it back if nothing is in it.
    public void close() throws IOException {
        boolean empty;
        try (var files = Files.list(path)) {
            empty = files.findAny().isEmpty();
        }
        if (empty && Mounts.isPoint(path)) {
            Mounts.unmount(path);
            Files.delete(path);
        }
    }
}
