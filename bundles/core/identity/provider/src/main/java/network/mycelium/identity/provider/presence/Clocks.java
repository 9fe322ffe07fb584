package network.mycelium.identity.provider.presence;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import network.mycelium.libp2p.PeerId;

/// What the members that are linked take for the time. Thread-safe.
final class Clocks {
    private record Clock(long millis, long atNanos) {
        long now(long nanos) {
            return millis + TimeUnit.NANOSECONDS.toMillis(nanos - atNanos);
        }
    }

    private final InstantSource own;
    private final Map<PeerId, Clock> heard = new ConcurrentHashMap<>();

    Clocks(InstantSource own) {
        this.own = own;
    }

    void heard(PeerId peer, long millis) {
        heard.put(peer, new Clock(millis, System.nanoTime()));
    }

    void forget(PeerId peer) {
        heard.remove(peer);
    }

    /// In milliseconds.
    List<Long> now() {
        long nanos = System.nanoTime();
        return heard.values().stream().map(one -> one.now(nanos)).toList();
    }

    /// By how much this node's clock is ahead of their median. Between two middle clocks, this node's decides.
    Duration ahead() {
        List<Long> others = now().stream().sorted().toList();
        if (others.isEmpty()) {
            return Duration.ZERO;
        }
        long mine = own.millis();
        return Duration.ofMillis(
                mine - Math.clamp(mine, others.get((others.size() - 1) / 2), others.get(others.size() / 2)));
    }
}
