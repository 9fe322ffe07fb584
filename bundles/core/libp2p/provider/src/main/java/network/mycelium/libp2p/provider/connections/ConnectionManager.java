package network.mycelium.libp2p.provider.connections;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import network.mycelium.libp2p.ConnectionListener;
import network.mycelium.libp2p.Host.Usage;
import network.mycelium.libp2p.Libp2pException;
import network.mycelium.libp2p.Libp2pException.Kind;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.PeerInfo;
import network.mycelium.libp2p.core.keys.NodeKey;
import network.mycelium.libp2p.provider.channel.RawWire;
import network.mycelium.libp2p.provider.channel.SecureWire;
import network.mycelium.libp2p.provider.limits.InboundWires;
import network.mycelium.libp2p.provider.limits.ProtocolScopes;
import network.mycelium.libp2p.provider.limits.Scopes;
import network.mycelium.libp2p.provider.peers.PeerBook;
import network.mycelium.libp2p.provider.yamux.Uplink;

/// Upgrades inbound and outbound wires to connections and owns them. It authenticates the peer, applies gates, limits
/// and admissions, notifies listeners, and trims and closes connections. Thread-safe.
///
/// A wire becomes a connection in two steps. [#establish] encrypts it and learns who is there; the caller may still
/// [SwarmConnection#discard] it. [#begin] or [#serve] takes it into use.
public final class ConnectionManager implements AutoCloseable {
    private static final Logger LOG = System.getLogger(ConnectionManager.class.getName());

    private final Settings settings;
    private final PeerBook book;
    private final Uplink uplink;
    private final ConnectionListener last;
    private final Scopes scopes;
    private final InboundWires inbound;
    private final ProtocolScopes streams;
    private final Gates gates = new Gates();
    private final ProtocolTable protocols = new ProtocolTable();
    private final Connections connections;
    private final ConnectionReaper keeper;
    private final Upgrader upgrader;
    private final Admissions admissions = new Admissions(this);
    private final List<ConnectionListener> listeners = new CopyOnWriteArrayList<>();
    private volatile boolean closed;

    /// @param last told of each connection after all who listen
    public ConnectionManager(NodeKey key, Settings settings, PeerBook book, Uplink uplink, ConnectionListener last) {
        this.settings = settings;
        this.book = book;
        this.uplink = uplink;
        this.last = last;
        this.scopes = new Scopes(settings.system(), settings.transients(), settings.perPeer(), settings.maxInbound());
        this.inbound = new InboundWires(
                settings.transients().connections(), settings.maxOfAddress(), settings.maxOfLoopback());
        this.streams = new ProtocolScopes(settings.maxOfProtocol());
        this.connections = new Connections(key.peerId());
        this.keeper = new ConnectionReaper(settings, connections, book);
        this.upgrader = new Upgrader(settings, book, key);
    }

    public void start() {
        keeper.start();
    }

    public Settings settings() {
        return settings;
    }

    public PeerBook book() {
        return book;
    }

    Uplink uplink() {
        return uplink;
    }

    public Scopes scopes() {
        return scopes;
    }

    public InboundWires inbound() {
        return inbound;
    }

    ProtocolScopes streams() {
        return streams;
    }

    public Gates gates() {
        return gates;
    }

    public Admissions admissions() {
        return admissions;
    }

    public ProtocolTable protocols() {
        return protocols;
    }

    public ConnectionReaper keeper() {
        return keeper;
    }

    public boolean isClosed() {
        return closed;
    }

    public List<SwarmConnection> all() {
        return connections.all();
    }

    public List<SwarmConnection> of(PeerId peer) {
        return connections.of(peer);
    }

    /// The one that new streams to a peer use.
    public Optional<SwarmConnection> best(PeerId peer) {
        return connections.best(peer);
    }

    /// Makes a connection that nobody uses yet. If it fails the wire is the caller's to close.
    ///
    /// @param expected who the other side must be; empty to take anybody
    /// @throws Libp2pException INVALID if the other side is another or breaks the protocols; REFUSED; LIMIT
    public SwarmConnection establish(RawWire wire, boolean outbound, Optional<PeerId> expected) throws IOException {
        SecureWire secure = upgrader.upgrade(wire, outbound, expected);
        PeerId peer = secure.remote().peerId();
        Optional<String> refusal = gates.refusePeer(peer, wire.remote(), outbound);
        if (refusal.isPresent()) {
            throw new Libp2pException(
                    Kind.REFUSED, "A gate of this node refuses %s: %s".formatted(peer, refusal.get()));
        }
        return new SwarmConnection(this, wire, secure, outbound, scopes.connection(peer, outbound));
    }

    /// Gives back the place of a connection among those allowed.
    void release(SwarmConnection connection, RawWire wire) {
        scopes.released(connection.peer(), connection.outbound());
        inbound.end(wire);
    }

    /// Takes a connection that this node dialled into use, or gives it up.
    public void begin(SwarmConnection connection) throws IOException {
        boolean read = false;
        try {
            boolean admit = admissions.areNeeded();
            if (!admit) {
                use(connection);
            }
            Thread.startVirtualThread(() -> read(connection));
            read = true;
            if (admit) {
                admissions.admit(connection);
                use(connection);
            }
        } finally {
            if (!read) {
                connection.close();
                ended(connection);
            }
        }
    }

    /// Serves an incoming connection, at first on this thread.
    public void serve(SwarmConnection connection) {
        boolean read = false;
        try {
            if (admissions.areNeeded()) {
                Thread.startVirtualThread(() -> admit(connection));
            } else {
                use(connection);
            }
            read = true;
        } finally {
            if (!read) {
                connection.close();
                ended(connection);
            }
        }
        read(connection);
    }

    /// Lets an incoming connection be used, or closes it.
    private void admit(SwarmConnection connection) {
        try {
            admissions.admit(connection);
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "{0} is not admitted: {1}", connection.peer(), e.getMessage());
            return;
        }
        use(connection);
    }

    private void use(SwarmConnection connection) {
        connection.used();
        connections.add(connection);
        try {
            if (closed) {
                connection.close();
            }
            connection.session().heartbeat(settings.pathTimeout().toNanos());
            tell(l -> l.connected(connection));
            connection.admitted().complete(null);
            keeper.added();
        } finally {
            // It may have ended while others were told of it, who then learn that now.
            if (!connection.told()) {
                withdraw(connection);
            }
        }
    }

    private void read(SwarmConnection connection) {
        boolean continued = false;
        try {
            Optional<IOException> why = connection.session().runUntilIdle();
            if (why.isPresent()) {
                LOG.log(
                        Level.DEBUG,
                        "the connection to {0} ended: {1}",
                        connection.peer(),
                        why.get().getMessage());
            } else {
                Thread.startVirtualThread(() -> read(connection));
                continued = true;
            }
        } catch (RuntimeException | Error e) {
            LOG.log(Level.WARNING, "the reader of the connection to " + connection.peer() + " failed", e);
            connection.session().close();
        } finally {
            if (!continued) {
                ended(connection);
            }
        }
    }

    private void ended(SwarmConnection connection) {
        connection.release();
        if (connection.ended()) {
            withdraw(connection);
        }
    }

    private void withdraw(SwarmConnection connection) {
        connections.remove(connection);
        tell(l -> l.disconnected(connection));
    }

    private void tell(Consumer<ConnectionListener> event) {
        listeners.forEach(listener -> tell(listener, event));
        tell(last, event);
    }

    private static void tell(ConnectionListener listener, Consumer<ConnectionListener> event) {
        try {
            event.accept(listener);
        } catch (RuntimeException | Error e) {
            // A bundle may lack classes or stack. The others must be told nevertheless.
            LOG.log(Level.WARNING, "a listener for connections failed: " + listener, e);
        }
    }

    /// A peer told what it offers.
    public void identified(PeerInfo peer) {
        tell(l -> l.identified(peer));
    }

    /// @return closing it ends that
    public AutoCloseable listen(ConnectionListener listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    public Map<String, Map<String, Usage>> limits() {
        Map<String, Map<String, Usage>> usage = scopes.usage();
        usage.putAll(streams.usage());
        usage.put(
                "handshakes",
                Map.of(
                        "connections",
                        new Usage(inbound.handshakes(), settings.transients().connections(), inbound.evicted())));
        usage.put(
                "address",
                Map.of("connections", new Usage(inbound.mostOfOrigin(), settings.maxOfAddress(), inbound.refused())));
        return usage;
    }

    /// From now on a connection that comes about is closed at once.
    public void refuse() {
        closed = true;
    }

    /// Closes all connections, and waits for that a moment.
    @Override
    public void close() {
        refuse();
        upgrader.close();
        connections.all().forEach(connection -> Thread.startVirtualThread(connection::close));
        keeper.close();
        long until = System.nanoTime() + TimeUnit.SECONDS.toNanos(2);
        while (connections.count() > 0 && System.nanoTime() < until) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
        }
    }
}
