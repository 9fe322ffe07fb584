package network.mycelium.bft.provider.request;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;
import network.mycelium.bft.core.ledger.Request;
import network.mycelium.bft.core.ledger.RequestCodec;
import network.mycelium.bft.core.vote.Signatures;
import network.mycelium.bft.provider.epoch.Part;
import network.mycelium.bft.provider.replica.Outbox;
import network.mycelium.identity.core.document.StatementDocument;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Stream;
import network.mycelium.support.rate.TokenBucket;
import network.mycelium.wire.Delimited;

/// Brings requests to all validators, and takes those of members here. Who asks is known by its connection, so nobody
/// sends in another one's name. Thread-safe.
public final class RequestExchange implements AutoCloseable {
    private static final String PROTOCOL = "/mycelium/bft/requests/1.0.0";
    private static final int MAX_REQUEST = StatementDocument.MAX_SIZE + 1024;
    /// Of one member each second: more have to wait. A signature costs a twentieth of a millisecond.
    private static final int EACH_SECOND = 500;

    private final Host host;
    private final Supplier<Optional<Part>> part;
    private final Signatures signatures;
    private final Predicate<PeerId> admitted;
    private final Map<PeerId, Outbox> outboxes = new ConcurrentHashMap<>();
    private final AutoCloseable offer;

    /// @param part this node's
    /// @param admitted who may ask for something
    public RequestExchange(
            Host host, Supplier<Optional<Part>> part, Signatures signatures, Predicate<PeerId> admitted) {
        this.host = host;
        this.part = part;
        this.signatures = signatures;
        this.admitted = admitted;
        this.offer = host.handle(PROTOCOL, this::take);
    }

    /// To all validators of an epoch, if this node follows it; never waits.
    public void send(Hash epoch, Request request) {
        part.get().filter(now -> now.validators().epoch().equals(epoch)).ifPresent(now -> {
            byte[] frame = Delimited.frame(RequestCodec.encode(request));
            for (PeerId validator : now.epoch().validators()) {
                if (validator.equals(host.id())) {
                    now.add(request);
                } else {
                    outboxes.computeIfAbsent(validator, peer -> new Outbox(host, peer, PROTOCOL))
                            .send(frame);
                }
            }
        });
    }

    private void take(Stream stream) throws IOException {
        PeerId peer = stream.peer();
        if (!admitted.test(peer)) {
            throw new IOException(
                    "%s is refused: a request to the validators requires standard access".formatted(peer));
        }
        var rate = new TokenBucket(EACH_SECOND, EACH_SECOND, TimeUnit.NANOSECONDS, System.nanoTime());
        for (byte[] bytes = Delimited.readOrEnd(stream.input(), MAX_REQUEST);
                bytes != null;
                bytes = Delimited.readOrEnd(stream.input(), MAX_REQUEST)) {
            take(peer, bytes);
            long now = System.nanoTime();
            rate.take(1, now);
            LockSupport.parkNanos(rate.delay(0, now));
        }
    }

    /// One of another epoch is dropped: its author says it again.
    private void take(PeerId peer, byte[] bytes) throws IOException {
        Request request;
        try {
            request = RequestCodec.decode(bytes);
        } catch (IllegalArgumentException e) {
            throw new IOException("%s sent an invalid request: %s".formatted(peer, e.getMessage()), e);
        }
        if (!request.author().equals(Key.of(peer))) {
            throw new IOException("%s sent a request on behalf of %s".formatted(peer, request.author()));
        }
        part.get()
                .filter(now ->
                        now.isValidator() && request.isGenuine(now.validators().epoch(), signatures))
                .ifPresent(now -> now.add(request));
    }

    /// For who waits though it is no validator.
    public void hurry() {
        part.get()
                .filter(now -> !now.isValidator())
                .ifPresent(now -> now.validator().hurry());
    }

    @Override
    public void close() throws Exception {
        offer.close();
        List.copyOf(outboxes.values()).forEach(Outbox::close);
    }
}
