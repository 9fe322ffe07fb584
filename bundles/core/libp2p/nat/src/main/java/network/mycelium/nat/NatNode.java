package network.mycelium.nat;

import java.net.SocketException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.mycelium.identity.JoinRelay;
import network.mycelium.libp2p.AddressManager;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.ConnectionListener;
import network.mycelium.libp2p.DialMode;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.HostFactory;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.PeerInfo;
import network.mycelium.libp2p.ProtocolHandler;
import network.mycelium.libp2p.core.autonat.AutoNatClient;
import network.mycelium.libp2p.core.autonat.AutoNatMessage;
import network.mycelium.nat.autonat.AutoNatServer;
import network.mycelium.nat.autonat.Reachability;
import network.mycelium.nat.autonat.Reachability.Verdict;
import network.mycelium.nat.path.HolePuncher;
import network.mycelium.nat.path.PathMonitor;
import network.mycelium.nat.peer.Addresses;
import network.mycelium.nat.peer.Hosts;
import network.mycelium.nat.peer.Members;
import network.mycelium.nat.peer.Tasks;
import network.mycelium.nat.relay.CircuitTransport;
import network.mycelium.nat.relay.JoinForwarder;
import network.mycelium.nat.relay.RelayServer;
import network.mycelium.nat.relay.Reservations;
import network.mycelium.support.loop.ControlLoop;

/// NAT traversal on one host. Its loop decides whether the node is a relay and whether it needs one. Thread-safe.
final class NatNode implements ConnectionListener, AutoCloseable {
    private static final Duration PERIOD = Duration.ofSeconds(2);
    private static final Duration GATHER = Duration.ofMillis(20);
    /// How long a node waits for a dial-back before it assumes a firewall.
    private static final Duration UNDECIDED = Duration.ofSeconds(5);
    /// With fewer connections than this, a member connects to every other one.
    private static final int FULL_MESH = 12;

    private final Host host;
    private final Members members;
    private final Tasks tasks = new Tasks();
    private final ControlLoop loop = ControlLoop.every("nat", PERIOD, this::reconcile);
    private final ControlLoop paths;
    private final Reachability reachability;
    private final RelayServer relay;
    private final JoinForwarder forwarder;
    private final Reservations reservations;
    private final CircuitTransport transport;
    private final HolePuncher puncher;
    private final PathMonitor monitor;
    private final List<AutoCloseable> registrations = new ArrayList<>();
    private volatile NatSettings settings;
    private volatile boolean membersChanged = true;
    private volatile boolean relaying;
    private volatile boolean needsRelay;
    private volatile long relayLastSeen = System.nanoTime();
    // Only the loop uses these.
    private final Map<String, AutoCloseable> offers = new HashMap<>();
    private final long started = System.nanoTime();
    private Set<Multiaddr> knownCircuits = Set.of();

    NatNode(
            Host host,
            AddressManager addresses,
            Envelopes envelopes,
            HostFactory hosts,
            Members members,
            NatSettings settings) {
        this.host = host;
        this.members = members;
        var client = new AutoNatClient(new SecureRandom());
        this.reachability = new Reachability(host, addresses, client, tasks, this::wake);
        this.relay = new RelayServer(host, envelopes, InstantSource.system());
        this.forwarder = new JoinForwarder(relay, envelopes, members, InstantSource.system());
        this.reservations = new Reservations(host, addresses, members, tasks, this::wake);
        this.transport = new CircuitTransport(host, reservations::isChosen);
        this.puncher = new HolePuncher(host, addresses, tasks);
        this.monitor = new PathMonitor(host, tasks, this::crossesRouter);
        this.paths = ControlLoop.adaptive("nat-paths", PERIOD, monitor::check);
        configure(settings);
        registrations.add(host.addTransport(transport));
        registrations.add(host.handle(AutoNatMessage.DIAL_BACK, client));
        registrations.add(host.handle(AutoNatMessage.DIAL_REQUEST, new AutoNatServer(hosts)));
        registrations.add(host.handle(HolePuncher.PROTOCOL, puncher));
        registrations.add(host.listen(puncher));
        registrations.add(host.listen(this));
        registrations.add(addresses.listen(_ -> wake()));
        loop.start();
        paths.start();
    }

    void configure(NatSettings next) {
        settings = next;
        relay.limit(next.limits());
        forwarder.limit(next.limits().bandwidth());
        wake();
    }

    private void wake() {
        loop.wakeAfter(GATHER);
    }

    /// Members or their addresses have changed. The next pass looks at them.
    void membersChanged() {
        membersChanged = true;
        loop.wakeAfter(PERIOD.dividedBy(4));
    }

    @Override
    public void connected(Connection connection) {
        paths.wake();
    }

    @Override
    public void disconnected(Connection connection) {
        wake();
    }

    @Override
    public void identified(PeerInfo peer) {
        reservations.identified(peer.id());
        wake();
        paths.wakeAfter(PERIOD.dividedBy(8));
    }

    private void reconcile() throws SocketException {
        if (reachability.update()) {
            monitor.moved();
            paths.wake();
        }
        NatSettings now = settings;
        boolean member = members.networkId().isPresent();
        relaying = now.relay() == NatSettings.Mode.ALWAYS
                || now.relay() == NatSettings.Mode.AUTO && member && isReachable();
        needsRelay = !now.relays().isEmpty() || member && isHidden();
        offer(RelayServer.HOP, relay, relaying, relay::clear);
        offer(JoinRelay.PROTOCOL, forwarder, relaying && member, () -> {});
        // This offer also makes the connected members load the component.
        offer(CircuitTransport.STOP, transport, needsRelay, transport::closeInbound);
        relay.prune();
        reservations.update(needsRelay, now.relays());
        if (!needsRelay || !reservations.held().isEmpty()) {
            relayLastSeen = System.nanoTime();
        }
        puncher.update();
        if (membersChanged) {
            membersChanged = false;
            dialNewCircuits();
        }
    }

    /// Dial-backs fail while a node is overloaded. A relay in use must not cut its members off then.
    private boolean isReachable() {
        return reachability.verdict() == Verdict.REACHABLE
                || reachability.hasUntestableAddress()
                || relay.reservations() > 0 && reachability.translated().isEmpty();
    }

    /// A node behind NAT keeps its relays even if a dial-back arrives, because some routers accept only the hosts that
    /// the node has dialled.
    private boolean isHidden() {
        if (reachability.hasUntestableAddress()) {
            return false;
        }
        return !reachability.translated().isEmpty()
                || switch (reachability.verdict()) {
                    case REACHABLE -> false;
                    case UNREACHABLE -> true;
                    case UNKNOWN ->
                        System.nanoTime() - started > UNDECIDED.toNanos()
                                && (needsRelay || !host.connections().isEmpty())
                                && host.connections().stream().allMatch(c -> c.outbound() || c.relayed());
                };
    }

    /// @param ending ends the protocol's streams, for which the host would otherwise wait
    private void offer(String protocol, ProtocolHandler handler, boolean wanted, Runnable ending) {
        if (wanted) {
            offers.computeIfAbsent(protocol, _ -> host.handle(protocol, handler));
        } else if (offers.containsKey(protocol)) {
            ending.run();
            Hosts.withdraw(offers.remove(protocol));
        }
    }

    /// A dial that began before a member had a relay waits for 10 seconds on its private addresses. This one does not
    /// wait for it.
    private void dialNewCircuits() {
        Map<PeerId, Multiaddr> circuits = new HashMap<>();
        if (host.connections().size() < FULL_MESH) {
            members.alive()
                    .forEach((peer, addresses) -> addresses.stream()
                            .filter(address -> host.id().compareTo(peer) < 0)
                            .filter(address -> Addresses.relay(address)
                                    .flatMap(host::connection)
                                    .isPresent())
                            .findFirst()
                            .ifPresent(address -> circuits.put(peer, address.of(peer))));
        }
        circuits.forEach((peer, address) -> {
            if (!knownCircuits.contains(address) && host.connection(peer).isEmpty()) {
                tasks.start("first-dial", peer, () -> host.dial(peer, address, DialMode.NEW_PORT, RelayServer.TIMEOUT));
            }
        });
        knownCircuits = Set.copyOf(circuits.values());
    }

    private boolean crossesRouter(Connection connection) {
        return puncher.isPunched(connection)
                || reservations.isChosen(connection.peer())
                || (needsRelay || Hosts.offers(host, connection.peer(), CircuitTransport.STOP))
                        && Addresses.isPublic(connection.remote());
    }

    Host host() {
        return host;
    }

    Members members() {
        return members;
    }

    NatSettings settings() {
        return settings;
    }

    Reachability reachability() {
        return reachability;
    }

    RelayServer relay() {
        return relay;
    }

    Reservations reservations() {
        return reservations;
    }

    JoinRelay joins() {
        return transport;
    }

    HolePuncher puncher() {
        return puncher;
    }

    boolean isRelay() {
        return relaying;
    }

    boolean needsRelay() {
        return needsRelay;
    }

    /// For how long this node has needed a relay and had none.
    Duration withoutRelay() {
        return Duration.ofNanos(System.nanoTime() - relayLastSeen);
    }

    @Override
    public void close() throws InterruptedException {
        loop.close();
        paths.close();
        loop.join();
        paths.join();
        reservations.update(false, List.of());
        reachability.close();
        relay.clear();
        transport.closeInbound();
        tasks.close();
        offers.values().forEach(Hosts::withdraw);
        registrations.reversed().forEach(Hosts::withdraw);
    }
}
