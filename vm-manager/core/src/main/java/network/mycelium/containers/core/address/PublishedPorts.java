package network.mycelium.containers.core.address;

import java.util.Collection;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Port;

/// Checks that no node has to publish a port for two deployments.
public final class PublishedPorts {
    private PublishedPorts() {}

    /// @param others may include an earlier revision of the deployment
    /// @throws IllegalArgumentException if one of them publishes the same port on nodes that both may select
    public static void check(Deployment deployment, Collection<Deployment> others) {
        for (Deployment other : others) {
            if (other.key().equals(deployment.key())
                    || deployment
                            .placement()
                            .selector()
                            .contradicts(other.placement().selector())) {
                continue;
            }
            for (Port port : deployment.ports()) {
                if (other.ports().stream().anyMatch(port::conflictsWith)) {
                    throw new IllegalArgumentException(
                            ("%s cannot publish port %s, because %s does. Choose another port, or give them different"
                                            + " values of one label in placement.labels.")
                                    .formatted(deployment.instance(), port.publication(), other.instance()));
                }
            }
        }
    }
}
