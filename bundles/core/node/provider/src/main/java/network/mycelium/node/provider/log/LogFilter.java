package network.mycelium.node.provider.log;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.Predicate;
import network.mycelium.node.command.Durations;
import network.mycelium.node.command.UsageException;

/// Which entries of the log are wanted.
///
/// @param level as grave or graver
/// @param logger a component, a package or a class; empty for all
/// @param since not older; empty for all
/// @param until not newer; empty for all
record LogFilter(LogLevel level, String logger, Optional<Instant> since, Optional<Instant> until)
        implements Predicate<LogEntry> {
    LogFilter(LogLevel level, String logger, Optional<Instant> since) {
        this(level, logger, since, Optional.empty());
    }

    /// @param time `2026-01-31T12:00:00Z`, or how long ago, as `30s`, `1h30m` or `2d`
    /// @throws UsageException if it is neither
    static Instant moment(String time) {
        try {
            // A bare number is refused: it could be a duration or a timestamp.
            return time.contains(":") || time.matches("[\\d.]+")
                    ? Instant.parse(time)
                    : Instant.now().minus(Durations.parse(time, ChronoUnit.SECONDS));
        } catch (DateTimeParseException | IllegalArgumentException e) {
            throw new UsageException("expected 10m, 2h or 2026-01-31T12:00:00Z, not \"%s\".".formatted(time), e);
        }
    }

    @Override
    public boolean test(LogEntry entry) {
        return entry.level().compareTo(level) <= 0
                && isOfLogger(entry)
                && !isBefore(entry)
                && until.filter(end -> Instant.parse(entry.time()).isAfter(end)).isEmpty();
    }

    private boolean isOfLogger(LogEntry entry) {
        return logger.isEmpty() || entry.component().equals(logger) || (entry.logger() + ".").startsWith(logger + ".");
    }

    /// Whether it is older than all that are wanted.
    boolean isBefore(LogEntry entry) {
        return since.isPresent() && Instant.parse(entry.time()).isBefore(since.get());
    }
}
