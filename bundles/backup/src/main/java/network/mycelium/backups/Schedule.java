package network.mycelium.backups;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.util.Map;
import java.util.Optional;
import network.mycelium.node.command.Json;
import network.mycelium.node.command.JsonText;
import network.mycelium.support.json.Fields;

/// What an operator set for the network's backups. It is stored as a secret.
///
/// @param target with the password of the nodes
/// @param every zero if no backups are scheduled
/// @param offset of the runs from the multiples of `every` since 1970
/// @param series identifies the network's backups; see [Catalog]
/// @param since when it was set
/// @param stopped what `every` was before the backups were stopped; else zero
record Schedule(
        Target target,
        Duration every,
        Duration offset,
        Retention retention,
        String series,
        Instant since,
        Duration stopped) {
    Schedule(Target target, Duration every, Duration offset, Retention retention, String series, Instant since) {
        this(target, every, offset, retention, series, since, Duration.ZERO);
    }

    /// The time between backups, also if they are stopped. Empty if an earlier release stopped them.
    Optional<Duration> period() {
        return Optional.of(isOn() ? every : stopped).filter(Duration::isPositive);
    }

    boolean isOn() {
        return !every.isZero();
    }

    /// When the backup after a complete one is due. A new schedule begins with one.
    Instant due(Instant complete) {
        if (complete.isBefore(since)) {
            return since;
        }
        long late = Math.floorMod(complete.toEpochMilli() - offset.toMillis(), every.toMillis());
        return complete.minusMillis(late).plus(every);
    }

    /// A backup has one period to finish.
    boolean isOverdue(Instant complete, Instant now) {
        return isOn() && now.isAfter(due(complete).plus(every));
    }

    Schedule off() {
        return new Schedule(target, Duration.ZERO, offset, retention, series, since, period().orElse(Duration.ZERO));
    }

    /// With the same options.
    Schedule continued(Target next, String nextSeries, Instant now) {
        return new Schedule(next, every, offset, retention, nextSeries, now, stopped);
    }

    /// As `backup schedule` takes them.
    String options() {
        long seconds = every.toSeconds();
        String period = seconds % 86_400 == 0
                ? every.toDays() + "d"
                : seconds % 3600 == 0
                        ? every.toHours() + "h"
                        : seconds % 60 == 0 ? every.toMinutes() + "m" : seconds + "s";
        return "--every %s --at %s --keep %s".formatted(period, LocalTime.MIDNIGHT.plus(offset), retention);
    }

    byte[] bytes() {
        return Json.write(Map.of(
                        "target", target.fields(),
                        "everyMillis", every.toMillis(),
                        "offsetMillis", offset.toMillis(),
                        "stoppedMillis", stopped.toMillis(),
                        "keep", retention.toString(),
                        "series", series,
                        "since", since.toString()))
                .getBytes(UTF_8);
    }

    static Schedule parse(byte[] bytes) {
        Fields fields = Fields.lenient((Map<?, ?>) JsonText.parse(new String(bytes, UTF_8)));
        return new Schedule(
                Target.of(fields.object("target")),
                Duration.ofMillis(fields.whole("everyMillis", 0, 0, Long.MAX_VALUE)),
                Duration.ofMillis(fields.whole("offsetMillis", 0, 0, Long.MAX_VALUE)),
                Retention.parse(fields.text("keep", "")),
                fields.text("series", ""),
                Instant.parse(fields.text("since", "")),
                Duration.ofMillis(fields.whole("stoppedMillis", 0, 0, Long.MAX_VALUE)));
    }
}
