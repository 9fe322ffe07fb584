package network.mycelium.mycorrhiza.core.auction;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.fairness.MemberUsage;

/// Everything that a round depends on. The order of the lists is irrelevant, and times count to the millisecond.
///
/// @param offers at most one for each provider
/// @param usage a missing member has no history
/// @param groups members with the same value, such as their inviter, share one fair share; a missing member is its
///     own group
public record RoundInput(
        Instant now,
        List<Offer> offers,
        List<WaitingRequest> requests,
        Map<PeerId, MemberUsage> usage,
        Map<PeerId, PeerId> groups) {
    /// Copies the collections.
    public RoundInput {
        offers = List.copyOf(offers);
        requests = List.copyOf(requests);
        usage = Map.copyOf(usage);
        groups = Map.copyOf(groups);
    }
}
