package network.mycelium.containers;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import network.mycelium.component.Director.Candidate;
import network.mycelium.component.Director.RefusedException;
import org.osgi.annotation.versioning.ProviderType;

/// The deployments of the network. A service of the component `containers`; thread-safe.
///
/// A deployment's name is `NAME`, or `NAME.NAMESPACE` outside the default namespace. Its specification is the JSON
/// document of `container deploy --file`.
@ProviderType
public interface Deployments {
    /// A number of replicas: one on each eligible node.
    int ALL_NODES = -1;

    /// Creates or updates a deployment. Returns when the change is signed, before its replicas are ready.
    ///
    /// @throws IllegalArgumentException if the document is invalid, or the change would lose a volume or a disk
    /// @throws IOException if the image is unavailable
    /// @throws RefusedException if this node may not sign the change, or no node can run it
    DeploymentChange apply(DeploymentRequest request) throws IOException, RefusedException;

    /// Checks a request as [#apply] does and shows which nodes would be chosen. Signs nothing.
    List<Candidate> explain(DeploymentRequest request) throws IOException;

    /// Empty if there is no such deployment.
    Optional<DeploymentStatus> get(String name);

    /// All deployments, sorted by name.
    List<DeploymentStatus> list();

    /// Reports every deployment, and then each change within about a second. Calls come from one thread, and changes
    /// that follow each other quickly may be reported as one. The watch ends with this service.
    ///
    /// @return close it to end the watch
    AutoCloseable watch(DeploymentListener listener);

    /// Sets the number of replicas.
    ///
    /// @param replicas 0 or more, or [#ALL_NODES]
    /// @param force whether to sign even if no node can run it now
    /// @throws IllegalArgumentException if there is no such deployment, or it cannot have that many replicas
    /// @throws IllegalStateException if a rollout is in progress
    /// @throws RefusedException as [#apply]
    DeploymentChange scale(String name, int replicas, boolean force) throws RefusedException;

    /// Removes a deployment from all nodes. Its volumes and disks are retained.
    ///
    /// @return as [DeploymentChange#pending]
    /// @throws IllegalArgumentException if there is no such deployment
    /// @throws RefusedException if this node may not sign the removal
    Optional<String> delete(String name) throws RefusedException;

    /// Checks a whole specification against the rules of its fields and its namespace. It uses no network, so it does
    /// not check the image.
    ///
    /// @throws IllegalArgumentException if [#apply] would refuse it
    /// @since 1.1
    void validate(String document);

    /// The service address that a deployment has, or that it would get now.
    ///
    /// @since 1.1
    String addressOf(String name);

    /// The last ten runs of a job, oldest first.
    ///
    /// @throws IllegalArgumentException if there is no such deployment
    /// @throws IOException if the Raft store is unavailable
    /// @since 1.1
    List<JobRunStatus> runs(String name) throws IOException;
}
