package network.mycelium.containers.provider.run;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import network.mycelium.component.InstanceHealth.Health;
import network.mycelium.containers.runtime.Container;
import network.mycelium.containers.runtime.log.LogQuery;

/// Runs the deployments that are jobs, in place of a reconciler. Thread-safe, and no method blocks on the network.
public interface JobHost {
    /// @return false if the document is not a job. A job that had this name then stops
    boolean want(String instance, String document);

    void drop(String instance);

    /// By the jobs' names.
    Map<String, Health> instances();

    /// A container that is running, by its job's name, its attempt's name or its ID.
    Optional<Container> find(String name);

    /// See [network.mycelium.containers.provider.ssh.LocalContainers#savedLog].
    Optional<byte[]> savedLog(String name, LogQuery query) throws IOException;
}
