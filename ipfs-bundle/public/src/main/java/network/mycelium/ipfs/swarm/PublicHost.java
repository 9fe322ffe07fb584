package network.mycelium.ipfs.swarm;

import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import network.mycelium.ipfs.ContentSharing;
import network.mycelium.ipfs.ExportSet;
import network.mycelium.ipfs.ExternalExchange;
import network.mycelium.ipfs.dht.Contact;
import network.mycelium.ipfs.dht.Dht;
import network.mycelium.ipfs.dht.DhtServer;
import network.mycelium.ipfs.swarm.PublicSettings.Mode;
import network.mycelium.ipfs.swarm.ReachabilityProbe.Reachability;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.ConnectionListener;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.HostFactory;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.PeerInfo;
import network.mycelium.libp2p.SeparateHost;
import network.mycelium.libp2p.core.autonat.AutoNatClient;
import network.mycelium.libp2p.core.autonat.AutoNatMessage;
import network.mycelium.libp2p.core.dns.DnsaddrResolver;
import network.mycelium.libp2p.core.dns.TxtRecords;
import network.mycelium.node.metrics.Metrics;
import network.mycelium.support.loop.ControlLoop;
import network.mycelium.support.rate.Backoff;

/// The host that strangers connect to, with its DHT and its Bitswap. Thread-safe.
final class PublicHost {
    private static final Duration REFRESH = Duration.ofMinutes(10);
    private static final Duration TRIM = Duration.ofSeconds(15);
    private static final Backoff RETRY = new Backoff(Duration.ofSeconds(2), REFRESH);

    private final PublicSettings settings;
    private final SeparateHost separate;
    private final Host host;
    private final Host members;
    private final DialPolicy policy;
    private final IdleConnections connections;
    private final StreamNetwork network;
    private final Dht dht;
    private final DhtClient client;
    private final DhtHandler handler;
    private final NameCache names;
    private final ExternalExchange exchange;
    private final AutoCloseable guests;
    private final AutoNatClient autoNat = new AutoNatClient(new SecureRandom());
    private final ControlLoop joining = ControlLoop.adaptive("ipfs-public refresh", RETRY.first(), this::refresh);
    private final ControlLoop probing = ControlLoop.adaptive("ipfs-public autonat", RETRY.first(), this::probe);
    private final ControlLoop trimming;

    private volatile Runnable joined = () -> {};
    private volatile Optional<String> joinFailure = Optional.empty();
    private volatile Optional<String> listenFailure = Optional.empty();
    private volatile Reachability reachability = Reachability.UNKNOWN;
    private volatile boolean hasJoined;

    // Each of these belongs to one loop.
    private int joinRetries;
    private int probeRetries;
    private Optional<AutoCloseable> serving = Optional.empty();
    private Optional<Multiaddr> confirmed = Optional.empty();
    private Optional<AutoCloseable> confirmation = Optional.empty();

    /// It neither listens nor dials before [#start].
    ///
    /// @param published the blocks that strangers may have
    PublicHost(
            PublicSettings settings,
            SeparateHost separate,
            Host members,
            ContentSharing sharing,
            ExportSet published,
            Metrics metrics) {
        this.settings = settings;
        this.separate = separate;
        this.host = separate.host();
        this.members = members;
        this.policy = new DialPolicy(settings.isLan());
        this.connections = new IdleConnections(host, settings.connections(), System::nanoTime);
        this.trimming = ControlLoop.every("ipfs-public connections", TRIM, connections::trim);
        this.network = new StreamNetwork(host, settings.protocol(), connections);
        this.dht = new Dht(host.id(), network, policy::accepts, new RecordValidator(sharing), new Random());
        this.client = new DhtClient(host, network, dht, metrics);
        this.handler = new DhtHandler(network, new DhtServer(dht, this::addressesOf), metrics);
        this.names = new NameCache(
                (name, timeout) -> client.getName(name, timeout).map(record -> sharing.verify(name, record)),
                InstantSource.system());
        this.guests = sharing.showToGuests((_, cid) -> published.contains(cid));
        this.exchange = sharing.exchange(host, client, (_, cid) -> published.contains(cid), settings.uploadRate());
    }

    /// The limits of the host. [IdleConnections] trims it, since it knows which connections are in use.
    static HostFactory.Limits limits(PublicSettings settings) {
        return new HostFactory.Limits(
                settings.connections(), settings.connections(), 8, 8 * settings.connections(), 64, 16L << 20);
    }

    private List<Multiaddr> addressesOf(PeerId peer) {
        return peer.equals(host.id())
                ? host.addresses()
                : host.peer(peer).map(PeerInfo::addresses).orElse(List.of());
    }

    /// The registrations end with the host.
    ///
    /// @param joined called when the node has entered the DHT
    /// @param moved called when the node's addresses have changed
    void start(Runnable joined, Runnable moved) {
        this.joined = joined;
        separate.addGate(policy);
        host.handle(AutoNatMessage.DIAL_BACK, autoNat);
        host.listen(new ConnectionListener() {
            @Override
            public void identified(PeerInfo peer) {
                if (peer.protocols().contains(settings.protocol()) && !connections.isInUse(peer.id())) {
                    host.connection(peer.id()).ifPresent(PublicHost.this::discovered);
                }
            }
        });
        exchange.resolveNamesBy(names);
        if (settings.gateway()) {
            exchange.useForGateway();
        }
        if (settings.mode() == Mode.SERVER || (settings.mode() == Mode.AUTO && settings.isLan())) {
            serving = Optional.of(host.handle(settings.protocol(), handler));
        }
        settings.announce().forEach(separate.addresses()::add);
        listen();
        separate.addresses().listen(_ -> moved.run());
        joining.start();
        trimming.start();
        if (!settings.isLan()) {
            probing.delayed().start();
        }
    }

    private void discovered(Connection connection) {
        Contact peer = network.observed(connection, List.of());
        network.after(0, () -> dht.discovered(peer));
    }

    private void listen() {
        listenFailure = listenOn(settings.listen());
        if (listenFailure.isPresent()) {
            settings.fallback(members.addresses()).ifPresent(other -> listenFailure = listenOn(other));
        }
    }

    /// @return why it failed
    private Optional<String> listenOn(List<Multiaddr> addresses) {
        try {
            separate.listenOn(addresses);
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(e.getMessage());
        }
    }

    private Duration refresh() throws IOException {
        if (listenFailure.isPresent()) {
            listen();
        }
        var bootstrap = BootstrapPeers.resolve(settings.bootstrap(), new DnsaddrResolver(TxtRecords.system()));
        policy.exempt(bootstrap.peers());
        int before = client.peers();
        client.refresh(bootstrap.peers(), isServer());
        int peers = client.peers();
        joinFailure = peers > 0
                ? Optional.empty()
                : Optional.of(
                        bootstrap.failures().isEmpty()
                                ? network.lastFailure()
                                : bootstrap.failures().getFirst());
        if (peers > 0 && (before == 0 || !hasJoined)) {
            hasJoined = true;
            joined.run();
            probing.wake();
        }
        // A small table may be the result of an outage, or of a swarm that is still starting.
        joinRetries = peers < Dht.K ? joinRetries + 1 : 0;
        return peers < Dht.K ? RETRY.delay(joinRetries - 1) : REFRESH;
    }

    private Duration probe() throws Exception {
        List<Multiaddr> candidates = new ArrayList<>(confirmed.stream().toList());
        candidates.addAll(host.addresses());
        candidates.addAll(separate.addresses().candidates());
        ReachabilityProbe.Verdict verdict = new ReachabilityProbe(host, autoNat::check).run(candidates);
        if (verdict.reachability() == Reachability.UNKNOWN) {
            return RETRY.delay(probeRetries++);
        }
        probeRetries = 0;
        if (!verdict.address().equals(confirmed)) {
            Optional<AutoCloseable> old = confirmation;
            confirmed = verdict.address();
            confirmation = confirmed.map(separate.addresses()::add);
            close(old);
        }
        if (settings.mode() == Mode.AUTO && confirmed.isPresent() != serving.isPresent()) {
            close(serving);
            serving = confirmed.map(_ -> host.handle(settings.protocol(), handler));
        }
        reachability = verdict.reachability();
        return REFRESH;
    }

    private static void close(Optional<AutoCloseable> registration) throws Exception {
        if (registration.isPresent()) {
            registration.get().close();
        }
    }

    Host host() {
        return host;
    }

    DhtClient dht() {
        return client;
    }

    NameCache names() {
        return names;
    }

    ExternalExchange exchange() {
        return exchange;
    }

    boolean isServer() {
        return host.protocols().contains(settings.protocol());
    }

    /// Whether a first walk through the DHT has found servers.
    boolean hasJoined() {
        return hasJoined;
    }

    Reachability reachability() {
        return reachability;
    }

    /// The addresses that the peers of this DHT would dial.
    List<Multiaddr> addresses() {
        return host.addresses().stream().filter(policy::accepts).toList();
    }

    /// Why the node knows no DHT server; empty if it does, or is still trying for the first time.
    Optional<String> joinFailure() {
        return client.peers() > 0
                ? Optional.empty()
                : joinFailure.or(() -> Optional.of(network.lastFailure()).filter(_ -> hasJoined));
    }

    Optional<String> listenFailure() {
        return listenFailure;
    }

    void stop() throws IOException, InterruptedException {
        List<ControlLoop> loops = List.of(joining, probing, trimming);
        loops.forEach(ControlLoop::cancel);
        client.close();
        try {
            exchange.close();
        } finally {
            separate.close();
            network.close();
        }
        for (ControlLoop loop : loops) {
            loop.join();
        }
        try {
            guests.close();
        } catch (Exception e) {
            throw new IOException("The published content stays registered for guests: " + e.getMessage(), e);
        }
    }
}
