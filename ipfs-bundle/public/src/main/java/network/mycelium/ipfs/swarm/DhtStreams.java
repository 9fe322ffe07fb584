package network.mycelium.ipfs.swarm;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import network.mycelium.ipfs.dht.DhtMessage;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.Stream;
import network.mycelium.wire.Delimited;
import network.mycelium.wire.TimedInput;

/// Sends DHT requests, and keeps one stream on each connection for the next query. Opening a stream costs a server
/// more than a query does. Thread-safe.
final class DhtStreams {
    private static final System.Logger LOG = System.getLogger(DhtStreams.class.getName());
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /// Servers close a stream that is idle for a minute.
    private static final Duration KEPT = Duration.ofSeconds(45);

    private record Idle(Stream stream, long since) {}

    private final String protocol;
    private final Map<Connection, Idle> idle = new ConcurrentHashMap<>();

    DhtStreams(String protocol) {
        this.protocol = protocol;
    }

    /// @return the response, or the request itself for a provider record that was accepted
    /// @throws IllegalArgumentException if the response is malformed
    DhtMessage send(Connection connection, DhtMessage request) throws IOException {
        if (request.type() == DhtMessage.Type.ADD_PROVIDER) {
            return announce(connection, request);
        }
        closeUnused();
        Idle kept = idle.remove(connection);
        if (kept != null) {
            try {
                return query(kept.stream(), request);
            } catch (SocketTimeoutException e) {
                throw e;
            } catch (IOException e) {
                LOG.log(System.Logger.Level.TRACE, "{0} has closed its DHT stream", connection.peer());
            }
        }
        return query(connection.open(protocol), request);
    }

    /// Kubo accepts a provider record by closing the stream, and refuses it by a reset.
    private DhtMessage announce(Connection connection, DhtMessage request) throws IOException {
        try (Stream stream = connection.open(protocol)) {
            var in = new TimedInput(stream, TIMEOUT, TIMEOUT);
            Delimited.write(stream, request.encode());
            stream.closeWrite();
            return read(in).orElse(request);
        }
    }

    private DhtMessage query(Stream stream, DhtMessage request) throws IOException {
        try {
            var in = new TimedInput(stream, TIMEOUT, TIMEOUT);
            Delimited.write(stream, request.encode());
            DhtMessage response =
                    read(in).orElseThrow(() -> new IOException("%s sent no response".formatted(stream.peer())));
            in.endMessage();
            if (idle.putIfAbsent(stream.connection(), new Idle(stream, System.nanoTime())) != null) {
                stream.close();
            }
            return response;
        } catch (IOException | RuntimeException e) {
            stream.reset();
            throw e;
        }
    }

    private static Optional<DhtMessage> read(TimedInput in) throws IOException {
        return Optional.ofNullable(Delimited.readOrEnd(in, DhtMessage.MAX_RESPONSE))
                .map(DhtMessage::decode);
    }

    private void closeUnused() {
        long now = System.nanoTime();
        idle.forEach((connection, one) -> {
            if ((!connection.isOpen() || now - one.since() > KEPT.toNanos()) && idle.remove(connection, one)) {
                one.stream().close();
            }
        });
    }
}
