package network.mycelium.containers.manifest;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.osgi.annotation.versioning.ProviderType;

/// Applies and deletes the objects of Kubernetes manifests, with the authority of this node. A service of the component
/// `kubernetes`; thread-safe.
///
/// Each call checks all files before it changes anything. It throws [IllegalArgumentException] with the file and the
/// line of each invalid object, and [IllegalStateException] if a write fails.
@ProviderType
public interface ManifestDeployer {
    /// What happened to one object.
    ///
    /// @param resource as kubectl names its type, such as `deployment.apps`
    /// @param namespace empty if the type has none
    /// @param action `created`, `configured`, `unchanged`, `deleted` or `retained`
    record Outcome(String resource, String namespace, String name, String action) {}

    /// Creates or updates the objects.
    ///
    /// @param files the texts by their file names, in order
    /// @param namespace of all objects; empty for each object's own, or else `default`
    /// @param dryRun whether to only report what would happen
    List<Outcome> apply(Map<String, String> files, String namespace, boolean dryRun, Consumer<String> warnings);

    /// Waits until the applied workloads are ready, and the jobs have completed.
    ///
    /// @param progress receives a line whenever the state changes
    /// @throws IllegalStateException with the reason, after the timeout or if a workload has failed
    void awaitReady(List<Outcome> applied, Duration timeout, Consumer<String> progress) throws InterruptedException;

    /// Deletes those of the objects that exist. It retains volume claims, and namespaces that have other objects.
    /// The parameters are those of [#apply].
    List<Outcome> delete(Map<String, String> files, String namespace);
}
