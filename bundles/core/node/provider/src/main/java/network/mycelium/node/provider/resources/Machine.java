package network.mycelium.node.provider.resources;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import network.mycelium.support.host.HostProbe;

/// Finds out what the machine has for others than the node's heap.
///
/// @param home the node home
record Machine(HostProbe host, Path home) {
    /// Three quarters of the memory of the host or of the node's cgroup, without the heap.
    long memory() throws IOException {
        return Math.max(0, host.memoryLimit() / 4 * 3 - Runtime.getRuntime().maxMemory());
    }

    /// Nine tenths of what is free, and what the node itself keeps: after a restart that is its own again.
    long disk() throws IOException {
        long free = Files.getFileStore(home).getUsableSpace() / 10 * 9;
        return free + bytes(home.resolve("data")) + bytes(home.resolve("cache"));
    }

    private static long bytes(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return 0;
        }
        try (Stream<Path> files = Files.find(folder, 8, (file, seen) -> seen.isRegularFile())) {
            return files.mapToLong(file -> file.toFile().length()).sum();
        } catch (UncheckedIOException e) {
            // A file went while they were counted: less is safe.
            return 0;
        }
    }
}
