package network.mycelium.containers.provider.serve;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import network.mycelium.component.Directive;
import network.mycelium.component.Director;
import network.mycelium.component.Director.NodeReport;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Endpoint.Selection;
import network.mycelium.containers.core.Placement;
import network.mycelium.containers.provider.directive.Directed;
import network.mycelium.containers.provider.directory.StableDirectory;
import network.mycelium.containers.provider.machine.MachineNetwork;
import network.mycelium.containers.provider.namespace.Tenants;
import network.mycelium.containers.provider.run.LocalReplica;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.PeerId;
import network.mycelium.spores.service.Instance;

/// Collects what the views of all services depend on. For one thread.
final class ServiceFacts implements AutoCloseable {
    /// The directory limits a node's watches. Further services are polled.
    private static final int MAX_WATCHES = 500;

    private final String node;
    private final Director director;
    private final StableDirectory directory;
    private final NetworkIdentity identity;
    private final Tenants tenants;
    private final Runnable changed;
    private final Directed directed = new Directed();
    private final Map<String, AutoCloseable> watches = new HashMap<>();

    /// @param changed called when the replicas of a service have changed
    ServiceFacts(
            String node,
            Director director,
            StableDirectory directory,
            NetworkIdentity identity,
            Tenants tenants,
            Runnable changed) {
        this.node = node;
        this.director = director;
        this.directory = directory;
        this.identity = identity;
        this.tenants = tenants;
        this.changed = changed;
    }

    List<Views.Facts> read(List<LocalReplica> local) {
        Map<Directive, Deployment> all = directed.all(director.directives());
        Map<String, List<LocalReplica>> here = local.stream()
                .collect(Collectors.groupingBy(replica -> replica.deployment().key()));
        List<NodeReport> nodes =
                all.values().stream().anyMatch(ServiceFacts::needsReports) ? director.nodes() : List.of();
        Map<String, Double> loads = NodeLoad.of(nodes);
        Map<String, Set<String>> allowed = tenants.allowed();
        Function<String, List<Instance>> announced = directory.replicas();
        List<Views.Facts> facts = new ArrayList<>();
        Set<String> watched = new HashSet<>();
        all.forEach((directive, deployment) -> {
            if (deployment.address().isEmpty()) {
                return;
            }
            String key = deployment.key();
            boolean hasReplicas = !deployment.discovery().isService();
            if (deployment.machine().isPresent()) {
                watched.add(MachineNetwork.service(InetAddress.ofLiteral(deployment.address())));
            }
            if (hasReplicas) {
                watched.add(key);
            }
            facts.add(new Views.Facts(
                    deployment,
                    wanted(deployment, directive),
                    node,
                    here.getOrDefault(key, List.of()),
                    hasReplicas ? announced.apply(key) : List.of(),
                    deployment.endpoint().selection() == Selection.LOAD_BASED ? loads : Map.of(),
                    deployment.publishes() && isSelected(deployment.placement(), nodes),
                    Optional.ofNullable(allowed.get(deployment.namespace()))));
        });
        watch(watched);
        return facts;
    }

    private static boolean needsReports(Deployment deployment) {
        return deployment.endpoint().selection() == Selection.LOAD_BASED
                || (deployment.publishes() && !deployment.placement().roles().isEmpty());
    }

    /// A grant limits where the replicas run, not where their ports are published.
    private boolean isSelected(Placement placement, List<NodeReport> nodes) {
        List<String> roles = nodes.stream()
                .filter(report -> report.peer().equals(node))
                .flatMap(report -> report.roles().stream())
                .toList();
        Map<String, String> labels =
                identity.member(PeerId.parse(node)).map(Member::labels).orElse(Map.of());
        return placement.selector().selects(roles, labels);
    }

    private int wanted(Deployment deployment, Directive directive) {
        return deployment.replicas() == Deployment.EVERYWHERE
                ? director.placement(directive).size()
                : deployment.replicas();
    }

    private void watch(Set<String> names) {
        for (String name : List.copyOf(watches.keySet())) {
            if (!names.contains(name)) {
                Services.close(watches.remove(name));
            }
        }
        for (String name : names) {
            if (watches.size() < MAX_WATCHES) {
                watches.computeIfAbsent(name, _ -> directory.watch(name, _ -> changed.run()));
            }
        }
    }

    @Override
    public void close() {
        watch(Set.of());
    }
}
