package network.mycelium.containers;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.osgi.annotation.versioning.ProviderType;

/// A change of a deployment that this node has signed. Thread-safe.
@ProviderType
public interface DeploymentChange {
    /// The deployment's name.
    String name();

    /// The signed specification in JSON, with the assigned `address` and `revision` and the image's digest.
    String document();

    /// Which signatures were missing when this node signed; empty if the change took effect.
    Optional<String> pending();

    /// What the operator should know, such as which disk is retained.
    List<String> notes();

    /// Waits until all replicas of this change are ready. The rollout continues if the wait fails.
    ///
    /// @param progress receives a line whenever the state changes
    /// @throws IllegalStateException with the reason, after the timeout, a rollback or a crash loop,
    ///     or if signatures are missing
    void awaitReady(Duration timeout, Consumer<String> progress) throws InterruptedException;

    /// Waits until another node has a copy of the image, so that the deployment survives the loss of this node.
    ///
    /// @return false after the timeout; true at once if there is no other node
    boolean awaitImageCopy(Duration timeout) throws IOException, InterruptedException;
}
