package network.mycelium.telemetry.provider.query;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAccessor;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Durations;
import network.mycelium.node.command.UsageException;
import network.mycelium.telemetry.core.chart.Period;

/// The time options of one call, in milliseconds since 1970.
record QueryTimes(Arguments arguments, ZonedDateTime now) {
    private static final Instant LAST = Instant.parse("9999-12-31T23:59:59Z");

    /// The value of an option, or the present if it is absent.
    long timeOrNow(String option) {
        return arguments.has(option) ? time(option) : now.toInstant().toEpochMilli();
    }

    /// The time from `--since` to `--until`.
    long length() {
        long length = timeOrNow("--until") - time("--since");
        if (length <= 0) {
            throw new UsageException("The period is empty: --since %s is not before %s."
                    .formatted(
                            arguments.text("--since"),
                            arguments.has("--until") ? "--until " + arguments.text("--until") : "the present"));
        }
        return length;
    }

    /// The points of `--since`, `--until` and `--step`.
    Period period() {
        long length = length();
        long step = arguments.has("--step") ? arguments.duration("--step").toMillis() : Period.defaultStep(length);
        return Period.between(time("--since"), timeOrNow("--until"), step);
    }

    long time(String option) {
        String text = arguments.text(option).strip();
        try {
            Instant time = parse(text);
            if (time.isBefore(Instant.EPOCH) || time.isAfter(LAST)) {
                throw new UsageException(
                        "Invalid %s \"%s\": expected a time in the years 1970 to 9999.".formatted(option, text));
            }
            return time.toEpochMilli();
        } catch (UsageException e) {
            throw e;
        } catch (IllegalArgumentException | DateTimeException e) {
            throw new UsageException(
                    ("Invalid %s \"%s\": expected a duration before now such as 6h, a time such as "
                                    + "2026-12-24T18:00:00Z, or seconds since 1970.")
                            .formatted(option, text),
                    e);
        }
    }

    private Instant parse(String text) {
        if (text.equalsIgnoreCase("now")) {
            return now.toInstant();
        }
        if (text.matches("\\d{9,12}(\\.\\d{1,3})?")) {
            return Instant.ofEpochMilli(Math.round(Double.parseDouble(text) * 1000));
        }
        if (text.matches("\\d{4}-\\d\\d-\\d\\d")) {
            return LocalDate.parse(text).atStartOfDay(now.getZone()).toInstant();
        }
        if (text.contains(":")) {
            TemporalAccessor time = DateTimeFormatter.ISO_DATE_TIME.parseBest(
                    text.replace(' ', 'T'), OffsetDateTime::from, LocalDateTime::from);
            return time instanceof LocalDateTime local
                    ? local.atZone(now.getZone()).toInstant()
                    : Instant.from(time);
        }
        if (text.matches("[\\d.]+")) {
            throw new IllegalArgumentException("A small number without a unit is ambiguous.");
        }
        return now.toInstant().minus(Durations.parse(text, ChronoUnit.SECONDS));
    }
}
