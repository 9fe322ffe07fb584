package network.mycelium.containers.network;

import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// How a service is reached, apart from its name and address.
///
/// @param published its ports on the addresses of nodes
/// @param planned the addresses of the replicas that it should have, by their names, also before they run
/// @param blocks the first address of each further block of its replicas' addresses
/// @param aliases further DNS names in its namespace
/// @param headless whether its names resolve to its replicas
/// @param externalName the host that its names stand for; empty for none
/// @param borrowed present if its replicas belong to other services: their access rules, by the replicas' names
public record Exposure(
        List<Publication> published,
        Map<String, InetAddress> planned,
        List<InetAddress> blocks,
        List<String> aliases,
        boolean headless,
        String externalName,
        Optional<Map<String, Access>> borrowed) {
    public static final Exposure NONE =
            new Exposure(List.of(), Map.of(), List.of(), List.of(), false, "", Optional.empty());

    /// A port on the addresses of nodes.
    ///
    /// @param number on the node
    /// @param address the only one at which it is published; empty for all
    /// @param here whether this node publishes it
    public record Publication(ServicePort port, int number, Optional<InetAddress> address, boolean here) {}

    public Exposure {
        published = List.copyOf(published);
        planned = Map.copyOf(planned);
        blocks = List.copyOf(blocks);
        aliases = List.copyOf(aliases);
        borrowed = borrowed.map(Map::copyOf);
    }

    /// Whether any node publishes the port.
    public boolean publishes(ServicePort port) {
        return published.stream()
                .anyMatch(
                        each -> each.port().port() == port.port() && each.port().protocol() == port.protocol());
    }
}
