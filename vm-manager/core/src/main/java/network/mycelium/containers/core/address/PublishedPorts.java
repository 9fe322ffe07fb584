package network.mycelium.containers.core.address;

import java.util.Collection;
import java.util.Map;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Placement;
import network.mycelium.containers.core.Port;

/// Checks that no node has to publish a port for two deployments.
public final class PublishedPorts {
    private PublishedPorts() {}

    /// @param others may include an earlier revision of the deployment
    /// @throws IllegalArgumentException if one of them publishes the same port on nodes that both may select
    public static void check(Deployment deployment, Collection<Deployment> others) {
        for (Deployment other : others) {
            if (other.key().equals(deployment.key()) || areApart(deployment.placement(), other.placement())) {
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

    /// A node can have several roles, but only one value for a label.
    private static boolean areApart(Placement one, Placement other) {
        Map<String, String> labels = other.labels();
        return one.labels().entrySet().stream()
                .anyMatch(label ->
                        !labels.getOrDefault(label.getKey(), label.getValue()).equals(label.getValue()));
    }
}
