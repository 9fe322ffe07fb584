package network.mycelium.containers.network.bridge;

import java.net.InetAddress;
import java.util.List;

/// Containers and VMs that open connections only to the public internet, the node's DNS server and some ranges.
///
/// @param sources their addresses, those of containers as on the bridge
public record EgressPolicy(List<InetAddress> sources, List<Subnet> allowed) {
    public EgressPolicy {
        sources = List.copyOf(sources);
        allowed = List.copyOf(allowed);
    }

    /// Whether it keeps a source from an address that is not public.
    public boolean forbids(InetAddress source, InetAddress destination) {
        return sources.contains(source) && allowed.stream().noneMatch(range -> range.contains(destination));
    }
}
