package network.mycelium.federation.provider.agreement;

import java.util.List;
import network.mycelium.identity.Charters;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.Member;
import network.mycelium.identity.Network;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.PeerId;

/// The network that this node belongs to, as opposed to its partners. Thread-safe.
public record HomeNetwork(NetworkIdentity identity, Charters charters) {
    /// The role of members that run a bridge.
    public static final String BRIDGE_ROLE = "bridge";

    public Network network() {
        return NetworkIdentity.needed(identity.network().orElse(null));
    }

    public List<PeerId> operators() {
        return charters.present().operators().stream()
                .map(Charters.Operator::peer)
                .toList();
    }

    public String name(PeerId member) {
        return identity.member(member).map(Member::name).orElseGet(member::toString);
    }

    /// Appends to this node's audit log.
    public void audit(String step, String details) throws IdentityException {
        identity.note("federation-" + step, details);
    }
}
