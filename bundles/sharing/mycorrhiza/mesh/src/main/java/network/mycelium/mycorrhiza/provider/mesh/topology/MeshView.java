package network.mycelium.mycorrhiza.provider.mesh.topology;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.graph.MeshGraph;

/// What packet delivery needs of the topology. A thread-safe service inside this bundle. Only [#refresh] blocks.
public interface MeshView {
    /// The present map, with cards, neighbours and paths. It always contains this node, and is cached between changes.
    MeshGraph graph();

    /// The members that this node has a link to now.
    List<PeerId> neighbours();

    /// The bytes per second that each of this node's links is rated for.
    long bandwidth();

    /// Replaces the interests that this node's card has beside those of its settings. The card is published within a
    /// second.
    ///
    /// @throws IllegalArgumentException if an interest is invalid or there are too many; nothing changes then
    void interests(Collection<String> interests);

    /// Fetches a member's card from that member.
    ///
    /// @return whether it was newer than the stored one
    boolean refresh(PeerId member) throws IOException;

    /// Reports a message that was sent to a peer. The link's bytes are counted on its connection.
    void sent(PeerId peer, boolean delivered);
}
