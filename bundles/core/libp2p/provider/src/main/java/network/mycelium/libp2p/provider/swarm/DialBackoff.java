package network.mycelium.libp2p.provider.swarm;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.support.rate.Backoff;

/// The growing backoff of addresses after failed dials. It is tracked per peer, so a peer that claims another's address
/// cannot prevent dials to that other peer. Thread-safe.
final class DialBackoff {
    private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(5), Duration.ofMinutes(5));
    /// Beyond, the one that failed first is forgotten.
    static final int MAX_REMEMBERED = 4096;

    private record Target(PeerId peer, Multiaddr address) {}

    private record BackOff(Duration delay, long until) {}

    /// The one that failed last is the last. Guarded by this.
    private final Map<Target, BackOff> all = new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Target, BackOff> eldest) {
            return size() > MAX_REMEMBERED;
        }
    };

    synchronized void failed(PeerId peer, Multiaddr address) {
        var target = new Target(peer, address);
        BackOff old = all.remove(target);
        Duration delay = BACKOFF.next(old == null ? Duration.ZERO : old.delay());
        all.put(target, new BackOff(delay, System.nanoTime() + delay.toNanos()));
    }

    synchronized void reached(PeerId peer, Multiaddr address) {
        all.remove(new Target(peer, address));
    }

    synchronized boolean waits(PeerId peer, Multiaddr address) {
        BackOff backOff = all.get(new Target(peer, address));
        return backOff != null && backOff.until() - System.nanoTime() > 0;
    }

    synchronized int size() {
        return all.size();
    }
}
