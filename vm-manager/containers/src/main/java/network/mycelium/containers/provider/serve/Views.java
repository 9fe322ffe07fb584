package network.mycelium.containers.provider.serve;

import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Discovery;
import network.mycelium.containers.core.Endpoint;
import network.mycelium.containers.core.Port;
import network.mycelium.containers.core.Update.Strategy;
import network.mycelium.containers.core.address.ServiceAddresses;
import network.mycelium.containers.network.Access;
import network.mycelium.containers.network.EndpointPolicy;
import network.mycelium.containers.network.Exposure;
import network.mycelium.containers.network.Exposure.Publication;
import network.mycelium.containers.network.Replica;
import network.mycelium.containers.network.ServicePort;
import network.mycelium.containers.network.ServiceView;
import network.mycelium.containers.network.choose.Revisions;
import network.mycelium.containers.provider.directory.AnnouncedReplica;
import network.mycelium.containers.provider.run.LocalReplica;
import network.mycelium.spores.service.Health;
import network.mycelium.spores.service.Instance;

/// Deployments as their addresses serve them.
final class Views {
    /// No port has this name. Without it a replica that takes none would name none, and so take all.
    private static final String NO_PORT = "/";

    private Views() {}

    /// All that the view of a service depends on, apart from the views of its targets.
    ///
    /// @param wanted how many replicas there should be
    /// @param node this one
    /// @param local the replicas of this node
    /// @param told what nodes tell of theirs; this one's own do not count
    /// @param loads of nodes, from 0 to 1
    /// @param selected whether its placement selects this node
    /// @param tenant present if its namespace is a tenant: the other namespaces that may connect
    record Facts(
            Deployment deployment,
            int wanted,
            String node,
            List<LocalReplica> local,
            List<Instance> told,
            Map<String, Double> loads,
            boolean selected,
            Optional<Set<String>> tenant) {}

    /// @param targets the deployments that a service document stands for
    static ServiceView of(Facts facts, List<ServiceView> targets) {
        Deployment deployment = facts.deployment();
        Discovery discovery = deployment.discovery();
        List<Replica> replicas = new ArrayList<>();
        Map<String, InetAddress> planned = new HashMap<>();
        Map<String, Access> borrowed = new HashMap<>();
        int wanted = facts.wanted();
        if (discovery.isService()) {
            for (ServiceView target : targets) {
                wanted += target.wanted();
                planned.putAll(target.exposure().planned());
                for (Replica replica : target.replicas()) {
                    replicas.add(borrowed(replica, target, facts.loads()));
                    borrowed.put(replica.name(), target.access());
                }
            }
        } else {
            replicas.addAll(replicas(deployment, facts.node(), facts.local(), facts.told(), facts.loads()));
            for (int number = 1; number <= wanted && deployment.machine().isEmpty(); number++) {
                String name = deployment.replicaName(number);
                own(deployment, number).ifPresent(address -> planned.put(name, address));
            }
        }
        return new ServiceView(
                deployment.name(),
                deployment.namespace(),
                InetAddress.ofLiteral(deployment.address()),
                ports(deployment),
                policy(deployment),
                access(deployment, facts.tenant()),
                wanted,
                replicas,
                new Exposure(
                        published(deployment, facts.selected()),
                        planned,
                        discovery.addressBlocks().stream()
                                .map(InetAddress::ofLiteral)
                                .toList(),
                        discovery.aliases(),
                        discovery.headless(),
                        discovery.externalName(),
                        discovery.backends().map(_ -> borrowed)));
    }

    /// A target's replica takes every port of the service. Of a blue-green target, only the active revision serves.
    private static Replica borrowed(Replica replica, ServiceView target, Map<String, Double> loads) {
        boolean active =
                !target.policy().blueGreen() || Revisions.active(target).contains(replica);
        return new Replica(
                replica.name(),
                replica.node(),
                replica.container(),
                replica.address(),
                replica.serving() && active,
                replica.revision(),
                loads.getOrDefault(replica.node(), 0.0),
                replica.weight(),
                Set.of());
    }

    /// A tenant admits only its own and the allowed namespaces, unless the deployment names its clients.
    private static Access access(Deployment deployment, Optional<Set<String>> tenant) {
        var written = deployment.access();
        Set<String> namespaces = new HashSet<>(written.namespaces());
        if (tenant.isPresent() && written.services().isEmpty() && namespaces.isEmpty()) {
            namespaces.add(deployment.namespace());
            namespaces.addAll(tenant.get());
        }
        return new Access(
                Set.copyOf(written.services()),
                Set.copyOf(written.nodes()),
                written.machines(),
                namespaces,
                Set.copyOf(written.networks()));
    }

    /// A port that is published twice is listed once.
    private static List<ServicePort> ports(Deployment deployment) {
        Set<String> seen = new HashSet<>();
        return deployment.ports().stream()
                .filter(port -> seen.add(port.port() + "/" + port.protocol()))
                .map(Views::port)
                .toList();
    }

    private static List<Publication> published(Deployment deployment, boolean here) {
        return deployment.ports().stream()
                .filter(Port::isPublished)
                .map(port -> new Publication(
                        port(port),
                        port.published(),
                        Optional.of(port.publishedAddress())
                                .filter(address -> !address.isEmpty())
                                .map(InetAddress::ofLiteral),
                        here))
                .toList();
    }

    private static List<Replica> replicas(
            Deployment deployment,
            String node,
            List<LocalReplica> local,
            List<Instance> told,
            Map<String, Double> loads) {
        List<Replica> replicas = new ArrayList<>();
        Set<String> names = new HashSet<>();
        local.stream()
                .filter(replica -> replica.deployment().key().equals(deployment.key())
                        && replica.deployment().uid().equals(deployment.uid()))
                // A new one that takes another's place has its name, and is not to be reached before it serves.
                .sorted(Comparator.comparing(LocalReplica::serving).reversed())
                .filter(replica -> names.add(replica.name()))
                .map(replica -> new Replica(
                        replica.name(),
                        node,
                        Optional.of(replica.address()),
                        own(deployment, replica.number()),
                        replica.serving(),
                        replica.deployment().revision(),
                        loads.getOrDefault(node, 0.0),
                        deployment.endpoint().weight(replica.number()),
                        operations(deployment, replica.number())))
                .forEach(replicas::add);
        for (boolean ready : new boolean[] {true, false}) {
            List<Instance> some = told.stream()
                    .filter(one -> (one.health() != Health.CRITICAL) == ready)
                    .toList();
            Set<String> listed =
                    replicas.stream().map(each -> each.node() + each.name()).collect(Collectors.toSet());
            AnnouncedReplica.of(deployment, some).stream()
                    .filter(other -> !other.node().equals(node) && !listed.contains(other.node() + other.name()))
                    .map(other -> elsewhere(deployment, other, loads).serving(ready))
                    .forEach(replicas::add);
        }
        replicas.sort(Comparator.comparing(Replica::name).thenComparing(Replica::node));
        return replicas;
    }

    private static Replica elsewhere(Deployment deployment, AnnouncedReplica other, Map<String, Double> loads) {
        return new Replica(
                other.name(),
                other.node(),
                Optional.empty(),
                own(deployment, other.number()),
                true,
                other.revision(),
                loads.getOrDefault(other.node(), 0.0),
                deployment.endpoint().weight(other.number()),
                operations(deployment, other.number()));
    }

    private static Set<String> operations(Deployment deployment, int number) {
        Set<String> names = new HashSet<>(Set.of(NO_PORT));
        deployment.ports().stream()
                .map(Port::name)
                .filter(name -> deployment.endpoint().takes(number, name))
                .forEach(names::add);
        return names;
    }

    private static Optional<InetAddress> own(Deployment deployment, int number) {
        return ServiceAddresses.ofReplica(deployment, number).map(InetAddress::ofLiteral);
    }

    private static ServicePort port(Port port) {
        return new ServicePort(
                port.name(),
                port.port(),
                port.target(),
                switch (port.protocol()) {
                    case TCP -> ServicePort.Protocol.TCP;
                    case UDP -> ServicePort.Protocol.UDP;
                });
    }

    private static EndpointPolicy policy(Deployment deployment) {
        Endpoint endpoint = deployment.endpoint();
        return EndpointPolicy.DEFAULT
                .with(
                        EndpointPolicy.Selection.valueOf(endpoint.selection().name()),
                        EndpointPolicy.Balance.valueOf(endpoint.balance().name()))
                .with(EndpointPolicy.Failover.valueOf(endpoint.failover().name()))
                .retrying(endpoint.retries(), Duration.ofMillis(Math.round(endpoint.retrySeconds() * 1000)))
                .blueGreen(deployment.update().strategy() == Strategy.BLUE_GREEN)
                .proxyProtocol(endpoint.proxyProtocol());
    }
}
