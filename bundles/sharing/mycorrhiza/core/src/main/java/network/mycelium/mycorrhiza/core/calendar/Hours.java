package network.mycelium.mycorrhiza.core.calendar;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.zone.ZoneOffsetTransition;
import java.util.Optional;
import network.mycelium.mycorrhiza.market.DailyHours;

/// Converts daily hours to windows. A time of day takes effect when the zone's clock first reaches or passes it, so a
/// change of daylight saving time lengthens or shortens a window and never splits it.
public final class Hours {
    private static final Window FOREVER = new Window(Instant.EPOCH, Instant.parse("9999-12-31T23:59:59Z"));

    /// One short night is followed by a usual one, so a few days show whether a duration fits.
    private static final int WINDOWS_SEARCHED = 3;

    private Hours() {}

    /// Whether the owner shares at this instant.
    public static boolean isOpen(DailyHours hours, Instant at) {
        return window(hours, at).contains(at);
    }

    /// The window that contains the instant, or else the next one. Hours without a pause end in the year 9999.
    public static Window window(DailyHours hours, Instant at) {
        if (hours.isAlways()) {
            return FOREVER;
        }
        int days = hours.to().isBefore(hours.from()) ? 1 : 0;
        for (LocalDate day = LocalDate.ofInstant(at, hours.zone()).minusDays(1); ; day = day.plusDays(1)) {
            Instant start = reached(day.atTime(hours.from()), hours.zone());
            Instant end = reached(day.plusDays(days).atTime(hours.to()), hours.zone());
            if (end.isAfter(at) && end.isAfter(start)) {
                return new Window(start, end);
            }
        }
    }

    /// The first instant, not before `from`, at which the hours stay open for the duration.
    ///
    /// @return empty if the duration is longer than the daily windows
    public static Optional<Instant> earliestStart(DailyHours hours, Instant from, Duration duration) {
        Instant at = from;
        for (int i = 0; i < WINDOWS_SEARCHED; i++) {
            Window window = window(hours, at);
            Instant start = window.start().isAfter(at) ? window.start() : at;
            if (!start.plus(duration).isAfter(window.end())) {
                return Optional.of(start);
            }
            at = window.end();
        }
        return Optional.empty();
    }

    private static Instant reached(LocalDateTime time, ZoneId zone) {
        ZoneOffsetTransition change = zone.getRules().getTransition(time);
        return change != null && change.isGap()
                ? change.getInstant()
                : time.atZone(zone).toInstant();
    }
}
