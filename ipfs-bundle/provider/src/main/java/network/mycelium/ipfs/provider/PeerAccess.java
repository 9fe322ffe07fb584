package network.mycelium.ipfs.provider;

import java.util.function.Predicate;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;

/// Accepts the members that have an access level, so that a protocol guards as the matching command does. A node that
/// belongs to no network accepts every peer.
record PeerAccess(NetworkIdentity identity, Access least) implements Predicate<PeerId> {
    @Override
    public boolean test(PeerId peer) {
        return identity.network().isEmpty()
                || identity.member(peer)
                        .filter(member ->
                                member.hasAccess(least) && member.peer().equals(peer))
                        .isPresent();
    }
}
