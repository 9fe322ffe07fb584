package network.mycelium.nat.relay;

import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import network.mycelium.identity.JoinRelay;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.ProtocolHandler;
import network.mycelium.libp2p.Stream;
import network.mycelium.nat.peer.Members;
import network.mycelium.nat.relay.RelayMessage.Connect;
import network.mycelium.nat.relay.RelayMessage.Leg;
import network.mycelium.support.rate.TokenBucket;
import network.mycelium.support.rate.TokenBuckets;
import network.mycelium.wire.Delimited;
import network.mycelium.wire.ProtoReader;

/// Forwards the holder of a ticket to the ticket's issuer. The callers are strangers, so they have limits of their own
/// and use nothing of the members' limits. The host closes their connections after 30 seconds. Thread-safe.
public final class JoinForwarder implements ProtocolHandler {
    static final int MAX_CIRCUITS = 16;
    static final int MAX_CIRCUITS_OF_PASS = 8;
    static final int BURST_OF_ADDRESS = 30;
    /// A handshake and a `JoinRequest` in one direction, and a `JoinAnswer` in the other.
    static final Circuit.Quota QUOTA = new Circuit.Quota(64 << 10, 65 << 20);

    private static final int MAX_PASS = 512;
    private static final long BANDWIDTH = 8 << 20;

    /// `RelayPass` of `join.proto`, with its signer.
    private record Pass(PeerId issuer, String network, Instant expires) {}

    private final RelayServer relay;
    private final Envelopes envelopes;
    private final Members members;
    private final InstantSource clock;
    private final Throttle throttle = new Throttle();
    private final Slots<Pass> slots = new Slots<>();
    // Each request costs a signature check. Guarded by this.
    private final TokenBuckets<Multiaddr.Part> ofAddress =
            new TokenBuckets<>(2, BURST_OF_ADDRESS, TimeUnit.MILLISECONDS, 1024);
    private final TokenBucket ofAll;

    public JoinForwarder(RelayServer relay, Envelopes envelopes, Members members, InstantSource clock) {
        this.relay = relay;
        this.envelopes = envelopes;
        this.members = members;
        this.clock = clock;
        this.ofAll = new TokenBucket(50, 100, TimeUnit.MILLISECONDS, clock.millis());
        throttle.rate(BANDWIDTH);
    }

    /// @param bandwidth the relay's cap; ticket holders get at most as much
    public void limit(long bandwidth) {
        throttle.rate(bandwidth == 0 ? BANDWIDTH : Math.min(bandwidth, BANDWIDTH));
    }

    @Override
    public void handle(Stream stream) throws IOException {
        stream.timeout(RelayServer.TIMEOUT);
        if (!isWithinRate(stream.connection().remote())) {
            relay.refuse(stream, RelayStatus.RESOURCE_LIMIT_EXCEEDED);
            return;
        }
        Optional<Pass> pass = stream.connection().relayed() ? Optional.empty() : authorize(stream);
        if (pass.isEmpty()) {
            relay.refuse(stream, RelayStatus.PERMISSION_DENIED);
        } else if (!slots.take(pass.get(), MAX_CIRCUITS_OF_PASS, MAX_CIRCUITS)) {
            relay.refuse(stream, RelayStatus.RESOURCE_LIMIT_EXCEEDED);
        } else {
            try {
                relay.bridge(stream, pass.get().issuer(), throttle, QUOTA);
            } finally {
                slots.release(pass.get());
            }
        }
    }

    private synchronized boolean isWithinRate(Multiaddr from) {
        long now = clock.millis();
        return ofAddress.of(from.parts().getFirst(), now).tryTake(now) && ofAll.tryTake(now);
    }

    /// Reads the pass and the CONNECT. Empty unless the pass is valid and its signer is the target.
    private Optional<Pass> authorize(Stream stream) throws IOException {
        try {
            byte[] envelope = Delimited.read(stream.input(), MAX_PASS);
            RelayMessage request = RelayMessage.read(stream, Leg.HOP);
            return Optional.of(open(envelope))
                    .filter(pass -> request.equals(new Connect(pass.issuer()))
                            && pass.expires().isAfter(clock.instant())
                            && members.networkId().equals(Optional.of(pass.network())));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private Pass open(byte[] envelope) {
        Envelopes.Opened opened = envelopes.open(JoinRelay.PASS_DOMAIN, envelope);
        var in = new ProtoReader(opened.payload());
        byte[] network = {};
        long expires = 0;
        for (int field; (field = in.next()) != 0; ) {
            if (field == 1) {
                network = in.bytes();
            } else if (field == 2) {
                expires = in.varint();
            }
        }
        return new Pass(opened.signer(), HexFormat.of().formatHex(network), Instant.ofEpochMilli(expires));
    }
}
