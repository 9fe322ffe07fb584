package network.mycelium.containers;

import java.util.List;
import org.osgi.annotation.versioning.ProviderType;

/// Finds the replicas of deployments on all nodes. A service of the component `containers`; thread-safe.
@ProviderType
public interface Replicas {
    /// The matching replicas, the ready ones first. It includes those that are scheduled but have not started.
    ///
    /// @param selector `DEPLOYMENT`, or `DEPLOYMENT/REPLICA` with a replica's name, number or node
    /// @return empty if there is none
    /// @throws java.io.UncheckedIOException for an attempt of a job, if the Raft store is unavailable
    List<ReplicaHandle> find(String selector);
}
