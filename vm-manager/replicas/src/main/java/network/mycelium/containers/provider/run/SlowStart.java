package network.mycelium.containers.provider.run;

import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.function.LongSupplier;
import network.mycelium.component.InstanceHealth.Health;
import network.mycelium.component.InstanceHealth.State;

/// Gives a start that takes long a reason, so that a missing replica is never listed without one. Thread-safe.
final class SlowStart {
    private static final Duration BRIEF = Duration.ofSeconds(10);

    private final LongSupplier nanos;
    private volatile OptionalLong began = OptionalLong.empty();

    SlowStart(LongSupplier nanos) {
        this.nanos = nanos;
    }

    <T> T run(Callable<T> start) throws Exception {
        began = OptionalLong.of(nanos.getAsLong());
        try {
            return start.call();
        } finally {
            began = OptionalLong.empty();
        }
    }

    Health explain(Health health) {
        boolean isSlow = began.stream().anyMatch(since -> nanos.getAsLong() - since >= BRIEF.toNanos());
        return isSlow && health.state() == State.STARTING
                ? new Health(State.STARTING, "it fetches or unpacks its image, or opens its volumes", health.runs())
                : health;
    }

    /// Whether a replica waits for something before it can start.
    static boolean isWaiting(Health health) {
        return health.state() == State.STARTING && !health.problem().isEmpty();
    }
}
