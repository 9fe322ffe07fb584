package network.mycelium.containers.provider.run;

import java.util.Collections;
import java.util.List;
import network.mycelium.containers.core.Update;

/// Decides which replicas of one node change to a new revision next. The canaries go first, then a wave at a time.
final class ReplicaUpdate {
    /// How far one replica is.
    enum Stage {
        /// It is healthy, and runs an older revision.
        OUTDATED,
        /// It has the new revision, and is not healthy yet.
        CHANGING,
        UPDATED
    }

    private ReplicaUpdate() {}

    /// How many of the outdated replicas may change now.
    static int due(List<Stage> replicas, Update update) {
        int wave = Math.ceilDiv(replicas.size() * update.wavePercent(), 100);
        int atOnce = switch (update.strategy()) {
            // No request goes to a new replica until all of them serve.
            case BLUE_GREEN -> replicas.size();
            case ROLLING -> replicas.contains(Stage.UPDATED) || update.canaries() == 0 ? wave : update.canaries();
        };
        return Math.max(0, atOnce - Collections.frequency(replicas, Stage.CHANGING));
    }
}
