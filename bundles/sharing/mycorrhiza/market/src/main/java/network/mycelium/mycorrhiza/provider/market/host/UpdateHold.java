package network.mycelium.mycorrhiza.provider.market.host;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/// Delays an update of the market or the core until the running jobs have finished, for five minutes at most. The
/// director asks every second during this node's turn, and the node takes no new grant meanwhile. Thread-safe.
public final class UpdateHold {
    static final Duration LONGEST = Duration.ofMinutes(5);

    private static final Duration TURN_GAP = Duration.ofSeconds(5);

    private final InstantSource clock;
    private Instant firstAsked = Instant.EPOCH;
    private Instant lastAsked = Instant.EPOCH;

    public UpdateHold(InstantSource clock) {
        this.clock = clock;
    }

    public synchronized Optional<String> objection(String component, int runningJobs) {
        if (!component.equals("market") && !component.equals("core")) {
            return Optional.empty();
        }
        Instant now = clock.instant();
        firstAsked = isDraining() ? firstAsked : now;
        lastAsked = now;
        return runningJobs > 0 && now.isBefore(firstAsked.plus(LONGEST))
                ? Optional.of("jobs of the market are running: " + runningJobs)
                : Optional.empty();
    }

    public synchronized boolean isDraining() {
        return Duration.between(lastAsked, clock.instant()).abs().compareTo(TURN_GAP) < 0;
    }
}
