package network.mycelium.federation.provider.member;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import network.mycelium.federation.provider.bridge.BridgeStatus;
import network.mycelium.federation.provider.bridge.LinkStatus;
import network.mycelium.libp2p.PeerId;

/// What this node knows of one bridge of its network.
///
/// @param status the last that it sent; empty if it sent none
/// @param problem why this node cannot use it; empty if it can
/// @param distance the round-trip time from this node
/// @param roundTrips from the bridge to each connected partner
public record BridgeReport(
        PeerId member,
        Optional<BridgeStatus> status,
        String problem,
        Duration distance,
        Map<String, Duration> roundTrips) {
    public Optional<LinkStatus> link(String network) {
        return status.flatMap(last -> last.link(network));
    }

    public boolean isConnected(String network) {
        return problem.isEmpty()
                && link(network)
                        .filter(link -> link.state() == LinkStatus.State.CONNECTED)
                        .isPresent();
    }

    /// From this node to the partner's nearest bridge.
    public Duration roundTrip(String network) {
        return distance.plus(roundTrips.getOrDefault(network, Duration.ZERO));
    }

    BridgeReport failed(String why) {
        return new BridgeReport(member, status, why, distance, roundTrips);
    }
}
