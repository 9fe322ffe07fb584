package network.mycelium.libp2p.provider.swarm;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Optional;
import network.mycelium.libp2p.Libp2pException;
import network.mycelium.libp2p.provider.channel.RawWire;
import network.mycelium.libp2p.provider.connections.ConnectionManager;
import network.mycelium.libp2p.provider.connections.SwarmConnection;
import network.mycelium.libp2p.provider.limits.InboundWires;

/// Turns the inbound wires of all transports into connections, each handshake on a virtual thread. Thread-safe.
final class Acceptor {
    private static final Logger LOG = System.getLogger(Acceptor.class.getName());

    private final ConnectionManager manager;

    Acceptor(ConnectionManager manager) {
        this.manager = manager;
    }

    /// Returns at once, and owns the wire from now on.
    void accept(RawWire wire) {
        // Counted here, so that handshakes are evicted in the order of their arrival.
        if (!manager.inbound().begin(wire)) {
            return;
        }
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
            SwarmConnection ready = manager.establish(wire, false, wire.claimedPeer());
            connection = ready;
            if (!manager.inbound().established(wire)) {
                throw new Libp2pException(Libp2pException.Kind.LIMIT, "it was dropped for another connection");
            }
            // On a thread of its own, for this one's stack is as large as the handshake made it.
            Thread.startVirtualThread(() -> manager.serve(ready));
            runs = true;
        } catch (IOException | RuntimeException e) {
            LOG.log(Level.DEBUG, "a connection from " + wire.remote() + " could not be established", e);
        } finally {
            if (!runs) {
                if (connection != null) {
                    connection.discard();
                }
                drop(wire);
            }
        }
    }
}
