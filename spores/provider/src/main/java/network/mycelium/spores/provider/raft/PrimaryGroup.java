package network.mycelium.spores.provider.raft;

import java.util.List;
import java.util.Optional;
import network.mycelium.libp2p.PeerId;

/// Which group keeps the network's primary spore, as this node knows it. A service within this bundle; thread-safe.
public interface PrimaryGroup {
    /// The member of the group on this node. It may stop or be replaced by another one at any time: ask again for each
    /// request.
    Optional<Group> here();

    /// Who belongs to the group as far as this node knows, also where it does not belong to it itself; the leader
    /// first, if one is known. Empty if there is no group yet.
    List<PeerId> members();

    /// Why there is no group, or none that this node can reach; empty if there is one.
    String why();
}
