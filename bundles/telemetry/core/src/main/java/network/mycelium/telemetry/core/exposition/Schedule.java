package network.mycelium.telemetry.core.exposition;

import java.time.Duration;
import java.util.OptionalLong;

/// The times of a source's readings: one at once, and then the multiples of the interval, because even steps compress
/// to one bit. Times are milliseconds since 1970. Not thread-safe.
public final class Schedule {
    /// Zero before the first reading.
    private long interval;

    private long next;

    /// The timestamp of the reading that is due; empty if none is.
    public OptionalLong take(long now, long currentInterval) {
        boolean first = interval == 0;
        if (interval != currentInterval) {
            interval = currentInterval;
            next = after(now);
        }
        boolean clockWentBack = next - now > 2 * interval;
        if (!first && now < next && !clockWentBack) {
            return OptionalLong.empty();
        }
        next = after(now);
        long late = Math.floorMod(now, interval);
        // A reading that is far from its timestamp would distort rates.
        return OptionalLong.of(first || late > interval / 4 ? now : now - late);
    }

    /// How long to wait for the next reading.
    public Duration delay(long now) {
        return Duration.ofMillis(Math.clamp(next - now, 1, 2 * interval));
    }

    private long after(long now) {
        return (Math.floorDiv(now + interval / 10, interval) + 1) * interval;
    }
}
