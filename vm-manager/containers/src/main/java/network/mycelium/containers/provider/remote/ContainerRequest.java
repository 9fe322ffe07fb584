package network.mycelium.containers.provider.remote;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.node.command.Json;
import network.mycelium.node.command.JsonText;
import network.mycelium.node.login.LoginPlace.Screen;

/// What somebody wants of a container.
///
/// @param container its id, or its deployment
/// @param command a program to run in it; empty: its log is wanted
/// @param tail how many of the last lines of the log; less than zero for all
/// @param since nothing older
/// @param follow whether the log is wanted as it comes
/// @param screen of a program on a terminal
/// @param attach whether the container's own program gets what is typed
/// @param machine what is to be done with the virtual machine that the container is, as `snapshot NAME`; empty: nothing
/// @param status whether its status and usage are wanted, as a [TaskReport]. An older node sends an empty log
/// @param port of the container's loopback interface, to connect the streams to; 0 for none
public record ContainerRequest(
        String container,
        List<String> command,
        int tail,
        Optional<Instant> since,
        boolean follow,
        Optional<Screen> screen,
        boolean attach,
        List<String> machine,
        boolean status,
        int port) {
    /// The exit code after a forwarded connection. An older node sends an empty log, and 0.
    public static final int FORWARDED = 2;

    /// Of a machine, without changing anything.
    private static final List<String> ASKED = List.of("snapshots", "copy");

    private static final List<String> RESTART = List.of("restart-replica");

    static final int MAX = 64 << 10;
    /// Columns and rows.
    static final int MOST = 0xffff;

    public static ContainerRequest logs(String container, int tail, Optional<Instant> since, boolean follow) {
        return new ContainerRequest(
                container, List.of(), tail, since, follow, Optional.empty(), false, List.of(), false, 0);
    }

    public static ContainerRequest exec(String container, List<String> command, Optional<Screen> screen) {
        return new ContainerRequest(
                container, command, -1, Optional.empty(), false, screen, false, List.of(), false, 0);
    }

    public static ContainerRequest attach(String container) {
        return new ContainerRequest(
                container, List.of(), 0, Optional.empty(), true, Optional.empty(), true, List.of(), false, 0);
    }

    /// @param order its first word is that of the command, as `vm snapshot`
    public static ContainerRequest machine(String deployment, List<String> order) {
        return new ContainerRequest(
                deployment, List.of(), 0, Optional.empty(), false, Optional.empty(), false, order, false, 0);
    }

    /// It travels as an order, which an older node refuses.
    public static ContainerRequest restart(String container) {
        return machine(container, RESTART);
    }

    boolean isRestart() {
        return machine.equals(RESTART);
    }

    public static ContainerRequest status(String container) {
        return new ContainerRequest(
                container, List.of(), 0, Optional.empty(), false, Optional.empty(), false, List.of(), true, 0);
    }

    public static ContainerRequest forward(String container, int port) {
        return new ContainerRequest(
                container,
                List.of(),
                0,
                Optional.empty(),
                false,
                Optional.empty(),
                false,
                List.of(),
                false,
                checkedPort(port));
    }

    private static int checkedPort(long port) {
        if (port < 1 || port > MOST) {
            throw new IllegalArgumentException("Invalid port %d: expected 1 to %d.".formatted(port, MOST));
        }
        return (int) port;
    }

    /// Whether more is done than listened.
    boolean changes() {
        return attach || port > 0 || isExec() || !machine.isEmpty() && !ASKED.contains(machine.getFirst());
    }

    /// What is done, for the record: never a program's words, which may be secret.
    String deed() {
        if (isRestart()) {
            return "restart " + container;
        }
        if (!machine.isEmpty()) {
            return "vm %s: %s".formatted(container, String.join(" ", machine));
        }
        if (port > 0) {
            return "forward %s: port %d".formatted(container, port);
        }
        return attach ? "attach " + container : "exec %s: %s".formatted(container, command.getFirst());
    }

    boolean isExec() {
        return !command.isEmpty();
    }

    byte[] toBytes() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("container", container);
        fields.put("command", command);
        fields.put("tail", tail);
        fields.put("since", since);
        fields.put("follow", follow);
        if (attach) {
            fields.put("attach", true);
        }
        if (!machine.isEmpty()) {
            fields.put("machine", machine);
        }
        if (status) {
            fields.put("status", true);
        }
        if (port > 0) {
            fields.put("port", port);
        }
        screen.ifPresent(there -> {
            fields.put("terminal", there.type());
            fields.put("columns", there.columns());
            fields.put("rows", there.rows());
        });
        return Json.write(fields).getBytes(StandardCharsets.UTF_8);
    }

    /// @throws IllegalArgumentException if it is none
    static ContainerRequest parse(byte[] bytes) {
        if (!(JsonText.parse(new String(bytes, StandardCharsets.UTF_8)) instanceof Map<?, ?> fields)
                || !(fields.get("container") instanceof String container)
                || !(fields.get("command") instanceof List<?> command)
                || !command.stream().allMatch(String.class::isInstance)
                || !(fields.get("tail") instanceof Long tail)
                || !(fields.get("follow") instanceof Boolean follow)) {
            throw new IllegalArgumentException("Invalid container request");
        }
        return new ContainerRequest(
                container,
                texts(command),
                Math.clamp(tail, -1, Integer.MAX_VALUE),
                fields.get("since") instanceof String since ? Optional.of(time(since)) : Optional.empty(),
                follow,
                screen(fields),
                Boolean.TRUE.equals(fields.get("attach")),
                fields.get("machine") instanceof List<?> order ? texts(order) : List.of(),
                Boolean.TRUE.equals(fields.get("status")),
                fields.get("port") instanceof Long port ? checkedPort(port) : 0);
    }

    private static List<String> texts(List<?> words) {
        return words.stream().map(String::valueOf).toList();
    }

    private static Optional<Screen> screen(Map<?, ?> fields) {
        return fields.get("terminal") instanceof String type
                        && fields.get("columns") instanceof Long columns
                        && fields.get("rows") instanceof Long rows
                ? Optional.of(new Screen(type, Math.clamp(columns, 1, MOST), Math.clamp(rows, 1, MOST)))
                : Optional.empty();
    }

    private static Instant time(String text) {
        try {
            return Instant.parse(text);
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException("Invalid time: " + text, e);
        }
    }
}
