package network.mycelium.node.setting;

import java.util.Map;

/// Reports settings that a component received and cannot use on this node, such as a port that is taken. A whiteboard
/// service: `node config` shows the reason, as does `network status` next to the directive that set the value.
/// Thread-safe; must not block.
public interface UnusableSettings {
    /// @return the reason for each such setting, by `PID/KEY`
    Map<String, String> unusable();
}
