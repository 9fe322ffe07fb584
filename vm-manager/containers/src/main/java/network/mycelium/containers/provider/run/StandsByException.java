package network.mycelium.containers.provider.run;

import network.mycelium.component.InstanceHealth.Health;
import network.mycelium.component.InstanceHealth.State;

/// A VM does not run on this node now: the node is its standby, or waits for its disk.
final class StandsByException extends Exception {
    private static final long serialVersionUID = 1L;

    private final State state;

    StandsByException(State state, String problem) {
        super(problem);
        this.state = state;
    }

    /// @param document of the deployment
    Health health(String document) {
        return new Health(state, getMessage(), document);
    }
}
