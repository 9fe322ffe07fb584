package network.mycelium.containers.driver;

import org.osgi.annotation.versioning.ConsumerType;

/// Runs the replicas of the deployments whose field `driver` has its name. A whiteboard service; thread-safe.
///
/// The drivers `container` and `vm` are built in and cannot be replaced. For any other driver, the node reserves the
/// deployment's resources, publishes its ports and applies its restart policy. The driver honours or refuses the other
/// fields. A replica waits while its driver is absent, and its task is closed when the service is unregistered.
@ConsumerType
public interface TaskDriver {
    /// A DNS label, such as `wasm`. If two services have the same name, the first one is used.
    String name();

    /// Starts one replica. During a rolling update, the old and the new task of a replica run side by side. A task
    /// must not outlive the node's process.
    ///
    /// @return when the task has started, which may be before it is ready
    /// @throws Exception with a message for the operator. The node retries with backoff
    Task start(TaskContext context) throws Exception;
}
