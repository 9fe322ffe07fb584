package network.mycelium.identity.provider.exchange;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import network.mycelium.support.loop.ControlLoop;

/// When a member syncs statements with a random neighbour: often after a change, a difference or a failure, and
/// otherwise rarely. A member that missed a change is found by the neighbours that have it. Thread-safe.
final class SyncSchedule {
    static final Duration ACTIVE = Duration.ofSeconds(5);
    static final Duration ECO = Duration.ofMinutes(2);
    static final int ACTIVE_ROUNDS = 6;

    private final AtomicInteger rounds = new AtomicInteger(ACTIVE_ROUNDS);

    void unsettle() {
        rounds.set(ACTIVE_ROUNDS);
    }

    /// The wait after a sync.
    Duration next(boolean eco) {
        if (rounds.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
            return ACTIVE;
        }
        return eco ? ECO : ControlLoop.RESTING;
    }
}
