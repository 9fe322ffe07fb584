package network.mycelium.containers.provider.driver;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import network.mycelium.containers.ResourceUsage;
import network.mycelium.containers.TaskStatus;
import network.mycelium.containers.runtime.Container;
import network.mycelium.containers.runtime.Usage;
import network.mycelium.node.command.Json;
import network.mycelium.node.command.JsonText;

/// The status and usage of a container in the terms of the API, and their JSON between nodes.
public record TaskReport(TaskStatus status, ResourceUsage usage) {
    public static TaskReport of(Container container) {
        return new TaskReport(status(container), usage(container));
    }

    static TaskStatus status(Container container) {
        TaskStatus.State state = switch (container.state()) {
            case WAITING -> TaskStatus.State.RESTARTING;
            case ENDED, REMOVED -> TaskStatus.State.EXITED;
            case RUNNING ->
                switch (container.condition()) {
                    case STARTING -> TaskStatus.State.STARTING;
                    case HEALTHY -> TaskStatus.State.READY;
                    case UNHEALTHY -> TaskStatus.State.UNHEALTHY;
                };
        };
        return new TaskStatus(state, exitCode(container.exitCode()), container.restarts(), container.fault());
    }

    static ResourceUsage usage(Container container) {
        Usage usage = container.usage();
        return new ResourceUsage(usage.memoryBytes(), usage.processorTime(), usage.processes());
    }

    private static OptionalInt exitCode(int code) {
        return code < 0 ? OptionalInt.empty() : OptionalInt.of(code);
    }

    public byte[] toBytes() {
        return Json.write(new TreeMap<String, Object>(Map.of(
                        "state", status.state().name(),
                        "exitCode", status.exitCode().orElse(-1),
                        "restarts", status.restarts(),
                        "message", status.message(),
                        "memoryBytes", usage.memoryBytes(),
                        "cpuMicros", TimeUnit.MICROSECONDS.convert(usage.cpuTime()),
                        "processes", usage.processes())))
                .getBytes(StandardCharsets.UTF_8);
    }

    /// @throws IOException if the response is empty or invalid
    public static TaskReport parse(String json) throws IOException {
        if (json.isEmpty()) {
            throw new IOException("The replica's node runs an older version, which reports no status. Upgrade it.");
        }
        try {
            if (JsonText.parse(json) instanceof Map<?, ?> fields
                    && fields.get("state") instanceof String state
                    && fields.get("exitCode") instanceof Long exitCode
                    && fields.get("restarts") instanceof Long restarts
                    && fields.get("message") instanceof String message
                    && fields.get("memoryBytes") instanceof Long memory
                    && fields.get("cpuMicros") instanceof Long cpu
                    && fields.get("processes") instanceof Long processes) {
                return new TaskReport(
                        new TaskStatus(
                                TaskStatus.State.valueOf(state),
                                exitCode(exitCode.intValue()),
                                restarts.intValue(),
                                message),
                        new ResourceUsage(memory, Duration.of(cpu, ChronoUnit.MICROS), processes));
            }
        } catch (IllegalArgumentException e) {
            throw new IOException("The replica's node sent an invalid status: " + e.getMessage(), e);
        }
        throw new IOException("The replica's node sent an incomplete status");
    }
}
