package network.mycelium.mycorrhiza.mesh;

import java.util.List;
import java.util.Optional;
import network.mycelium.libp2p.PeerId;
import org.osgi.annotation.versioning.ProviderType;

/// The map of the network. A thread-safe service of the component `mesh`, present while the node belongs to a network.
/// Only [#connect] waits for the network. The settings `network.mycelium.mesh` define this node's card.
@ProviderType
public interface Topology {
    /// This node's card, with its present links.
    NodeCard card();

    /// The card of a live member that runs the mesh.
    Optional<NodeCard> card(PeerId member);

    /// The cards of all live members, and their links.
    NetworkMap map();

    /// The eight paths with the shortest round trips, the highest score first. Empty if the ends are equal, if either
    /// is not on the map, or if no path joins them.
    List<NetworkPath> paths(PeerId from, PeerId to);

    /// The best of the [#paths] from this node.
    default Optional<NetworkPath> bestPath(PeerId to) {
        return paths(card().node(), to).stream().findFirst();
    }

    /// The health of the map.
    NetworkHealth health();

    /// A summary of this node's links, requests and offers.
    NetworkStatus status();

    /// Opens a link to each of these members, in addition to the links that the node chooses itself. It waits a few
    /// seconds at most for each, and leaves existing links as they are.
    ///
    /// @return whether all are linked; a member that is unreachable, runs no mesh or has no free link is not
    boolean connect(List<PeerId> members);
}
