package network.mycelium.libp2p.provider.swarm;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerDiscovery;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.provider.connections.ConnectionManager;

/// Stores discovered peers and dials them: tagged peers always, others while the node is below the low watermark. At
/// most [#MAX_DIALS] dials run at once; a skipped peer will be discovered again. Thread-safe.
final class Discovery implements PeerDiscovery {
    private static final Logger LOG = System.getLogger(Discovery.class.getName());
    static final int MAX_DIALS = 8;

    private final PeerId self;
    private final ConnectionManager manager;
    private final Dials dials;
    private final Semaphore places = new Semaphore(MAX_DIALS);

    Discovery(PeerId self, ConnectionManager manager, Dials dials) {
        this.self = self;
        this.manager = manager;
        this.dials = dials;
    }

    @Override
    public void found(PeerId peer, List<Multiaddr> addresses, Duration ttl) {
        if (peer.equals(self) || addresses.isEmpty()) {
            return;
        }
        manager.book().found(peer, addresses, ttl);
        if (isWanted(peer) && places.tryAcquire()) {
            Thread.ofVirtual().name("libp2p-discovery").start(() -> {
                try {
                    dials.connect(peer, addresses);
                    LOG.log(Level.INFO, "found {0}", peer);
                } catch (IOException e) {
                    LOG.log(Level.DEBUG, "{0} was discovered but is unreachable: {1}", peer, e.getMessage());
                } finally {
                    places.release();
                }
            });
        }
    }

    private boolean isWanted(PeerId peer) {
        return manager.best(peer).isEmpty()
                && (manager.all().size() < manager.settings().lowWater()
                        || manager.book().value(peer) > 0);
    }
}
