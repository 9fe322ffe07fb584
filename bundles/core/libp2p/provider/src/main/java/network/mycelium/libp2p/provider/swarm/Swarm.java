package network.mycelium.libp2p.provider.swarm;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.libp2p.ByteStream;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.ConnectionListener;
import network.mycelium.libp2p.DialMode;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Libp2pException;
import network.mycelium.libp2p.Libp2pException.Kind;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerDiscovery;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.PeerInfo;
import network.mycelium.libp2p.ProtocolHandler;
import network.mycelium.libp2p.Transport;
import network.mycelium.libp2p.core.keys.NodeKey;
import network.mycelium.libp2p.provider.addresses.NodeAddresses;
import network.mycelium.libp2p.provider.connections.Admissions;
import network.mycelium.libp2p.provider.connections.ConnectionManager;
import network.mycelium.libp2p.provider.connections.Gates;
import network.mycelium.libp2p.provider.connections.ProtocolTable;
import network.mycelium.libp2p.provider.connections.Settings;
import network.mycelium.libp2p.provider.connections.SwarmConnection;
import network.mycelium.libp2p.provider.peers.PeerBook;
import network.mycelium.libp2p.provider.protocols.Identify;
import network.mycelium.libp2p.provider.protocols.IdentifyMessage;
import network.mycelium.libp2p.provider.protocols.Ping;
import network.mycelium.libp2p.provider.yamux.Uplink;
import network.mycelium.node.metrics.Metric;

/// A node as its api shows it: listens, dials, and offers what every node offers. What there is of connections is the
/// [ConnectionManager]'s, what is known of peers the [PeerBook]'s.
public final class Swarm implements Host, AutoCloseable {
    private final NodeKey key;
    private final PeerBook book;
    private final Identify identify;
    private final ConnectionManager manager;
    private final Transports transports = new Transports();
    private final Acceptor acceptor;
    private final Listeners listeners;
    private final NodeAddresses addresses;
    private final Routers routers = new Routers();
    private final Dials dials;
    private final Discovery discovery;

    public Swarm(NodeKey key, Settings settings, PeerBook book) {
        this(key, settings, book, new Uplink());
    }

    /// @param uplink shared with the node's other hosts
    public Swarm(NodeKey key, Settings settings, PeerBook book, Uplink uplink) {
        this.key = key;
        this.book = book;
        this.identify = new Identify(this, key, settings.agent(), this::identified);
        this.manager = new ConnectionManager(key, settings, book, uplink, identify);
        this.acceptor = new Acceptor(manager);
        this.listeners = new Listeners(acceptor);
        this.addresses = new NodeAddresses(listeners::addresses);
        this.dials = new Dials(key.peerId(), manager, routers, new Connector(manager, transports, listeners));
        this.discovery = new Discovery(key.peerId(), manager, dials);
    }

    /// Offers what every node offers, and begins to look after connections.
    public Swarm start() {
        handle(Identify.PROTOCOL, identify::answer);
        handle(Identify.PUSH, identify::learn);
        handle(Ping.PROTOCOL, Ping::answer);
        addresses.listen(all -> identify.changed());
        listen(addresses);
        addresses.start();
        identify.start();
        manager.start();
        return this;
    }

    ConnectionManager manager() {
        return manager;
    }

    public PeerBook book() {
        return book;
    }

    public NodeAddresses addressManager() {
        return addresses;
    }

    public Routers routers() {
        return routers;
    }

    public PeerDiscovery discovery() {
        return discovery;
    }

    public Admissions admissions() {
        return manager.admissions();
    }

    public Gates gates() {
        return manager.gates();
    }

    @Override
    public PeerId id() {
        return key.peerId();
    }

    /// Listens at exactly these addresses from now on; those that are listened on already stay as they are.
    ///
    /// @throws IOException naming those that cannot be had; the others are listened on
    public void listenOn(List<Multiaddr> wanted) throws IOException {
        listenOn(wanted, Map.of());
    }

    /// @param before the ports to try first for addresses with port 0
    public void listenOn(List<Multiaddr> wanted, Map<Multiaddr, Integer> before) throws IOException {
        try {
            listeners.listenOn(wanted, before);
        } finally {
            addresses.changed();
        }
    }

    /// The port of each address that is listened on, by what was asked for.
    public Map<Multiaddr, Integer> ports() {
        return listeners.ports();
    }

    @Override
    public List<Multiaddr> addresses() {
        return addresses.addresses();
    }

    @Override
    public Connection connect(PeerId peer, List<Multiaddr> addresses) throws IOException {
        Optional<SwarmConnection> open = manager.best(peer);
        return open.isPresent() ? open.get() : dials.connect(peer, addresses);
    }

    /// To that address and no other: one that cannot be dialled is told, also where others of the peer are known.
    @Override
    public Connection connect(Multiaddr address) throws IOException {
        if (address.peer().isPresent() && !transports.canDial(address)) {
            throw new Libp2pException(
                    Kind.UNREACHABLE, "%s cannot be dialled: %s".formatted(address, Dialer.missingTransport(address)));
        }
        return Host.super.connect(address);
    }

    @Override
    public Connection dial(PeerId peer, Multiaddr address, DialMode mode, Duration timeout) throws IOException {
        return dials.connect(peer, address.withoutPeer(), mode, timeout);
    }

    @Override
    public void accept(Transport transport, ByteStream stream) {
        try {
            acceptor.accept(transports.wire(transport, stream));
        } catch (IOException e) {
            System.getLogger(Swarm.class.getName()).log(Level.DEBUG, "an inbound stream is refused", e);
        }
    }

    @Override
    public AutoCloseable addTransport(Transport transport) {
        return transports.add(transport);
    }

    private void identified(Connection by, IdentifyMessage told) {
        PeerId peer = by.peer();
        told.observed().ifPresent(address -> {
            ((SwarmConnection) by).observed(address);
            addresses.observed(by, address);
        });
        if (told.certified().isPresent()) {
            book.certified(told.certified().get(), told.signedRecord());
        } else {
            book.told(peer, told.addresses());
        }
        book.identified(peer, told.protocols(), told.agent());
        book.info(peer).ifPresent(manager::identified);
    }

    @Override
    public boolean disconnect(PeerId peer) {
        List<SwarmConnection> all = manager.of(peer);
        all.forEach(SwarmConnection::close);
        return !all.isEmpty();
    }

    @Override
    public List<Connection> connections() {
        return List.copyOf(manager.all());
    }

    @Override
    public Optional<Connection> connection(PeerId peer) {
        return manager.best(peer).map(c -> c);
    }

    @Override
    public Duration ping(PeerId peer, Duration limit) throws IOException {
        try (var stream = open(peer, Ping.PROTOCOL)) {
            stream.timeout(limit);
            return Ping.measure(stream);
        }
    }

    @Override
    public Set<String> protocols() {
        return manager.protocols().names();
    }

    @Override
    public Optional<PeerInfo> peer(PeerId peer) {
        return book.info(peer);
    }

    @Override
    public List<PeerInfo> peers() {
        return book.all();
    }

    @Override
    public void tag(PeerId peer, String tag, int value) {
        book.tag(peer, tag, value);
    }

    @Override
    public Map<String, Map<String, Usage>> limits() {
        return manager.limits();
    }

    @Override
    public AutoCloseable handle(String protocol, ProtocolHandler handler) {
        ProtocolTable protocols = manager.protocols();
        ProtocolTable.Offer offer = protocols.add(protocol, handler);
        if (offer == null) {
            throw new IllegalStateException("The protocol " + protocol + " is offered already");
        }
        identify.changed();
        return () -> {
            protocols.remove(protocol, offer);
            identify.changed();
            protocols.drain(offer, manager.settings().drain());
        };
    }

    /// From now on the streams of all protocols that are taken back are waited for so long at most, together.
    public void limitDrains(Duration total) {
        manager.protocols().limitDrains(total);
    }

    /// The metrics of the registered protocol handlers.
    public List<Metric> protocolMetrics() {
        return manager.protocols().metrics();
    }

    @Override
    public AutoCloseable listen(ConnectionListener listener) {
        return manager.listen(listener);
    }

    @Override
    public void close() {
        manager.refuse();
        addresses.close();
        listeners.close();
        identify.close();
        manager.close();
    }
}
