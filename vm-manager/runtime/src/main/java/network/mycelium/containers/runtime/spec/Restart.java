package network.mycelium.containers.runtime.spec;

import java.time.Duration;
import network.mycelium.support.rate.Backoff;

/// Whether a program that ended is begun again, and after how long.
///
/// @param first the first delay; each further one is twice as long
/// @param most no delay is longer
/// @param steady after running for that long, the next delay is the first again
public record Restart(When when, Duration first, Duration most, Duration steady) {
    public enum When {
        NEVER,
        /// After an exit code other than 0, a signal, or a health check that failed too often.
        ON_FAILURE,
        ALWAYS
    }

    public static final Restart NO = of(When.NEVER);
    public static final Restart ON_FAILURE = of(When.ON_FAILURE);
    public static final Restart ALWAYS = of(When.ALWAYS);

    public Restart {
        if (first.isNegative() || most.compareTo(first) < 0 || steady.isNegative()) {
            throw new IllegalArgumentException(
                    "Restart delays must not be negative, and the maximum must not be below the first");
        }
    }

    /// With delays from 200 ms to one minute.
    public static Restart of(When when) {
        return new Restart(when, Duration.ofMillis(200), Duration.ofMinutes(1), Duration.ofSeconds(30));
    }

    /// @param before how many restarts there were since the program last ran steadily
    public Duration delay(int before) {
        return new Backoff(first, most).delay(before);
    }

    /// @param failed whether it ended otherwise than by itself with 0
    public boolean again(boolean failed) {
        return when == When.ALWAYS || when == When.ON_FAILURE && failed;
    }
}
