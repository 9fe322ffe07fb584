package network.mycelium.containers.provider.job;

import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.Map;
import java.util.Optional;
import network.mycelium.support.json.Fields;

/// The instants of a five-field cron expression in a time zone.
///
/// Daylight saving follows Vixie cron. A schedule with fixed hours fires once for a repeated time, and at the end of
/// the gap for a skipped one. A schedule for every hour follows the clock as it is.
public final class CronSchedule {
    private static final Map<String, String> MACROS = Map.of(
            "@hourly", "0 * * * *",
            "@daily", "0 0 * * *",
            "@midnight", "0 0 * * *",
            "@weekly", "0 0 * * 0",
            "@monthly", "0 0 1 * *",
            "@yearly", "0 0 1 1 *",
            "@annually", "0 0 1 1 *");
    private static final LocalDateTime SAMPLE = LocalDateTime.of(2000, 1, 1, 0, 0);

    private final ExecutionTime times;
    private final ZoneId zone;
    private final boolean everyHour;

    /// @throws IllegalArgumentException as [#check]
    CronSchedule(String expression, ZoneId zone) {
        // The library reads SUN as 7, which cannot start a range.
        String fields = MACROS.getOrDefault(expression, expression).replaceAll("(?i)\\bSUN-(?!SUN)", "0-");
        this.zone = zone;
        this.everyHour = fields.matches("\\S+\\s+\\*(/1)?\\s.*");
        try {
            times = ExecutionTime.forCron(
                    new CronParser(CronDefinitionBuilder.instanceDefinitionFor(CronType.UNIX)).parse(fields));
            nextLocal(SAMPLE);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "job.schedule: \"%s\" is invalid: expected MINUTE HOUR DAY MONTH WEEKDAY, such as \"30 2 * * *\" (%s)"
                            .formatted(Fields.shown(expression), e.getMessage()),
                    e);
        }
    }

    /// @throws IllegalArgumentException if the expression is invalid or never fires
    public static void check(String expression) {
        var _ = new CronSchedule(expression, ZoneOffset.UTC);
    }

    /// The library gets a zone without transitions, so that it only matches fields.
    private LocalDateTime nextLocal(LocalDateTime after) {
        return times.nextExecution(after.truncatedTo(ChronoUnit.MINUTES).atZone(ZoneOffset.UTC))
                .orElseThrow(() -> new IllegalArgumentException("no date matches it"))
                .toLocalDateTime();
    }

    /// The first instant after this one.
    Instant next(Instant after) {
        return everyHour ? nextByOffset(after) : nextByLocalTime(after);
    }

    private Instant nextByOffset(Instant after) {
        ZoneRules rules = zone.getRules();
        Instant from = after;
        ZoneOffset offset = rules.getOffset(after);
        ZoneOffsetTransition change = rules.nextTransition(after);
        while (true) {
            Instant found = nextLocal(LocalDateTime.ofInstant(from, offset)).toInstant(offset);
            if (change == null || found.isBefore(change.getInstant())) {
                return found;
            }
            from = change.getInstant().minusSeconds(1);
            offset = change.getOffsetAfter();
            change = rules.nextTransition(change.getInstant());
        }
    }

    private Instant nextByLocalTime(Instant after) {
        LocalDateTime local = LocalDateTime.ofInstant(after, zone);
        while (true) {
            local = nextLocal(local);
            ZoneOffsetTransition change = zone.getRules().getTransition(local);
            Instant found = change != null && change.isGap()
                    ? change.getInstant()
                    : local.atZone(zone).toInstant();
            if (found.isAfter(after)) {
                return found;
            }
        }
    }

    /// The last instant that is after `after` and not after `until`.
    Optional<Instant> latest(Instant after, Instant until) {
        if (next(after).isAfter(until)) {
            return Optional.empty();
        }
        // Bisects, because years of minutes may lie between them. The next instant after `low` is always due.
        Instant low = after;
        Instant high = until;
        while (Duration.between(low, high).toSeconds() > 1) {
            Instant middle = low.plus(Duration.between(low, high).dividedBy(2));
            if (next(middle).isAfter(until)) {
                high = middle;
            } else {
                low = middle;
            }
        }
        return Optional.of(next(low));
    }
}
