package network.mycelium.containers.network;

import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import network.mycelium.containers.network.ServicePort.Protocol;

/// A node's current view of a service. Each change creates a new view.
///
/// @param name a DNS label
/// @param namespace a DNS label; services of two namespaces may have the same name
/// @param address where it is reached on every node, for ever
/// @param ports what it publishes; without ports it is only known as a source of connections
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
        List<Replica> replicas) {
    public ServiceView {
        ports = List.copyOf(ports);
        replicas = List.copyOf(replicas);
    }

    /// What tells it from all others: `name.namespace`.
    public String key() {
        return name + "." + namespace;
    }

    /// What it publishes at a port; empty if nothing.
    public Optional<ServicePort> port(int port, Protocol protocol) {
        return ports.stream()
                .filter(each -> each.port() == port && each.protocol() == protocol)
                .findFirst();
    }

    public ServiceView with(List<Replica> others) {
        return new ServiceView(name, namespace, address, ports, policy, access, wanted, others);
    }
}
