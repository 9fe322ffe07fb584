package network.mycelium.ipfs.swarm;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import network.mycelium.ipfs.dht.DhtMessage;
import network.mycelium.ipfs.dht.DhtServer;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.ProtocolHandler;
import network.mycelium.libp2p.Stream;
import network.mycelium.node.metrics.Counter;
import network.mycelium.node.metrics.Labelled;
import network.mycelium.node.metrics.Metrics;
import network.mycelium.wire.Delimited;
import network.mycelium.wire.TimedInput;

/// Serves the DHT protocol while this node is a server. Thread-safe.
final class DhtHandler implements ProtocolHandler {
    private static final Duration IDLE = Duration.ofMinutes(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final StreamNetwork network;
    private final DhtServer server;
    private final Labelled<Counter> requests;

    DhtHandler(StreamNetwork network, DhtServer server, Metrics metrics) {
        this.network = network;
        this.server = server;
        this.requests =
                metrics.counter("mycelium_ipfs_public_requests_total", "DHT requests of other nodes.", "outcome");
    }

    @Override
    public void handle(Stream stream) throws IOException {
        var in = new TimedInput(stream, IDLE, TIMEOUT);
        for (byte[] request; (request = Delimited.readOrEnd(in, DhtMessage.MAX_REQUEST)) != null; in.endMessage()) {
            Optional<DhtMessage> response = respond(stream.connection(), request);
            if (response.isPresent()) {
                stream.timeout(TIMEOUT);
                Delimited.write(stream, response.get().encode());
            }
        }
    }

    private Optional<DhtMessage> respond(Connection from, byte[] bytes) throws IOException {
        String outcome = "refused";
        try {
            DhtMessage request = DhtMessage.decode(bytes);
            synchronized (network) {
                Optional<DhtMessage> response = server.respond(from.peer(), from.remote(), request);
                outcome = "served";
                return response;
            }
        } catch (IllegalArgumentException e) {
            throw new IOException("%s violated the DHT protocol: %s".formatted(from.peer(), e.getMessage()), e);
        } finally {
            requests.with(outcome).add();
        }
    }
}
