package network.mycelium.containers.provider.serve;

import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Endpoint;
import network.mycelium.containers.core.ServiceAddresses;
import network.mycelium.containers.core.Update.Strategy;
import network.mycelium.containers.network.Access;
import network.mycelium.containers.network.EndpointPolicy;
import network.mycelium.containers.network.Replica;
import network.mycelium.containers.network.ServicePort;
import network.mycelium.containers.network.ServiceView;
import network.mycelium.containers.provider.directory.AnnouncedReplica;
import network.mycelium.containers.provider.run.LocalReplica;
import network.mycelium.spores.service.Instance;

/// Deployments as their addresses serve them.
final class Views {
    /// No port has this name. Without it a replica that takes none would name none, and so take all.
    private static final String NO_PORT = "/";

    private Views() {}

    /// @param node this one
    /// @param wanted how many replicas there should be
    /// @param local those of this node
    /// @param told what nodes tell of theirs; this one's own do not count
    /// @param loads of nodes, from 0 to 1
    static ServiceView of(
            Deployment deployment,
            int wanted,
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
        AnnouncedReplica.of(deployment, told).stream()
                .filter(other -> !other.node().equals(node))
                .map(other -> elsewhere(deployment, other, loads))
                .forEach(replicas::add);
        replicas.sort(Comparator.comparing(Replica::name).thenComparing(Replica::node));
        return new ServiceView(
                deployment.name(),
                deployment.namespace(),
                InetAddress.ofLiteral(deployment.address()),
                deployment.ports().stream().map(Views::port).toList(),
                policy(deployment),
                new Access(
                        Set.copyOf(deployment.access().services()),
                        Set.copyOf(deployment.access().nodes()),
                        deployment.access().machines()),
                wanted,
                replicas);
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
                .map(network.mycelium.containers.core.Port::name)
                .filter(name -> deployment.endpoint().takes(number, name))
                .forEach(names::add);
        return names;
    }

    private static Optional<InetAddress> own(Deployment deployment, int number) {
        return ServiceAddresses.ofReplica(deployment.address(), number).map(InetAddress::ofLiteral);
    }

    private static ServicePort port(network.mycelium.containers.core.Port port) {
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
