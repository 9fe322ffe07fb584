package network.mycelium.ipfs.replication.talk;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiFunction;
import network.mycelium.ipfs.replication.wire.Answer;
import network.mycelium.ipfs.replication.wire.Request;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.ProtocolHandler;
import network.mycelium.libp2p.Stream;
import network.mycelium.libp2p.core.wire.Delimited;

/// Requests and answers about replicas, each on a stream of its own. Safe from any thread.
public final class ReplicationRpc implements ProtocolHandler, AutoCloseable {
    public static final String PROTOCOL = "/mycelium/ipfs/replicas/1.0.0";

    /// The most envelopes in one message, in bytes; a message has a mebibyte at most.
    public static final int MAX_PAGES = 512 << 10;

    private static final int MAX_MESSAGE = 1 << 20;
    /// Streams of one member that are answered at once; more are refused.
    private static final int MAX_STREAMS = 4;
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final Host host;
    private final BiFunction<PeerId, Request, Answer> responder;
    private final AutoCloseable offer;
    private final Map<PeerId, Integer> answering = new HashMap<>();

    /// Offers the protocol from now on.
    ///
    /// @param responder throws an IllegalArgumentException for who may not ask that
    public ReplicationRpc(Host host, BiFunction<PeerId, Request, Answer> responder) {
        this.host = host;
        this.responder = responder;
        this.offer = host.handle(PROTOCOL, this);
    }

    /// @throws IOException if it does not answer, or answers what cannot be understood
    public Answer ask(PeerId peer, Request request) throws IOException {
        try (Stream stream = host.open(peer, PROTOCOL)) {
            stream.timeout(PATIENCE);
            Delimited.write(stream, request.toBytes());
            return Answer.parse(Delimited.read(stream.input(), MAX_MESSAGE));
        } catch (IllegalArgumentException e) {
            throw new IOException("%s answers what cannot be understood: %s".formatted(peer, e.getMessage()), e);
        }
    }

    @Override
    public void handle(Stream stream) throws IOException {
        PeerId peer = stream.peer();
        synchronized (answering) {
            if (answering.getOrDefault(peer, 0) >= MAX_STREAMS) {
                throw new IOException("%s asks on %d streams already".formatted(peer, MAX_STREAMS));
            }
            answering.merge(peer, 1, Integer::sum);
        }
        try {
            stream.timeout(PATIENCE);
            Request request = Request.parse(Delimited.read(stream.input(), MAX_MESSAGE));
            Delimited.write(stream, responder.apply(peer, request).toBytes());
        } catch (IllegalArgumentException e) {
            throw new IOException("%s is not answered: %s".formatted(peer, e.getMessage()), e);
        } finally {
            synchronized (answering) {
                answering.computeIfPresent(peer, (one, streams) -> streams > 1 ? streams - 1 : null);
            }
        }
    }

    @Override
    public void close() throws Exception {
        offer.close();
    }
}
