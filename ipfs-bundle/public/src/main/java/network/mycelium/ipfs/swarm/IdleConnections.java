package network.mycelium.ipfs.swarm;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;

/// Closes the connections that carried nothing for longest. A lookup dials dozens of peers, and home routers suffer
/// from many open connections. Thread-safe.
final class IdleConnections {
    /// The idle connections that stay open.
    static final int KEPT = 24;

    private static final Duration IDLE = Duration.ofSeconds(15);

    private record Activity(long bytes, long since) {}

    private final Host host;
    private final int limit;
    private final LongSupplier nanos;
    private final Map<PeerId, Integer> inUse = new ConcurrentHashMap<>();

    /// Guarded by this.
    private final Map<Connection, Activity> activity = new HashMap<>();

    IdleConnections(Host host, int limit, LongSupplier nanos) {
        this.host = host;
        this.limit = limit;
        this.nanos = nanos;
    }

    /// Protects a peer's connection until [#release], and frees a place for it if necessary.
    void acquire(PeerId peer) {
        inUse.merge(peer, 1, Integer::sum);
        if (host.connection(peer).isEmpty()) {
            long dials = inUse.keySet().stream()
                    .filter(one -> host.connection(one).isEmpty())
                    .count();
            // An eighth stays free for Bitswap's dials and for new inbound connections.
            int surplus = host.connections().size() + (int) dials - (limit - limit / 8);
            if (surplus > 0) {
                idle(Duration.ZERO).stream().limit(surplus).forEach(Connection::close);
            }
        }
    }

    void release(PeerId peer) {
        inUse.computeIfPresent(peer, (_, count) -> count == 1 ? null : count - 1);
    }

    boolean isInUse(PeerId peer) {
        return inUse.containsKey(peer);
    }

    /// Call it periodically.
    void trim() {
        List<Connection> idle = idle(IDLE);
        idle.stream().limit(Math.max(0, idle.size() - KEPT)).forEach(Connection::close);
    }

    /// The longest idle first.
    private synchronized List<Connection> idle(Duration least) {
        long now = nanos.getAsLong();
        Set<Connection> open = new HashSet<>(host.connections());
        activity.keySet().retainAll(open);
        for (Connection connection : open) {
            long bytes = connection.bytesIn() + connection.bytesOut();
            activity.merge(connection, new Activity(bytes, now), (old, next) -> old.bytes == bytes ? old : next);
        }
        return open.stream()
                .filter(one -> !isInUse(one.peer()) && now - activity.get(one).since >= least.toNanos())
                .sorted(Comparator.comparingLong((Connection one) -> activity.get(one).since - now)
                        .thenComparing(one -> !one.streams().isEmpty())
                        .thenComparing(Connection::opened))
                .toList();
    }
}
