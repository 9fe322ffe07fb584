package network.mycelium.nat;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import network.mycelium.libp2p.Multiaddr;

/// A TCP proxy on loopback that can drop everything without closing a socket, as a host that lost its power.
final class BlackHole implements AutoCloseable {
    private final ServerSocket server = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final Multiaddr target;
    private final Set<Socket> forgotten = ConcurrentHashMap.newKeySet();
    private volatile boolean dropping;

    BlackHole(Multiaddr target) throws IOException {
        this.target = target;
        Thread.startVirtualThread(this::accept);
    }

    Multiaddr address() {
        return Multiaddr.tcp((InetSocketAddress) server.getLocalSocketAddress())
                .of(target.peer().orElseThrow());
    }

    void drop() {
        dropping = true;
    }

    /// Drops only the connections that exist now, as a router after a reboot.
    void forget() {
        forgotten.addAll(sockets);
    }

    private void accept() {
        int port = Integer.parseInt(target.value(Multiaddr.Protocol.TCP).orElseThrow());
        try {
            while (true) {
                Socket in = server.accept();
                var out = new Socket(InetAddress.getLoopbackAddress(), port);
                sockets.addAll(List.of(in, out));
                Thread.startVirtualThread(() -> copy(in, out));
                Thread.startVirtualThread(() -> copy(out, in));
            }
        } catch (IOException e) {
            System.getLogger(BlackHole.class.getName()).log(Level.DEBUG, "the proxy has ended", e);
        }
    }

    private void copy(Socket from, Socket to) {
        byte[] buffer = new byte[8192];
        try {
            for (int n; (n = from.getInputStream().read(buffer)) >= 0; ) {
                if (!dropping && !forgotten.contains(from)) {
                    to.getOutputStream().write(buffer, 0, n);
                }
            }
        } catch (IOException e) {
            System.getLogger(BlackHole.class.getName()).log(Level.DEBUG, "a proxied socket has ended", e);
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
