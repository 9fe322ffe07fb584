package network.mycelium.testkit.hosts;

import java.time.Duration;
import java.util.OptionalLong;
import java.util.random.RandomGenerator;

/// One direction of a slow link: decides when each packet arrives. Times are nanoseconds. Not thread-safe.
final class LinkQueue {
    private final long bitsPerSecond;
    private final long queue;
    private final long delay;
    private final double loss;
    private final RandomGenerator random;
    private long idleAt = Long.MIN_VALUE;

    /// @param queue a packet that would wait longer for the link is dropped
    /// @param loss the share of packets that are lost after they have used the link
    LinkQueue(long bitsPerSecond, Duration queue, Duration delay, double loss, RandomGenerator random) {
        this.bitsPerSecond = bitsPerSecond;
        this.queue = queue.toNanos();
        this.delay = delay.toNanos();
        this.loss = loss;
        this.random = random;
    }

    /// @return the time of arrival; empty if the packet is dropped
    OptionalLong send(int bytes, long now) {
        long start = Math.max(now, idleAt);
        if (start - now > queue) {
            return OptionalLong.empty();
        }
        idleAt = start + bytes * 8L * 1_000_000_000L / bitsPerSecond;
        return random.nextDouble() < loss ? OptionalLong.empty() : OptionalLong.of(idleAt + delay);
    }
}
