package network.mycelium.nat.path;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.DialMode;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Stream;
import network.mycelium.libp2p.TrafficClass;
import network.mycelium.nat.peer.Addresses;
import network.mycelium.nat.peer.Hosts;
import network.mycelium.nat.peer.Tasks;
import network.mycelium.nat.relay.CircuitTransport;
import network.mycelium.nat.relay.RelayServer;
import network.mycelium.support.loop.ControlLoop;

/// Pings the connections that pass a router or a relay while they are silent. That keeps the routers' mappings, and
/// finds a path that broke without a reset.
///
/// A stalled connection is closed early only if a newer one to the peer works. Silence is counted in passes, so a
/// pause of this node makes no peer look dead. One thread at a time calls [#check].
public final class PathMonitor {
    private static final Logger LOG = System.getLogger(PathMonitor.class.getName());
    private static final String PING = "/ipfs/ping/1.0.0";
    private static final int PING_SIZE = 32;
    // All times are milliseconds.
    private static final int FAST_TICK = 250;
    private static final int SLOW_TICK = 1000;
    /// The silence before a ping, on a connection that carries circuits or was just replaced.
    private static final int FAST_IDLE = 500;

    private static final int SLOW_IDLE = 3000;
    /// How long a ping is unanswered, beyond two round trips, before another path is used.
    private static final int STALLED = 1000;
    /// The same for the side with the higher peer id, so that both do not dial at once.
    private static final int STALLED_LATER = 1750;
    /// The same for a direct connection. A new one costs a busy peer a handshake.
    private static final int STALLED_DIRECT = 2000;
    /// How long a ping is unanswered before the only path is closed.
    private static final int DEAD = 15_000;

    private static final Duration DIAL = Duration.ofSeconds(3);
    /// Sending this much requires window updates from the peer, even if a ping waits behind the data.
    private static final long PROGRESS = 256 << 10;

    private static final Duration NEW = Duration.ofSeconds(5);
    /// Lets the peer see a direct connection too.
    private static final Duration SETTLED = Duration.ofSeconds(2);
    /// Their streams last as long as the connection, and their users open them again.
    private static final List<String> MOVABLE = List.of("/mycelium/swim/", "/mycelium/raft/", "/meshsub/");

    private static final class Watch {
        private long bytesIn;
        private long bytesOut;
        private int silent;
        /// Since the ping; negative without one.
        private int unanswered = -1;
        /// The same, since the last progress in sending.
        private int stuck;
        /// The part of a ping's time that the path explains.
        private int expected;

        private int overdue() {
            return unanswered - expected;
        }
    }

    private final Host host;
    private final Tasks tasks;
    private final Predicate<Connection> crossesRouter;
    private final Map<Connection, Watch> watches = new HashMap<>();
    private long last = System.nanoTime();
    private int tick = SLOW_TICK;
    private volatile Instant moved = Instant.EPOCH;

    /// @param crossesRouter whether a direct connection depends on a router's mapping
    public PathMonitor(Host host, Tasks tasks, Predicate<Connection> crossesRouter) {
        this.host = host;
        this.tasks = tasks;
        this.crossesRouter = crossesRouter;
    }

    /// This node's public address has changed, so its older connections are probably dead.
    public void moved() {
        moved = Instant.now();
    }

    /// @return how long to wait for the next call
    public Duration check() {
        long now = System.nanoTime();
        int elapsed = (int) Math.min(tick, Duration.ofNanos(now - last).toMillis());
        last = now;
        List<Connection> open =
                host.connections().stream().filter(Connection::isOpen).toList();
        Map<PeerId, List<Connection>> byPeer = open.stream().collect(Collectors.groupingBy(Connection::peer));
        watches.keySet().retainAll(Set.copyOf(open));
        boolean fast = false;
        for (Connection connection : open) {
            boolean carrier = carriesCircuits(connection);
            boolean watched = watches.containsKey(connection)
                    || (carrier || connection.relayed() || crossesRouter.test(connection))
                            && Hosts.offers(host, connection.peer(), PING);
            if (watched) {
                boolean urgent = carrier || isReplaced(connection, byPeer.get(connection.peer()));
                Watch watch = observe(connection, elapsed, urgent ? FAST_IDLE : SLOW_IDLE);
                fast |= urgent || watch.unanswered >= 0;
            }
        }
        for (Connection connection : watches.keySet()) {
            decide(connection, byPeer);
        }
        tick = fast ? FAST_TICK : SLOW_TICK;
        return watches.isEmpty() ? ControlLoop.UNTIL_WOKEN : Duration.ofMillis(tick);
    }

    private static boolean carriesCircuits(Connection connection) {
        return connection.streams().stream()
                .map(Stream::protocol)
                .anyMatch(protocol -> protocol.equals(RelayServer.HOP) || protocol.equals(CircuitTransport.STOP));
    }

    private boolean isReplaced(Connection connection, List<Connection> ofPeer) {
        Instant recently = Instant.now().minus(NEW);
        return moved.isAfter(recently)
                || ofPeer.stream()
                        .anyMatch(other -> other.opened().isAfter(connection.opened())
                                && other.opened().isAfter(recently));
    }

    private Watch observe(Connection connection, int elapsed, int idle) {
        Watch watch = watches.computeIfAbsent(connection, _ -> new Watch());
        long in = connection.bytesIn();
        long out = connection.bytesOut();
        boolean heard = in != watch.bytesIn;
        watch.bytesIn = in;
        watch.silent = heard ? 0 : watch.silent + elapsed;
        if (heard) {
            watch.unanswered = -1;
            long roundTrip = connection.roundTrip().map(Duration::toMillis).orElse(0L);
            watch.expected = Math.clamp(2 * roundTrip, 0, DEAD / 3);
        } else if (watch.unanswered >= 0) {
            watch.unanswered += elapsed;
            watch.stuck += elapsed;
        } else if (watch.silent >= idle) {
            watch.unanswered = 0;
        }
        if (heard || out - watch.bytesOut >= PROGRESS) {
            watch.bytesOut = out;
            watch.stuck = 0;
        }
        if (watch.unanswered >= 0) {
            tasks.start("ping", connection, () -> ping(connection));
        }
        return watch;
    }

    /// The response counts by the connection's bytes.
    private static void ping(Connection connection) throws IOException {
        try (Stream stream = connection.open(PING).trafficClass(TrafficClass.CONTROL)) {
            stream.timeout(Duration.ofMillis(DEAD));
            stream.write(new byte[PING_SIZE], 0, PING_SIZE);
            stream.input().readNBytes(PING_SIZE);
        }
    }

    private void decide(Connection connection, Map<PeerId, List<Connection>> byPeer) {
        int stall = stall(connection, byPeer);
        Optional<Connection> better = byPeer.get(connection.peer()).stream()
                .filter(other ->
                        other.opened().isAfter(connection.opened()) || connection.relayed() && !other.relayed())
                .filter(other -> stall(other, byPeer) < FAST_IDLE)
                .min((one, other) -> Boolean.compare(one.relayed(), other.relayed()));
        if (watches.get(connection).stuck >= DEAD) {
            end(connection, connection::reset, "it does not respond");
        } else if (better.isPresent() && stall >= STALLED) {
            end(connection, connection::reset, "it has stalled, and another one works");
        } else if (better.isPresent() && isSuperseded(connection, better.get())) {
            end(connection, connection::close, "a direct one replaces it");
        } else if (better.isEmpty() && needsOtherPath(connection, byPeer)) {
            dialOtherPaths(connection);
        }
    }

    private boolean needsOtherPath(Connection connection, Map<PeerId, List<Connection>> byPeer) {
        if (!connection.relayed()) {
            return stall(connection, byPeer) >= STALLED_DIRECT;
        }
        return relayStall(connection, byPeer) >= (host.id().compareTo(connection.peer()) < 0 ? STALLED : STALLED_LATER);
    }

    private int stall(Connection connection, Map<PeerId, List<Connection>> byPeer) {
        Watch watch = watches.get(connection);
        return Math.max(watch == null ? 0 : Math.min(watch.overdue(), watch.stuck), relayStall(connection, byPeer));
    }

    /// How long the relay of a connection has not answered; 0 for a direct connection.
    private int relayStall(Connection connection, Map<PeerId, List<Connection>> byPeer) {
        return Addresses.relay(connection.remote()).map(byPeer::get).orElse(List.of()).stream()
                .filter(toRelay -> !toRelay.relayed())
                .map(watches::get)
                .mapToInt(watch -> watch == null ? 0 : watch.overdue())
                .min()
                .orElse(0);
    }

    /// Any other stream finishes where it is.
    private static boolean isSuperseded(Connection connection, Connection better) {
        return connection.relayed()
                && !better.relayed()
                && better.opened().isBefore(Instant.now().minus(SETTLED))
                && connection.streams().stream()
                        .allMatch(stream -> MOVABLE.stream().anyMatch(stream.protocol()::startsWith));
    }

    /// Dials the peer's other relays, and the same address again. A peer that was only busy answers the ping before it
    /// completes a handshake, so the stalled connection stays.
    private void dialOtherPaths(Connection stalled) {
        PeerId peer = stalled.peer();
        Map<PeerId, Multiaddr> paths = new HashMap<>();
        for (Multiaddr address : Hosts.addresses(host, peer)) {
            Addresses.relay(address).ifPresent(relay -> paths.putIfAbsent(relay, address));
        }
        paths.remove(host.id());
        Addresses.relay(stalled.remote()).ifPresent(paths::remove);
        if (!stalled.relayed()) {
            // The peer may have dialled this node, and be reachable itself.
            Addresses.widest(Hosts.addresses(host, peer)).stream()
                    .filter(Addresses::isPublic)
                    .findFirst()
                    .ifPresent(address -> paths.put(peer, address));
            if (stalled.outbound()) {
                paths.put(peer, stalled.remote());
            }
        }
        paths.forEach((through, address) -> tasks.start("failover", List.of(peer, through), () -> {
            try {
                host.dial(peer, address, DialMode.NEW_PORT, address.isRelayed() ? RelayServer.TIMEOUT : DIAL);
            } finally {
                // Spaces the attempts, and lets the next pass see the new connection.
                Thread.sleep(STALLED);
            }
        }));
    }

    private void end(Connection connection, Runnable closing, String reason) {
        tasks.start("close", connection, () -> {
            LOG.log(
                    Level.DEBUG,
                    "the connection to {0} at {1} is closed: {2}",
                    connection.peer(),
                    connection.remote(),
                    reason);
            closing.run();
        });
    }
}
