package network.mycelium.kubernetes.core.workload;

import java.util.Optional;
import network.mycelium.kubernetes.core.object.JsonObject;

/// Finds the native replica behind a Pod.
///
/// Containers reach a Service as `NAME.NAMESPACE.svc.cluster.local`. A process on a node reaches it at its
/// `spec.clusterIP`, and the declared ports of a Pod at its `status.podIP`.
public final class PodReplicas {
    /// The annotation with the selector. Only the network writes it.
    public static final String REPLICA = "mycelium.network/replica";

    private PodReplicas() {}

    /// For `Replicas.find`: the Pod's first container. Empty while the Pod has no replica.
    public static Optional<String> selector(JsonObject pod) {
        return Optional.of(pod.text("metadata", "annotations", REPLICA)).filter(selector -> !selector.isEmpty());
    }

    /// For `Replicas.find`: one of the Pod's containers or init containers.
    public static Optional<String> selector(JsonObject pod, String container) {
        boolean isMain = pod.children("spec", "containers").stream()
                .limit(1)
                .anyMatch(first -> first.text("name").equals(container));
        return selector(pod).map(selector -> isMain ? selector : selector + "+" + container);
    }
}
