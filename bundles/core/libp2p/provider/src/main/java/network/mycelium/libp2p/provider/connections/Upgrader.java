package network.mycelium.libp2p.provider.connections;

import java.io.IOException;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import network.mycelium.libp2p.Libp2pException;
import network.mycelium.libp2p.Libp2pException.Kind;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.core.keys.NodeKey;
import network.mycelium.libp2p.core.noise.NoiseException;
import network.mycelium.libp2p.core.noise.NoiseIdentity;
import network.mycelium.libp2p.core.tls.TlsIdentity;
import network.mycelium.libp2p.provider.channel.Multistream;
import network.mycelium.libp2p.provider.channel.NoiseWire;
import network.mycelium.libp2p.provider.channel.RawWire;
import network.mycelium.libp2p.provider.channel.SecureWire;
import network.mycelium.libp2p.provider.channel.TlsWire;
import network.mycelium.libp2p.provider.peers.PeerBook;
import network.mycelium.libp2p.provider.yamux.YamuxSession;

/// Agrees with the peer on security, then on a muxer, within the time for a handshake.
final class Upgrader implements AutoCloseable {
    private static final List<String> MUXERS = List.of(YamuxSession.PROTOCOL);

    private final Settings settings;
    private final PeerBook book;
    private final SecureRandom random = new SecureRandom();
    private final NodeKey key;
    private final HandshakeDeadline deadline;
    private NoiseIdentity noise;
    private SSLContext tls;

    Upgrader(Settings settings, PeerBook book, NodeKey key) {
        this.settings = settings;
        this.book = book;
        this.deadline = new HandshakeDeadline(settings.handshake());
        this.key = key;
    }

    /// @param expected who the other side must be; empty to take anybody
    /// @throws Libp2pException INVALID if the other side is another, or does not keep to the protocols
    SecureWire upgrade(RawWire wire, boolean outbound, Optional<PeerId> expected) throws IOException {
        deadline.begin(wire);
        SecureWire secure;
        try {
            secure = secureAndMuxed(wire, outbound, expected);
        } catch (IOException e) {
            throw deadline.end(wire) ? e : tooLate(e);
        }
        if (!deadline.end(wire)) {
            throw tooLate(null);
        }
        return secure;
    }

    private Libp2pException tooLate(IOException cause) {
        return new Libp2pException(
                Kind.UNREACHABLE,
                "The handshake timed out after %d s"
                        .formatted(settings.handshake().toSeconds()),
                cause);
    }

    private SecureWire secureAndMuxed(RawWire wire, boolean outbound, Optional<PeerId> expected) throws IOException {
        try {
            SecureWire secure = secure(wire, outbound, expected);
            if (secure.muxer().isEmpty()) {
                if (outbound) {
                    Multistream.select(secure, MUXERS);
                } else if (Multistream.answer(secure, MUXERS::contains).isEmpty()) {
                    throw new Libp2pException(Kind.INVALID, "The peer disconnected before a muxer was negotiated");
                }
            }
            return secure;
        } catch (NoiseException e) {
            throw new Libp2pException(Kind.INVALID, e.getMessage(), e);
        }
    }

    private SecureWire secure(RawWire wire, boolean outbound, Optional<PeerId> expected) throws IOException {
        List<String> securities = settings.securities();
        String agreed;
        if (!outbound) {
            agreed = Multistream.answer(wire, securities::contains)
                    .orElseThrow(() -> new Libp2pException(
                            Kind.INVALID, "The peer disconnected before a security protocol was negotiated"));
        } else if (speaksNoise(expected)) {
            return again(wire, expected);
        } else {
            agreed = Multistream.select(wire, securities);
        }
        SecureWire secure = secure(agreed, wire, outbound, expected);
        if (outbound) {
            book.security(secure.remote().peerId(), agreed);
        }
        return secure;
    }

    private boolean speaksNoise(Optional<PeerId> peer) {
        return settings.securities().contains(NoiseWire.PROTOCOL)
                && peer.filter(p -> book.security(p).equals(NoiseWire.PROTOCOL)).isPresent();
    }

    /// For a peer that accepted Noise before. After any failure, the next connection negotiates again.
    private SecureWire again(RawWire wire, Optional<PeerId> expected) throws IOException {
        boolean done = false;
        try {
            SecureWire secure = NoiseWire.handshakeAtOnce(wire, noise(), random, expected, MUXERS);
            done = true;
            return secure;
        } finally {
            if (!done) {
                book.security(expected.orElseThrow(), "");
            }
        }
    }

    private SecureWire secure(String agreed, RawWire wire, boolean outbound, Optional<PeerId> expected)
            throws IOException {
        return switch (agreed) {
            case NoiseWire.PROTOCOL -> NoiseWire.handshake(wire, outbound, noise(), random, expected, MUXERS);
            case TlsWire.PROTOCOL -> TlsWire.handshake(wire, outbound, tls(), expected, MUXERS);
            default -> throw new IllegalStateException("The settings name the unknown security " + agreed);
        };
    }

    /// Handshakes that are under way are given up.
    @Override
    public void close() {
        deadline.close();
    }

    /// Made when first needed, not while the node boots: making keys and signing them takes long on a cold JVM.
    private synchronized NoiseIdentity noise() throws IOException {
        if (noise == null) {
            proveKey();
            noise = NoiseIdentity.of(key, random);
        }
        return noise;
    }

    /// Made when first needed: most peers choose Noise.
    private synchronized SSLContext tls() throws IOException {
        if (tls == null) {
            proveKey();
            tls = TlsWire.context(TlsIdentity.of(key, random, Instant.now()));
        }
        return tls;
    }

    private void proveKey() throws IOException {
        try {
            key.prove();
        } catch (IllegalStateException e) {
            throw new IOException("This node cannot prove its identity: " + e.getMessage(), e);
        }
    }
}
