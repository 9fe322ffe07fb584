package network.mycelium.testkit.conditions;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/// A cgroup for one process and its children, in version 1 or 2. A helper process removes it when this is closed, or
/// when the JVM is killed.
final class Cgroup implements AutoCloseable {
    private static final Path ROOT = Path.of("/sys/fs/cgroup");
    private static final boolean UNIFIED = Files.exists(ROOT.resolve("cgroup.controllers"));
    private static final int PERIOD_MICROS = 100_000;
    private static final AtomicInteger COUNT = new AtomicInteger();

    /// Containers outlive their node, so the processes that are left move to the parent. They may end meanwhile.
    private static final String REMOVE = """
            trap '' INT TERM
            cat >/dev/null
            for group; do
              [ ! -e "$group/freezer.state" ] || echo THAWED >"$group/freezer.state"
              for try in 1 2 3 4 5 6 7 8 9 10; do
                [ -d "$group" ] || break
                for pid in $(cat "$group/cgroup.procs"); do echo "$pid" >"$group/../cgroup.procs"; done
                find "$group" -depth -type d -exec rmdir {} + || sleep 0.2
              done
            done
            """;

    /// By controller. In version 2 all are the same directory.
    private final Map<String, Path> directories = new LinkedHashMap<>();

    private final Process remover;

    Cgroup() throws IOException {
        String name = "lab-%d-%d".formatted(ProcessHandle.current().pid(), COUNT.incrementAndGet());
        for (String controller : List.of("cpu", "memory", "freezer")) {
            directories.put(controller, parent(controller).resolve(name));
        }
        remover = new ProcessBuilder(shell(REMOVE))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            if (UNIFIED) {
                Files.writeString(ROOT.resolve("cgroup.subtree_control"), "+cpu +memory");
            }
            for (Path directory : directories.values()) {
                Files.createDirectories(directory);
            }
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    /// In version 2, a cgroup with processes cannot pass controllers on, so the test's own is no parent.
    private static Path parent(String controller) throws IOException {
        if (UNIFIED) {
            return ROOT;
        }
        for (String line : Files.readAllLines(Path.of("/proc/self/cgroup"))) {
            String[] fields = line.split(":", 3);
            if (List.of(fields[1].split(",", -1)).contains(controller)) {
                return ROOT.resolve(controller + fields[2]);
            }
        }
        throw new IOException("this host has no cgroup controller " + controller);
    }

    void limit(int cpuPercent, long memoryBytes) throws IOException {
        int quota = PERIOD_MICROS / 100 * cpuPercent;
        if (UNIFIED) {
            write("cpu", "cpu.max", quota + " " + PERIOD_MICROS);
            write("memory", "memory.max", memoryBytes);
        } else {
            write("cpu", "cpu.cfs_period_us", PERIOD_MICROS);
            write("cpu", "cpu.cfs_quota_us", quota);
            write("memory", "memory.limit_in_bytes", memoryBytes);
        }
    }

    /// Unlike SIGSTOP, this does not interfere with a test that stops the process itself.
    void freeze(boolean frozen) throws IOException {
        if (UNIFIED) {
            write("freezer", "cgroup.freeze", frozen ? 1 : 0);
        } else {
            write("freezer", "freezer.state", frozen ? "FROZEN" : "THAWED");
        }
    }

    private void write(String controller, String file, Object value) throws IOException {
        Files.writeString(directories.get(controller).resolve(file), value.toString());
    }

    /// What a command begins with that runs in the cgroup.
    List<String> prefix() {
        String enter = "for _ in $(seq %d); do echo $$ >\"$1/cgroup.procs\" || exit; shift; done; exec \"$@\"";
        return shell(enter.formatted(directories.size()));
    }

    private List<String> shell(String script) {
        List<String> command = new ArrayList<>(List.of("sh", "-c", script, "cgroup"));
        directories.values().forEach(directory -> command.add(directory.toString()));
        return command;
    }

    @Override
    public void close() throws IOException {
        remover.getOutputStream().close();
        remover.onExit().join();
    }
}
