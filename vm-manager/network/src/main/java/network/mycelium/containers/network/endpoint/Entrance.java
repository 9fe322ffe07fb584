package network.mycelium.containers.network.endpoint;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import network.mycelium.containers.network.Access;
import network.mycelium.containers.network.ServicePort.Protocol;

/// What a client reaches at one address and port of this node.
///
/// @param port at the service's address
/// @param replica the address of the only replica that is reached there; empty for all
/// @param published whether the address is one of the host's own
record Entrance(ServiceEndpoint endpoint, int port, Optional<InetAddress> replica, boolean published) {
    /// Finds the entrance that a client of a listener came to.
    interface Lookup {
        /// @throws IOException if no service is there
        Entrance of(InetSocketAddress client) throws IOException;
    }

    /// @throws IOException if the service does not have the port
    ClientRequest request(Common common, Protocol protocol, InetSocketAddress client, InetAddress own)
            throws IOException {
        String node = common.settings().node();
        Access.Source source = published
                ? new Access.Source(node, "", false, true, Optional.empty())
                : common.addresses().source(node, client.getAddress(), own);
        return new ClientRequest(endpoint.port(port, protocol), replica, source, client);
    }
}
