package network.mycelium.libp2p.provider.swarm;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import network.mycelium.libp2p.ByteStream;
import network.mycelium.libp2p.Libp2pException;
import network.mycelium.libp2p.Libp2pException.Kind;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Transport;
import network.mycelium.libp2p.provider.channel.RawWire;
import network.mycelium.libp2p.provider.limits.InboundWires;

/// The registered transports, each with its open streams, so that removing one closes its connections. Thread-safe.
final class Transports {
    private final Map<Transport, Set<RawWire>> all = new ConcurrentHashMap<>();

    AutoCloseable add(Transport transport) {
        Set<RawWire> wires = ConcurrentHashMap.newKeySet();
        if (all.putIfAbsent(transport, wires) != null) {
            throw new IllegalStateException("The transport " + transport + " is registered already");
        }
        return () -> {
            all.remove(transport, wires);
            wires.forEach(InboundWires::close);
        };
    }

    Optional<Transport> of(Multiaddr address) {
        return all.keySet().stream().filter(each -> supports(each, address)).findFirst();
    }

    private static boolean supports(Transport transport, Multiaddr address) {
        try {
            return transport.supports(address);
        } catch (RuntimeException | LinkageError e) {
            System.getLogger(Transports.class.getName()).log(Level.WARNING, "a transport failed: " + transport, e);
            return false;
        }
    }

    boolean canDial(Multiaddr address) {
        return address.isTcp() || of(address.withoutPeer()).isPresent();
    }

    /// Takes over a stream.
    ///
    /// @throws Libp2pException CLOSED if the transport is not registered; the stream is then closed
    RawWire wire(Transport transport, ByteStream stream) throws IOException {
        Set<RawWire> wires = all.get(transport);
        if (wires != null) {
            var wire = new TransportWire(stream, stream.local(), stream.remote(), wires);
            wires.add(wire);
            // A concurrent removal either sees the wire or is seen here.
            if (all.get(transport) == wires) {
                return wire;
            }
        }
        stream.close();
        throw new Libp2pException(Kind.CLOSED, "its transport is not loaded");
    }

    private static final class TransportWire implements RawWire {
        private final ByteStream stream;
        private final Multiaddr local;
        private final Multiaddr remote;
        private final Set<RawWire> open;

        private TransportWire(ByteStream stream, Multiaddr local, Multiaddr remote, Set<RawWire> open) {
            this.stream = stream;
            this.local = local;
            this.remote = remote;
            this.open = open;
        }

        @Override
        public Multiaddr local() {
            return local;
        }

        @Override
        public Multiaddr remote() {
            return remote.withoutPeer();
        }

        @Override
        public Optional<PeerId> claimedPeer() {
            return remote.peer();
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            return stream.read(buffer, offset, length);
        }

        @Override
        public boolean readable() throws IOException {
            return stream.readable();
        }

        @Override
        public void write(byte[] buffer, int offset, int length) throws IOException {
            stream.write(buffer, offset, length);
        }

        @Override
        public void close() throws IOException {
            open.remove(this);
            try {
                stream.close();
            } catch (RuntimeException e) {
                // The caller may be the one thread that ends all late handshakes.
                throw new IOException("A transport failed to close a stream", e);
            }
        }
    }
}
