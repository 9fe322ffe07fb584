package network.mycelium.federation.provider.agreement;

import java.time.InstantSource;
import java.util.List;
import java.util.function.Predicate;
import network.mycelium.identity.Charters;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.Member;
import network.mycelium.identity.Network;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Presence;
import network.mycelium.identity.Statements;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;

/// What federation uses of its node.
///
/// @param host the node's own, which connects members
/// @param isBridge whether a member has the role `bridge`
public record NodeServices(
        NetworkIdentity identity,
        Statements statements,
        Charters charters,
        Presence presence,
        Host host,
        Envelopes envelopes,
        Predicate<PeerId> isBridge,
        InstantSource clock) {
    public static final String ROLE = "bridge";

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
