package network.mycelium.libp2p.provider.yamux;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import network.mycelium.libp2p.Libp2pException;
import network.mycelium.libp2p.Libp2pException.Kind;
import network.mycelium.libp2p.TrafficClass;
import network.mycelium.support.rate.TokenBucket;

/// What the bulk traffic of all connections of a node shares, those of its separate hosts included. Thread-safe.
public final class Uplink {
    private static final int FRAMES_PER_SECOND = 20;
    private static final int MIN_FRAME = 512;

    /// The connections whose bulk traffic waits.
    final AtomicInteger senders = new AtomicInteger();

    private volatile long limit;
    /// Null without a limit. Guarded by this.
    private TokenBucket bucket;

    /// @param bytesPerSecond of bulk traffic; 0 for no limit
    public synchronized void limit(long bytesPerSecond) {
        if (bytesPerSecond != limit) {
            double rate = (double) bytesPerSecond;
            bucket = rate <= 0 ? null : new TokenBucket(rate, rate / 5, TimeUnit.NANOSECONDS, System.nanoTime());
            limit = Math.max(0, bytesPerSecond);
        }
    }

    /// The largest frame. It is small under a low limit, so that each stream gets its turn soon.
    int maxFrame(TrafficClass traffic) {
        long rate = traffic == TrafficClass.BULK ? limit : 0;
        return rate == 0 ? Integer.MAX_VALUE : Math.clamp(rate / FRAMES_PER_SECOND, MIN_FRAME, Integer.MAX_VALUE);
    }

    /// Charges bytes that were sent. Each caller waits for the debt before it, so streams take turns.
    ///
    /// @return nanoseconds until the caller may send again
    synchronized long charge(int bytes, long now) {
        if (bucket == null) {
            return 0;
        }
        bucket.take(bytes, now);
        return bucket.delay(0, now);
    }

    /// Waits until bytes that were sent are within the limit.
    void throttle(TrafficClass traffic, int bytes) throws Libp2pException {
        if (traffic != TrafficClass.BULK || limit == 0) {
            return;
        }
        try {
            TimeUnit.NANOSECONDS.sleep(charge(bytes, System.nanoTime()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Libp2pException(Kind.CLOSED, "The thread was interrupted", e);
        }
    }
}
