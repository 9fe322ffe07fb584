package network.mycelium.containers.provider.command;

import java.util.LinkedHashMap;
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
import network.mycelium.containers.provider.serve.Services;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Table;

/// The tables of `container services`.
record ServiceTables(Director director, DeploymentDirectives directing, Services services, NetworkIdentity identity) {
    Table all() {
        Map<String, ServiceView> views = new LinkedHashMap<>();
        services.all().forEach(view -> views.put(view.key(), view));
        List<NodeReport> nodes = director.nodes();
        Table table = Table.of("service", "address", "ports", "replicas", "image", "revision", "nodes", "problem");
        for (Directive directive : directing.all().values()) {
            Deployment deployment = DeploymentDirectives.document(directive).deployment();
            if (deployment.job().isPresent()) {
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
            table.row(
                    deployment.instance(),
                    deployment.address(),
                    deployment.ports().stream()
                            .map(port -> port.port() + (port.protocol() == Port.Protocol.UDP ? "/udp" : ""))
                            .toList(),
                    serving.size() + "/" + wanted,
                    deployment.image().replaceFirst("@sha(256|512):.*", ""),
                    serving.stream().mapToLong(Replica::revision).max().orElse(deployment.revision()),
                    serving.stream().map(replica -> name(replica.node())).toList(),
                    String.join("; ", ReportedProblems.of(director, directive, nodes)));
        }
        return table;
    }

    /// A row for each replica, and one for each reason why a replica is missing.
    Table replicas(String instance) {
        Directive directive = directing.named(instance);
        Deployment deployment = DeploymentDirectives.document(directive).deployment();
        Map<String, String> problems = new LinkedHashMap<>();
        director.nodes()
                .forEach(node -> ReportedProblems.on(node, directive)
                        .findFirst()
                        .ifPresent(why -> problems.put(node.peer(), why)));
        List<Replica> replicas = services.all().stream()
                .filter(view -> view.key().equals(deployment.key()))
                .flatMap(view -> view.replicas().stream())
                .toList();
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
        director.shortfall(directive)
                .forEach(why -> table.row("", "", Optional.empty(), "no", deployment.revision(), why));
        return table;
    }

    private String name(String node) {
        return identity.member(PeerId.parse(node)).map(Member::name).orElse(node);
    }
}
