package network.mycelium.containers.provider;

import network.mycelium.component.InstanceHealth;

/// A replica does not run on this node now, and that is no failure: the node is a VM's standby, or waits for a disk or
/// a task driver.
public final class WaitingException extends Exception {
    private static final long serialVersionUID = 1L;

    private final InstanceHealth.State state;

    public WaitingException(InstanceHealth.State state, String problem) {
        super(problem);
        this.state = state;
    }

    /// @param document of the deployment
    public InstanceHealth.Health health(String document) {
        return new InstanceHealth.Health(state, getMessage(), document);
    }
}
