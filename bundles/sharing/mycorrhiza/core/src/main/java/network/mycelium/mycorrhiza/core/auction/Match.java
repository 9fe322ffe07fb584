package network.mycelium.mycorrhiza.core.auction;

import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.calendar.Window;

/// A request assigned to an offer.
///
/// @param cost in thousandths of the default price
public record Match(String requestId, PeerId requester, PeerId provider, Window window, long cost) {}
