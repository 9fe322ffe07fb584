package network.mycelium.spores.provider.client;

import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import network.mycelium.spores.core.raft.RaftConfig;
import network.mycelium.support.deadline.DelayTracker;

/// How slow the group is, as this node measures it, and what follows for requests and leases. Thread-safe.
final class GroupDelays {
    /// A fast group responds within this time, also while its nodes start.
    private static final Duration FAST = Duration.ofSeconds(1);

    private static final Duration LONGEST_LEASE = Duration.ofSeconds(45);
    /// A request is given the time that it takes at 128 kbit/s.
    private static final int BYTES_PER_MILLI = 16;

    private final Supplier<Duration> electionTimeout;
    private final LongSupplier millis;
    /// Guarded by this.
    private final DelayTracker responses = new DelayTracker(Duration.ofMinutes(5));

    /// @param electionTimeout of this node's member; zero if it has none
    GroupDelays(Supplier<Duration> electionTimeout, LongSupplier millis) {
        this.electionTimeout = electionTimeout;
        this.millis = millis;
    }

    /// The leader responded to one attempt after this time.
    synchronized void responded(Duration after) {
        responses.record(after.toMillis(), millis.getAsLong());
    }

    /// The longest response time to expect, beyond that of a fast group.
    private synchronized Duration excess() {
        return Duration.ofMillis(Math.max(0, responses.bound(millis.getAsLong()) - FAST.toMillis()));
    }

    /// How long to wait for one node before the next one is tried.
    Duration attempt(int bytes) {
        return FAST.plus(excess().multipliedBy(2)).plusMillis(bytes / BYTES_PER_MILLI);
    }

    /// How long a lease has to be to outlast an election and slow renewals; zero in a fast group. A holder can wait
    /// for about half of its lease, and an election takes up to one and a half timeouts.
    Duration lease() {
        Duration slower = electionTimeout.get().minus(RaftConfig.DEFAULT.electionTimeout());
        Duration lease = excess().multipliedBy(8).plus(slower.isPositive() ? slower.multipliedBy(3) : Duration.ZERO);
        return lease.compareTo(LONGEST_LEASE) < 0 ? lease : LONGEST_LEASE;
    }
}
