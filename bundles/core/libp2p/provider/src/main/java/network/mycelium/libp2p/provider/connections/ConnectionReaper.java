package network.mycelium.libp2p.provider.connections;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.libp2p.provider.limits.Origin;
import network.mycelium.libp2p.provider.peers.PeerBook;
import network.mycelium.support.loop.ControlLoop;

/// Sends keepalives, closes unused connections, and trims when there are too many. A peer cannot block it, because each
/// connection is closed on its own thread.
public final class ConnectionReaper implements AutoCloseable {
    private final Settings settings;
    private final Connections connections;
    private final PeerBook book;
    private final ControlLoop loop;

    ConnectionReaper(Settings settings, Connections connections, PeerBook book) {
        this.settings = settings;
        this.connections = connections;
        this.book = book;
        this.loop = ControlLoop.every("libp2p-keeper", settings.heartbeat(), this::reap)
                .delayed()
                .aligned();
    }

    void start() {
        loop.start();
    }

    /// There is one connection more.
    void added() {
        if (connections.count() > settings.highWater()) {
            loop.wake();
        }
    }

    private void reap() {
        for (SwarmConnection connection : connections.all()) {
            connection.session().heartbeat(settings.pathTimeout().toNanos());
        }
        connections.superseded(Instant.now().minus(settings.grace())).forEach(ConnectionReaper::close);
        connections.all().stream().filter(SwarmConnection::isFinished).forEach(ConnectionReaper::close);
        trim();
    }

    private static void close(SwarmConnection connection) {
        Thread.startVirtualThread(connection::close);
    }

    /// Above the high water mark connections go, until the low water mark.
    private void trim() {
        int count = connections.count();
        if (count > settings.highWater()) {
            Instant graceEnd = Instant.now().minus(settings.grace());
            trimmable(graceEnd).stream().limit(count - settings.lowWater()).forEach(ConnectionReaper::close);
        }
    }

    /// Those that may go, the first to go first. New and protected ones stay. Nothing counts that a peer can
    /// have for nothing, such as open streams: of the least tagged, those that came in go before those that
    /// this node dialled, and of these first those that have the most beside them from the same address; at
    /// last the newest.
    public List<SwarmConnection> trimmable(Instant graceEnd) {
        List<SwarmConnection> candidates = new ArrayList<>(connections.all());
        candidates.removeIf(c -> c.opened().isAfter(graceEnd) || book.isProtected(c.peer()));
        candidates.sort(Comparator.comparing(SwarmConnection::opened));
        Map<Origin, Integer> older = new HashMap<>();
        Map<SwarmConnection, Integer> rank = new HashMap<>();
        for (SwarmConnection connection : candidates) {
            rank.put(connection, connection.outbound() ? 0 : older.merge(connection.origin(), 1, Integer::sum));
        }
        candidates.sort(Comparator.comparingLong((SwarmConnection c) -> book.value(c.peer()))
                .thenComparing(SwarmConnection::outbound)
                .thenComparing(rank::get, Comparator.reverseOrder())
                .thenComparing(SwarmConnection::opened, Comparator.reverseOrder()));
        return candidates;
    }

    @Override
    public void close() {
        loop.close();
    }
}
