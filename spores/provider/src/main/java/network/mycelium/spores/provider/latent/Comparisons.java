package network.mycelium.spores.provider.latent;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.ConnectionListener;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.PeerInfo;

/// When this node compares its records with whom: with each that it dialled, and now and then with one of its
/// neighbours. Thread-safe.
final class Comparisons implements ConnectionListener {
    private static final long PERIOD = 30_000;
    /// After something was found to be missing, or a member came or went.
    private static final long SOON = 2_000;

    private static final Logger LOG = System.getLogger(Comparisons.class.getName());

    private final Host host;
    private final LatentExchange exchange;
    /// With whom it did since they were connected.
    private final Set<PeerId> compared = ConcurrentHashMap.newKeySet();

    private volatile long next = KeptRecords.now();
    /// 0 for never.
    private volatile long last;

    Comparisons(Host host, LatentExchange exchange) {
        this.host = host;
        this.exchange = exchange;
    }

    /// As soon as the other one says that it keeps records.
    @Override
    public void identified(PeerInfo peer) {
        boolean dialled =
                host.connection(peer.id()).filter(Connection::outbound).isPresent();
        if (dialled && exchange.isNeighbour(peer) && compared.add(peer.id())) {
            begin(peer.id());
        }
    }

    @Override
    public void disconnected(Connection connection) {
        compared.remove(connection.peer());
    }

    void soon() {
        next = Math.min(next, KeptRecords.now() + SOON);
    }

    /// Begins one if it is time.
    void look() {
        List<PeerId> neighbours = KeptRecords.now() < next ? List.of() : exchange.neighbours();
        if (!neighbours.isEmpty()) {
            next = KeptRecords.now() + PERIOD;
            begin(neighbours.get(ThreadLocalRandom.current().nextInt(neighbours.size())));
        }
    }

    private void begin(PeerId neighbour) {
        Thread.ofVirtual().name("latent records with " + neighbour).start(() -> compare(neighbour));
    }

    private void compare(PeerId neighbour) {
        try {
            if (exchange.compare(neighbour)) {
                soon();
            }
            last = KeptRecords.now();
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "cannot sync latent records with {0}: {1}", neighbour, e.getMessage());
            soon();
        }
    }

    /// How long ago the last one was; empty if there was none.
    Optional<Duration> age() {
        return last == 0 ? Optional.empty() : Optional.of(Duration.ofMillis(KeptRecords.now() - last));
    }
}
