package network.mycelium.identity.provider.documents;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import network.mycelium.identity.core.state.Holding;

/// The time by which statements are shown as expired. It considers the clocks of the connected members. Not
/// thread-safe.
final class ViewClock {
    /// How long a reading of the members' clocks is reused.
    private static final Duration MAX_AGE = Duration.ofSeconds(1);

    private final InstantSource clock;
    private final Supplier<Collection<Long>> clocks;
    private List<Long> othersClock = List.of();
    private long readAt = System.nanoTime() - 2 * MAX_AGE.toNanos();

    /// @param clocks of the connected members, in milliseconds
    ViewClock(InstantSource clock, Supplier<Collection<Long>> clocks) {
        this.clock = clock;
        this.clocks = clocks;
    }

    /// In milliseconds.
    long now(Holding holding) {
        long nanos = System.nanoTime();
        if (nanos - readAt > MAX_AGE.toNanos()) {
            readAt = nanos;
            // Only the latest clock counts, and the result is never ahead of this node's clock.
            othersClock = clocks.get().stream()
                    .max(Comparator.naturalOrder())
                    .map(List::of)
                    .orElse(List.of());
        }
        return holding.now(clock.millis(), othersClock);
    }
}
