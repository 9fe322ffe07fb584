package network.mycelium.ram.core.pair;

import java.time.Duration;
import network.mycelium.support.deadline.DelayTracker;

/// How long one side of a [Pair] waits for the other. It grows with slow responses, and with pauses of this side: a
/// host that stalls one side usually stalls the other too. Time is in microseconds.
final class FailureTimeout {
    /// A link that loses something is silent for some round trips, until it was sent again.
    private static final long TRIPS = 6;
    /// The next stall may be this much longer than the longest recent one.
    private static final long STALLS = 4;
    /// The fencing lease must still arrive in time after it.
    private static final long LONGEST = 3_000_000;

    private final long shortest;
    private final DelayTracker trips = new DelayTracker(Duration.ofMinutes(1));
    private final DelayTracker pauses = new DelayTracker(Duration.ofMinutes(1));

    FailureTimeout(long shortest) {
        this.shortest = shortest;
    }

    void responded(long trip, long now) {
        trips.record(Math.min(trip, LONGEST) / 1_000, now / 1_000);
    }

    /// @param gap the time since this side last ran
    void ran(long gap, long now) {
        pauses.record(Math.min(gap, LONGEST) / 1_000, now / 1_000);
    }

    long get(long now) {
        long stall = Math.max(trips.bound(now / 1_000), pauses.bound(now / 1_000));
        return Math.max(shortest, Math.min(LONGEST, 1_000 * Math.max(TRIPS * trips.mean(), STALLS * stall)));
    }
}
