package network.mycelium.containers.machines.qemu;

import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;
import network.mycelium.containers.machines.qemu.program.Qemu;
import network.mycelium.containers.runtime.Runtime;
import network.mycelium.containers.runtime.RuntimeFault;
import network.mycelium.containers.runtime.Settings;
import network.mycelium.containers.runtime.log.LogQuery;
import network.mycelium.containers.runtime.spec.Builder;
import network.mycelium.testing.TestGuest;

/// Where machines can be tried: a node's folders, and the small test guest.
public final class Lab implements AutoCloseable {
    private static final Duration LONGEST = Duration.ofMinutes(3);
    /// What this host does is known to other tests; here all machines are alike.
    static final Qemu QEMU = new Qemu(Qemu.PROGRAM, "pc-i440fx-7.2", Qemu.TRANSLATION);

    final Path folder;
    private final List<TestHost> hosts = new ArrayList<>();

    /// Skips the test where they cannot run.
    Lab(Path folder) {
        this.folder = folder;
        assumeTrue(Files.exists(Path.of("/usr/bin/qemu-nbd")), "Needs qemu-utils");
    }

    /// Skips the test where no QEMU runs in containers.
    public static Settings settings(Path folder) {
        assumeTrue("root".equals(System.getProperty("user.name")), "Machines need root");
        assumeTrue(Files.exists(Path.of("/usr/bin", Qemu.PROGRAM)), "Needs qemu-system-x86");
        return new Settings("runc", folder.resolve("run"), 1 << 20, 3, 5);
    }

    /// @param node several may be on this host
    Runtime runtime(String node) throws RuntimeFault {
        return new Runtime(folder.resolve(node), settings(folder));
    }

    Machines machines(Runtime runtime, String node, Consumer<Builder> shape) throws IOException {
        return machines(runtime, node, QEMU, shape);
    }

    Machines machines(Runtime runtime, String node, Qemu qemu, Consumer<Builder> shape) throws IOException {
        return machines(runtime, node, qemu, TestGuest.directory(), shape);
    }

    /// @param guest a directory with its kernel, initramfs and disk
    Machines machines(Runtime runtime, String node, Qemu qemu, Path guest) throws IOException {
        return machines(runtime, node, qemu, guest, container -> {});
    }

    private Machines machines(Runtime runtime, String node, Qemu qemu, Path guest, Consumer<Builder> shape)
            throws IOException {
        Path disks = Files.createDirectories(folder.resolve(node + "-disks"));
        var host = new TestHost(guest, disks, shape);
        hosts.add(host);
        return new Machines(runtime, folder.resolve(node + "-m"), qemu, host);
    }

    /// Has machines go on from a snapshot's disk.
    void give(Snapshot snapshot) throws IOException {
        give(snapshot.spec().name(), snapshot.disk());
    }

    void give(String name, Path disk) throws IOException {
        hosts.getLast().give(name, disk);
    }

    @Override
    public void close() {
        hosts.forEach(TestHost::close);
    }

    static String said(VirtualMachine machine) throws Exception {
        try (var logs = machine.container().logs(LogQuery.ALL)) {
            return new String(logs.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    static void awaitSaid(VirtualMachine machine, String words) throws Exception {
        try {
            await(machine.name() + " says " + words, () -> said(machine).contains(words));
        } catch (AssertionError e) {
            throw new AssertionError(e.getMessage() + "; it said " + said(machine), e);
        }
    }

    /// Whatever is left of this lab on the host: processes, mounts, sockets.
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
        try (Stream<Path> all = Files.walk(folder)) {
            all.map(Path::toString)
                    .filter(path -> path.matches(".*/(run/.+|[a-z]+-m/(?!layer).+|[a-z]+-disks/.+)"))
                    .forEach(found::add);
        }
        return found;
    }

    static void await(String what, Callable<Boolean> condition) {
        long end = System.nanoTime() + LONGEST.toNanos();
        try {
            while (!condition.call()) {
                if (System.nanoTime() > end) {
                    fail("Not within " + LONGEST.toSeconds() + " s: " + what);
                }
                LockSupport.parkNanos(5_000_000);
            }
        } catch (Exception e) {
            throw new AssertionError(what, e);
        }
    }
}
