package network.mycelium.containers.network.endpoint;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import network.mycelium.support.deadline.DelayTracker;

/// How long each other node may take to accept a connection: twice as long as it has taken recently. A timeout counts
/// as such a measurement, so each retry waits longer. Times are in milliseconds. Thread-safe.
final class DialTimeouts {
    private static final long LONGEST = 20_000;
    private static final Duration HALF_LIFE = Duration.ofMinutes(1);

    private final long shortest;
    private final Map<String, DelayTracker> delays = new HashMap<>();

    DialTimeouts(Duration shortest) {
        this.shortest = shortest.toMillis();
    }

    synchronized Duration of(String node, long now) {
        DelayTracker delay = delays.get(node);
        return Duration.ofMillis(Math.max(shortest, delay == null ? 0 : Math.min(LONGEST, 2 * delay.bound(now))));
    }

    /// Records how long a dial took, with or without success.
    synchronized void took(String node, long millis, long now) {
        delays.computeIfAbsent(node, _ -> {
                    var delay = new DelayTracker(HALF_LIFE);
                    // Otherwise one slow first dial would count as the usual delay.
                    delay.record(0, now);
                    return delay;
                })
                .record(Math.min(millis, LONGEST), now);
    }

    synchronized void forget(String node) {
        delays.remove(node);
    }
}
