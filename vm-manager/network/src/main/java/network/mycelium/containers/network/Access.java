package network.mycelium.containers.network;

import java.util.Set;

/// Who may connect to a service.
///
/// @param services keys of services whose containers may; empty for all
/// @param nodes from which connections may come; empty for all
/// @param machines whether processes outside of containers may though `services` names some, such as an operator's
public record Access(Set<String> services, Set<String> nodes, boolean machines) {
    /// Every client that reaches the address.
    public static final Access ALL = new Access(Set.of(), Set.of(), true);

    public Access {
        services = Set.copyOf(services);
        nodes = Set.copyOf(nodes);
    }

    /// Where a connection comes from.
    ///
    /// @param node on which the client is
    /// @param service whose container it is; empty if it is none of a service
    /// @param machine whether it is a process of the node itself, outside of containers
    public record Source(String node, String service, boolean machine) {}

    public boolean allows(Source source) {
        if (!nodes.isEmpty() && !nodes.contains(source.node())) {
            return false;
        }
        return services.isEmpty() || (source.machine() ? machines : services.contains(source.service()));
    }
}
