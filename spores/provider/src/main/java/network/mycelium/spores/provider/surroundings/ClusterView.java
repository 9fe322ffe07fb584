package network.mycelium.spores.provider.surroundings;

import java.util.List;
import java.util.Optional;
import network.mycelium.identity.IdentityException;
import network.mycelium.libp2p.PeerId;

/// What the group knows of its network, and says to it. Thread-safe; nothing here blocks but [#found].
public interface ClusterView {
    /// A node that is heard now.
    ///
    /// @param name for people
    /// @param rank how well it is suited to vote: the lower the better
    /// @param place see [Membership.Node]
    record Neighbour(String peer, String name, int rank, String place, Optional<MemberReport> report) {}

    PeerId self();

    /// What holds.
    Optional<Founding> founding();

    /// Who begins the first group; empty if that is this node.
    Optional<String> founder();

    /// Whether this node may say anything to the network.
    boolean isOperator();

    /// Signs the first group that the founder proposed, where the network asks for several signatures.
    void second() throws IdentityException;

    /// Says in this node's name that a group begins.
    ///
    /// @param first whether it is the first one: then nothing is said if there is one already, or was
    /// @return what to tell people of it
    String found(Founding founding, boolean first) throws IdentityException;

    /// All nodes that are heard, this one included.
    List<Neighbour> neighbours();

    /// Whether a node belongs to the network and may take part.
    boolean belongs(String peer);

    /// The peer ids of all nodes that may take part, reachable or not.
    default List<String> eligible() {
        return neighbours().stream().map(Neighbour::peer).toList();
    }

    /// Whether a node has left the network. Its certificate is still valid.
    default boolean hasLeft(String peer) {
        return false;
    }

    /// Whether two running nodes have this peer id.
    boolean isCloned(String peer);

    /// What people call a node, by its peer id.
    String name(String peer);
}
