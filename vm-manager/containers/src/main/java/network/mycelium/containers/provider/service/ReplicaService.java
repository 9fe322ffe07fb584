package network.mycelium.containers.provider.service;

import java.util.List;
import network.mycelium.containers.ReplicaHandle;
import network.mycelium.containers.Replicas;
import network.mycelium.containers.provider.deploy.ReplicaLocator;
import network.mycelium.containers.provider.remote.Reach;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// Reaches replicas by the protocol of `container exec` and `logs`, so their nodes check access in the same way.
@Component
public final class ReplicaService implements Replicas {
    private final ReplicaLocator locator;
    private final Reach reach;

    @Activate
    public ReplicaService(@Reference ReplicaLocator locator, @Reference Reach reach) {
        this.locator = locator;
        this.reach = reach;
    }

    @Override
    public List<ReplicaHandle> find(String selector) {
        return locator.now(selector).orElse(List.of()).stream()
                .<ReplicaHandle>map(place -> new RemoteReplica(place.name(), place.node(), place.container(), reach))
                .toList();
    }
}
