package network.mycelium.node.provider.log;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.logging.Level;
import network.mycelium.node.command.Suggestions;
import network.mycelium.node.command.UsageException;

/// How grave an entry of the log is, the gravest first.
enum LogLevel {
    ERROR(Level.SEVERE),
    WARNING(Level.WARNING),
    INFO(Level.INFO),
    DEBUG(Level.FINE),
    TRACE(Level.FINEST);

    /// Their names are aliases: the log has had them, and `--level` took them.
    private static final List<Level> JAVA_LEVELS =
            List.of(Level.SEVERE, Level.CONFIG, Level.FINE, Level.FINER, Level.FINEST);

    /// From which on a logger has this level.
    final Level level;

    LogLevel(Level level) {
        this.level = level;
    }

    static LogLevel of(Level level) {
        return Arrays.stream(values())
                .filter(each -> level.intValue() >= each.level.intValue())
                .findFirst()
                .orElse(TRACE);
    }

    /// @throws UsageException if it is none
    static LogLevel parse(String text) {
        return Arrays.stream(values())
                .filter(each -> each.name().equalsIgnoreCase(text))
                .findFirst()
                .or(() -> JAVA_LEVELS.stream()
                        .filter(java -> java.getName().equalsIgnoreCase(text))
                        .findFirst()
                        .map(LogLevel::of))
                .orElseThrow(() -> new UsageException("expected one of %s, not \"%s\".%s"
                        .formatted(String.join(", ", names()), text, Suggestions.didYouMean(text, names()))));
    }

    static List<String> names() {
        return Arrays.stream(values()).map(LogLevel::text).toList();
    }

    String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
