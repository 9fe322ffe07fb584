package network.mycelium.containers.provider.command;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.component.Directive;
import network.mycelium.component.Director;
import network.mycelium.component.Director.NodeReport;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Port;
import network.mycelium.containers.network.Replica;
import network.mycelium.containers.network.ServiceView;
import network.mycelium.containers.provider.deploy.DeploymentDirectives;
import network.mycelium.containers.provider.deploy.ReportedProblems;
import network.mycelium.containers.provider.namespace.NamespaceScope;
import network.mycelium.containers.provider.serve.Services;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Table;

/// The tables of `container services`.
record ServiceTables(Director director, DeploymentDirectives directing, Services services, NetworkIdentity identity) {
    private static final String UNREACHABLE = "this node cannot connect to it";

    Table all(NamespaceScope scope) {
        Map<String, ServiceView> views = new LinkedHashMap<>();
        services.all().forEach(view -> views.put(view.key(), view));
        List<NodeReport> nodes = director.nodes();
        Table table = Table.of("service", "address", "ports", "replicas", "image", "revision", "nodes", "problem");
        for (Directive directive : directing.all().values()) {
            Deployment deployment = DeploymentDirectives.document(directive).deployment();
            if (deployment.job().isPresent() || !scope.includes(deployment.namespace())) {
                continue;
            }
            List<Replica> serving = views.containsKey(deployment.key())
                    ? views.get(deployment.key()).replicas().stream()
                            .filter(Replica::serving)
                            .toList()
                    : List.of();
            int wanted = deployment.replicas() == Deployment.EVERYWHERE
                    ? director.placement(directive).size()
                    : deployment.replicas();
            if (deployment.discovery().isService() && views.containsKey(deployment.key())) {
                wanted = views.get(deployment.key()).wanted();
            }
            boolean isPlaced = deployment.replicas() > 0
                    && deployment.machine().isEmpty()
                    && serving.stream()
                                    .filter(one -> one.revision() == deployment.revision())
                                    .count()
                            >= wanted;
            List<String> problems = new ArrayList<>(ReportedProblems.of(
                    director, directive, isPlaced ? ReportedProblems.withoutUnfit(nodes, directive) : nodes));
            services.unpublished(deployment).forEach((node, why) -> problems.add(name(node) + ": " + why));
            serving.stream()
                    .map(Replica::node)
                    .filter(services.unreachable()::contains)
                    .distinct()
                    .forEach(node -> problems.add(name(node) + ": " + UNREACHABLE));
            problems.addAll(missingTargets(deployment));
            if (problems.isEmpty()
                    && serving.size() < wanted
                    && !deployment.discovery().isService()) {
                ReportedProblems.unreported(director, directive, nodesOfReady(serving))
                        .forEach((node, why) -> problems.add(name(node) + ": " + why));
            }
            table.row(
                    deployment.instance(),
                    deployment.address(),
                    deployment.ports().stream().map(ServiceTables::port).toList(),
                    serving.size() + "/" + wanted,
                    source(deployment),
                    serving.stream().mapToLong(Replica::revision).max().orElse(deployment.revision()),
                    serving.stream()
                            .map(replica -> name(replica.node()))
                            .distinct()
                            .toList(),
                    String.join("; ", problems));
        }
        return table;
    }

    private static List<String> nodesOfReady(List<Replica> replicas) {
        return replicas.stream().filter(Replica::serving).map(Replica::node).toList();
    }

    /// Where clients find a deployment.
    ///
    /// @param places its address with each port
    /// @param name its DNS name
    static String reached(Deployment deployment, List<String> places, String name) {
        String external = deployment.discovery().externalName();
        if (!external.isEmpty()) {
            return "%s resolves to %s in containers.".formatted(name, external);
        }
        if (places.isEmpty()) {
            return "%s is deployed. It declares no port.".formatted(deployment.instance());
        }
        List<String> published = deployment.ports().stream()
                .filter(Port::isPublished)
                .map(Port::publication)
                .toList();
        return "%s is reached at %s, from containers also as %s."
                        .formatted(deployment.instance(), String.join(", ", new LinkedHashSet<>(places)), name)
                + (published.isEmpty()
                        ? ""
                        : " Each selected node publishes %s.".formatted(String.join(", ", published)));
    }

    /// Such as `80`, `53/udp` or `8080->80`.
    private static String port(Port port) {
        return (port.isPublished() ? port.publication().replace("/udp", "") + "->" : "")
                + port.port()
                + (port.protocol() == Port.Protocol.UDP ? "/udp" : "");
    }

    /// The image, or what a service document stands for.
    private static String source(Deployment deployment) {
        return deployment
                .discovery()
                .backends()
                .map(backends -> "service for " + backends.describe())
                .orElseGet(() -> deployment.image().replaceFirst("@sha(256|512):.*", ""));
    }

    private List<String> missingTargets(Deployment service) {
        return services.isWithoutTargets(service)
                ? List.of("no deployment in the namespace %s matches".formatted(service.namespace()))
                : List.of();
    }

    /// A row for each replica, and one for each reason why a replica is missing.
    Table replicas(String instance) {
        Directive directive = directing.named(instance);
        Deployment deployment = DeploymentDirectives.document(directive).deployment();
        List<Replica> replicas = services.all().stream()
                .filter(view -> view.key().equals(deployment.key()))
                .flatMap(view -> view.replicas().stream())
                .toList();
        Map<String, String> problems = ReportedProblems.byNode(director, directive, nodesOfReady(replicas));
        replicas.stream()
                .map(Replica::node)
                .filter(services.unreachable()::contains)
                .forEach(node -> problems.putIfAbsent(node, UNREACHABLE));
        Table table = Table.of("replica", "node", "address", "serving", "revision", "problem");
        replicas.forEach(replica -> table.row(
                replica.name(),
                name(replica.node()),
                replica.address().map(address -> address.getHostAddress()),
                replica.serving() ? "yes" : "no",
                replica.revision(),
                problems.getOrDefault(replica.node(), "")));
        replicas.forEach(replica -> problems.remove(replica.node()));
        problems.forEach((node, why) -> table.row("", name(node), Optional.empty(), "no", deployment.revision(), why));
        services.unpublished(deployment)
                .forEach((node, why) -> table.row("", name(node), Optional.empty(), "no", deployment.revision(), why));
        missingTargets(deployment)
                .forEach(why -> table.row("", "", Optional.empty(), "no", deployment.revision(), why));
        director.shortfall(directive)
                .forEach(why -> table.row("", "", Optional.empty(), "no", deployment.revision(), why));
        return table;
    }

    private String name(String node) {
        return identity.member(PeerId.parse(node)).map(Member::name).orElse(node);
    }
}
