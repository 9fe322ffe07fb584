package network.mycelium.mycorrhiza.market;

import java.util.Optional;
import network.mycelium.libp2p.PeerId;

/// The market as this node sees it.
///
/// @param broker the member that matches this node's requests and offer; empty while none is reachable
/// @param activeRequests this node's requests that are waiting or granted
/// @param activeOffers 1 if this node shares capacity, otherwise 0
/// @param activeGrants the grants that this node holds or provides
/// @param offer this node's offer
public record MarketStatus(
        Optional<PeerId> broker, int activeRequests, int activeOffers, int activeGrants, Optional<OfferStatus> offer) {}
