package network.mycelium.libp2p.portmap;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import network.mycelium.support.address.AddressScope;

/// The way to the default gateway.
///
/// @param local this host's address on the gateway's network
record Route(InetAddress local, InetAddress gateway) {
    private static final Path TABLE = Path.of("/proc/net/route");
    private static final int UP_AND_GATEWAY = 0x3;

    /// @throws IOException if there is no gateway to ask, with the reason
    static Route ofThisHost() throws IOException {
        if (!Files.exists(TABLE)) {
            throw new IOException("the default gateway can be found only on Linux");
        }
        InetAddress gateway = defaultGateway(Files.readAllLines(TABLE, StandardCharsets.ISO_8859_1))
                .orElseThrow(() -> new IOException("this host has no default IPv4 gateway"));
        try (var socket = new DatagramSocket()) {
            // This sends nothing. It makes the kernel select the source address.
            socket.connect(new InetSocketAddress(gateway, UdpExchange.PORT));
            if (AddressScope.isPublic(socket.getLocalAddress())) {
                throw new IOException("this host has a public address and needs no mapping");
            }
            return new Route(socket.getLocalAddress(), gateway);
        }
    }

    /// The default route with the lowest metric.
    ///
    /// @param table the lines of `/proc/net/route`
    static Optional<InetAddress> defaultGateway(List<String> table) {
        return table.stream()
                .map(line -> line.strip().split("\\s+"))
                .filter(row -> row.length > 7 && row[1].equals("00000000") && row[7].equals("00000000"))
                .filter(row -> (Integer.parseInt(row[3], 16) & UP_AND_GATEWAY) == UP_AND_GATEWAY)
                .min(Comparator.comparingLong(row -> Integer.toUnsignedLong((int) Long.parseLong(row[6]))))
                .map(row -> ipv4(ByteBuffer.allocate(Integer.BYTES)
                        .order(ByteOrder.nativeOrder())
                        .putInt(Integer.parseUnsignedInt(row[2], 16))
                        .flip()));
    }

    /// Reads four bytes.
    static InetAddress ipv4(ByteBuffer in) {
        return InetAddress.ofLiteral(
                (in.get() & 0xff) + "." + (in.get() & 0xff) + "." + (in.get() & 0xff) + "." + (in.get() & 0xff));
    }
}
