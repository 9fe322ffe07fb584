package network.mycelium.component.director.check;

import java.util.List;
import java.util.Optional;

/// What checks ask of this node. A method may block, and returns what is wrong, or nothing.
public interface LocalNode {
    /// Runs a command as a remote caller with read-only access.
    Optional<String> commandFailure(List<String> words);

    /// Whether an operator can still run commands, and stop the node.
    Optional<String> controlFailure();

    /// Whether the last update of a component can be rolled back. Waits for a change that is under way.
    Optional<String> rollbackFailure(String spec);
}
