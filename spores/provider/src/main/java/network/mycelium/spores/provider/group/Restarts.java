package network.mycelium.spores.provider.group;

import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import network.mycelium.spores.core.raft.membership.Configuration;

/// Whether a node may stop for an update. Voters stop one at a time, and only while all of them are alive. So the
/// group keeps its majority, however many nodes a rollout updates at once.
///
/// Whose turn it is they agree on by a lock. What is heard of the others is some seconds old, so who got the
/// turn waits until it would have heard that the one before has gone.
final class Restarts {
    private Restarts() {}

    /// For how long the turn is held before its holder stops.
    static final Duration SETTLED = Duration.ofSeconds(6);

    /// @param member that wants to stop
    /// @param here members that are heard
    /// @param held for how long it has had the turn; empty if it has not
    /// @return why it must wait, if so
    static Optional<String> objection(
            String member, Configuration group, Collection<String> here, Optional<Duration> held) {
        if (!group.votes(member)) {
            return Optional.empty();
        }
        Optional<String> silent = group.members().stream()
                .filter(group::votes)
                .filter(voter -> !here.contains(voter))
                .findFirst();
        if (silent.isPresent()) {
            return Optional.of("another voter of the primary spore is unavailable: see `spore members`");
        }
        return held.filter(time -> time.compareTo(SETTLED) >= 0).isPresent()
                ? Optional.empty()
                : Optional.of("voters of the primary spore restart one at a time");
    }
}
