package network.mycelium.containers.provider.ssh;

import java.io.IOException;
import java.util.Optional;
import network.mycelium.containers.runtime.Container;
import network.mycelium.containers.runtime.log.LogQuery;

/// The containers that run on this node. A service; thread-safe.
public interface LocalContainers {
    /// One that runs, by its id or by the deployment that it is of; of several the first. It must not block.
    Optional<Container> find(String name);

    /// The log of a job's container that has ended here, by the name of its attempt or of its job.
    default Optional<byte[]> savedLog(String name, LogQuery query) throws IOException {
        return Optional.empty();
    }

    /// Whether a container of a deployment runs here, or will: not if it has done its work, or should be elsewhere.
    default boolean expects(String deployment) {
        return false;
    }

    /// Restarts a replica, or kills the container of a job.
    ///
    /// @return false if there is none
    default boolean replace(String name) {
        return false;
    }
}
