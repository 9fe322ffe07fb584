package network.mycelium.wire;

import java.io.IOException;
import java.time.Duration;
import java.util.function.BiFunction;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Stream;
import network.mycelium.libp2p.TrafficClass;
import network.mycelium.wire.RequestMetrics.Outcome;

/// A protocol with one request and one response per stream, each prefixed with its length. This class is the client,
/// and [#server] creates the handler.
///
/// Use one instance for both sides, because the handler publishes the metrics of both. Thread-safe; calls block.
///
/// @param <Q> the request
/// @param <A> the response
public final class RequestResponse<Q, A> {
    final String protocol;
    final Duration timeout;
    /// Null if the protocol has no request message.
    final MessageCodec<Q> requests;
    final MessageCodec<A> responses;
    final RequestMetrics metrics;
    volatile TrafficClass trafficClass = TrafficClass.DEFAULT;

    /// Opens a stream to the server.
    @FunctionalInterface
    public interface StreamOpener {
        /// The caller closes the stream.
        Stream open(String protocol) throws IOException;
    }

    /// @param protocol the libp2p protocol ID
    /// @param timeout how long a read or write may make no progress; a large or slow message may take longer
    public RequestResponse(String protocol, Duration timeout, MessageCodec<Q> requests, MessageCodec<A> responses) {
        this.protocol = protocol;
        this.timeout = timeout;
        this.requests = requests;
        this.responses = responses;
        this.metrics = new RequestMetrics(protocol);
    }

    /// A protocol whose server responds as soon as the stream is open. Its request is `null`.
    public static <A> RequestResponse<Void, A> withoutRequest(
            String protocol, Duration timeout, MessageCodec<A> responses) {
        return new RequestResponse<>(protocol, timeout, null, responses);
    }

    /// Sets the priority of requests and responses. Call it before the first use.
    public RequestResponse<Q, A> trafficClass(TrafficClass value) {
        trafficClass = value;
        return this;
    }

    /// Creates the handler to register with [Host#handle].
    ///
    /// @param responder throws an IllegalArgumentException to reject a request as invalid
    public RequestServer<Q, A> server(BiFunction<PeerId, Q, A> responder) {
        return new RequestServer<>(this, responder);
    }

    /// Sends a request to a peer, and dials it if necessary.
    ///
    /// @throws IOException if the stream fails or times out, a message is too large, or the response is invalid
    public A call(Host host, PeerId peer, Q request) throws IOException {
        return call(id -> host.open(peer, id), request);
    }

    /// As [#call(Host, PeerId, Object)], on a stream of the caller's choice.
    public A call(StreamOpener opener, Q request) throws IOException {
        return callEncoded(
                opener, requests == null ? new byte[0] : requests.encoder().apply(request), timeout);
    }

    /// As [#call(Host, PeerId, Object)], for a caller that encodes a request once and retries it.
    ///
    /// @param limit replaces the protocol's timeout
    public A callEncoded(StreamOpener opener, byte[] request, Duration limit) throws IOException {
        Outcome outcome = Outcome.FAILED;
        try {
            A response = responses.decoder().apply(exchange(opener, request, limit));
            outcome = Outcome.OK;
            return response;
        } catch (IllegalArgumentException e) {
            outcome = Outcome.INVALID;
            throw new IOException("Invalid response on %s: %s".formatted(protocol, e.getMessage()), e);
        } finally {
            metrics.sent(outcome);
        }
    }

    private byte[] exchange(StreamOpener opener, byte[] request, Duration limit) throws IOException {
        if (requests != null && request.length > requests.maxBytes()) {
            throw new IOException("The request on %s has %d bytes; the limit is %d"
                    .formatted(protocol, request.length, requests.maxBytes()));
        }
        try (Stream stream = opener.open(protocol)) {
            stream.timeout(limit);
            stream.trafficClass(trafficClass);
            if (requests == null) {
                stream.closeWrite();
            } else {
                Delimited.write(stream, request);
            }
            return Delimited.read(stream.input(), responses.maxBytes());
        }
    }
}
