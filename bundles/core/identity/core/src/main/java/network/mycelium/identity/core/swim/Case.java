package network.mycelium.identity.core.swim;

import java.util.LinkedHashMap;
import java.util.Map;
import network.mycelium.identity.core.swim.message.Suspicion;
import network.mycelium.identity.core.swim.message.Version;

/// A member that somebody misses.
final class Case {
    final long place;
    final Version version;
    final Map<Long, byte[]> confirmations = new LinkedHashMap<>();
    /// Since when, by this node's clock.
    long since;
    /// How many of those who confirm are its watchers.
    int watchers;
    /// Of how many watchers most are enough.
    int needed;
    /// Whether this node misses it itself.
    boolean own;
    /// Whether all are told.
    boolean open;
    boolean agreed;
    boolean released;
    boolean dead;
    /// What was last believed of it, by all that this node knows.
    Liveness believed = Liveness.ALIVE;

    Case(long place, Version version, long since) {
        this.place = place;
        this.version = version;
        this.since = since;
    }

    /// The more confirm it, the sooner: the formula of Lifeguard.
    long deadAt(Timing timing) {
        double part = Math.min(1, Math.log(confirmations.size() + 1.0) / Math.log(needed + 1.0));
        return since + timing.latest() - (long) (part * (timing.latest() - timing.soonest()));
    }

    Suspicion told() {
        return new Suspicion(place, version, confirmations);
    }
}
