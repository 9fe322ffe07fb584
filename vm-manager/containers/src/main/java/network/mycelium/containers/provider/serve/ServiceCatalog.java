package network.mycelium.containers.provider.serve;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.network.ServiceView;

/// Keeps the view of each service, and builds it again only if something that it depends on has changed. For one
/// thread.
final class ServiceCatalog {
    /// @param targets the views of the deployments that a service document stands for
    record Served(Views.Facts facts, List<ServiceView> targets, ServiceView view) {
        Deployment deployment() {
            return facts.deployment();
        }

        /// False for a VM and for an external name.
        boolean isProxied() {
            return deployment().machine().isEmpty()
                    && deployment().discovery().externalName().isEmpty();
        }
    }

    private Map<String, Served> served = Map.of();

    /// @return by the keys of the services. An unchanged one is the same object as before
    Map<String, Served> update(List<Views.Facts> all) {
        Map<String, Served> now = new HashMap<>();
        Map<String, Map<String, Served>> namespaces = new HashMap<>();
        for (Views.Facts facts : all) {
            Deployment deployment = facts.deployment();
            if (!deployment.discovery().isService()) {
                Served one = of(facts, List.of());
                now.put(deployment.key(), one);
                namespaces
                        .computeIfAbsent(deployment.namespace(), _ -> new TreeMap<>())
                        .put(deployment.name(), one);
            }
        }
        for (Views.Facts facts : all) {
            Deployment service = facts.deployment();
            service.discovery().backends().ifPresent(backends -> {
                List<ServiceView> targets = new ArrayList<>();
                for (Served other :
                        namespaces.getOrDefault(service.namespace(), Map.of()).values()) {
                    if (backends.includes(service.namespace(), other.deployment())) {
                        targets.add(other.view());
                    }
                }
                now.put(service.key(), of(facts, targets));
            });
        }
        served = Map.copyOf(now);
        return served;
    }

    private Served of(Views.Facts facts, List<ServiceView> targets) {
        Served before = served.get(facts.deployment().key());
        return before != null
                        && before.facts().equals(facts)
                        && before.targets().equals(targets)
                ? before
                : new Served(facts, targets, Views.of(facts, targets));
    }
}
