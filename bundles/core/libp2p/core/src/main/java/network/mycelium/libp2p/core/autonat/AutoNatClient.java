package network.mycelium.libp2p.core.autonat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.ProtocolHandler;
import network.mycelium.libp2p.Stream;
import network.mycelium.libp2p.core.autonat.AutoNatMessage.DialData;
import network.mycelium.libp2p.core.autonat.AutoNatMessage.DialDataRequest;
import network.mycelium.libp2p.core.autonat.AutoNatMessage.DialRequest;
import network.mycelium.libp2p.core.autonat.AutoNatMessage.DialResponse;
import network.mycelium.wire.Delimited;
import network.mycelium.wire.ProtoReader;

/// Asks a server to dial this host. Register it as the handler of [AutoNatMessage#DIAL_BACK]. Thread-safe.
public final class AutoNatClient implements ProtocolHandler {
    /// go-libp2p dials for 10 seconds.
    private static final Duration TIMEOUT = Duration.ofSeconds(45);

    private static final Duration DIAL_BACK_TIMEOUT = Duration.ofSeconds(15);
    private static final int MAX_DIAL_DATA = 100_000;
    private static final int CHUNK = 4000;
    private static final int MAX_DIAL_BACK = 1024;

    public enum Outcome {
        /// The server's dial arrived with the right nonce.
        REACHABLE,
        /// The server could not connect.
        UNREACHABLE,
        /// The server dialled nothing, or its claim of success is false.
        REFUSED
    }

    /// @param address the one that the server dialled; empty if it refused
    public record Result(Outcome outcome, Optional<Multiaddr> address) {}

    private final RandomGenerator random;
    /// Whether the dial-back has arrived, by the nonce of each running request.
    private final Map<Long, Boolean> arrived = new ConcurrentHashMap<>();

    /// @param random thread-safe and unpredictable
    public AutoNatClient(RandomGenerator random) {
        this.random = random;
    }

    /// Blocks until the server has dialled.
    ///
    /// @param addresses the server dials the first one that it accepts
    /// @throws IOException if the server does not respond, or breaks the protocol
    public Result check(Connection server, List<Multiaddr> addresses) throws IOException {
        long nonce = random.nextLong();
        arrived.put(nonce, false);
        try (Stream stream = server.open(AutoNatMessage.DIAL_REQUEST)) {
            stream.timeout(TIMEOUT);
            new DialRequest(addresses.stream().map(Multiaddr::bytes).toList(), nonce).write(stream);
            AutoNatMessage message = AutoNatMessage.read(stream);
            if (message instanceof DialDataRequest(long _, long bytes) && bytes >= 0 && bytes <= MAX_DIAL_DATA) {
                for (long left = bytes; left > 0; left -= CHUNK) {
                    new DialData(CHUNK).write(stream);
                }
                message = AutoNatMessage.read(stream);
            }
            if (message instanceof DialResponse response) {
                return result(response, addresses, arrived.get(nonce));
            }
            throw new IOException("%s sent an unexpected AutoNAT message".formatted(server.peer()));
        } finally {
            arrived.remove(nonce);
        }
    }

    /// A server responds only after this side has acknowledged the nonce, so there is nothing to wait for.
    private static Result result(DialResponse response, List<Multiaddr> addresses, boolean dialled) {
        boolean known = response.status() == DialResponse.OK
                && response.index() >= 0
                && response.index() < addresses.size()
                && (dialled || response.dialStatus() == DialResponse.DIAL_ERROR);
        return known
                ? new Result(dialled ? Outcome.REACHABLE : Outcome.UNREACHABLE, Optional.of(addresses.get((int)
                        response.index())))
                : new Result(Outcome.REFUSED, Optional.empty());
    }

    @Override
    public void handle(Stream stream) throws IOException {
        stream.timeout(DIAL_BACK_TIMEOUT);
        if (stream.connection().relayed()
                || !arrived.replace(nonce(Delimited.read(stream.input(), MAX_DIAL_BACK)), false, true)) {
            throw new IOException("%s sent a dial-back that nobody requested".formatted(stream.peer()));
        }
        // `DialBackResponse` with the status OK.
        Delimited.write(stream, new byte[0]);
    }

    private static long nonce(byte[] dialBack) throws IOException {
        try {
            var in = new ProtoReader(dialBack);
            for (int field; (field = in.next()) != 0; ) {
                if (field == 1) {
                    return in.fixed64();
                }
            }
            return 0;
        } catch (IllegalArgumentException e) {
            throw new IOException("Invalid dial-back: " + e.getMessage(), e);
        }
    }
}
