package network.mycelium.mycorrhiza.core.market.context;

import network.mycelium.libp2p.PeerId;

/// A live member that runs the market.
///
/// @param name for explanations
/// @param group members with the same value share one fair share; usually the member itself
/// @param guest a guest never brokers, has no job run by an executor, and serves only requests that name it
public record MarketMember(PeerId peer, String name, PeerId group, boolean guest) {
    /// A member that is not a guest.
    public MarketMember(PeerId peer, String name, PeerId group) {
        this(peer, name, group, false);
    }

    /// A member with a fair share of its own.
    public static MarketMember of(PeerId peer, String name) {
        return new MarketMember(peer, name, peer);
    }
}
