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
public record Access(Set<String> services, Set<String> nodes, boolean machines, Set<String> namespaces) {
    /// Every client that reaches the address.
    public static final Access ALL = new Access(Set.of(), Set.of(), true);

    public Access {
        services = Set.copyOf(services);
        nodes = Set.copyOf(nodes);
        namespaces = Set.copyOf(namespaces);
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
        if (source.published() || (services.isEmpty() && namespaces.isEmpty())) {
            return true;
        }
        return source.machine()
                ? machines
                : services.contains(source.service()) || namespaces.contains(source.namespace());
    }
}
