package network.mycelium.libp2p.portmap;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;

/// A way to ask one router to forward a TCP port to this host. Used by one thread at a time. Each call ends within a
/// few seconds, and at once if its virtual thread is interrupted.
interface MappingProtocol {
    /// What a router granted.
    ///
    /// @param lifetime zero if the mapping does not expire
    record Mapping(InetSocketAddress external, Duration lifetime) {}

    /// As in the setting `protocols`.
    String name();

    /// Creates or renews a mapping. The router may choose another external port and lifetime.
    ///
    /// @throws IOException if the router refuses or sends no valid response
    Mapping map(int port, int externalPort, Duration lifetime) throws IOException;

    void unmap(int port, int externalPort) throws IOException;
}
