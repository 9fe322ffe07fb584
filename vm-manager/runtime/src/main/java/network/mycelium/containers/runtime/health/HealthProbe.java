package network.mycelium.containers.runtime.health;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import network.mycelium.containers.runtime.RuntimeFault;
import network.mycelium.containers.runtime.spec.Health;

/// Runs a health check once.
///
/// @param commands runs a command within the container
public record HealthProbe(Health health, Commands commands) {
    @FunctionalInterface
    public interface Commands {
        /// Whether it ends with 0 in that time.
        boolean succeed(List<String> command, Duration longest) throws RuntimeFault, InterruptedException;
    }

    private static final String ANSWER = "HTTP/1.1 200";

    /// Takes no longer than the check's time-out, and then some milliseconds.
    public boolean succeeds() throws InterruptedException {
        long until = System.nanoTime() + health.timeout().toNanos();
        try {
            return switch (health.check()) {
                case Health.Command command -> commands.succeed(command.command(), health.timeout());
                case Health.Tcp tcp -> {
                    connect(tcp.host(), tcp.port(), until).close();
                    yield true;
                }
                case Health.Http http -> answers(http, until);
            };
        } catch (IOException | RuntimeFault e) {
            return false;
        }
    }

    private static boolean answers(Health.Http http, long until) throws IOException {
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
                    return false;
                }
                status.append((char) next);
            }
            return status.toString().matches("HTTP/1\\.[01] [23][0-9][0-9]");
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
