package network.mycelium.telemetry.core.alert;

import java.util.Map;
import java.util.Optional;

/// The members, as this node sees them now. Thread-safe.
public interface AlertCluster {
    /// What a member may publish.
    enum Rights {
        NONE,
        /// The alerts of its own node.
        OWN,
        /// Also the alerts of the network, acknowledgements and silences.
        ALL
    }

    /// This node's peer ID.
    String self();

    /// A member's name, or the peer ID of any other peer.
    String name(String peer);

    Rights rights(String peer);

    /// Whether each member with series is alive, by its name.
    Map<String, Boolean> members();

    /// The peer ID of the member that evaluates a group of the network; empty if none may.
    Optional<String> evaluator(String group);

    /// Whether this node knows the living members and has their records. Until then it evaluates only its own node.
    boolean isSettled();
}
