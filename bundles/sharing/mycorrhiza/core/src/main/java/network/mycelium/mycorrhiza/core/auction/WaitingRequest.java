package network.mycelium.mycorrhiza.core.auction;

import java.time.Instant;
import java.util.Set;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.market.ResourceRequest;

/// A request in a broker's line.
///
/// @param id unique in a round
/// @param since when the request began to wait, by the broker's clock
/// @param refusedBy providers that recently refused it, and that the round skips
public record WaitingRequest(
        String id, PeerId requester, ResourceRequest request, Instant since, Set<PeerId> refusedBy) {
    /// Copies the set.
    public WaitingRequest {
        refusedBy = Set.copyOf(refusedBy);
    }

    /// A request that no provider has refused.
    public static WaitingRequest of(String id, PeerId requester, ResourceRequest request, Instant since) {
        return new WaitingRequest(id, requester, request, since, Set.of());
    }

    boolean mayStartAt(Instant start) {
        return request.deadline().map(Instant::toEpochMilli).orElse(Long.MAX_VALUE) >= start.toEpochMilli();
    }
}
