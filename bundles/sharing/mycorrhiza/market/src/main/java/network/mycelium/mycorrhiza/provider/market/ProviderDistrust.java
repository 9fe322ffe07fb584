package network.mycelium.mycorrhiza.provider.market;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.market.context.MarketMember;
import network.mycelium.mycorrhiza.market.ResourceRequest;
import network.mycelium.trust.Trust;

/// Writes the providers that this node distrusts into its requests, because the broker cannot read this node's
/// scores. Thread-safe.
final class ProviderDistrust {
    private static final Duration REFRESH = Duration.ofSeconds(5);
    private static final int MAX_DISTRUSTED = 1000;

    private final InstantSource clock;
    private Instant scored = Instant.EPOCH;
    private Map<PeerId, Double> scores = Map.of();

    ProviderDistrust(InstantSource clock) {
        this.clock = clock;
    }

    /// A provider that the request accepts by name is used whatever its score.
    synchronized ResourceRequest apply(
            ResourceRequest request, Trust trust, List<MarketMember> members, double minimum) {
        if (Duration.between(scored, clock.instant()).abs().compareTo(REFRESH) > 0) {
            scores = members.stream()
                    .collect(Collectors.toMap(
                            MarketMember::peer,
                            member -> trust.of(member.peer()).score()));
            scored = clock.instant();
        }
        Set<PeerId> avoided = new HashSet<>(request.distrusted());
        scores.forEach((peer, score) -> {
            if (score < minimum && !request.accepted().contains(peer) && avoided.size() < MAX_DISTRUSTED) {
                avoided.add(peer);
            }
        });
        return request.withDistrusted(avoided);
    }
}
