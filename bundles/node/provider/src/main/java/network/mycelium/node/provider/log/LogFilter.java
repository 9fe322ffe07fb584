package network.mycelium.node.provider.log;

import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import network.mycelium.node.command.UsageException;

/// Which entries of the log are wanted.
///
/// @param level as grave or graver
/// @param logger a component, a package or a class; empty for all
/// @param since not older; empty for all
/// @param until not newer; empty for all
record LogFilter(LogLevel level, String logger, Optional<Instant> since, Optional<Instant> until)
        implements Predicate<LogEntry> {
    private static final Pattern AGO = Pattern.compile("\\d{1,9}[smh]");

    LogFilter(LogLevel level, String logger, Optional<Instant> since) {
        this(level, logger, since, Optional.empty());
    }

    /// @param time `2026-01-31T12:00:00Z`, or how long ago, as `30s`, `10m` or `2h`
    /// @throws UsageException if it is none
    static Instant moment(String time) {
        return moment("--since", time);
    }

    static Instant moment(String option, String time) {
        if (AGO.matcher(time).matches()) {
            return Instant.now().minus(Duration.parse("PT" + time.toUpperCase(Locale.ROOT)));
        }
        try {
            return Instant.parse(time);
        } catch (DateTimeParseException e) {
            throw new UsageException("%s takes 10m, 2h or 2026-01-31T12:00:00Z, not %s.".formatted(option, time), e);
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
