package network.mycelium.node.provider.resources;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Finds out what the machine has for others than the node's heap.
///
/// @param root where `proc`, `sys` and `dev` are
/// @param home the node home
record Machine(Path root, Path home) {
    private static final int KIB = 1024;

    /// Three quarters of the memory of the host or of the node's cgroup, without the heap.
    long memory() throws IOException {
        long total = Runtime.getRuntime().maxMemory();
        Path known = root.resolve("proc/meminfo");
        if (Files.exists(known)) {
            for (String line : Files.readAllLines(known)) {
                if (line.startsWith("MemTotal:")) {
                    total = Long.parseLong(line.replaceAll("[^0-9]", "")) * KIB;
                }
            }
        }
        Path group = root.resolve("sys/fs/cgroup/memory.max");
        if (Files.exists(group)) {
            String limit = Files.readString(group).strip();
            total = limit.matches("\\d{1,18}") ? Math.min(total, Long.parseLong(limit)) : total;
        }
        return Math.max(0, total / 4 * 3 - Runtime.getRuntime().maxMemory());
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

    /// Those of NVIDIA's driver, else all that render.
    List<String> gpus() throws IOException {
        List<String> nvidia = devices(root.resolve("dev"), "nvidia[0-9]*");
        return nvidia.isEmpty() ? devices(root.resolve("dev/dri"), "renderD*") : nvidia;
    }

    private static List<String> devices(Path folder, String pattern) throws IOException {
        List<String> found = new ArrayList<>();
        if (Files.isDirectory(folder)) {
            try (DirectoryStream<Path> devices = Files.newDirectoryStream(folder, pattern)) {
                devices.forEach(device -> found.add(device.toString()));
            }
        }
        found.sort(null);
        return found;
    }
}
