package network.mycelium.support.sandbox;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import network.mycelium.support.sandbox.CgroupTrees.Parent;

/// The cgroup of one worker, or a group of such cgroups. In version 1 it has a directory for each controller.
/// Thread-safe.
final class WorkerCgroup {
    private static final System.Logger LOG = System.getLogger(WorkerCgroup.class.getName());
    private static final String PREFIX = "mycelium-worker-";
    private static final long PERIOD_MICROS = 100_000;
    private static final long MIN_QUOTA_MICROS = 1000;
    private static final int PROCESSORS = Runtime.getRuntime().availableProcessors();

    private final String name = PREFIX + ProcessHandle.current().pid() + "-"
            + Integer.toHexString(ThreadLocalRandom.current().nextInt());
    private final CgroupTrees trees;
    private final OptionalLong pid;
    private final Optional<WorkerCgroup> group;
    private final Set<Path> directories = new HashSet<>();
    private final Map<Protection, String> missing = new EnumMap<>(Protection.class);
    private Parent memory;
    private long memoryBytes;
    private boolean exceededMemory;
    private boolean killedForMemory;
    private boolean removed;

    private interface Limit {
        void write(Path directory, Parent parent) throws IOException;
    }

    /// A group, which has no process of its own.
    WorkerCgroup(CgroupTrees trees) {
        this.trees = trees;
        this.pid = OptionalLong.empty();
        this.group = Optional.empty();
    }

    /// @param group whose limits apply too
    WorkerCgroup(CgroupTrees trees, long pid, Optional<WorkerCgroup> group) {
        this.trees = trees;
        this.pid = OptionalLong.of(pid);
        this.group = group;
    }

    /// Swap counts as memory, where the host accounts for it.
    synchronized void limitMemory(long bytes) {
        apply(Protection.MEMORY, "memory", (directory, parent) -> {
            String limit = Long.toString(bytes);
            Path swap = directory.resolve(parent.unified() ? "memory.swap.max" : "memory.memsw.limit_in_bytes");
            // Version 1 refuses a limit above that of memory and swap together.
            if (!parent.unified() && memory != null && bytes > memoryBytes && Files.exists(swap)) {
                Files.writeString(swap, limit);
            }
            Files.writeString(directory.resolve(parent.unified() ? "memory.max" : "memory.limit_in_bytes"), limit);
            if (Files.exists(swap)) {
                Files.writeString(swap, parent.unified() ? "0" : limit);
            }
            memory = parent;
            memoryBytes = bytes;
        });
    }

    synchronized void limitThreads() {
        String threads = Integer.toString(128 + 2 * PROCESSORS);
        apply(Protection.THREADS, "pids", (directory, _) -> Files.writeString(directory.resolve("pids.max"), threads));
    }

    synchronized void limitCpu(long milliCpus) {
        long quota = Math.max(MIN_QUOTA_MICROS, Math.min(milliCpus, 1000L * PROCESSORS) * PERIOD_MICROS / 1000);
        apply(Protection.CPU, "cpu", (directory, parent) -> {
            if (parent.unified()) {
                Files.writeString(directory.resolve("cpu.max"), quota + " " + PERIOD_MICROS);
            } else {
                Files.writeString(directory.resolve("cpu.cfs_quota_us"), Long.toString(quota));
            }
        });
    }

    private void apply(Protection protection, String controller, Limit limit) {
        if (removed) {
            return;
        }
        try {
            Parent parent = group.isPresent() ? group.get().asParent(controller) : trees.parent(controller);
            limit.write(create(parent), parent);
            missing.remove(protection);
        } catch (IOException e) {
            missing.put(protection, e.getClass() == IOException.class ? e.getMessage() : e.toString());
        }
    }

    private Path create(Parent parent) throws IOException {
        Path directory = parent.directory().resolve(name);
        if (!directories.contains(directory)) {
            removeAbandoned(parent.directory());
            directories.add(Files.createDirectory(directory));
            if (pid.isPresent()) {
                Files.writeString(directory.resolve("cgroup.procs"), Long.toString(pid.getAsLong()));
            }
        }
        return directory;
    }

    private synchronized Parent asParent(String controller) throws IOException {
        if (removed) {
            throw new IOException("the workers' group was removed");
        }
        Parent parent = trees.parent(controller);
        Path directory = create(parent);
        if (parent.unified()) {
            Files.writeString(directory.resolve("cgroup.subtree_control"), "+" + controller);
        }
        return new Parent(directory, parent.unified());
    }

    /// A node that was killed leaves empty cgroups. The kernel refuses to remove one that is in use.
    private static void removeAbandoned(Path parent) throws IOException {
        try (DirectoryStream<Path> groups = Files.newDirectoryStream(parent, PREFIX + "*-*")) {
            for (Path group : groups) {
                String node = group.getFileName().toString().split("-", -1)[2];
                if (node.matches("\\d{1,9}")
                        && ProcessHandle.of(Long.parseLong(node)).isEmpty()) {
                    try {
                        removeAbandoned(group);
                        Files.deleteIfExists(group);
                    } catch (IOException e) {
                        LOG.log(Level.DEBUG, "The abandoned cgroup " + group + " was not removed: " + e);
                    }
                }
            }
        }
    }

    /// Why limits could not be applied.
    synchronized Map<Protection, String> missing() {
        Map<Protection, String> all = new EnumMap<>(missing);
        group.ifPresent(outer -> outer.missing().forEach(all::putIfAbsent));
        return all;
    }

    /// Whether an earlier, higher limit stays. Version 1 refuses a limit below what is in use.
    synchronized boolean allowsMoreThan(long bytes) {
        return memoryBytes > bytes;
    }

    /// Whether the kernel killed the worker for lack of memory, at any limit.
    synchronized boolean killedForMemory() {
        return exceededMemory() || killedForMemory;
    }

    /// Whether the kernel killed the worker at this limit, and not because the host ran out of memory.
    synchronized boolean exceededMemory() {
        if (memory != null && !removed) {
            Path directory = memory.directory().resolve(name);
            try {
                killedForMemory = number(
                                directory.resolve(memory.unified() ? "memory.events" : "memory.oom_control"),
                                "oom_kill ")
                        > 0;
                exceededMemory = memory.unified()
                        ? number(directory.resolve("memory.events"), "oom ") > 0
                        : killedForMemory
                                && number(directory.resolve("memory.max_usage_in_bytes"), "") > memoryBytes / 10 * 9;
            } catch (IOException e) {
                LOG.log(Level.WARNING, "Cannot read the memory events of the cgroup " + directory + ": " + e);
            }
        }
        return exceededMemory;
    }

    private static long number(Path file, String key) throws IOException {
        return Files.readAllLines(file).stream()
                .filter(line -> line.startsWith(key))
                .mapToLong(line -> Long.parseLong(line.substring(key.length())))
                .sum();
    }

    /// Call it after the worker has ended.
    synchronized void remove() {
        exceededMemory = exceededMemory();
        removed = true;
        for (Path directory : directories) {
            try {
                Files.deleteIfExists(directory);
            } catch (IOException e) {
                LOG.log(Level.WARNING, "Cannot remove the cgroup of a worker: " + e);
            }
        }
        directories.clear();
    }
}
