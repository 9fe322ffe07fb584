package network.mycelium.containers.federation;

import java.util.List;

/// A service as another network sees it.
///
/// @param service `NAME.NAMESPACE`
/// @param ports the declared ones; no others are shared
/// @param ready whether a replica accepts connections
public record SharedService(String service, List<Port> ports, boolean ready) {
    /// Copies the ports.
    public SharedService {
        ports = List.copyOf(ports);
    }

    /// A port at the service's address.
    ///
    /// @param name for SRV records; may be empty
    public record Port(String name, int number, boolean udp) {}
}
