package network.mycelium.testkit.hosts;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/// A network and mounts apart from the machine's, held by a process that ends when its standard input does: with this
/// JVM at the latest.
final class Namespaces implements AutoCloseable {
    /// Mounts the `/sys` of the host's own network with the real host's cgroups, and hides its namespace names and
    /// container files from other hosts. The cgroups are moved by way of a temporary mount.
    private static final String BEGIN = """
            set -e
            mkdir -p /run/netns /run/mycelium
            mount -t tmpfs tmpfs /run/mycelium
            mount -t tmpfs tmpfs /run/netns
            mkdir /run/netns/.groups
            mount --rbind /sys/fs/cgroup /run/netns/.groups
            mount -t sysfs sysfs /sys
            mount --rbind /run/netns/.groups /sys/fs/cgroup
            umount -l /run/netns/.groups
            rmdir /run/netns/.groups
            ip link set lo up
            """;

    private record Mount(String id, String path) {}

    private final Process holder;
    private List<Mount> initial = List.of();

    private Namespaces(Process holder) {
        this.holder = holder;
    }

    /// @param further a shell command within
    static Namespaces begin(String further) throws IOException {
        String script = BEGIN + further + "\necho ready\nexec cat >/dev/null";
        Process holder = new ProcessBuilder(
                        "unshare", "--net", "--mount", "--propagation", "private", "sh", "-c", script)
                .redirectErrorStream(true)
                .start();
        var namespaces = new Namespaces(holder);
        var said = new StringBuilder();
        String line;
        var output = holder.inputReader(StandardCharsets.UTF_8);
        while ((line = output.readLine()) != null) {
            if (line.equals("ready")) {
                namespaces.initial = namespaces.mounts();
                return namespaces;
            }
            said.append(line).append(' ');
        }
        namespaces.close();
        throw new IOException(said.toString().strip());
    }

    private List<Mount> mounts() throws IOException {
        return Files.readAllLines(Path.of("/proc", Long.toString(pid()), "mountinfo")).stream()
                .map(line -> line.split(" ", -1))
                .map(fields -> new Mount(fields[0], fields[4]))
                .toList();
    }

    /// The paths that were mounted within. Inherited mounts do not count, because those of other tests disappear.
    List<String> addedMounts() throws IOException {
        return mounts().stream()
                .filter(one -> !initial.contains(one))
                .map(Mount::path)
                .toList();
    }

    long pid() {
        return holder.pid();
    }

    /// What a command begins with that runs within; it has the process number of the command itself.
    List<String> prefix() {
        return List.of("nsenter", "--target", Long.toString(pid()), "--net", "--mount", "--wd=/");
    }

    /// @return what the command printed
    String run(String... words) throws IOException {
        List<String> command = new ArrayList<>(prefix());
        command.addAll(List.of(words));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        try {
            if (!process.waitFor(60, TimeUnit.SECONDS) || process.exitValue() != 0) {
                throw new IOException(String.join(" ", words) + ": " + output.strip());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted: " + String.join(" ", words), e);
        }
        return output;
    }

    /// A thread whose sockets are within.
    Thread thread(Runnable task) {
        return Thread.ofPlatform().name("host-" + pid()).unstarted(() -> {
            ForeignNetwork.enter(pid());
            task.run();
        });
    }

    /// @throws IOException also for whatever else the task threw
    <T> T call(Callable<T> task) throws IOException {
        var future = new FutureTask<>(task);
        thread(future).start();
        try {
            return future.get();
        } catch (ExecutionException e) {
            throw new IOException(e.getCause().toString(), e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    @Override
    public void close() {
        holder.destroyForcibly();
        holder.onExit().join();
    }
}
