package network.mycelium.federation.provider.bridge;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import network.mycelium.federation.core.Grant;
import network.mycelium.federation.core.Operation;
import network.mycelium.federation.provider.stream.BridgeStream;
import network.mycelium.federation.provider.stream.Frames;
import network.mycelium.federation.provider.stream.OperationHandler;
import network.mycelium.federation.provider.stream.RefusedException;
import network.mycelium.federation.provider.stream.Reply;
import network.mycelium.federation.provider.stream.StreamRequest;
import network.mycelium.federation.provider.stream.UnavailableException;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Stream;
import network.mycelium.wire.Delimited;
import network.mycelium.wire.TimedInput;

/// Opens and serves the streams of operations between bridges. Thread-safe.
final class BridgeStreams {
    static final String PROTOCOL = "/mycelium/federation/stream/1";

    private final Map<Operation, OperationHandler> handlers;
    private final BridgeMetrics metrics;
    private final Timing timing;
    private final Map<String, PartnerLink> links;

    BridgeStreams(
            Map<Operation, OperationHandler> handlers,
            BridgeMetrics metrics,
            Timing timing,
            Map<String, PartnerLink> links) {
        this.handlers = handlers;
        this.metrics = metrics;
        this.timing = timing;
        this.links = links;
    }

    /// Tries the partner's bridges, the nearest first.
    BridgeStream open(String network, Operation operation, byte[] payload) throws IOException {
        PartnerLink link = links.get(network);
        if (link == null) {
            throw new UnavailableException("the bridge does not know the agreement yet");
        }
        Optional<Reply> stop = link.stop();
        if (stop.isPresent()) {
            throw stop.get().failure();
        }
        List<Session> sessions =
                link.sessions().stream().filter(Session::isReady).toList();
        Set<PeerId> untried = sessions.stream().map(Session::peer).collect(Collectors.toSet());
        IOException last = new UnavailableException("no bridge of the other network is connected");
        for (Session session : sessions) {
            if (untried.remove(session.peer())) {
                try {
                    return open(link, session, operation, payload, untried.isEmpty());
                } catch (RefusedException e) {
                    throw e;
                } catch (SocketTimeoutException e) {
                    sessions.stream()
                            .filter(other -> other.peer().equals(session.peer()))
                            .forEach(Session::suspect);
                    last = e;
                } catch (IOException e) {
                    last = e;
                }
            }
        }
        throw last;
    }

    private BridgeStream open(PartnerLink link, Session session, Operation operation, byte[] payload, boolean isLast)
            throws IOException {
        var request = new StreamRequest(link.own().own().network(), operation.text(), payload);
        Stream stream = session.connection().open(PROTOCOL);
        var guarded = new GuardedStream(link.guard, session, stream, false, operation, payload);
        try {
            link.guard.admit(guarded);

            stream.timeout(isLast ? timing.dead() : timing.acknowledgement().plusNanos(session.roundTrip()));
            Delimited.write(stream, request.toBytes());
            Reply.expect(stream.input());
            stream.timeout(Duration.ZERO);
            return guarded;
        } catch (IOException | RuntimeException e) {
            guarded.reset();
            throw e;
        }
    }

    /// Checks a partner's stream, and hands it to the handler of its operation.
    void serve(Stream stream) throws IOException {
        if (links.values().stream().noneMatch(link -> link.uses(stream.connection()))) {
            metrics.refusals.with("stream").add();
            stream.reset();
            return;
        }
        Duration limit = timing.dead();
        StreamRequest request =
                Frames.read(new TimedInput(stream, limit, limit), StreamRequest.MAX_BYTES, StreamRequest::parse);
        GuardedStream guarded;
        Grant grant;
        OperationHandler handler;
        try {
            PartnerLink link = links.get(request.network());
            Session session = (link == null ? List.<Session>of() : link.sessions())
                    .stream()
                            .filter(each -> each.connection() == stream.connection())
                            .findFirst()
                            .orElseThrow(() -> new UnavailableException("the bridges have no session"));
            guarded = new GuardedStream(link.guard, session, stream, true, request.known(), request.payload());
            grant = link.guard.admit(guarded);
            handler = handlers.get(guarded.operation);
        } catch (IOException e) {
            Delimited.write(stream, Reply.of(e).toBytes());
            return;
        }
        try {
            if (handler == null) {
                throw new IOException("The handler of %s was removed".formatted(request.operation()));
            }
            Delimited.write(stream, Reply.OK.toBytes());
            stream.timeout(Duration.ZERO);
            handler.serve(grant, request.payload(), guarded);
            guarded.close();
        } catch (IOException | RuntimeException e) {
            guarded.reset();
            throw e;
        }
    }
}
