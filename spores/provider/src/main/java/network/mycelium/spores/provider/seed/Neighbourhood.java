package network.mycelium.spores.provider.seed;

import java.util.List;
import network.mycelium.identity.SeedSpores.Whereabouts;
import network.mycelium.libp2p.PeerId;

/// The members that this node hears, as seed spores need them. A service within this bundle; thread-safe.
interface Neighbourhood {
    PeerId self();

    /// Whether somebody belongs to the network, heard or not.
    boolean isMember(PeerId peer);

    /// What people call a member.
    String name(PeerId peer);

    /// Tries to reach a member that is not heard where it was once. Does not wait for that.
    void seek(Whereabouts member);

    /// This node included.
    List<Backbone.Node> heard();
}
