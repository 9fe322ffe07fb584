package network.mycelium.component;

import java.util.Optional;
import org.osgi.annotation.versioning.ConsumerType;

/// Holds up a rollout on this node, while the node does something that the network could not do without just now. A
/// whiteboard service: all that are there are asked about once a second, from when it is this node's turn until it
/// changes its version. It must answer at once.
@ConsumerType
public interface RolloutGate {
    /// @param component whose version changes; `core` if the node restarts for it
    /// @return why the node must wait, for people; empty if it may change now
    Optional<String> objection(String component);
}
