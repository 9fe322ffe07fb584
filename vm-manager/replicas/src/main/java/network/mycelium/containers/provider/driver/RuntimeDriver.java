package network.mycelium.containers.provider.driver;

import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.driver.TaskContext;
import network.mycelium.containers.driver.TaskDriver;
import network.mycelium.containers.runtime.Container;

/// A built-in driver. Its tasks are containers of the node's runtime, and can outlive the node's process.
interface RuntimeDriver extends TaskDriver {
    @Override
    RuntimeTask start(TaskContext context) throws Exception;

    /// Adopts a container that ran before this process started, without disturbing its program.
    ///
    /// @param restart as [TaskContext#restart]
    /// @throws Exception if a resource of the container is missing. The container is then removed
    RuntimeTask adopt(Container container, Deployment deployment, Runnable restart) throws Exception;

    /// See [TaskLauncher#left].
    default void left(String instance) {}
}
