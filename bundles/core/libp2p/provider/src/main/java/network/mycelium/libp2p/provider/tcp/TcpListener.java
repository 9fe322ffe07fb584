package network.mycelium.libp2p.provider.tcp;

import java.io.Closeable;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.provider.channel.RawWire;

/// A port at which others connect by TCP.
public final class TcpListener implements Closeable {
    private static final Logger LOG = System.getLogger(TcpListener.class.getName());
    private static final int BACKLOG = 512;

    private final ServerSocket server;
    private final Multiaddr address;

    /// @param before the port to try first where any will do; 0 for none
    /// @throws IOException if the address cannot be had, saying which and what to do
    public TcpListener(Multiaddr wanted, int before) throws IOException {
        this.server = new ServerSocket();
        boolean done = false;
        try {
            if (!wanted.isTcp()) {
                throw new IOException(wanted + " cannot be listened on: it is not /ip4 or /ip6 with /tcp."
                        + " Set WebSocket addresses in network.mycelium.libp2p.websocket.");
            }
            server.setReuseAddress(true);
            bind(InetAddress.getByName(wanted.parts().getFirst().value()), Tcp.port(wanted), before);
            // Only after binding: this node's dials may share the port, but a second node cannot bind it.
            Tcp.sharePort(server);
            done = true;
        } catch (SocketException e) {
            throw new IOException(
                    "%s cannot be listened on: %s. Set another address, or port 0 for any."
                            .formatted(wanted, e.getMessage()),
                    e);
        } finally {
            if (!done) {
                server.close();
            }
        }
        this.address = Multiaddr.tcp((InetSocketAddress) server.getLocalSocketAddress());
    }

    private void bind(InetAddress at, int port, int before) throws IOException {
        if (port == 0 && before > 0) {
            try {
                server.bind(new InetSocketAddress(at, before), BACKLOG);
                return;
            } catch (BindException e) {
                LOG.log(Level.INFO, "port {0} is in use; listening on another port", before);
            }
        }
        server.bind(new InetSocketAddress(at, port), BACKLOG);
    }

    /// With the real port.
    public Multiaddr address() {
        return address;
    }

    public InetSocketAddress socket() {
        return (InetSocketAddress) server.getLocalSocketAddress();
    }

    public int port() {
        return server.getLocalPort();
    }

    /// Waits for the next one who connects.
    public RawWire accept() throws IOException {
        while (true) {
            Socket socket = server.accept();
            try {
                return new SocketWire(socket);
            } catch (IOException e) {
                LOG.log(Level.DEBUG, "a client disconnected while it was being accepted", e);
                socket.close();
            }
        }
    }

    public boolean isClosed() {
        return server.isClosed();
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
