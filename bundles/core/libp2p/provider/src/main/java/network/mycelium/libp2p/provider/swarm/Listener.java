package network.mycelium.libp2p.provider.swarm;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.provider.tcp.TcpListener;

/// Accepts connections at one TCP address.
final class Listener implements AutoCloseable {
    private static final Logger LOG = System.getLogger(Listener.class.getName());

    private final Acceptor inbound;
    private final TcpListener port;
    private final Thread acceptor;

    /// @param before the port to try first where any will do; 0 for none
    /// @throws IOException if the address cannot be had, saying which and what to do
    Listener(Acceptor inbound, Multiaddr wanted, int before) throws IOException {
        this.inbound = inbound;
        this.port = new TcpListener(wanted, before);
        this.acceptor =
                Thread.ofVirtual().name("libp2p-listen " + port.address()).unstarted(this::accept);
    }

    int port() {
        return port.port();
    }

    Multiaddr address() {
        return port.address();
    }

    InetSocketAddress socket() {
        return port.socket();
    }

    void start() {
        acceptor.start();
    }

    private void accept() {
        while (!port.isClosed()) {
            try {
                inbound.accept(port.accept());
            } catch (IOException e) {
                if (!port.isClosed()) {
                    LOG.log(Level.WARNING, "a connection to " + address() + " could not be accepted", e);
                    pause();
                }
            } catch (RuntimeException | Error e) {
                // Whatever befell this one, the next one is accepted.
                LOG.log(Level.WARNING, "a connection to " + address() + " could not be served", e);
                pause();
            }
        }
    }

    /// When the process has no file descriptors left, accepting fails at once, again and again.
    private static void pause() {
        try {
            Thread.sleep(100);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// Returns when the port is free: a virtual thread that waits in accept keeps it until that thread has woken.
    @Override
    public void close() throws IOException {
        port.close();
        try {
            acceptor.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
