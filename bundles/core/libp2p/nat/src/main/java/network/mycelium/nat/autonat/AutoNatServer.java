package network.mycelium.nat.autonat;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.DialMode;
import network.mycelium.libp2p.HostFactory;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.ProtocolHandler;
import network.mycelium.libp2p.SeparateHost;
import network.mycelium.libp2p.Stream;
import network.mycelium.libp2p.core.autonat.AutoNatMessage;
import network.mycelium.libp2p.core.autonat.AutoNatMessage.DialData;
import network.mycelium.libp2p.core.autonat.AutoNatMessage.DialDataRequest;
import network.mycelium.libp2p.core.autonat.AutoNatMessage.DialRequest;
import network.mycelium.libp2p.core.autonat.AutoNatMessage.DialResponse;
import network.mycelium.nat.peer.Addresses;
import network.mycelium.support.rate.TokenBucket;
import network.mycelium.support.rate.TokenBuckets;
import network.mycelium.wire.Delimited;
import network.mycelium.wire.ProtoWriter;

/// Dials a peer back at an address that it names. Thread-safe.
///
/// It dials the IP address from which the request came, or a public one after the peer has sent more data than the dial
/// costs. It dials from a temporary host, so the dial passes no hole that this node's own connection has opened.
public final class AutoNatServer implements ProtocolHandler {
    static final int BURST_OF_PEER = 12;

    private static final Logger LOG = System.getLogger(AutoNatServer.class.getName());
    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final Duration DIAL = Duration.ofSeconds(4);
    private static final int MIN_DIAL_DATA = 30_000;
    private static final int MAX_DIAL_DATA = 100_000;
    /// A peer that sends less in a message could keep this node busy for long.
    private static final int MIN_CHUNK = 100;

    private static final int MAX_RUNNING = 16;

    private final HostFactory hosts;
    private final Semaphore running = new Semaphore(MAX_RUNNING);
    // Guarded by this.
    private final TokenBuckets<PeerId> ofPeer = new TokenBuckets<>(0.2, BURST_OF_PEER, TimeUnit.NANOSECONDS, 1024);
    private final TokenBucket ofAll = new TokenBucket(2, 120, TimeUnit.NANOSECONDS, System.nanoTime());

    public AutoNatServer(HostFactory hosts) {
        this.hosts = hosts;
    }

    @Override
    public void handle(Stream stream) throws IOException {
        stream.timeout(TIMEOUT);
        if (!(AutoNatMessage.read(stream) instanceof DialRequest request)) {
            throw new IOException("%s sent no dial request".formatted(stream.peer()));
        }
        if (stream.connection().relayed() || !isWithinRate(stream.peer()) || !running.tryAcquire()) {
            new DialResponse(DialResponse.REQUEST_REJECTED, 0, 0).write(stream);
            return;
        }
        try {
            serve(stream, request).write(stream);
        } finally {
            running.release();
        }
    }

    private synchronized boolean isWithinRate(PeerId peer) {
        long now = System.nanoTime();
        return ofPeer.of(peer, now).tryTake(now) && ofAll.tryTake(now);
    }

    private DialResponse serve(Stream stream, DialRequest request) throws IOException {
        Multiaddr from = stream.connection().remote();
        for (int index = 0; index < request.addresses().size(); index++) {
            Optional<Multiaddr> address = Addresses.parse(request.addresses().get(index))
                    .filter(a -> a.isTcp() && Addresses.ip(a).isPresent())
                    .filter(a -> Addresses.sameHost(a, from) || Addresses.isPublic(a));
            if (address.isPresent()) {
                if (!Addresses.sameHost(address.get(), from)) {
                    charge(stream, index);
                }
                return new DialResponse(
                        DialResponse.OK, index, dialBack(stream.peer(), address.get(), request.nonce()));
            }
        }
        return new DialResponse(DialResponse.DIAL_REFUSED, 0, 0);
    }

    private static void charge(Stream stream, int index) throws IOException {
        int left = ThreadLocalRandom.current().nextInt(MIN_DIAL_DATA, MAX_DIAL_DATA);
        new DialDataRequest(index, left).write(stream);
        long until = System.nanoTime() + 2 * TIMEOUT.toNanos();
        while (left > 0) {
            if (!(AutoNatMessage.read(stream) instanceof DialData(int length))
                    || length < Math.min(left, MIN_CHUNK)
                    || System.nanoTime() - until > 0) {
                throw new IOException("%s did not send the dial data".formatted(stream.peer()));
            }
            left -= length;
        }
    }

    private int dialBack(PeerId peer, Multiaddr address, long nonce) {
        int status = DialResponse.DIAL_ERROR;
        try (SeparateHost dialler = hosts.createTemporary(HostFactory.Limits.DEFAULT)) {
            Connection connection = dialler.host().dial(peer, address, DialMode.NEW_PORT, DIAL);
            status = DialResponse.DIAL_BACK_ERROR;
            try (Stream stream = connection.open(AutoNatMessage.DIAL_BACK)) {
                stream.timeout(TIMEOUT);
                Delimited.write(stream, new ProtoWriter().fixed64(1, nonce).toBytes());
                Delimited.read(stream.input(), AutoNatMessage.MAX_SIZE);
            }
            return DialResponse.OK;
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "the dial-back to {0} failed: {1}", address, e.getMessage());
            return status;
        }
    }
}
