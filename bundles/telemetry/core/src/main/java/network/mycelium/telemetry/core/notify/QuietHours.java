package network.mycelium.telemetry.core.notify;

import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Optional;
import network.mycelium.telemetry.channel.Severity;

/// A daily period without notifications. It spans midnight if it ends before it starts.
///
/// @param to exclusive
/// @param except this severity and higher ones notify anyway
public record QuietHours(LocalTime from, LocalTime to, ZoneId zone, Optional<Severity> except) {
    boolean holdsBack(Instant now, Severity severity) {
        if (except.isPresent() && severity.compareTo(except.get()) >= 0) {
            return false;
        }
        LocalTime time = LocalTime.ofInstant(now, zone);
        boolean started = !time.isBefore(from);
        return from.isBefore(to) ? started && time.isBefore(to) : started || time.isBefore(to);
    }
}
