package network.mycelium.containers.provider.deploy;

import java.util.List;
import java.util.Map;
import network.mycelium.containers.core.Deployment;

/// What a document must pass before it is signed.
public interface DocumentAdmission {
    /// Adds what a job or the document's namespace implies.
    Map<String, Object> withDefaults(Map<String, Object> fields);

    /// @throws IllegalArgumentException if it has an invalid schedule, closes a cycle of dependencies, or exceeds what
    ///     its namespace permits
    default void check(Deployment deployment) {
        check(deployment, List.of());
    }

    /// As [#check(Deployment)], after other deployments that are about to be signed.
    void check(Deployment deployment, List<Deployment> planned);
}
