package network.mycelium.ipfs.replication;

import java.util.List;
import java.util.Optional;
import network.mycelium.ipfs.replication.placement.PlacementRule;
import network.mycelium.ipfs.replication.placement.StorageClass;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;

/// Where the replicas of one root are, and why there.
///
/// @param bytes of all its blocks; 0 if nobody wants it
/// @param owners who want it to be kept
/// @param wanted how many replicas there should be
/// @param steward who looks after them
/// @param rule what the network decided
public record Explanation(
        Cid root,
        long bytes,
        List<PeerId> owners,
        StorageClass storage,
        int wanted,
        Optional<PeerId> steward,
        List<Place> places,
        PlacementRule rule) {
    /// A member that has the root, or should have it.
    ///
    /// @param there whether it has it
    /// @param trust how far this node trusts it; 0 for one that does not live
    /// @param why in words for people
    public record Place(PeerId peer, boolean there, double trust, String why) {}
}
