package network.mycelium.containers.machines.qemu;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import network.mycelium.containers.machines.qemu.qmp.Monitor;
import network.mycelium.containers.machines.qemu.spec.CommandLine;
import network.mycelium.containers.machines.qemu.spec.Description;
import network.mycelium.containers.machines.qemu.spec.Sockets;
import network.mycelium.containers.runtime.Container;
import network.mycelium.containers.runtime.RuntimeFault;
import network.mycelium.containers.runtime.log.LogQuery;
import network.mycelium.files.FileTrees;
import network.mycelium.support.thread.Uninterruptible;

/// A QEMU in its container, with what its node has of it. Whatever the guest does, each call ends in time. Thread-safe.
final class QemuProcess {
    static final Duration QUICK = Duration.ofSeconds(10);
    /// On a busy host.
    private static final Duration TO_START = Duration.ofMinutes(2);

    /// Bytes a second: no limit.
    private static final long FAST = 1L << 40;

    final Description description;
    final Sockets sockets;
    final Container container;
    final Devices devices;
    private final BiConsumer<String, Map<String, Object>> events;

    /// Guarded by this; another one after the container was restarted.
    private Monitor monitor;

    /// Whether its guest or its node has told it to end.
    private volatile boolean isToEnd;
    /// Whether the last call failed.
    private volatile boolean isSilent;

    QemuProcess(
            Description description,
            Sockets sockets,
            Container container,
            Devices devices,
            BiConsumer<String, Map<String, Object>> events) {
        this.description = description;
        this.sockets = sockets;
        this.container = container;
        this.devices = devices;
        this.events = events;
    }

    String name() {
        return description.spec().name();
    }

    /// The guest's memory, which is removed with the container. Its directory is mounted only there, so the path
    /// leads through the process.
    Path memory() {
        return Path.of("/proc", Long.toString(container.pid()), "root").resolve(inRoot(CommandLine.MEMORY));
    }

    private static Path inRoot(Path absolute) {
        return Path.of("/").relativize(absolute);
    }

    Map<String, Object> call(String command, Map<String, ?> arguments) throws IOException {
        boolean isAnswered = false;
        try {
            Map<String, Object> answer = call(monitor(), command, arguments);
            isAnswered = true;
            return answer;
        } finally {
            isSilent = !isAnswered;
        }
    }

    private Map<String, Object> call(Monitor open, String command, Map<String, ?> arguments) throws IOException {
        try {
            return open.call(command, arguments, QUICK);
        } catch (IOException e) {
            throw new IOException(name() + ": " + reason(e), e);
        }
    }

    private void hear(String event, Map<String, Object> data) {
        if (event.equals("SHUTDOWN") || event.equals("GUEST_PANICKED")) {
            isToEnd = true;
        }
        events.accept(event, data);
    }

    /// Its node is about to end it, or to let go of it. Of one that has ended by itself that changes nothing.
    void toEnd() {
        if (runs()) {
            isToEnd = true;
        }
    }

    /// Whether QEMU has crashed or hangs.
    boolean hasFailed() {
        boolean isGone = isToEnd || isSilent || !answers();
        // It tells of its end before it closes the monitor.
        return isGone && !isToEnd;
    }

    /// Whether QEMU did not answer the last call, and does not answer another one.
    boolean hangs() {
        return isSilent && !answers();
    }

    private boolean answers() {
        try {
            call("query-status", Map.of());
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /// Connects to the monitor if need be.
    synchronized Monitor monitor() throws IOException {
        if (monitor == null || monitor.ended().isDone()) {
            try {
                monitor = Monitor.connect(sockets.monitor(), TO_START, this::runs, this::hear);
                prepare(monitor);
            } catch (IOException e) {
                throw new IOException(name() + " does not run: " + reason(e), e);
            }
        }
        return monitor;
    }

    /// So that the state of devices leaves out the memory, and comes at once.
    private static void prepare(Monitor monitor) throws IOException {
        var without = Map.of("capability", "x-ignore-shared", "state", true);
        monitor.call("migrate-set-capabilities", Map.of("capabilities", List.of(without)), QUICK);
        monitor.call("migrate-set-parameters", Map.of("max-bandwidth", FAST), QUICK);
    }

    boolean runs() {
        return container.state() == Container.State.RUNNING;
    }

    /// The last words of a QEMU that has ended say more than a closed socket.
    String reason(IOException fault) {
        if (runs()) {
            return fault.getMessage();
        }
        try (var logs = container.logs(LogQuery.last(5))) {
            return new String(logs.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith("qemu-system-"))
                    .reduce((first, second) -> second)
                    .orElse("its QEMU has ended; " + container.fault());
        } catch (IOException | RuntimeFault e) {
            // Then the fault itself has to do.
            return fault.getMessage();
        }
    }

    /// Ends all of it, and leaves nothing but logs.
    void remove() throws IOException {
        toEnd();
        Uninterruptible.cleanUp(() -> {
            try (devices) {
                closeMonitor();
                container.remove();
            } catch (RuntimeFault e) {
                throw new IOException(e.getMessage(), e);
            }
            devices.remove();
            FileTrees.delete(sockets.folder());
        });
    }

    /// Lets it run on.
    void leave() throws IOException {
        toEnd();
        closeMonitor();
        devices.close();
    }

    private synchronized void closeMonitor() {
        if (monitor != null) {
            monitor.close();
        }
    }
}
