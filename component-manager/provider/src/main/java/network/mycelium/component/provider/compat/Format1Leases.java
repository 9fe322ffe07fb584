package network.mycelium.component.provider.compat;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import network.mycelium.component.ComponentManager;
import network.mycelium.component.ComponentStatus;
import network.mycelium.component.Lease;
import network.mycelium.node.health.HealthCheck;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/// Keeps directed components running while the node's network is of format 1. No director holds them then, so they
/// would be unloaded as idle.
@Component(name = "network.mycelium.component.provider.Format1Leases", immediate = true)
public final class Format1Leases {
    private static final Logger LOG = System.getLogger(Format1Leases.class.getName());

    private final List<CompletableFuture<Lease>> leases;

    /// @param pendingUpgrade a service only until the network is upgraded
    @Activate
    public Format1Leases(
            @Reference ComponentManager manager,
            @Reference(target = "(mycelium.network.format=1)") HealthCheck pendingUpgrade) {
        this.leases = manager.components().stream()
                .filter(status -> status.holders().isEmpty() && status.state() != ComponentStatus.State.QUARANTINED)
                .map(status -> manager.acquireLater(status.name() + "@" + status.version(), "network of format 1"))
                .toList();
    }

    @Deactivate
    @SuppressWarnings("FutureReturnValueIgnored")
    void deactivate() {
        for (CompletableFuture<Lease> future : leases) {
            future.whenComplete((lease, failure) -> {
                if (failure == null) {
                    lease.close();
                } else {
                    LOG.log(Level.WARNING, "a component was not kept until the upgrade: {0}", failure.getMessage());
                }
            });
        }
    }
}
