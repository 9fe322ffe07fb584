package network.mycelium.support.rate;

import java.time.Duration;
import java.util.random.RandomGenerator;

/// Exponential backoff: each delay is twice the previous one, up to a limit. The caller keeps the number of retries or
/// the previous delay.
///
/// @param first the delay before the first retry; not negative
/// @param max no delay is longer, not even the first
public record Backoff(Duration first, Duration max) {
    public Backoff {
        if (first.isNegative() || max.isNegative()) {
            throw new IllegalArgumentException(
                    "Invalid backoff from %s to %s: a delay is negative".formatted(first, max));
        }
    }

    /// The delay after this many earlier retries: 0 gives the first one.
    public Duration delay(int retries) {
        Duration delay = next(Duration.ZERO);
        for (int i = 0; i < retries && delay.isPositive() && delay.compareTo(max) < 0; i++) {
            delay = next(delay);
        }
        return delay;
    }

    /// A random delay between half of [#delay(int)] and all of it, so that nodes which failed together do not retry
    /// together.
    public Duration delay(int retries, RandomGenerator random) {
        Duration delay = delay(retries);
        return delay.minusNanos(random.nextLong(delay.toNanos() / 2 + 1));
    }

    /// The delay that follows `previous`: zero gives the first one.
    public Duration next(Duration previous) {
        Duration next = previous.isZero() ? first : previous.multipliedBy(2);
        return next.compareTo(max) < 0 ? next : max;
    }
}
