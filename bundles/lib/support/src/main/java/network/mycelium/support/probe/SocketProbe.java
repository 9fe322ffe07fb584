package network.mycelium.support.probe;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import network.mycelium.support.deadline.ProgressDeadline;

/// Checks a TCP port or an HTTP path once, as Kubernetes' probes do. A check returns what was checked and what
/// happened, or nothing if it passed.
///
/// @param timeout for each connection, and again for its response. Pauses of this process do not count
public record SocketProbe(String host, Duration timeout) {
    private static final String ANSWER = "HTTP/1.1 200";
    private static final Pattern STATUS = Pattern.compile("HTTP/1\\.[01] ([0-9]{3})");

    /// Passes if one of the ports accepts a connection.
    public Optional<String> connect(List<Integer> ports) {
        String cause = "";
        for (int port : ports) {
            try {
                open(port).close();
                return Optional.empty();
            } catch (IOException e) {
                cause = e.getMessage();
            }
        }
        String names = ports.stream().map(String::valueOf).collect(Collectors.joining(" or "));
        return Optional.of("no TCP connection to port %s (%s)".formatted(names, cause));
    }

    /// Passes with a status from 200 to 399. Redirects are not followed.
    public Optional<String> get(int port, String path) throws InterruptedException {
        String name = "GET %s on port %d ".formatted(path, port);
        try {
            Matcher status = STATUS.matcher(statusLine(port, path));
            if (!status.matches()) {
                return Optional.of(name + "got no HTTP response");
            }
            int code = Integer.parseInt(status.group(1));
            return code >= 200 && code < 400 ? Optional.empty() : Optional.of(name + "got status " + code);
        } catch (IOException e) {
            return Optional.of(name + "got no response (%s)".formatted(e.getMessage()));
        }
    }

    private String statusLine(int port, String path) throws IOException, InterruptedException {
        try (Socket socket = open(port)) {
            String request = "GET %s HTTP/1.1\r\nHost: %s:%d\r\nUser-Agent: mycelium\r\nConnection: close\r\n\r\n"
                    .formatted(path, host, port);
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            var status = new StringBuilder();
            if (!ProgressDeadline.after(timeout).await((step, unit) -> read(socket, status, unit.toMillis(step)))) {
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
    private Socket open(int port) throws IOException {
        var socket = new Socket();
        try {
            socket.connect(new InetSocketAddress(host, port), (int) Math.max(1, timeout.toMillis()));
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }
}
