package network.mycelium.federation.provider.move;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import network.mycelium.component.state.DrainParticipant.Remaining;

/// What a move does to its node. Each method may be called again after a crash.
interface MovingNode {
    /// The end of the present maintenance.
    Optional<Instant> maintenance();

    /// @param until empty ends it
    void maintain(Optional<Instant> until) throws IOException;

    /// What has yet to leave the node in maintenance; empty while that is unknown.
    Optional<List<Remaining>> undrained();

    /// Leaves the network, unless the node has left it.
    void leaveFor(String ticket, String name) throws IOException, InterruptedException;

    /// Unloads the other components. That stops the containers, which a restart would not.
    void unloadOthers() throws IOException;

    void restart() throws IOException;
}
