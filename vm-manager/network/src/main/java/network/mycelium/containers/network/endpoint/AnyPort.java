package network.mycelium.containers.network.endpoint;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import network.mycelium.containers.network.ServicePort.Protocol;
import network.mycelium.containers.network.pump.Closing;
import network.mycelium.containers.network.pump.Conntrack;

/// Serves the ports of services and replicas that have no listener of their own. The kernel redirects their traffic to
/// one port, and remembers its destination.
///
/// Threading: thread-safe.
final class AnyPort implements AutoCloseable {
    private static final int MAX_UDP_CLIENTS = 8_192;

    private final Common common;
    private final InetSocketAddress address;
    private final Map<String, ServiceEndpoint> services;
    private final Conntrack conntrack;
    private final TcpListener connections;
    private final UdpListener datagrams;

    AnyPort(Common common, InetSocketAddress address, Map<String, ServiceEndpoint> services) throws IOException {
        this.common = common;
        this.address = address;
        this.services = services;
        conntrack = new Conntrack();
        TcpListener opened = null;
        try {
            // Fails if the kernel cannot be asked.
            conntrack.destination(Protocol.TCP, address, address);
            opened = new TcpListener(common, address, client -> entrance(Protocol.TCP, client));
            datagrams = new UdpListener(common, address, client -> entrance(Protocol.UDP, client), MAX_UDP_CLIENTS);
        } catch (IOException e) {
            Optional.ofNullable(opened).ifPresent(TcpListener::close);
            conntrack.close();
            throw e;
        }
        connections = opened;
    }

    private Entrance entrance(Protocol protocol, InetSocketAddress client) throws IOException {
        InetSocketAddress wanted = conntrack
                .destination(protocol, address, client)
                .orElseThrow(() -> new IOException("The destination of %s is unknown".formatted(client)));
        InetAddress host = wanted.getAddress();
        ServiceEndpoint endpoint = common.addresses()
                .owner(host)
                .map(services::get)
                .orElseThrow(() -> new IOException("No service has the address " + host.getHostAddress()));
        boolean isService = host.equals(endpoint.service().address());
        return new Entrance(endpoint, wanted.getPort(), isService ? Optional.empty() : Optional.of(host), false);
    }

    @Override
    public void close() {
        connections.close();
        datagrams.close();
        Closing.quietly(conntrack::close);
    }
}
