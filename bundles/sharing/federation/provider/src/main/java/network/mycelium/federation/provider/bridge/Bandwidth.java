package network.mycelium.federation.provider.bridge;

import java.util.concurrent.TimeUnit;
import network.mycelium.node.metrics.Counter;
import network.mycelium.support.rate.TokenBucket;

/// One direction of an agreement's traffic on a bridge. Thread-safe.
final class Bandwidth {
    private static final int MIN_BURST = 1 << 10;

    private final Counter bytes;
    private volatile long perSecond;
    private TokenBucket bucket;

    Bandwidth(Counter bytes) {
        this.bytes = bytes;
    }

    /// @param limit bytes a second; 0 for none
    synchronized void limit(long limit) {
        if (limit != perSecond && limit > 0) {
            bucket = new TokenBucket(limit, burst(limit), TimeUnit.NANOSECONDS, System.nanoTime());
        }
        perSecond = limit;
    }

    private static long burst(long limit) {
        return Math.max(MIN_BURST, limit / 10);
    }

    /// How much of `length` to move at once.
    int portion(int length) {
        long limit = perSecond;
        return limit == 0 ? length : (int) Math.min(length, burst(limit));
    }

    /// Counts bytes, and returns the nanoseconds to wait before they pass.
    long take(int count) {
        bytes.add(count);
        if (perSecond == 0) {
            return 0;
        }
        synchronized (this) {
            long now = System.nanoTime();
            bucket.take(count, now);
            return bucket.delay(0, now);
        }
    }
}
