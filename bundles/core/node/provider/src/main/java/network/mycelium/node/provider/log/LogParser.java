package network.mycelium.node.provider.log;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.logging.Level;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.node.command.JsonText;

/// Makes entries of the lines of a log, of text or of JSON, as the launcher writes them. For one thread.
final class LogParser {
    /// Of what follows the first line of an entry no more is kept.
    private static final int MAX_MORE = 256 << 10;

    /// Entries from before an update of the node have no thread.
    private static final Pattern FIRST = Pattern.compile(
            "(\\S+Z) (SEVERE|WARNING|INFO|CONFIG|FINE|FINER|FINEST) (\\S+?)(?: \\[([^\\]]*)])?: (.*)", Pattern.DOTALL);

    private final UnaryOperator<String> components;
    private Optional<LogEntry> begun = Optional.empty();
    private final StringBuilder message = new StringBuilder();
    private final StringBuilder exception = new StringBuilder();

    /// @param components tells which component a logger is of
    LogParser(UnaryOperator<String> components) {
        this.components = components;
    }

    /// @return the entry before, if this line begins one
    Optional<LogEntry> add(String line) {
        boolean json = line.startsWith("{\"time\":");
        Optional<LogEntry> first = json ? object(line) : text(line);
        if (first.isEmpty()) {
            // A line of JSON that a crash cut off belongs to nothing.
            if (!json && begun.isPresent()) {
                more(line);
            }
            return Optional.empty();
        }
        Optional<LogEntry> before = end();
        begun = first;
        return before;
    }

    /// @return the entry that was begun, if there is one: no more lines belong to it
    Optional<LogEntry> end() {
        Optional<LogEntry> ended = begun.map(first -> new LogEntry(
                first.time(),
                first.level(),
                first.logger(),
                first.component(),
                first.thread(),
                first.message() + message,
                first.exception() + exception));
        begun = Optional.empty();
        message.setLength(0);
        exception.setLength(0);
        return ended;
    }

    private void more(String line) {
        if (message.length() + exception.length() > MAX_MORE) {
            return;
        }
        if (line.startsWith("  ")) {
            message.append('\n').append(line, 2, line.length());
        } else {
            exception
                    .append(exception.isEmpty() ? "" : "\n")
                    .append(line, line.startsWith("\t") ? 1 : 0, line.length());
        }
    }

    private Optional<LogEntry> text(String line) {
        Matcher first = FIRST.matcher(line);
        return first.matches()
                ? Optional.of(new LogEntry(
                        first.group(1),
                        LogLevel.of(Level.parse(first.group(2))),
                        first.group(3),
                        components.apply(first.group(3)),
                        Objects.requireNonNullElse(first.group(4), ""),
                        first.group(5),
                        ""))
                : Optional.empty();
    }

    private static Optional<LogEntry> object(String line) {
        try {
            return JsonText.parse(line) instanceof Map<?, ?> fields
                    ? Optional.of(new LogEntry(
                            field(fields, "time"),
                            LogLevel.parse(field(fields, "level")),
                            field(fields, "logger"),
                            field(fields, "component"),
                            field(fields, "thread"),
                            field(fields, "message"),
                            field(fields, "exception")))
                    : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static String field(Map<?, ?> fields, String name) {
        return Objects.requireNonNullElse(fields.get(name), "").toString();
    }
}
