package network.mycelium.containers.network;

import java.net.InetAddress;
import java.util.Optional;
import java.util.Set;

/// Who may connect to a service. If `services` and `namespaces` are both empty, all containers may.
///
/// @param services keys of services whose containers may
/// @param nodes from which connections may come; empty for all
/// @param machines whether processes outside of containers may, even if containers are restricted
/// @param namespaces whose containers may
/// @param networks other networks whose clients may; empty for all, unless containers are restricted
public record Access(
        Set<String> services, Set<String> nodes, boolean machines, Set<String> namespaces, Set<String> networks) {
    /// Every client that reaches the address.
    public static final Access ALL = new Access(Set.of(), Set.of(), true);

    public Access {
        services = Set.copyOf(services);
        nodes = Set.copyOf(nodes);
        namespaces = Set.copyOf(namespaces);
        networks = Set.copyOf(networks);
    }

    public Access(Set<String> services, Set<String> nodes, boolean machines, Set<String> namespaces) {
        this(services, nodes, machines, namespaces, Set.of());
    }

    public Access(Set<String> services, Set<String> nodes, boolean machines) {
        this(services, nodes, machines, Set.of());
    }

    /// Where a connection comes from.
    ///
    /// @param node on which the client is
    /// @param service whose container it is; empty if it is none of a service
    /// @param machine whether it is a process of the node itself, outside of containers
    /// @param published whether it came to a published port, which is open to every client
    /// @param address of the replica that the client is, if it has one
    public record Source(
            String node, String service, boolean machine, boolean published, Optional<InetAddress> address) {
        /// No service's key starts with it, so earlier versions admit such a client only to an unrestricted service.
        private static final String NETWORK = "@";

        /// A client in another network.
        ///
        /// @param node the bridge
        public static Source ofNetwork(String node, String network) {
            return new Source(node, NETWORK + network, false);
        }

        Optional<String> network() {
            return service.startsWith(NETWORK) ? Optional.of(service.substring(NETWORK.length())) : Optional.empty();
        }

        public Source(String node, String service, boolean machine) {
            this(node, service, machine, false, Optional.empty());
        }

        /// Empty if the client is not a container.
        String namespace() {
            return service.substring(service.indexOf('.') + 1);
        }
    }

    public boolean allows(Source source) {
        if (!nodes.isEmpty() && !nodes.contains(source.node())) {
            return false;
        }
        if (source.network().isPresent() && !networks.isEmpty()) {
            return networks.contains(source.network().get());
        }
        if (source.published() || (services.isEmpty() && namespaces.isEmpty())) {
            return true;
        }
        return source.machine()
                ? machines
                : services.contains(source.service()) || namespaces.contains(source.namespace());
    }
}
