package network.mycelium.containers.federation;

import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.osgi.annotation.versioning.ConsumerType;
import org.osgi.annotation.versioning.ProviderType;

/// Connects this node's service proxy with other networks. A thread-safe service of the component `containers`.
///
/// A network is named by a DNS label, as in a deployment's `access.networks`. The caller authenticates the networks,
/// and decides which services it exports.
@ProviderType
public interface ServiceGateway {
    /// This network's services whose `access` admits another network. It omits VMs, external names and imports.
    ///
    /// @param network empty for one without a name
    List<SharedService> services(String network);

    /// Calls a listener after this network's services changed. It must not block.
    ///
    /// @return closing it removes the listener
    AutoCloseable listen(Runnable listener);

    /// A client in another network that waits for a replica.
    @ConsumerType
    @FunctionalInterface
    interface Client {
        /// Called once, when a replica has accepted the client.
        ServiceConnection accept() throws IOException;
    }

    /// Connects a client of another network to a replica on any node, and returns when the connection has ended.
    ///
    /// @param service `NAME.NAMESPACE`
    /// @throws ServiceRefusedException if the service or the port does not exist, or `access` refuses the network
    /// @throws IOException if no replica accepts the client
    void serve(String network, String service, int port, boolean udp, Client client) throws IOException;

    /// Opens connections to imported services.
    @ConsumerType
    @FunctionalInterface
    interface Dialer {
        /// Blocks until a replica in the other network has accepted the connection.
        ///
        /// @throws ServiceRefusedException if a retry would fail too
        ServiceConnection dial(String network, String service, int port, boolean udp) throws IOException;
    }

    /// Replaces all imports of this node. Each gets a local address and the name
    /// `NAME.NAMESPACE.svc.NETWORK.internal`. Connections to an import that is no longer listed are reset.
    ///
    /// @param services by network. Other names under `svc.NETWORK.internal` are not sent to the host's resolvers
    void importServices(Map<String, List<SharedService>> services, Dialer dialer);

    /// The address of an import; empty until this node serves it.
    Optional<InetAddress> address(String network, String service);
}
