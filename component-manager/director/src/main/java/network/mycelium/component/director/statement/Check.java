package network.mycelium.component.director.statement;

import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import network.mycelium.support.probe.SocketProbe;

/// A check that a directive adds to its component. The signer of a directive need not be allowed to publish code,
/// and the nodes stand in other people's networks. So a check runs no program, and connects only to loopback.
public sealed interface Check {
    int MAX_LENGTH = 256;
    Duration TIMEOUT = Duration.ofSeconds(5);

    /// @param commands runs a command of the node, and returns its failure
    /// @return what was checked and what happened; empty if it passed
    Optional<String> failure(Function<List<String>, Optional<String>> commands) throws InterruptedException;

    /// @throws IllegalArgumentException if the text is no check, saying what is expected
    static Check parse(String text) {
        if (!Texts.shown(text, MAX_LENGTH).equals(text)) {
            throw invalid(text, "at most %d characters on one line".formatted(MAX_LENGTH));
        }
        String[] parts = text.split(":", 2);
        return switch (parts.length == 2 ? parts[0] : "") {
            case "http" -> Url.parse(text);
            case "tcp" -> new Port(port(text, parts[1]));
            case "command" -> NodeCommand.parse(text, parts[1]);
            default -> throw invalid(text, "http://localhost:PORT/PATH, tcp:PORT or command:COMMAND");
        };
    }

    private static int port(String text, String digits) {
        int port = digits.matches("[0-9]{1,5}") ? Integer.parseInt(digits) : 0;
        if (port < 1 || port > 65_535) {
            throw invalid(text, "a port from 1 to 65535");
        }
        return port;
    }

    private static IllegalArgumentException invalid(String text, String expected) {
        return new IllegalArgumentException(
                "Invalid check \"%s\": expected %s".formatted(Texts.shown(text, 60), expected));
    }

    /// Passes if a GET has a status from 200 to 399.
    record Url(String host, int port, String path) implements Check {
        private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "[::1]");

        private static Url parse(String text) {
            URI uri;
            try {
                uri = new URI(new URI(text).toASCIIString());
            } catch (URISyntaxException e) {
                throw invalid(text, "a URL; " + e.getReason().toLowerCase(Locale.ROOT));
            }
            if (uri.getHost() == null || !LOOPBACK.contains(uri.getHost()) || uri.getUserInfo() != null) {
                throw invalid(text, "the host localhost, 127.0.0.1 or [::1], because each node checks itself");
            }
            return new Url(
                    uri.getHost(),
                    uri.getPort() < 0 ? 80 : Check.port(text, Integer.toString(uri.getPort())),
                    (uri.getRawPath().isEmpty() ? "/" : uri.getRawPath())
                            + (uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery()));
        }

        @Override
        public Optional<String> failure(Function<List<String>, Optional<String>> commands) throws InterruptedException {
            return new SocketProbe(host, TIMEOUT).get(port, path);
        }
    }

    /// Passes if the port accepts a connection.
    record Port(int port) implements Check {
        @Override
        public Optional<String> failure(Function<List<String>, Optional<String>> commands) {
            return new SocketProbe("127.0.0.1", TIMEOUT).connect(List.of(port));
        }
    }

    /// Passes if a command of the node succeeds for a remote caller with read-only access.
    record NodeCommand(List<String> words) implements Check {
        private static NodeCommand parse(String text, String line) {
            if (line.isBlank()) {
                throw invalid(text, "a read-only command of the node after command:");
            }
            if (line.strip().matches("(?i)node[: ] *health( .*)?")) {
                throw invalid(text, "another command, because `node health` waits for this check");
            }
            return new NodeCommand(List.of(line.strip().split(" +")));
        }

        @Override
        public Optional<String> failure(Function<List<String>, Optional<String>> commands) {
            return commands.apply(words);
        }
    }
}
