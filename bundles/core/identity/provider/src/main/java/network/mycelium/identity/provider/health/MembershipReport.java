package network.mycelium.identity.provider.health;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.identity.MemberStatus;
import network.mycelium.identity.provider.view.Rejection;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;

/// What a node knows of its own and the others' memberships at one moment.
///
/// @param rejection present if its own documents show that it is not a member
/// @param refusedBy members that refused its last connection
/// @param clones peers that run twice, with the addresses that were seen
/// @param outdated members that run a version without compactions, although the network uses them
/// @param forked members that follow another charter
/// @param unsynced whether it is an operator that refuses changes, because it has not synced since it started
public record MembershipReport(
        PeerId self,
        List<MemberStatus> members,
        Optional<Rejection> rejection,
        Set<PeerId> refusedBy,
        Map<PeerId, List<Multiaddr>> clones,
        Set<PeerId> outdated,
        Set<PeerId> forked,
        boolean unsynced) {}
