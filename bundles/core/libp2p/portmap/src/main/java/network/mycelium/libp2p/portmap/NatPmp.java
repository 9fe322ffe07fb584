package network.mycelium.libp2p.portmap;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/// The NAT Port Mapping Protocol (RFC 6886).
record NatPmp(UdpExchange exchange) implements MappingProtocol {
    static final String NAME = "nat-pmp";

    private static final int ADDRESS = 0;
    private static final int MAP_TCP = 2;
    private static final int RESPONSE = 128;
    private static final Map<Integer, String> RESULTS =
            Map.of(1, "unsupported version", 2, "not authorized", 3, "network failure", 4, "no resources");

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Mapping map(int port, int externalPort, Duration lifetime) throws IOException {
        InetAddress address = exchange.send(
                ByteBuffer.allocate(2), in -> succeeds(in, ADDRESS) ? Optional.of(Route.ipv4(in)) : Optional.empty());
        return exchange.send(request(port, externalPort, lifetime), in -> {
            if (!succeeds(in, MAP_TCP) || in.getChar() != port) {
                return Optional.empty();
            }
            var external = new InetSocketAddress(address, in.getChar());
            Duration granted = Duration.ofSeconds(Integer.toUnsignedLong(in.getInt()));
            return external.getPort() == 0 || granted.isZero()
                    ? Optional.empty()
                    : Optional.of(new Mapping(external, granted));
        });
    }

    @Override
    public void unmap(int port, int externalPort) throws IOException {
        exchange.send(
                request(port, 0, Duration.ZERO), in -> succeeds(in, MAP_TCP) ? Optional.of(in) : Optional.empty());
    }

    private static ByteBuffer request(int port, int externalPort, Duration lifetime) {
        return ByteBuffer.allocate(12)
                .putShort((short) MAP_TCP)
                .putShort((short) 0)
                .putShort((short) port)
                .putShort((short) externalPort)
                .putInt((int) lifetime.toSeconds());
    }

    /// Reads the header.
    ///
    /// @return false if it belongs to another request
    private static boolean succeeds(ByteBuffer in, int opcode) throws IOException {
        if (in.getChar() != RESPONSE + opcode) {
            return false;
        }
        int result = in.getChar();
        if (result != 0) {
            throw new IOException("refused: " + RESULTS.getOrDefault(result, "result " + result));
        }
        // The router's uptime. Each renewal restores a lost mapping anyway.
        in.getInt();
        return true;
    }
}
