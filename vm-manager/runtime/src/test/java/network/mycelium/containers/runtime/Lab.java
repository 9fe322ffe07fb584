package network.mycelium.containers.runtime;

import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import network.mycelium.containers.runtime.log.LogQuery;
import network.mycelium.containers.runtime.spec.Builder;
import network.mycelium.containers.runtime.spec.ContainerSpec;

/// An image of busybox alone, and a home for containers of it.
public final class Lab {
    static final Path BUSYBOX = Path.of("/bin/busybox");
    private static final Duration LONGEST = Duration.ofMinutes(3);

    final Path folder;
    final Path layer;

    /// Skips the test where containers cannot run.
    public Lab(Path folder) throws IOException {
        this(folder, false);
    }

    /// @param made whether another process has made the image already
    Lab(Path folder, boolean made) throws IOException {
        assumeTrue("root".equals(System.getProperty("user.name")), "Containers need root");
        assumeTrue(Files.exists(BUSYBOX), "Needs busybox-static");
        this.folder = folder;
        this.layer = folder.resolve("layer");
        if (made) {
            return;
        }
        for (String name : List.of("bin", "etc", "tmp", "proc", "sys", "dev")) {
            Files.createDirectories(layer.resolve(name));
        }
        Files.copy(BUSYBOX, layer.resolve("bin/busybox"));
        for (String name : List.of(
                "sh", "cat", "echo", "sleep", "id", "stty", "nc", "httpd", "dd", "ls", "env", "ln", "mkdir", "unshare",
                "mount", "touch", "grep", "head", "wc", "tty", "mv", "rm", "yes")) {
            Files.createSymbolicLink(layer.resolve("bin").resolve(name), Path.of("busybox"));
        }
        Files.writeString(layer.resolve("etc/passwd"), "root:x:0:0::/root:/bin/sh\nweb:x:33:34::/srv:/bin/sh\n");
        Files.writeString(layer.resolve("etc/group"), "root:x:0:\nweb:x:34:\nlogs:x:50:web\n");
    }

    public Settings settings() {
        return new Settings("runc", folder.resolve("run"), 1 << 20, 3, 5);
    }

    Runtime runtime() throws RuntimeFault {
        return new Runtime(folder.resolve("home"), settings());
    }

    public Builder spec(String id, String script) {
        return ContainerSpec.of(id, List.of(layer), List.of("sh", "-c", script)).stop("TERM", Duration.ofSeconds(2));
    }

    static String text(Container container) throws Exception {
        try (var logs = container.logs(LogQuery.ALL)) {
            return new String(logs.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /// What a container's program says, once it has ended. Standard output and error interleave in any order.
    static String said(Runtime runtime, ContainerSpec spec) throws Exception {
        Container container = runtime.start(spec);
        container.await();
        return text(container);
    }

    /// Whatever is left of this lab on the machine: processes, mounts, control groups and states.
    List<String> remains() throws IOException {
        var found = new ArrayList<String>();
        ProcessHandle.allProcesses()
                .filter(process -> process.pid() != ProcessHandle.current().pid())
                .map(process -> process.info().commandLine().orElse(""))
                .filter(line -> line.contains(folder.toString()) && !line.contains("-cp"))
                .forEach(found::add);
        Files.readAllLines(Path.of("/proc/self/mounts")).stream()
                .filter(line -> line.contains(folder.toString()))
                .forEach(found::add);
        for (Path place : List.of(folder.resolve("run"), folder.resolve("home/containers"))) {
            found.addAll(names(place));
        }
        String group = "mycelium-"
                + HexFormat.of().toHexDigits(folder.resolve("home").toString().hashCode());
        for (String tree : names(Path.of("/sys/fs/cgroup"))) {
            if (Files.exists(Path.of(tree, group))) {
                found.add(tree + "/" + group);
            }
        }
        return found;
    }

    private static List<String> names(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> all = Files.list(folder)) {
            return all.map(Path::toString).toList();
        }
    }

    static void await(String what, Callable<Boolean> condition) throws Exception {
        long end = System.nanoTime() + LONGEST.toNanos();
        while (!condition.call()) {
            if (System.nanoTime() > end) {
                fail("Not within " + LONGEST.toSeconds() + " s: " + what);
            }
            LockSupport.parkNanos(5_000_000);
        }
    }
}
