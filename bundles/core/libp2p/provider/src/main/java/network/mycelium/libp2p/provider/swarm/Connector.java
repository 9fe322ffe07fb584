package network.mycelium.libp2p.provider.swarm;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import network.mycelium.libp2p.DialMode;
import network.mycelium.libp2p.Libp2pException;
import network.mycelium.libp2p.Libp2pException.Kind;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Transport;
import network.mycelium.libp2p.provider.channel.RawWire;
import network.mycelium.libp2p.provider.connections.ConnectionManager;
import network.mycelium.libp2p.provider.connections.SwarmConnection;
import network.mycelium.libp2p.provider.limits.Scope.Resource;
import network.mycelium.libp2p.provider.tcp.Tcp;

/// Makes one connection to one address, by TCP or a registered transport. Nobody uses the connection yet. Thread-safe.
final class Connector {
    /// Between the attempts of a hole punch that a router refuses.
    private static final Duration PUNCH_PAUSE = Duration.ofMillis(100);

    @FunctionalInterface
    private interface WireSource {
        RawWire open() throws IOException;
    }

    private final ConnectionManager manager;
    private final Transports transports;
    private final Listeners listeners;

    Connector(ConnectionManager manager, Transports transports, Listeners listeners) {
        this.manager = manager;
        this.transports = transports;
        this.listeners = listeners;
    }

    boolean canDial(Multiaddr address) {
        return transports.canDial(address);
    }

    /// Asks the gates, and looks up a name.
    ///
    /// @return the addresses that it stands for, or the address itself
    List<Multiaddr> resolve(PeerId peer, Multiaddr address) throws IOException {
        askGates(peer, address);
        return address.isTcp()
                ? Tcp.resolve(address).stream().map(Multiaddr::tcp).toList()
                : transport(address).resolve(peer, address);
    }

    private void askGates(PeerId peer, Multiaddr address) throws Libp2pException {
        Optional<String> refusal = manager.gates().refuseAddress(Optional.of(peer), address);
        if (refusal.isPresent()) {
            throw new Libp2pException(Kind.REFUSED, "a gate of this node refuses it: " + refusal.get());
        }
    }

    private Transport transport(Multiaddr address) throws Libp2pException {
        return transports
                .of(address)
                .orElseThrow(() -> new Libp2pException(Kind.UNREACHABLE, "its transport is not loaded"));
    }

    /// @param address one that [#resolve] returned for itself
    SwarmConnection connect(PeerId peer, Multiaddr address) throws IOException {
        // Beyond the LAN the peer sees how a router maps the listening port, which hole punching requires.
        return connect(peer, address, DialQueue.distance(address) >= DialQueue.PUBLIC);
    }

    /// @param sharePort whether TCP tries the listening port before a new one
    SwarmConnection connect(PeerId peer, Multiaddr address, boolean sharePort) throws IOException {
        if (!address.isTcp()) {
            return connectByTransport(peer, address, manager.settings().handshake());
        }
        Duration timeout = manager.settings().pathTimeout();
        InetSocketAddress target = Tcp.resolve(address).getFirst();
        Optional<InetSocketAddress> source = listeners
                .sourceFor(target.getAddress())
                .filter(socket -> sharePort && socket.getAddress().isAnyLocalAddress());
        if (source.isPresent()) {
            try {
                return upgradeOrAsk(peer, () -> Tcp.dial(source, target, timeout));
            } catch (IOException e) {
                if (!mayBeCollision(e)) {
                    throw e;
                }
            }
        }
        return upgradeOrAsk(peer, () -> Tcp.dial(Optional.empty(), target, timeout));
    }

    private SwarmConnection connectByTransport(PeerId peer, Multiaddr address, Duration timeout) throws IOException {
        Transport transport = transport(address);
        return upgradeOrAsk(peer, () -> transports.wire(transport, transport.dial(peer, address, timeout)));
    }

    /// The two ports may be connected already. Or both sides dialled at once, got one socket, and acted as clients.
    static boolean mayBeCollision(IOException e) {
        return e instanceof Libp2pException known
                ? known.kind() == Kind.INVALID
                : !(e instanceof ConnectException || e instanceof SocketTimeoutException);
    }

    /// A new connection with a chosen port and role. After a hole punch it may be one that is in use already.
    SwarmConnection connect(PeerId peer, Multiaddr address, DialMode mode, Duration timeout) throws IOException {
        askGates(peer, address);
        if (!address.isTcp()) {
            return connectByTransport(peer, address, timeout);
        }
        InetSocketAddress target = Tcp.resolve(address).getFirst();
        if (!Multiaddr.tcp(target).equals(address)) {
            askGates(peer, Multiaddr.tcp(target));
        }
        if (mode == DialMode.NEW_PORT) {
            return upgradeOrAsk(peer, () -> Tcp.dial(Optional.empty(), target, timeout));
        }
        Optional<InetSocketAddress> source = listeners.sourceFor(target.getAddress());
        if (source.isEmpty()) {
            throw new Libp2pException(Kind.UNREACHABLE, "this node has no listening port to dial it from");
        }
        long deadline = System.nanoTime() + timeout.toNanos();
        WireSource wire = () -> Tcp.dial(source, target, Duration.ofNanos(deadline - System.nanoTime()));
        while (true) {
            try {
                return upgrade(peer, mode == DialMode.PUNCH_AS_CLIENT, wire);
            } catch (SocketException | SocketTimeoutException e) {
                Optional<SwarmConnection> direct = manager.best(peer).filter(best -> !best.relayed());
                if (direct.isPresent()) {
                    return direct.get();
                }
                if (deadline - System.nanoTime() < PUNCH_PAUSE.toNanos()) {
                    throw e;
                }
                pause();
            }
        }
    }

    private static void pause() throws Libp2pException {
        try {
            Thread.sleep(PUNCH_PAUSE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Libp2pException(Kind.CLOSED, "The thread was interrupted while it dialled", e);
        }
    }

    /// If the peer no longer takes the security protocol that it took before, a second connection negotiates one.
    private SwarmConnection upgradeOrAsk(PeerId peer, WireSource source) throws IOException {
        boolean known = !manager.book().security(peer).isEmpty();
        var connected = new AtomicBoolean();
        try {
            return upgrade(peer, true, () -> {
                RawWire wire = source.open();
                connected.set(true);
                return wire;
            });
        } catch (IOException e) {
            if (connected.get() && known && manager.book().security(peer).isEmpty()) {
                return upgrade(peer, true, source);
            }
            throw e;
        }
    }

    private SwarmConnection upgrade(PeerId peer, boolean client, WireSource source) throws IOException {
        var transients = manager.scopes().handshake();
        RawWire wire = null;
        boolean done = false;
        try {
            wire = source.open();
            SwarmConnection connection = manager.establish(wire, client, Optional.of(peer));
            done = true;
            return connection;
        } finally {
            transients.release(Resource.CONNECTIONS, 1);
            if (!done && wire != null) {
                wire.close();
            }
        }
    }
}
