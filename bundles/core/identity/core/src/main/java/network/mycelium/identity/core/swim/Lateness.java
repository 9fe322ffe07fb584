package network.mycelium.identity.core.swim;

import java.time.Duration;
import network.mycelium.support.deadline.DelayTracker;

/// By how much a recurring event is late at worst: a neighbour's heartbeat, or this node's own timer. The value changes
/// only with a measurement, so a deadline that follows it does not move while it runs. Times are milliseconds.
final class Lateness {
    /// Load comes in bursts that are minutes apart.
    private static final Duration HALF_LIFE = Duration.ofMinutes(5);
    /// Limits how long a member can defer the detection of its failure by being late.
    static final long MAX = 10_000;

    private final DelayTracker tracker = new DelayTracker(HALF_LIFE);
    private long worst;

    Lateness() {
        // The tracker would take a first measurement for the usual delay, and expect three times as much.
        tracker.record(0, 0);
    }

    void record(long late, long now) {
        tracker.record(Math.clamp(late, 0, MAX), now);
        worst = Math.min(MAX, tracker.bound(now));
    }

    long worst() {
        return worst;
    }
}
