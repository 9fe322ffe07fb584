package network.mycelium.node.status;

import java.util.Map;
import org.osgi.annotation.versioning.ProviderType;

/// What all bundles of this node tell, put together. Thread-safe.
@ProviderType
public interface NodeStatus {
    /// Lines in a report at most; those of the lowest service ids.
    int MAX_LINES = 32;

    /// What is shown at this node, by name, in the order of the names. It waits for 3 s at most.
    Map<String, Object> lines();

    /// What the network is told, by name: texts of [StatusLine#MAX_REPORT] characters at most. It is a few seconds old
    /// at most, unless a line hangs, and it is given at once.
    Map<String, String> report();
}
