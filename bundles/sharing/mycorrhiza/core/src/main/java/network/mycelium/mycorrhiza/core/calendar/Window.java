package network.mycelium.mycorrhiza.core.calendar;

import java.time.Instant;

/// A span of time that includes its start and excludes its end.
public record Window(Instant start, Instant end) {
    /// @throws IllegalArgumentException if the end is before the start
    public Window {
        if (end.isBefore(start)) {
            throw new IllegalArgumentException(
                    "Invalid window: it ends at " + end + ", before its start " + start + ".");
        }
    }

    /// Whether the instant is in the window.
    public boolean contains(Instant at) {
        return !at.isBefore(start) && at.isBefore(end);
    }
}
