package network.mycelium.wire;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.ProtocolHandler;
import network.mycelium.libp2p.Stream;
import network.mycelium.libp2p.TrafficClass;
import network.mycelium.node.command.CallerSlots;
import network.mycelium.node.command.CallerSlots.Slot;
import network.mycelium.node.metrics.Metric;
import network.mycelium.node.metrics.MetricSource;
import network.mycelium.wire.RequestMetrics.Outcome;

/// The server of a [RequestResponse] protocol. It resets the stream of a request that it rejects, unless a response
/// is configured for that case. The host publishes its metrics while it is registered.
///
/// Configure it before registering it. It is thread-safe from then on.
///
/// @param <Q> the request
/// @param <A> the response
public final class RequestServer<Q, A> implements ProtocolHandler, MetricSource {
    private static final Optional<Slot> UNLIMITED = Optional.of(() -> {});

    private final RequestResponse<Q, A> rpc;
    private final BiFunction<PeerId, Q, A> responder;
    private Function<PeerId, Optional<Slot>> streamSlots = peer -> UNLIMITED;
    private Function<PeerId, Optional<Slot>> requestSlots = peer -> UNLIMITED;
    private A busy;
    private Function<String, A> invalid;
    private IntFunction<A> oversized;
    private BufferBudget buffers;
    private ToIntFunction<A> responseSize = response -> 0;
    private Predicate<Q> bulk = request -> false;

    private record Reply<A>(A response, Outcome outcome, boolean bulk) {
        Reply(A response, Outcome outcome) {
            this(response, outcome, false);
        }
    }

    RequestServer(RequestResponse<Q, A> rpc, BiFunction<PeerId, Q, A> responder) {
        this.rpc = rpc;
        this.responder = responder;
        this.buffers = new BufferBudget(Integer.MAX_VALUE, rpc.timeout);
    }

    /// Limits the concurrent streams of each peer. The server resets a further stream without reading from it.
    public RequestServer<Q, A> limitStreamsPerPeer(int streams) {
        var slots = new CallerSlots(Integer.MAX_VALUE, streams, 0);
        streamSlots = peer -> slots.take(peer.toString(), false);
        return this;
    }

    /// Requires a slot to decode and process a request that has arrived completely.
    ///
    /// @param response sent if no slot is free
    public RequestServer<Q, A> limitRequests(Function<PeerId, Optional<Slot>> slots, A response) {
        requestSlots = slots;
        busy = response;
        return this;
    }

    /// Limits the total size of the large messages in memory. A message waits for its share up to the timeout.
    ///
    /// @param estimate the size of a response before it is encoded, at most `bytes`
    public RequestServer<Q, A> limitBuffers(int bytes, ToIntFunction<A> estimate) {
        buffers = new BufferBudget(bytes, rpc.timeout);
        responseSize = estimate;
        return this;
    }

    /// Sends the responses to some requests as bulk traffic.
    public RequestServer<Q, A> bulkFor(Predicate<Q> requests) {
        bulk = requests;
        return this;
    }

    /// Responds to a request that the decoder or the responder rejects.
    ///
    /// @param response receives the reason
    public RequestServer<Q, A> onInvalidRequest(Function<String, A> response) {
        invalid = response;
        return this;
    }

    /// Replaces a response that exceeds the size limit.
    ///
    /// @param response receives the encoded size in bytes
    public RequestServer<Q, A> onOversizedResponse(IntFunction<A> response) {
        oversized = response;
        return this;
    }

    @Override
    public void handle(Stream stream) throws IOException {
        Optional<Slot> slot = streamSlots.apply(stream.peer());
        if (slot.isEmpty()) {
            rpc.metrics.served(Outcome.BUSY);
            throw new IOException("%s has too many open streams of %s".formatted(stream.peer(), rpc.protocol));
        }
        Outcome outcome = Outcome.FAILED;
        try (Slot held = slot.get()) {
            outcome = serve(stream);
        } catch (IllegalArgumentException e) {
            outcome = Outcome.INVALID;
            throw new IOException(
                    "Rejected a request from %s on %s: %s".formatted(stream.peer(), rpc.protocol, e.getMessage()), e);
        } finally {
            rpc.metrics.served(outcome);
        }
    }

    private Outcome serve(Stream stream) throws IOException {
        stream.timeout(rpc.timeout);
        InputStream in = stream.input();
        int size = rpc.requests == null ? 0 : Delimited.size(in, rpc.requests.maxBytes());
        if (size < 0) {
            throw new EOFException(stream.peer() + " sent no request");
        }
        Reply<A> reply = buffers.with(size, () -> process(stream.peer(), Delimited.body(in, size)));
        return buffers.with(responseSize.applyAsInt(reply.response()), () -> write(stream, reply));
    }

    private Reply<A> process(PeerId peer, byte[] message) {
        Optional<Slot> slot = requestSlots.apply(peer);
        if (slot.isEmpty()) {
            return new Reply<>(busy, Outcome.BUSY);
        }
        try (Slot held = slot.get()) {
            Q request = rpc.requests == null ? null : rpc.requests.decoder().apply(message);
            return new Reply<>(responder.apply(peer, request), Outcome.OK, bulk.test(request));
        } catch (IllegalArgumentException e) {
            if (invalid == null) {
                throw e;
            }
            return new Reply<>(invalid.apply(e.getMessage()), Outcome.INVALID);
        }
    }

    private Outcome write(Stream stream, Reply<A> reply) throws IOException {
        stream.trafficClass(reply.bulk() ? TrafficClass.BULK : rpc.trafficClass);
        byte[] message = rpc.responses.encoder().apply(reply.response());
        if (message.length <= rpc.responses.maxBytes()) {
            Delimited.write(stream, message);
            return reply.outcome();
        }
        if (oversized == null) {
            throw new IOException("The response on %s has %d bytes; the limit is %d"
                    .formatted(rpc.protocol, message.length, rpc.responses.maxBytes()));
        }
        Delimited.write(stream, rpc.responses.encoder().apply(oversized.apply(message.length)));
        return Outcome.FAILED;
    }

    @Override
    public List<Metric> read() {
        return rpc.metrics.read();
    }
}
