package network.mycelium.launcher.log;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Instant;
import java.util.function.UnaryOperator;
import java.util.logging.Formatter;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.regex.Pattern;

/// What an entry of the log looks like: text for people, or a JSON object for programs, with the same content.
///
/// As text, further lines of a message begin with two spaces and those of an exception with a tab. So nothing that
/// others say looks like an entry of its own.
final class LogFormat extends Formatter {
    /// Characters that steer a terminal, are invisible, or are none, besides ends of lines and tabs.
    private static final Pattern STEERS = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Cs}\\p{Zl}\\p{Zp}&&[^\n\t]]");

    private final boolean json;
    private final UnaryOperator<String> components;

    /// @param components tells which component a logger is of
    LogFormat(boolean json, UnaryOperator<String> components) {
        this.json = json;
        this.components = components;
    }

    @Override
    public String format(LogRecord record) {
        String time = Instant.ofEpochMilli(record.getMillis()).toString();
        String logger = String.valueOf(record.getLoggerName());
        String message = printable(String.valueOf(formatMessage(record)));
        String exception = record.getThrown() == null ? "" : printable(trace(record.getThrown()));
        if (json) {
            return object(
                    "time", time,
                    "level", level(record.getLevel()),
                    "logger", logger,
                    "component", components.apply(logger),
                    "thread", thread(),
                    "message", message,
                    "exception", exception);
        }
        var text = new StringBuilder(160)
                .append(time)
                .append(' ')
                .append(record.getLevel().getName())
                .append(' ')
                .append(logger)
                .append(" [")
                .append(thread())
                .append("]: ")
                .append(message.replace("\n", "\n  "))
                .append('\n');
        if (!exception.isEmpty()) {
            text.append('\t').append(exception.replace("\n", "\n\t")).append('\n');
        }
        return text.toString();
    }

    /// Handlers are called by the thread that logs.
    private static String thread() {
        Thread thread = Thread.currentThread();
        return thread.getName().isEmpty()
                ? "#" + thread.threadId()
                : printable(thread.getName()).replace('\n', ' ').replace(']', ')');
    }

    private static String trace(Throwable thrown) {
        var trace = new StringWriter();
        thrown.printStackTrace(new PrintWriter(trace, true));
        return trace.toString().stripTrailing();
    }

    /// As `node log --level` calls them.
    private static String level(Level level) {
        int value = level.intValue();
        if (value >= Level.SEVERE.intValue()) {
            return "error";
        }
        if (value >= Level.WARNING.intValue()) {
            return "warning";
        }
        if (value >= Level.INFO.intValue()) {
            return "info";
        }
        return value >= Level.FINE.intValue() ? "debug" : "trace";
    }

    /// What is empty is null.
    private static String object(String... fields) {
        var text = new StringBuilder(256);
        for (int i = 0; i < fields.length; i += 2) {
            text.append(i == 0 ? "{\"" : ",\"").append(fields[i]).append("\":");
            if (fields[i + 1].isEmpty()) {
                text.append("null");
            } else {
                quote(text, fields[i + 1]);
            }
        }
        return text.append("}\n").toString();
    }

    /// Of control characters a [printable][#printable] text has ends of lines and tabs alone.
    private static void quote(StringBuilder text, String value) {
        text.append('"');
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            switch (c) {
                case '\n' -> text.append("\\n");
                case '\t' -> text.append("\\t");
                case '"', '\\' -> text.append('\\').append(c);
                default -> text.append(c);
            }
        }
        text.append('"');
    }

    /// Names and reports of others must not steer the terminal of who reads the log.
    static String printable(String text) {
        return STEERS.matcher(text).replaceAll(found -> {
            var shown = new StringBuilder();
            found.group().chars().forEach(c -> shown.append("\\\\u%04x".formatted(c)));
            return shown.toString();
        });
    }
}
