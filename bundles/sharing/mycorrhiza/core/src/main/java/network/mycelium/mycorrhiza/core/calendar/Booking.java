package network.mycelium.mycorrhiza.core.calendar;

import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.market.Amounts;

/// Capacity that a member holds on an offer: a grant that is reserved or runs, or a window in the future.
public record Booking(PeerId holder, Amounts amounts, Window window) {}
