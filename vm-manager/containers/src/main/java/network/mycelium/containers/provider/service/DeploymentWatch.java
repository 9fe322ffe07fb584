package network.mycelium.containers.provider.service;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import network.mycelium.containers.DeploymentListener;
import network.mycelium.containers.DeploymentStatus;

/// Reports the differences between successive lists of deployments to one listener. For one thread.
final class DeploymentWatch {
    private final DeploymentListener listener;
    private final Map<String, DeploymentStatus> reported = new TreeMap<>();

    DeploymentWatch(DeploymentListener listener) {
        this.listener = listener;
    }

    /// Each event is recorded before it is reported, so an event at which the listener throws does not block others.
    void report(List<DeploymentStatus> current) {
        Set<String> removed = new TreeSet<>(reported.keySet());
        for (DeploymentStatus deployment : current) {
            removed.remove(deployment.name());
            if (!deployment.equals(reported.put(deployment.name(), deployment))) {
                listener.changed(deployment);
            }
        }
        for (String name : removed) {
            reported.remove(name);
            listener.removed(name);
        }
    }
}
