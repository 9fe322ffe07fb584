package network.mycelium.libp2p.core.congestion;

import java.util.concurrent.TimeUnit;

/// The round trip of a path with empty queues: the minimum of the last five to ten minutes, so that a route change is
/// followed (RFC 6817, 2.4.2). Times are nanoseconds.
final class BaseDelay {
    private static final long PERIOD = TimeUnit.MINUTES.toNanos(5);

    private long previous = Long.MAX_VALUE;
    private long current = Long.MAX_VALUE;
    private long since;

    /// @return the base delay, this sample included
    long record(long roundTrip, long now) {
        if (current == Long.MAX_VALUE || now - since >= PERIOD) {
            previous = current;
            current = roundTrip;
            since = now;
        }
        current = Math.min(current, roundTrip);
        return Math.min(previous, current);
    }
}
