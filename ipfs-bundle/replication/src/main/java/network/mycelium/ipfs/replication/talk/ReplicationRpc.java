package network.mycelium.ipfs.replication.talk;

import java.io.IOException;
import java.time.Duration;
import java.util.function.BiFunction;
import network.mycelium.ipfs.replication.wire.Answer;
import network.mycelium.ipfs.replication.wire.Request;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.wire.MessageCodec;
import network.mycelium.wire.RequestResponse;

/// The client and server of the replication protocol. Thread-safe.
public final class ReplicationRpc implements AutoCloseable {
    public static final String PROTOCOL = "/mycelium/ipfs/replicas/1.0.0";

    /// The size limit of all envelopes in one message, in bytes.
    public static final int MAX_PAGES = 512 << 10;

    private static final int MAX_MESSAGE = 1 << 20;
    private static final int MAX_STREAMS_PER_PEER = 4;

    private final RequestResponse<Request, Answer> rpc = new RequestResponse<>(
            PROTOCOL,
            Duration.ofSeconds(10),
            new MessageCodec<>(MAX_MESSAGE, Request::toBytes, Request::parse),
            new MessageCodec<>(MAX_MESSAGE, Answer::toBytes, Answer::parse));
    private final Host host;
    private final AutoCloseable offer;

    /// Registers the protocol with the host.
    ///
    /// @param responder throws an IllegalArgumentException if the peer is not authorised
    public ReplicationRpc(Host host, BiFunction<PeerId, Request, Answer> responder) {
        this.host = host;
        this.offer = host.handle(PROTOCOL, rpc.server(responder).limitStreamsPerPeer(MAX_STREAMS_PER_PEER));
    }

    /// @throws IOException if the peer does not respond, or its response is invalid
    public Answer ask(PeerId peer, Request request) throws IOException {
        return rpc.call(host, peer, request);
    }

    @Override
    public void close() throws Exception {
        offer.close();
    }
}
