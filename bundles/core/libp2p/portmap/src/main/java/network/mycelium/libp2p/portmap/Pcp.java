package network.mycelium.libp2p.portmap;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;

/// The MAP request of the Port Control Protocol (RFC 6887).
final class Pcp implements MappingProtocol {
    static final String NAME = "pcp";
    static final int NONCE = 12;

    private static final byte VERSION = 2;
    private static final byte MAP = 1;
    private static final byte MAP_RESPONSE = (byte) 0x81;
    private static final byte TCP = 6;
    private static final int SIZE = 60;
    private static final int HEADER = 24;
    private static final byte[] IPV4_PREFIX = {0, 0, 0, 0, 0, 0, 0, 0, 0, 0, -1, -1};
    private static final Map<Integer, String> RESULTS = Map.of(
            1, "unsupported version",
            2, "not authorized",
            7, "network failure",
            8, "no resources",
            10, "quota exceeded",
            11, "external port unavailable",
            12, "address mismatch");

    private final UdpExchange exchange;
    private final byte[] nonce;

    /// @param nonce identifies the owner of a mapping; only the same nonce can renew or delete it
    Pcp(UdpExchange exchange, byte[] nonce) {
        this.exchange = exchange;
        this.nonce = Arrays.copyOf(nonce, NONCE);
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Mapping map(int port, int externalPort, Duration lifetime) throws IOException {
        return exchange.send(
                request(port, externalPort, lifetime),
                in -> parse(in, port)
                        .filter(granted -> granted.external().getPort() != 0
                                && granted.lifetime().isPositive()));
    }

    @Override
    public void unmap(int port, int externalPort) throws IOException {
        exchange.send(request(port, 0, Duration.ZERO), in -> parse(in, port));
    }

    private ByteBuffer request(int port, int externalPort, Duration lifetime) {
        ByteBuffer out = ByteBuffer.allocate(SIZE);
        out.put(VERSION).put(MAP).putShort((short) 0).putInt((int) lifetime.toSeconds());
        out.put(IPV4_PREFIX).put(exchange.local().getAddress());
        out.put(nonce).put(TCP).put(new byte[3]);
        return out.putShort((short) port).putShort((short) externalPort).put(IPV4_PREFIX);
    }

    private Optional<Mapping> parse(ByteBuffer in, int port) throws IOException {
        byte version = in.get();
        byte opcode = in.get();
        int result = in.getShort() & 0xff;
        // A router that knows only NAT-PMP refuses in that format, which has the result at the same place.
        if (result != 0 && (version == 0 || version == VERSION && opcode == MAP_RESPONSE)) {
            throw new IOException("refused: " + RESULTS.getOrDefault(result, "result " + result));
        }
        if (version != VERSION || opcode != MAP_RESPONSE || in.limit() < SIZE) {
            return Optional.empty();
        }
        Duration lifetime = Duration.ofSeconds(Integer.toUnsignedLong(in.getInt()));
        if (!follows(in.position(HEADER), nonce) || in.getInt() >>> 24 != TCP || in.getChar() != port) {
            return Optional.empty();
        }
        int externalPort = in.getChar();
        // The response to a deletion may have no address.
        return follows(in, IPV4_PREFIX) || lifetime.isZero()
                ? Optional.of(new Mapping(new InetSocketAddress(Route.ipv4(in), externalPort), lifetime))
                : Optional.empty();
    }

    private static boolean follows(ByteBuffer in, byte[] expected) {
        byte[] bytes = new byte[expected.length];
        in.get(bytes);
        return Arrays.equals(bytes, expected);
    }
}
