package network.mycelium.nat.path;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import network.mycelium.libp2p.AddressManager;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.ConnectionListener;
import network.mycelium.libp2p.DialMode;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.ProtocolHandler;
import network.mycelium.nat.peer.Addresses;
import network.mycelium.nat.peer.Hosts;
import network.mycelium.nat.peer.Tasks;
import network.mycelium.support.rate.Backoff;
import network.mycelium.support.rate.TokenBuckets;

/// Replaces relayed connections with direct ones. Thread-safe.
///
/// The side that accepted the relayed connection first dials the peer's announced addresses. Then both sides dial each
/// other at the same moment from their listening ports, so that each router takes the other's packets for responses.
public final class HolePuncher implements ProtocolHandler, ConnectionListener {
    public static final String PROTOCOL = "/libp2p/dcutr";

    private static final Logger LOG = System.getLogger(HolePuncher.class.getName());
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    /// Covers two retransmissions of a SYN.
    private static final Duration PUNCH = Duration.ofMillis(3500);

    private static final Duration REVERSE_DIAL = Duration.ofSeconds(2);
    private static final Backoff RETRY = new Backoff(Duration.ofSeconds(30), Duration.ofMinutes(30));
    private static final int ATTEMPTS = 3;
    private static final int MAX_ADDRESSES = 4;
    private static final int MAX_LAN_ADDRESSES = 8;
    private static final String UPGRADE = "upgrade";
    private static final String FAILED = "hole punching failed, as it does if a router uses symmetric NAT";

    /// The hole punching for one relayed connection.
    private static final class Upgrade {
        /// The dials of a hole punch that are running.
        private final AtomicInteger punching = new AtomicInteger();

        private volatile String state = "hole punching has not started";
        /// The addresses of both sides at the last try. With others, the next try starts at once.
        private Object basis;

        private long due;
        private int tries;
    }

    private final Host host;
    private final AddressManager addresses;
    private final Tasks tasks;
    private final Map<Connection, Upgrade> upgrades = new ConcurrentHashMap<>();
    private final Set<Connection> punched = ConcurrentHashMap.newKeySet();
    private final LongAdder successes = new LongAdder();
    private final LongAdder failures = new LongAdder();
    /// Each request makes this node dial. Guarded by itself.
    private final TokenBuckets<PeerId> requests = new TokenBuckets<>(0.2, 4 * ATTEMPTS, TimeUnit.NANOSECONDS, 1024);

    public HolePuncher(Host host, AddressManager addresses, Tasks tasks) {
        this.host = host;
        this.addresses = addresses;
        this.tasks = tasks;
    }

    /// Starts the upgrades that are due. One thread at a time; it does not block.
    public void update() {
        upgrades.keySet().removeIf(connection -> !connection.isOpen());
        punched.removeIf(connection -> !connection.isOpen());
        for (Connection connection : host.connections()) {
            // Of two relayed connections both sides prefer the same one, so only one side takes the lead.
            if (connection.relayed()
                    && !connection.outbound()
                    && host.connection(connection.peer()).equals(Optional.of(connection))
                    && !tasks.isRunning(UPGRADE, connection.peer())) {
                startIfDue(connection);
            }
        }
    }

    private void startIfDue(Connection connection) {
        PeerId peer = connection.peer();
        if (host.peer(peer)
                .filter(info -> !info.seen().isBefore(connection.opened()))
                .isEmpty()) {
            return;
        }
        List<Multiaddr> announced = dialable(Hosts.addresses(host, peer));
        boolean supported = Hosts.offers(host, peer, PROTOCOL);
        Object basis = List.of(Set.copyOf(announced), Set.copyOf(ownAddresses()), supported);
        Upgrade upgrade = upgrade(connection);
        if (!basis.equals(upgrade.basis) || System.nanoTime() - upgrade.due >= 0) {
            upgrade.basis = basis;
            upgrade.due = System.nanoTime() + RETRY.delay(upgrade.tries++).toNanos();
            tasks.start(UPGRADE, peer, () -> lead(connection, announced, supported));
        }
    }

    private Upgrade upgrade(Connection relayed) {
        return upgrades.computeIfAbsent(relayed, _ -> new Upgrade());
    }

    private void lead(Connection relayed, List<Multiaddr> announced, boolean supported) throws InterruptedException {
        PeerId peer = relayed.peer();
        Upgrade upgrade = upgrade(relayed);
        // Private addresses of another site do not answer, so the hole punch does not wait for them.
        List<Multiaddr> lan = announced.stream()
                .filter(address -> !Addresses.isPublic(address))
                .limit(MAX_LAN_ADDRESSES)
                .toList();
        tasks.start("lan-dial", peer, () -> dial(peer, lan, DialMode.NEW_PORT, REVERSE_DIAL));
        List<Multiaddr> open = announced.stream()
                .filter(Addresses::isPublic)
                .limit(MAX_ADDRESSES)
                .toList();
        if (dial(peer, open, DialMode.NEW_PORT, REVERSE_DIAL)) {
            return;
        }
        if (!supported) {
            upgrade.state = "the peer does not offer hole punching";
            return;
        }
        try {
            // The last attempt is as the client: it reaches a peer whose router accepts any dial.
            for (int attempt = 1; attempt <= ATTEMPTS && !isDirect(peer); attempt++) {
                synchronizeAndPunch(relayed, attempt < ATTEMPTS ? DialMode.PUNCH_AS_SERVER : DialMode.PUNCH_AS_CLIENT);
            }
        } catch (IOException e) {
            upgrade.state = "hole punching failed: " + e.getMessage();
        }
    }

    private void synchronizeAndPunch(Connection relayed, DialMode mode) throws IOException, InterruptedException {
        List<Multiaddr> theirs;
        long roundTrip;
        try (var stream = relayed.open(PROTOCOL)) {
            stream.timeout(TIMEOUT);
            long sent = System.nanoTime();
            new PunchMessage(PunchMessage.CONNECT, ownAddresses()).write(stream);
            theirs = targets(PunchMessage.read(stream, PunchMessage.CONNECT));
            roundTrip = System.nanoTime() - sent;
            new PunchMessage(PunchMessage.SYNC, List.of()).write(stream);
        }
        punch(relayed, theirs, mode, Duration.ofNanos(roundTrip / 2));
    }

    @Override
    public void handle(network.mycelium.libp2p.Stream stream) throws IOException {
        Connection relayed = stream.connection();
        if (!relayed.relayed() || !relayed.outbound() || !isWithinRate(stream.peer())) {
            throw new IOException("%s may not start a hole punch now".formatted(stream.peer()));
        }
        stream.timeout(TIMEOUT);
        List<Multiaddr> theirs = targets(PunchMessage.read(stream, PunchMessage.CONNECT));
        new PunchMessage(PunchMessage.CONNECT, ownAddresses()).write(stream);
        PunchMessage.read(stream, PunchMessage.SYNC);
        tasks.start("punch", stream, () -> punch(relayed, theirs, DialMode.PUNCH_AS_CLIENT, Duration.ZERO));
    }

    private boolean isWithinRate(PeerId peer) {
        synchronized (requests) {
            long now = System.nanoTime();
            return requests.of(peer, now).tryTake(now);
        }
    }

    private void punch(Connection relayed, List<Multiaddr> targets, DialMode mode, Duration delay)
            throws InterruptedException {
        Upgrade upgrade = upgrade(relayed);
        upgrade.punching.incrementAndGet();
        try {
            Thread.sleep(delay);
            if (dial(relayed.peer(), targets, mode, PUNCH)) {
                successes.increment();
            } else {
                failures.increment();
                upgrade.state = FAILED;
            }
        } finally {
            upgrade.punching.decrementAndGet();
        }
    }

    /// Dials all addresses at once. Returns when one dial has succeeded or all have failed.
    private boolean dial(PeerId peer, List<Multiaddr> targets, DialMode mode, Duration timeout)
            throws InterruptedException {
        var ended = new LinkedBlockingQueue<Multiaddr>();
        for (Multiaddr target : targets) {
            tasks.start("dial", new Object(), () -> {
                try {
                    host.dial(peer, target, mode, timeout);
                    LOG.log(Level.DEBUG, "connected directly to {0} at {1}", peer, target);
                } finally {
                    ended.add(target);
                }
            });
        }
        for (int i = 0; i < targets.size() && !isDirect(peer); i++) {
            ended.take();
        }
        return isDirect(peer);
    }

    private boolean isDirect(PeerId peer) {
        return host.connection(peer).filter(best -> !best.relayed()).isPresent();
    }

    private List<Multiaddr> ownAddresses() {
        List<Multiaddr> all = Stream.concat(addresses.candidates().stream(), addresses.addresses().stream())
                .toList();
        return Addresses.widest(dialable(all)).stream().limit(MAX_ADDRESSES).toList();
    }

    private static List<Multiaddr> targets(PunchMessage message) throws IOException {
        List<Multiaddr> targets = Addresses.widest(dialable(message.addresses()));
        if (targets.isEmpty()) {
            throw new IOException("the peer has no TCP address");
        }
        return targets.stream().limit(MAX_ADDRESSES).toList();
    }

    private static List<Multiaddr> dialable(List<Multiaddr> addresses) {
        return addresses.stream().filter(Multiaddr::isTcp).toList();
    }

    @Override
    public void connected(Connection connection) {
        boolean punching = upgrades.entrySet().stream()
                .anyMatch(e -> e.getKey().peer().equals(connection.peer())
                        && e.getValue().punching.get() > 0);
        // A dial over the LAN may succeed during a hole punch to public addresses.
        if (punching && !connection.relayed() && (Addresses.isPublic(connection.remote()) || hasNoPublicAddress())) {
            punched.add(connection);
        }
    }

    private boolean hasNoPublicAddress() {
        return ownAddresses().stream().noneMatch(Addresses::isPublic);
    }

    /// Whether a direct connection came about by a hole punch.
    public boolean isPunched(Connection connection) {
        return punched.contains(connection);
    }

    /// Why a relayed connection is still in use.
    public String state(Connection relayed) {
        Upgrade upgrade = upgrade(relayed);
        return upgrade.punching.get() > 0 && !upgrade.state.equals(FAILED) ? "hole punching is running" : upgrade.state;
    }

    public long successes() {
        return successes.sum();
    }

    public long failures() {
        return failures.sum();
    }
}
