package network.mycelium.nat.relay;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import network.mycelium.libp2p.ByteStream;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Stream;
import network.mycelium.nat.peer.Addresses;

/// One end of a relayed connection, on a stream to the relay.
final class CircuitStream implements ByteStream {
    private final Stream stream;
    private final Multiaddr circuit;
    private final PeerId peer;
    private final CompletableFuture<Void> closed = new CompletableFuture<>();

    CircuitStream(Stream stream, PeerId peer) {
        this.stream = stream;
        this.circuit = Addresses.circuit(stream.connection().remote(), stream.peer());
        this.peer = peer;
        stream.timeout(Duration.ZERO);
    }

    @Override
    public Multiaddr local() {
        return circuit;
    }

    @Override
    public Multiaddr remote() {
        return circuit.of(peer);
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        return stream.read(buffer, offset, length);
    }

    @Override
    public void write(byte[] buffer, int offset, int length) throws IOException {
        stream.write(buffer, offset, length);
    }

    @Override
    public void close() {
        if (closed.complete(null)) {
            // Closing a stream blocks while the connection to the relay is full.
            Thread.startVirtualThread(stream::close);
        }
    }

    void awaitClosed() {
        closed.join();
    }
}
