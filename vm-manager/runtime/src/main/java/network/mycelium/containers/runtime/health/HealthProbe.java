package network.mycelium.containers.runtime.health;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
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

    /// Takes no longer than the check's timeout for each port, and then some milliseconds.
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
                connect(host, port, deadline()).close();
                return Optional.empty();
            } catch (IOException e) {
                cause = e.getMessage();
            }
        }
        String names = ports.stream().map(String::valueOf).collect(Collectors.joining(" or "));
        return Optional.of("no TCP connection to port %s (%s)".formatted(names, cause));
    }

    private Optional<String> get(Health.Http http) {
        String name = "GET %s on port %d ".formatted(http.path(), http.port());
        try {
            Matcher status = STATUS.matcher(statusLine(http, deadline()));
            if (!status.matches()) {
                return Optional.of(name + "got no HTTP response");
            }
            int code = Integer.parseInt(status.group(1));
            return code >= 200 && code < 400 ? Optional.empty() : Optional.of(name + "got status " + code);
        } catch (IOException e) {
            return Optional.of(name + "got no response (%s)".formatted(e.getMessage()));
        }
    }

    private long deadline() {
        return System.nanoTime() + health.timeout().toNanos();
    }

    private static String statusLine(Health.Http http, long until) throws IOException {
        try (Socket socket = connect(http.host(), http.port(), until)) {
            String request = "GET %s HTTP/1.1\r\nHost: %s:%d\r\nUser-Agent: mycelium\r\nConnection: close\r\n\r\n"
                    .formatted(http.path(), http.host(), http.port());
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            InputStream in = socket.getInputStream();
            var status = new StringBuilder();
            while (status.length() < ANSWER.length()) {
                // Set for each byte: a slow response must not take longer than a missing one.
                socket.setSoTimeout(left(until));
                int next = in.read();
                if (next < 0) {
                    break;
                }
                status.append((char) next);
            }
            return status.toString();
        }
    }

    private static Socket connect(String host, int port, long until) throws IOException {
        var socket = new Socket();
        try {
            socket.connect(new InetSocketAddress(host, port), left(until));
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    private static int left(long until) {
        return (int) Math.max(1, Duration.ofNanos(until - System.nanoTime()).toMillis());
    }
}
