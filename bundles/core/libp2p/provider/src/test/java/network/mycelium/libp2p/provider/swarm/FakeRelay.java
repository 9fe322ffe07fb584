package network.mycelium.libp2p.provider.swarm;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import network.mycelium.libp2p.ByteStream;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Transport;

/// A transport whose streams look relayed. Each one is a pair of loopback sockets.
final class FakeRelay implements Transport {
    static final Multiaddr ADDRESS =
            Multiaddr.parse("/ip4/192.0.2.1/tcp/1/p2p/" + TwoSwarms.key().peerId() + "/p2p-circuit");

    final AutoCloseable registration;
    final AtomicInteger dials = new AtomicInteger();
    /// Who the relay says is dialling.
    PeerId source;

    private final Host host;
    private final FakeRelay target;

    /// @param target where each dial arrives
    FakeRelay(Host host, FakeRelay target) {
        this.host = host;
        this.target = target;
        this.source = host.id();
        this.registration = host.addTransport(this);
    }

    @Override
    public boolean supports(Multiaddr address) {
        return address.isRelayed();
    }

    @Override
    public ByteStream dial(PeerId peer, Multiaddr address, Duration timeout) throws IOException {
        dials.incrementAndGet();
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var near = new Socket(server.getInetAddress(), server.getLocalPort());
            target.host.accept(target, new SocketStream(server.accept(), ADDRESS, ADDRESS.of(source)));
            return new SocketStream(near, ADDRESS, ADDRESS.of(peer));
        }
    }

    private record SocketStream(Socket socket, Multiaddr local, Multiaddr remote) implements ByteStream {
        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            return socket.getInputStream().read(buffer, offset, length);
        }

        @Override
        public void write(byte[] buffer, int offset, int length) throws IOException {
            socket.getOutputStream().write(buffer, offset, length);
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
