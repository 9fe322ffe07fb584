package network.mycelium.libp2p.provider.yamux;

import java.time.Duration;
import network.mycelium.support.deadline.DelayTracker;

/// What the pings of a session show: its round trip, and whether the peer is gone. Times are nanoseconds. Thread-safe.
final class Keepalive {
    /// The response of a peer that keeps sending may wait behind its data. One that never reads fails all the same.
    private static final int TIMEOUTS_WHILE_RECEIVING = 6;

    private static final long MILLISECOND = 1_000_000;

    /// What a keepalive pass has to do.
    enum Step {
        PING,
        WAIT,
        CLOSE
    }

    private final DelayTracker delays = new DelayTracker(Duration.ofSeconds(30));
    private volatile long roundTrip;
    private boolean unanswered;
    private long sentAt;
    private long received;

    /// @param bytesIn all that the session has received
    synchronized Step next(long timeout, long bytesIn, long now) {
        boolean receiving = bytesIn != received;
        received = bytesIn;
        if (!unanswered) {
            unanswered = true;
            sentAt = now;
            return Step.PING;
        }
        return now - sentAt > timeout * (receiving ? TIMEOUTS_WHILE_RECEIVING : 1) ? Step.CLOSE : Step.WAIT;
    }

    /// Any ping was answered.
    synchronized void answered(long nanos, long now) {
        unanswered = false;
        roundTrip = nanos;
        delays.record(nanos / MILLISECOND, now / MILLISECOND);
    }

    /// The latest round trip; 0 if there is none yet.
    long roundTrip() {
        return roundTrip;
    }

    /// The longest round trip to expect.
    synchronized long bound(long now) {
        return delays.bound(now / MILLISECOND) * MILLISECOND;
    }
}
