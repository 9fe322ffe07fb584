package network.mycelium.support.rate;

import java.util.concurrent.TimeUnit;

/// Limits a rate and allows bursts. The bucket starts full. It reads no clock: each call is given the time, in the unit
/// of the constructor. A clock that goes back adds no tokens. Not thread-safe.
public final class TokenBucket {
    private final double perSecond;
    private final double capacity;
    private final double ticksPerSecond;
    private double tokens;
    private long filled;

    /// @param perSecond tokens that are added each second; positive
    /// @param capacity the largest burst; positive
    /// @param unit of all times and delays; seconds or smaller
    public TokenBucket(double perSecond, double capacity, TimeUnit unit, long now) {
        this.ticksPerSecond = (double) unit.convert(1, TimeUnit.SECONDS);
        if (!(perSecond > 0 && capacity > 0 && ticksPerSecond > 0)) {
            throw new IllegalArgumentException(
                    "Invalid token bucket (rate %s, capacity %s, %s): expected positive numbers, and seconds or less"
                            .formatted(perSecond, capacity, unit));
        }
        this.perSecond = perSecond;
        this.capacity = capacity;
        this.tokens = capacity;
        this.filled = now;
    }

    /// Takes one token if there is one.
    public boolean tryTake(long now) {
        boolean available = delay(1, now) == 0;
        if (available) {
            tokens--;
        }
        return available;
    }

    /// Takes tokens even if there are too few. The debt delays later requests.
    public void take(double count, long now) {
        fill(now);
        tokens -= count;
    }

    /// How long it takes until there are `count` tokens; 0 if there are. More than the capacity waits for a full
    /// bucket, and a count of 0 waits until a debt is paid.
    public long delay(double count, long now) {
        fill(now);
        double missing = Math.min(count, capacity) - tokens;
        return missing <= 0 ? 0 : (long) Math.ceil(missing * ticksPerSecond / perSecond);
    }

    private void fill(long now) {
        tokens = Math.min(capacity, tokens + Math.max(0, now - filled) * perSecond / ticksPerSecond);
        filled = now;
    }
}
