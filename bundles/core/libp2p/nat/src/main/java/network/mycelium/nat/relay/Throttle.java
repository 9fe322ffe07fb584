package network.mycelium.nat.relay;

import java.util.concurrent.TimeUnit;
import network.mycelium.support.rate.TokenBucket;

/// A bandwidth cap that several circuits share. Thread-safe.
final class Throttle {
    static final int MAX_CHUNK = 64 << 10;
    static final int MIN_CHUNK = 2 << 10;

    private long rate;
    private TokenBucket bucket;

    /// @param bytesPerSecond 0 for no cap
    synchronized void rate(long bytesPerSecond) {
        if (bytesPerSecond != rate) {
            rate = bytesPerSecond;
            bucket = rate == 0
                    ? null
                    : new TokenBucket((double) rate, rate / 10.0, TimeUnit.NANOSECONDS, System.nanoTime());
        }
    }

    /// How much one circuit may send at once. Under a low cap this is little, so that heartbeats do not wait long.
    synchronized int chunk() {
        return rate == 0 ? MAX_CHUNK : Math.clamp(rate / 50, MIN_CHUNK, MAX_CHUNK);
    }

    /// Takes the bytes from the budget. Each caller waits for the debt before it, so circuits take turns.
    ///
    /// @return nanoseconds until they may be sent
    synchronized long delay(int bytes, long now) {
        if (bucket == null) {
            return 0;
        }
        bucket.take(bytes, now);
        return bucket.delay(0, now);
    }
}
