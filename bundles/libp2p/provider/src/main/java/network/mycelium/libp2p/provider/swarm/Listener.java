package network.mycelium.libp2p.provider.swarm;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Optional;
import network.mycelium.libp2p.Libp2pException;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.provider.channel.RawWire;
import network.mycelium.libp2p.provider.connections.ConnectionManager;
import network.mycelium.libp2p.provider.connections.SwarmConnection;
import network.mycelium.libp2p.provider.limits.InboundWires;
import network.mycelium.libp2p.provider.tcp.TcpListener;

/// Accepts connections at one address, each handshake on a virtual thread of its own.
final class Listener implements AutoCloseable {
    private static final Logger LOG = System.getLogger(Listener.class.getName());

    private final ConnectionManager manager;
    private final TcpListener port;
    private final Thread acceptor;

    /// @param before the port to try first where any will do; 0 for none
    /// @throws IOException if the address cannot be had, saying which and what to do
    Listener(ConnectionManager manager, Multiaddr wanted, int before) throws IOException {
        this.manager = manager;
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

    void start() {
        acceptor.start();
    }

    private void accept() {
        while (!port.isClosed()) {
            try {
                RawWire wire = port.accept();
                // Here, so that they give way in the order in which they came, not in that of their threads.
                if (manager.inbound().begin(wire)) {
                    start(wire);
                }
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

    private void start(RawWire wire) {
        boolean started = false;
        try {
            Thread.startVirtualThread(() -> establish(wire));
            started = true;
        } finally {
            if (!started) {
                drop(wire);
            }
        }
    }

    private void drop(RawWire wire) {
        InboundWires.close(wire);
        manager.inbound().end(wire);
    }

    private void establish(RawWire wire) {
        SwarmConnection connection = null;
        boolean runs = false;
        try {
            Optional<String> refusal = manager.gates().refuseAddress(Optional.empty(), wire.remote());
            if (refusal.isPresent()) {
                throw new Libp2pException(Libp2pException.Kind.REFUSED, "a gate refuses: " + refusal.get());
            }
            SwarmConnection ready = manager.establish(wire, false, Optional.empty());
            connection = ready;
            if (!manager.inbound().established(wire)) {
                throw new Libp2pException(Libp2pException.Kind.LIMIT, "it was dropped for another connection");
            }
            // On a thread of its own, for this one's stack is as large as the handshake made it.
            Thread.startVirtualThread(() -> manager.serve(ready));
            runs = true;
        } catch (IOException | RuntimeException e) {
            LOG.log(Level.DEBUG, "a connection to " + address() + " could not be established", e);
        } finally {
            if (!runs) {
                if (connection != null) {
                    connection.discard();
                }
                drop(wire);
            }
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
