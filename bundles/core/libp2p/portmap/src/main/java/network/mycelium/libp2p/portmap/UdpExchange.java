package network.mycelium.libp2p.portmap;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.net.SocketTimeoutException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// One request of PCP or NAT-PMP, with retransmission. The socket is connected, so only the gateway can respond.
///
/// @param firstTimeout doubles with each attempt
record UdpExchange(InetAddress local, InetSocketAddress server, Duration firstTimeout) {
    static final int PORT = 5351;
    /// The RFCs retry for a minute or more, but a router in the LAN responds at once or never.
    private static final int ATTEMPTS = 3;

    private static final int MAX_RESPONSE = 1100;

    /// Interprets a datagram.
    @FunctionalInterface
    interface Parser<T> {
        /// @return empty if it is not a valid response to the request
        /// @throws IOException if it is a refusal
        Optional<T> parse(ByteBuffer response) throws IOException;
    }

    UdpExchange(Route route) {
        this(route.local(), new InetSocketAddress(route.gateway(), PORT), Duration.ofMillis(250));
    }

    <T> T send(ByteBuffer request, Parser<T> parser) throws IOException {
        byte[] bytes = new byte[request.capacity()];
        request.get(0, bytes);
        boolean invalid = false;
        try (var socket = new DatagramSocket(0, local)) {
            socket.connect(server);
            for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
                socket.send(new DatagramPacket(bytes, bytes.length));
                long deadline = System.nanoTime() + (firstTimeout.toNanos() << attempt);
                for (Optional<DatagramPacket> packet; (packet = receive(socket, deadline)).isPresent(); ) {
                    Optional<T> result = parse(parser, packet.get());
                    if (result.isPresent()) {
                        return result.get();
                    }
                    invalid = true;
                }
            }
        } catch (PortUnreachableException e) {
            throw new IOException("not offered", e);
        }
        throw new IOException(invalid ? "invalid response" : "no response");
    }

    private static <T> Optional<T> parse(Parser<T> parser, DatagramPacket packet) throws IOException {
        try {
            return parser.parse(ByteBuffer.wrap(packet.getData(), 0, packet.getLength()));
        } catch (BufferUnderflowException truncated) {
            return Optional.empty();
        }
    }

    /// @param deadline in [System#nanoTime]
    /// @return empty after the deadline
    static Optional<DatagramPacket> receive(DatagramSocket socket, long deadline) throws IOException {
        long millis = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
        if (millis <= 0) {
            return Optional.empty();
        }
        socket.setSoTimeout((int) millis);
        var packet = new DatagramPacket(new byte[MAX_RESPONSE], MAX_RESPONSE);
        try {
            socket.receive(packet);
            return Optional.of(packet);
        } catch (SocketTimeoutException e) {
            return Optional.empty();
        }
    }
}
