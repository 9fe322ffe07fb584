package network.mycelium.containers.runtime.health;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import network.mycelium.containers.runtime.RuntimeFault;
import network.mycelium.containers.runtime.spec.Health;
import network.mycelium.support.deadline.ProgressDeadline;

/// Runs a health check once.
///
/// @param commands runs a command within the container
public record HealthProbe(Health health, Commands commands) {
    @FunctionalInterface
    public interface Commands {
        /// @return its exit code; empty if it was killed after that time
        OptionalInt run(List<String> command, Duration longest) throws RuntimeFault, InterruptedException;
    }

    private static final String ANSWER = "HTTP/1.1 200";
    private static final Pattern STATUS = Pattern.compile("HTTP/1\\.[01] ([0-9]{3})");

    /// The check's timeout applies to each connection, and again to its response. Pauses of this node do not count.
    ///
    /// @return what was checked and what happened; empty if the check passed
    public Optional<String> failure() throws InterruptedException {
        return switch (health.check()) {
            case Health.Command command -> run(command.command());
            case Health.Tcp tcp -> connectAny(tcp.host(), List.of(tcp.port()));
            case Health.AnyTcp any -> connectAny(any.host(), any.ports());
            case Health.Http http -> get(http);
        };
    }

    private Optional<String> run(List<String> command) throws InterruptedException {
        String name = "`%s` ".formatted(String.join(" ", command));
        try {
            OptionalInt code = commands.run(command, health.timeout());
            if (code.isEmpty()) {
                return Optional.of(name
                        + "did not exit within %d ms".formatted(health.timeout().toMillis()));
            }
            return code.getAsInt() == 0 ? Optional.empty() : Optional.of(name + "exited with code " + code.getAsInt());
        } catch (RuntimeFault e) {
            return Optional.of(name + "cannot run: " + e.getMessage());
        }
    }

    private Optional<String> connectAny(String host, List<Integer> ports) {
        String cause = "";
        for (int port : ports) {
            try {
                connect(host, port).close();
                return Optional.empty();
            } catch (IOException e) {
                cause = e.getMessage();
            }
        }
        String names = ports.stream().map(String::valueOf).collect(Collectors.joining(" or "));
        return Optional.of("no TCP connection to port %s (%s)".formatted(names, cause));
    }

    private Optional<String> get(Health.Http http) throws InterruptedException {
        String name = "GET %s on port %d ".formatted(http.path(), http.port());
        try {
            Matcher status = STATUS.matcher(statusLine(http));
            if (!status.matches()) {
                return Optional.of(name + "got no HTTP response");
            }
            int code = Integer.parseInt(status.group(1));
            return code >= 200 && code < 400 ? Optional.empty() : Optional.of(name + "got status " + code);
        } catch (IOException e) {
            return Optional.of(name + "got no response (%s)".formatted(e.getMessage()));
        }
    }

    private String statusLine(Health.Http http) throws IOException, InterruptedException {
        try (Socket socket = connect(http.host(), http.port())) {
            String request = "GET %s HTTP/1.1\r\nHost: %s:%d\r\nUser-Agent: mycelium\r\nConnection: close\r\n\r\n"
                    .formatted(http.path(), http.host(), http.port());
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            var status = new StringBuilder();
            if (!ProgressDeadline.after(health.timeout())
                    .await((step, unit) -> read(socket, status, unit.toMillis(step)))) {
                throw new SocketTimeoutException("Read timed out");
            }
            return status.toString();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /// @return whether the status is complete, or the response has ended
    private static boolean read(Socket socket, StringBuilder status, long millis) {
        try {
            socket.setSoTimeout((int) Math.max(1, millis));
            byte[] bytes = new byte[ANSWER.length() - status.length()];
            int count = socket.getInputStream().read(bytes);
            status.append(new String(bytes, 0, Math.max(0, count), StandardCharsets.ISO_8859_1));
            return count < 0 || count == bytes.length;
        } catch (SocketTimeoutException _) {
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The kernel makes the connection, also while this node is paused.
    private Socket connect(String host, int port) throws IOException {
        var socket = new Socket();
        try {
            socket.connect(new InetSocketAddress(host, port), (int)
                    Math.max(1, health.timeout().toMillis()));
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }
}
