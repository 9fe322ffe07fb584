package network.mycelium.nat.relay;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import network.mycelium.identity.JoinRelay;
import network.mycelium.libp2p.ByteStream;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Libp2pException;
import network.mycelium.libp2p.Libp2pException.Kind;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.ProtocolHandler;
import network.mycelium.libp2p.Stream;
import network.mycelium.libp2p.Transport;
import network.mycelium.nat.peer.Addresses;
import network.mycelium.nat.peer.Hosts;
import network.mycelium.nat.relay.RelayMessage.Connect;
import network.mycelium.nat.relay.RelayMessage.Leg;
import network.mycelium.nat.relay.RelayMessage.Status;
import network.mycelium.wire.Delimited;

/// Dials relay addresses, and accepts circuits on the stop protocol. Thread-safe.
public final class CircuitTransport implements Transport, ProtocolHandler, JoinRelay {
    public static final String STOP = "/libp2p/circuit/relay/0.2.0/stop";

    private final Host host;
    private final Predicate<PeerId> isOwnRelay;
    /// The relay pass of a running join, by its issuer.
    private final Map<PeerId, byte[]> passes = new ConcurrentHashMap<>();

    private final Set<CircuitStream> inbound = ConcurrentHashMap.newKeySet();

    /// @param isOwnRelay whether this node has asked a peer for a reservation
    public CircuitTransport(Host host, Predicate<PeerId> isOwnRelay) {
        this.host = host;
        this.isOwnRelay = isOwnRelay;
    }

    @Override
    public boolean supports(Multiaddr address) {
        return Addresses.relayAddress(address).isPresent();
    }

    @Override
    public ByteStream dial(PeerId peer, Multiaddr address, Duration timeout) throws IOException {
        Connection relay = connectToRelay(Addresses.relayAddress(address).orElseThrow(), peer);
        byte[] pass = passes.get(peer);
        Stream stream = null;
        try {
            stream = relay.open(pass == null ? RelayServer.HOP : JoinRelay.PROTOCOL);
            stream.timeout(timeout);
            if (pass != null) {
                Delimited.write(stream, pass);
            }
            new Connect(peer).call(stream, Leg.HOP);
            return new CircuitStream(stream, peer);
        } catch (IOException e) {
            if (stream != null) {
                stream.reset();
            }
            boolean unsupported = e instanceof Libp2pException known && known.kind() == Kind.UNSUPPORTED;
            throw new Libp2pException(Kind.UNREACHABLE, unsupported ? "that node is not a relay" : e.getMessage(), e);
        }
    }

    /// Every failure is UNREACHABLE, because a refusal by the relay says nothing about the peer.
    private Connection connectToRelay(Multiaddr address, PeerId peer) throws Libp2pException {
        PeerId relay = address.peer().orElseThrow();
        if (relay.equals(host.id()) || relay.equals(peer)) {
            throw new Libp2pException(Kind.UNREACHABLE, "the relay is one end of the connection");
        }
        try {
            host.connect(relay, address.parts().size() == 1 ? List.of() : List.of(address.withoutPeer()));
        } catch (IOException e) {
            throw new Libp2pException(Kind.UNREACHABLE, "the relay is unreachable (%s)".formatted(e.getMessage()), e);
        }
        return Hosts.direct(host, relay)
                .orElseThrow(() -> new Libp2pException(Kind.UNREACHABLE, "the relay has no direct connection"));
    }

    @Override
    public Connection connect(PeerId issuer, List<Multiaddr> addresses, byte[] pass) throws IOException {
        passes.put(issuer, pass);
        try {
            return host.connect(issuer, addresses);
        } finally {
            passes.remove(issuer);
        }
    }

    @Override
    public void handle(Stream stream) throws IOException {
        stream.timeout(RelayServer.TIMEOUT);
        RelayStatus status = RelayStatus.UNEXPECTED_MESSAGE;
        PeerId source = null;
        try {
            if (RelayMessage.read(stream, Leg.STOP) instanceof Connect(PeerId peer)) {
                boolean allowed = !stream.connection().relayed() && isOwnRelay.test(stream.peer());
                status = allowed ? RelayStatus.OK : RelayStatus.PERMISSION_DENIED;
                source = peer;
            }
        } catch (IllegalArgumentException e) {
            status = RelayStatus.MALFORMED_MESSAGE;
        }
        new Status(status).write(stream, Leg.STOP);
        if (status == RelayStatus.OK) {
            var circuit = new CircuitStream(stream, source);
            inbound.add(circuit);
            try {
                host.accept(this, circuit);
                // The host closes the stream when this handler returns.
                circuit.awaitClosed();
            } finally {
                inbound.remove(circuit);
            }
        }
    }

    /// Ends the circuits that other peers opened.
    public void closeInbound() {
        inbound.forEach(CircuitStream::close);
    }
}
