package network.mycelium.node.setting;

import java.util.Map;

/// Reports settings that a component received and cannot use on this node, such as a port that is taken. A whiteboard
/// service: `network status` shows the reason next to the directive that set the value. Thread-safe; must not block.
public interface UnusableSettings {
    /// @return the reason for each such setting, by `PID/KEY`
    Map<String, String> unusable();
}
