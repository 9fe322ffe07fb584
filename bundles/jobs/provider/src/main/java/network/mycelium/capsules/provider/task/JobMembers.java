package network.mycelium.capsules.provider.task;

import java.util.Collection;
import java.util.stream.Collectors;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;

/// The members of the network, as jobs name and judge them. Thread-safe.
///
/// @param self this node, which need not belong to a network
public record JobMembers(PeerId self, NetworkIdentity identity) {

    public String name(PeerId peer) {
        return identity.member(peer)
                .map(Member::name)
                .orElseGet(() -> peer.equals(self) ? "this node" : peer.toString());
    }

    /// The sorted names, separated by commas.
    public String names(Collection<PeerId> peers) {
        return peers.stream().map(this::name).distinct().sorted().collect(Collectors.joining(", "));
    }

    public boolean isGuest(PeerId peer) {
        return identity.isGuest(peer);
    }

    /// Whether a revocation separates this node from another member. A revoked member's later keys belong to nobody.
    public boolean isCutOff(PeerId peer) {
        return isRevoked(peer) || isRevoked(self);
    }

    public boolean isRevoked(PeerId peer) {
        return identity.member(peer).map(Member::revoked).orElse(true);
    }

    public boolean hasAccess(PeerId peer, Access least) {
        return identity.member(peer)
                .filter(member -> member.hasAccess(least) && member.peer().equals(peer))
                .isPresent();
    }
}
