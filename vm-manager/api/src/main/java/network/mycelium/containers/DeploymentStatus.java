package network.mycelium.containers;

import java.util.List;
import java.util.Map;
import org.osgi.annotation.versioning.ProviderType;

/// A deployment as this node saw it at one moment. Immutable.
@ProviderType
public interface DeploymentStatus {
    /// `NAME` or `NAME.NAMESPACE`.
    String name();

    /// The specification in effect, in JSON. After a rollback it is the earlier one. It has the containers' variables
    /// if this node can read them.
    String document();

    /// Increases with each change that replaces the replicas.
    long revision();

    /// The service's IP address.
    String address();

    /// How many replicas should run.
    int desiredReplicas();

    /// How many replicas receive connections, of any revision.
    int readyReplicas();

    /// Why replicas are missing or not ready; empty if there is no known reason.
    List<String> problems();

    /// Its replicas on all nodes, by name. A job has none.
    ///
    /// @since 1.1
    List<ReplicaStatus> replicas();

    /// The specification that was signed last. It differs from [#document] after a rollback, and names a secret in
    /// place of the variables.
    ///
    /// @since 1.1
    String signedDocument();

    /// The sizes of its current local volumes in bytes, by `SOURCE`, or by `SOURCE/ORDINAL` for stateful replicas. A
    /// volume is missing until its node has created and reported it.
    ///
    /// @since 1.2
    default Map<String, Long> volumeSizes() {
        return Map.of();
    }
}
