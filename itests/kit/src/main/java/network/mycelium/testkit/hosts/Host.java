package network.mycelium.testkit.hosts;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;

/// One host of a [Laboratory] or a [RouterLab].
public final class Host {
    /// All hosts share the real host's cgroups, so only those named like a directory of this host's nodes count.
    private static final String TRACES = """
            ls /run/netns | sed 's/^/namespace /'
            ls /sys/class/net | sed 's/^/interface /'
            for node in /run/mycelium/*; do
              [ -d "$node" ] || continue
              find /sys/fs/cgroup -type d -path "*mycelium-${node##*/}/*" | sed 's/^/group /'
              ls "$node/runc" 2>/dev/null | sed 's/^/state /'
            done
            """;

    private final int number;
    private final String address;
    private final Namespaces own;
    private final Namespaces cable;

    Host(int number, String address, Namespaces own, Namespaces cable) {
        this.address = address;
        this.number = number;
        this.own = own;
        this.cable = cable;
    }

    Namespaces namespaces() {
        return own;
    }

    /// Its address, by which the other hosts reach it.
    public String address() {
        return address;
    }

    /// What a command begins with that runs on it. The process that is started becomes the command, so signals reach
    /// it.
    public List<String> prefix() {
        return own.prefix();
    }

    /// Runs a command on it, for a minute at most.
    ///
    /// @return what it printed
    /// @throws IOException with what it printed, if it failed
    public String run(String... words) throws IOException {
        return own.run(words);
    }

    /// The resources that containers use on a host: network namespaces, interfaces, mounts, cgroups, runc state,
    /// and processes in its network. After the last container, the list is as it was before the first.
    public List<String> traces() throws IOException {
        Stream<String> processes = processes().stream()
                .map(process -> "process " + process.info().commandLine().orElse("that ended"));
        Stream<String> mounts = own.addedMounts().stream().map(path -> "mount " + path);
        return Stream.concat(run("sh", "-c", TRACES).lines(), Stream.concat(mounts, processes))
                .sorted()
                .toList();
    }

    /// Those in its network or among its mounts; containers have their own.
    public List<ProcessHandle> processes() {
        return Inhabitants.in(List.of(own)).toList();
    }

    /// Connects it, or pulls its cable.
    public void connect(boolean connected) throws IOException {
        cable.run("ip", "link", "set", "p" + number, connected ? "up" : "down");
    }

    /// A thread whose sockets are on this host. Only its own: virtual threads and pools that it uses are not there.
    public Thread thread(Runnable task) {
        return Thread.ofPlatform().name("host" + number).unstarted(() -> {
            ForeignNetwork.enter(own.pid());
            task.run();
        });
    }

    /// Does something whose sockets are on this host, and waits for it.
    ///
    /// @throws IOException also for whatever else the task threw
    public <T> T call(Callable<T> task) throws IOException {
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
}
