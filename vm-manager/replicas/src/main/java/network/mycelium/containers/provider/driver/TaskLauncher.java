package network.mycelium.containers.provider.driver;

import java.util.List;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.driver.TaskContext;
import network.mycelium.containers.provider.UnfitException;
import network.mycelium.containers.provider.WaitingException;
import network.mycelium.containers.runtime.Container;

/// Starts each replica with the driver that its deployment names. Thread-safe.
public interface TaskLauncher {
    /// The containers of a deployment that ran before this process started, and are not adopted yet.
    List<Container> found(String instance) throws UnfitException, InterruptedException;

    /// Returns when the program runs, which may be before it is ready.
    ///
    /// @throws UnfitException if this node cannot run it
    /// @throws WaitingException if it cannot start yet, or this node is its standby
    /// @throws Exception with a message for the operator
    RuntimeTask start(Deployment deployment, TaskContext context) throws Exception;

    /// Whether a [#start] of one of the deployment's replicas has not returned yet.
    default boolean isStarting(String instance) {
        return false;
    }

    /// See [RuntimeDriver#adopt].
    RuntimeTask adopt(Container container, Deployment deployment, Runnable restart) throws Exception;

    /// The deployment has stopped on this node, and is no longer scheduled here.
    void left(String instance);
}
