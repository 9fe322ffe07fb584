package network.mycelium.containers;

import org.osgi.annotation.versioning.ConsumerType;

/// Receives the changes of [Deployments#watch].
@ConsumerType
public interface DeploymentListener {
    /// A deployment is new to this listener, or its specification or status changed.
    void changed(DeploymentStatus deployment);

    /// A deployment was removed.
    default void removed(String name) {}
}
