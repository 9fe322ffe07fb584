package network.mycelium.ipfs.replication.members;

import java.util.Map;
import network.mycelium.ipfs.replication.list.Roster;
import network.mycelium.ipfs.replication.placement.PlacementRule;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.command.Access;

/// The state of the network that replication depends on. Thread-safe.
public interface ClusterView extends Roster {
    /// What a member may do.
    ///
    /// @param belongs whether it is a member
    record Rights(Access access, boolean belongs) {
        public static final Rights NONE = new Rights(Access.RESTRICTED, false);

        /// Whether it may fetch content, as `ipfs cat` requires. Only such members are given replicas.
        public boolean mayRead() {
            return belongs && access.compareTo(Access.STANDARD) >= 0;
        }

        /// Whether it may publish its pins, and ask others to store replicas.
        public boolean takesPart() {
            return belongs && access.compareTo(Access.LIMITED) >= 0;
        }
    }

    /// Members that live, this node included. One that is silent for a moment still does.
    Map<PeerId, Neighbour> living();

    Rights rights(PeerId peer);

    @Override
    default boolean isOperator(PeerId key) {
        Rights rights = rights(key);
        return rights.belongs() && rights.access() == Access.FULL;
    }

    /// What the network decided about where a root is kept.
    PlacementRule rule(Cid root);

    /// Told when a member came or went, or something was decided about a place; from any thread.
    ///
    /// @return closing it ends that
    AutoCloseable listen(Runnable listener);
}
