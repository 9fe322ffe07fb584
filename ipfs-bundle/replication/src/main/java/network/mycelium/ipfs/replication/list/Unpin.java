package network.mycelium.ipfs.replication.list;

import java.util.Optional;
import network.mycelium.ipfs.replication.list.Wanted.Origin;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;

/// A tombstone: it cancels a pin that stands in the pages of other members.
///
/// @param root empty for all pins of a revoked member
public record Unpin(Optional<Cid> root, Origin origin) {
    static Unpin of(Cid root, Origin origin) {
        return new Unpin(Optional.of(root), origin);
    }

    static Unpin allOf(PeerId owner) {
        return new Unpin(Optional.empty(), new Origin(owner, 0));
    }
}
