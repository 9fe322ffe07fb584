package network.mycelium.mycorrhiza.core.auction;

import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.fairness.RecentUsage;

/// Everything that a round depends on. The order of the lists is irrelevant, and times count to the millisecond.
///
/// @param offers at most one for each provider
/// @param usage a missing member has no history
/// @param groups members with the same value, such as their inviter, share one fair share; a missing member is its
///     own group
/// @param keepingTurn the ids of large requests that were first in line in an earlier round, and therefore stay first
public record RoundInput(
        Instant now,
        List<Offer> offers,
        List<WaitingRequest> requests,
        Map<PeerId, RecentUsage> usage,
        Map<PeerId, PeerId> groups,
        Set<String> keepingTurn) {
    /// The most offers, and the most requests, in one round.
    public static final int MAX_SIZE = 100_000;

    /// @throws IllegalArgumentException if a provider or request id occurs twice, or a list is too long
    public RoundInput {
        offers = unique("offers", offers, Offer::provider);
        requests = unique("requests", requests, WaitingRequest::id);
        usage = Map.copyOf(usage);
        groups = Map.copyOf(groups);
        keepingTurn = Set.copyOf(keepingTurn);
    }

    /// The inputs of a broker's first round.
    public RoundInput(
            Instant now,
            List<Offer> offers,
            List<WaitingRequest> requests,
            Map<PeerId, RecentUsage> usage,
            Map<PeerId, PeerId> groups) {
        this(now, offers, requests, usage, groups, Set.of());
    }

    private static <T> List<T> unique(String what, List<T> values, Function<T, Object> key) {
        if (values.size() > MAX_SIZE) {
            throw new IllegalArgumentException(
                    "Too many %s in a round (%s): expected at most %s.".formatted(what, values.size(), MAX_SIZE));
        }
        Set<Object> seen = new HashSet<>();
        for (T value : values) {
            if (!seen.add(key.apply(value))) {
                throw new IllegalArgumentException("Invalid round: %s has two %s.".formatted(key.apply(value), what));
            }
        }
        return List.copyOf(values);
    }
}
