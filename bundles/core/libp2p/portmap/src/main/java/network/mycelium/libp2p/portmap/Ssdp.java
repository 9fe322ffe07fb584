package network.mycelium.libp2p.portmap;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.StandardSocketOptions;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Finds the description of the gateway's UPnP device. Responses of other hosts are ignored.
///
/// @param targets where the search is sent
record Ssdp(Route route, List<InetSocketAddress> targets, Duration timeout) {
    private static final int PORT = 1900;
    private static final String GROUP = "239.255.255.250";
    private static final String DEVICE = "urn:schemas-upnp-org:device:InternetGatewayDevice:";
    private static final int ATTEMPTS = 2;

    /// Many routers respond only to the multicast search. It stays on the gateway's link.
    Ssdp(Route route) {
        this(
                route,
                List.of(
                        new InetSocketAddress(route.gateway(), PORT),
                        new InetSocketAddress(InetAddress.ofLiteral(GROUP), PORT)),
                Duration.ofMillis(1250));
    }

    /// @return the unchecked `LOCATION`
    String search() throws IOException {
        try (var socket = new DatagramSocket(0, route.local())) {
            socket.setOption(StandardSocketOptions.IP_MULTICAST_IF, NetworkInterface.getByInetAddress(route.local()));
            socket.setOption(StandardSocketOptions.IP_MULTICAST_TTL, 1);
            // A device of version 2 has to respond to a search for version 1, but not all do.
            for (int version = 1; version <= ATTEMPTS; version++) {
                byte[] search = ("M-SEARCH * HTTP/1.1\r\nHOST: " + GROUP + ":" + PORT
                                + "\r\nMAN: \"ssdp:discover\"\r\nMX: 1\r\nST: " + DEVICE + version + "\r\n\r\n")
                        .getBytes(StandardCharsets.US_ASCII);
                for (InetSocketAddress target : targets) {
                    socket.send(new DatagramPacket(search, search.length, target));
                }
                Optional<String> location = receive(socket);
                if (location.isPresent()) {
                    return location.get();
                }
            }
        }
        throw new IOException("no response");
    }

    private Optional<String> receive(DatagramSocket socket) throws IOException {
        long deadline = System.nanoTime() + timeout.toNanos();
        for (Optional<DatagramPacket> next; (next = UdpExchange.receive(socket, deadline)).isPresent(); ) {
            DatagramPacket packet = next.get();
            String head = new String(packet.getData(), 0, packet.getLength(), StandardCharsets.ISO_8859_1);
            Optional<String> location = GatewayHttp.header(head, "location");
            if (packet.getAddress().equals(route.gateway())
                    && GatewayHttp.header(head, "st").orElse("").startsWith(DEVICE)
                    && location.isPresent()) {
                return location;
            }
        }
        return Optional.empty();
    }
}
