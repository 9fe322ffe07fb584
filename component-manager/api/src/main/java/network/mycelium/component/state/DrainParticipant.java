package network.mycelium.component.state;

import java.util.List;
import org.osgi.annotation.versioning.ConsumerType;

/// Work other than instances that must leave a node before it is drained. A whiteboard service.
@ConsumerType
public interface DrainParticipant {
    /// Something that is still on the node.
    ///
    /// @param name for people
    /// @param blocked whether it cannot move, so that waiting does not help
    /// @param detail its progress, or why it cannot move
    record Remaining(String name, boolean blocked, String detail) {}

    /// What has not left this node yet. Called about once a second while an operator waits for a drain. It may start
    /// the work, and must return within a second.
    List<Remaining> remaining();
}
