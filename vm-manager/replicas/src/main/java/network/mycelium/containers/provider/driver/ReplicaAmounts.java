package network.mycelium.containers.provider.driver;

import java.util.EnumMap;
import java.util.Map;
import network.mycelium.containers.core.Deployment;
import network.mycelium.node.resources.Resource;

/// What one replica reserves, in the units of the node's inventory.
public final class ReplicaAmounts {
    private ReplicaAmounts() {}

    /// Only the positive amounts.
    public static Map<Resource, Long> of(Deployment deployment) {
        Map<Resource, Long> amounts = new EnumMap<>(Resource.class);
        amounts.put(Resource.MEMORY, deployment.requests().memoryMiB() << 20);
        amounts.put(Resource.PROCESSORS, Math.round(deployment.requests().processors() * 1000));
        amounts.put(
                Resource.GPUS,
                deployment.resources().devices().stream()
                        .filter(device -> device.startsWith("gpu"))
                        .count());
        amounts.values().removeIf(amount -> amount == 0);
        return amounts;
    }
}
