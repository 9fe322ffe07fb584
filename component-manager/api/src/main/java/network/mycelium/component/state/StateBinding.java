package network.mycelium.component.state;

import java.util.List;

/// Binds one replica of an instance to the node that has its current data.
///
/// @param key `COMPONENT/INSTANCE`
/// @param replica its ordinal, from 0
/// @param owner peer id of the only node that may write the data
/// @param standbys peer ids of the nodes that have a durable, current copy and may take over under a fence
/// @param target peer id of the node that the data is moving to; empty if there is no move
/// @param start what the owner starts from
public record StateBinding(String key, int replica, String owner, List<String> standbys, String target, Start start) {
    /// What the owner starts from.
    public enum Start {
        /// The data exists. An owner that does not find it must not start.
        EXISTING,
        /// The replica has not run yet. The owner uses the data that it has, or creates it.
        NEW,
        /// An operator asked for an empty start. The owner sets its old data aside.
        EMPTY
    }

    public StateBinding {
        standbys = List.copyOf(standbys);
    }

    /// Whether the data is moving to [#target].
    public boolean isMoving() {
        return !target.isEmpty();
    }
}
