package network.mycelium.simulation;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;

/// Processes of this machine that a measurement starts and kills, each known by its port.
public final class Servers {
    private static final Logger LOG = System.getLogger(Servers.class.getName());
    private static final int MILLIS = 20;
    /// Never given: who waits for it pauses.
    private static final Semaphore PAUSE = new Semaphore(0);

    private Servers() {}

    /// Has a host connected with all of them but itself for as long as this process runs, and again when one comes
    /// back.
    ///
    /// @param ports of the peers, in the same order
    public static void connect(Host host, List<PeerId> peers, List<Integer> ports) {
        for (int i = 0; i < ports.size(); i++) {
            PeerId peer = peers.get(i);
            Multiaddr address = Multiaddr.parse("/ip4/127.0.0.1/tcp/" + ports.get(i));
            if (!peer.equals(host.id())) {
                Thread.ofVirtual().start(() -> connect(host, peer, address));
            }
        }
    }

    private static void connect(Host host, PeerId peer, Multiaddr address) {
        while (true) {
            try {
                PAUSE.tryAcquire(MILLIS, TimeUnit.MILLISECONDS);
                if (host.connection(peer).isEmpty()) {
                    host.connect(peer, List.of(address));
                }
            } catch (IOException e) {
                LOG.log(Level.INFO, "not connected yet: {0}", e.getMessage());
            } catch (InterruptedException e) {
                return;
            }
        }
    }
}
