package network.mycelium.containers.network;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.containers.network.ServicePort.Protocol;

/// A node's current view of a service. Each change creates a new view.
///
/// @param name a DNS label
/// @param namespace a DNS label; services of two namespaces may have the same name
/// @param address where it is reached on every node, for ever
/// @param ports the declared ones
/// @param access who may connect
/// @param wanted how many replicas it should have
/// @param replicas all that are known, on whatever node, whether they serve or not
public record ServiceView(
        String name,
        String namespace,
        InetAddress address,
        List<ServicePort> ports,
        EndpointPolicy policy,
        Access access,
        int wanted,
        List<Replica> replicas,
        Exposure exposure) {
    public ServiceView {
        ports = List.copyOf(ports);
        replicas = List.copyOf(replicas);
    }

    /// A service with no other names, and no published ports.
    public ServiceView(
            String name,
            String namespace,
            InetAddress address,
            List<ServicePort> ports,
            EndpointPolicy policy,
            Access access,
            int wanted,
            List<Replica> replicas) {
        this(name, namespace, address, ports, policy, access, wanted, replicas, Exposure.NONE);
    }

    /// What tells it from all others: `name.namespace`.
    public String key() {
        return name + "." + namespace;
    }

    /// A declared port.
    public Optional<ServicePort> port(int port, Protocol protocol) {
        return ports.stream()
                .filter(each -> each.port() == port && each.protocol() == protocol)
                .findFirst();
    }

    /// Where a client's port leads. A port that is not declared leads to the same one in the service's own replicas.
    public Optional<ServicePort> route(int port, Protocol protocol) {
        return port(port, protocol)
                .or(() -> ownsReplicas() ? Optional.of(new ServicePort("", port, port, protocol)) : Optional.empty());
    }

    public boolean declares(ServicePort port) {
        return port(port.port(), port.protocol()).isPresent();
    }

    /// False if its replicas belong to other services.
    public boolean ownsReplicas() {
        return exposure.borrowed().isEmpty();
    }

    /// Whether a client may connect to a replica: this service must admit it, and so must the replica's own.
    public boolean allows(Access.Source source, Replica replica) {
        return access.allows(source)
                && exposure.borrowed()
                        .map(rules -> rules.containsKey(replica.name())
                                && rules.get(replica.name()).allows(source))
                        .orElse(true);
    }

    /// The addresses of its planned and running replicas, by their names.
    public Map<String, InetAddress> replicaAddresses() {
        Map<String, InetAddress> all = new HashMap<>(exposure.planned());
        replicas.forEach(replica -> replica.address().ifPresent(own -> all.put(replica.name(), own)));
        return all;
    }

    /// Whether it belongs to another network. Its key is then its whole DNS name.
    public boolean isImported() {
        return replicas.stream().anyMatch(Replica::isImported);
    }

    /// Without published ports.
    public ServiceView unpublished() {
        var rest = new Exposure(
                List.of(),
                exposure.planned(),
                exposure.blocks(),
                exposure.aliases(),
                exposure.headless(),
                exposure.externalName(),
                exposure.borrowed());
        return new ServiceView(name, namespace, address, ports, policy, access, wanted, replicas, rest);
    }

    public ServiceView with(List<Replica> others) {
        return new ServiceView(name, namespace, address, ports, policy, access, wanted, others, exposure);
    }
}
