package network.mycelium.mycorrhiza.provider.market;

import java.time.InstantSource;
import network.mycelium.component.Director;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Presence;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.provider.market.host.HostSensors;
import network.mycelium.node.resources.Resources;
import network.mycelium.storage.Database;
import network.mycelium.storage.Stores;

/// What the market uses of its node.
record NodeServices(
        Host host,
        Envelopes envelopes,
        NetworkIdentity identity,
        Presence presence,
        Director director,
        Resources resources,
        Stores stores,
        Database database,
        HostSensors sensors,
        InstantSource clock) {
    /// A member's name, or else the peer ID.
    String name(PeerId peer) {
        return identity.member(peer).map(Member::name).orElseGet(peer::toString);
    }
}
