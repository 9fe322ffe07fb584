package network.mycelium.testkit.hosts;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/// The processes that belong to hosts: those in their networks or among their mounts, and those that use files of
/// their nodes, such as containers, which have networks and mounts of their own.
final class Inhabitants {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private Inhabitants() {}

    /// Ends them all; those that hold the namespaces stay.
    static void end(Path folder, List<Namespaces> hosts) {
        Awaitility.await("end of all processes on the hosts").atMost(PATIENCE).until(() -> {
            List<ProcessHandle> left = of(folder, hosts);
            left.forEach(ProcessHandle::destroyForcibly);
            return left.isEmpty();
        });
    }

    private static List<ProcessHandle> of(Path folder, List<Namespaces> hosts) {
        long self = ProcessHandle.current().pid();
        Stream<ProcessHandle> users =
                ProcessHandle.allProcesses().filter(process -> process.pid() != self && uses(process.pid(), folder));
        // A virtual machine has no files of its node as its root, and is known by who started it alone.
        Stream<ProcessHandle> started =
                in(hosts).flatMap(process -> Stream.concat(Stream.of(process), process.descendants()));
        return Stream.concat(started, users).distinct().toList();
    }

    /// Those in the networks or among the mounts of hosts, but for the processes that hold these.
    static Stream<ProcessHandle> in(List<Namespaces> hosts) {
        Set<String> spaces = new HashSet<>();
        Set<Long> holders = new HashSet<>();
        for (Namespaces host : hosts) {
            spaces.add(link(host.pid(), "net"));
            spaces.add(link(host.pid(), "mnt"));
            holders.add(host.pid());
        }
        spaces.remove("");
        return ProcessHandle.allProcesses()
                .filter(process -> !holders.contains(process.pid()))
                .filter(process ->
                        spaces.contains(link(process.pid(), "net")) || spaces.contains(link(process.pid(), "mnt")));
    }

    private static String link(long pid, String space) {
        try {
            return Files.readSymbolicLink(Path.of("/proc", Long.toString(pid), "ns", space))
                    .toString();
        } catch (IOException e) {
            // It has ended meanwhile, or it is a zombie.
            return "";
        }
    }

    /// A container's root lies in files below its node's home.
    private static boolean uses(long pid, Path folder) {
        try (Stream<String> mounts = Files.lines(Path.of("/proc", Long.toString(pid), "mountinfo"))) {
            return mounts.anyMatch(mount -> mount.split(" ")[4].equals("/") && mount.contains(folder.toString()));
        } catch (IOException | UncheckedIOException e) {
            // It has ended meanwhile.
            return false;
        }
    }
}
