package network.mycelium.mycorrhiza.core.card;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import network.mycelium.libp2p.PeerId;
import network.mycelium.support.rate.Backoff;

/// When each peer may be tried again. Times are milliseconds.
final class RetrySchedule {
    private record Pause(Duration length, long until) {}

    private final Backoff backoff;
    private final Map<PeerId, Pause> pauses = new HashMap<>();

    RetrySchedule(Backoff backoff) {
        this.backoff = backoff;
    }

    void pause(PeerId peer, long now) {
        Duration length = backoff.next(pauses.containsKey(peer) ? pauses.get(peer).length : Duration.ZERO);
        pauses.put(peer, new Pause(length, now + length.toMillis()));
    }

    void reset(PeerId peer) {
        pauses.remove(peer);
    }

    void retain(Set<PeerId> peers) {
        pauses.keySet().retainAll(peers);
    }

    boolean allows(PeerId peer, long now) {
        return !pauses.containsKey(peer) || pauses.get(peer).until <= now;
    }

    /// When the next pause ends, or [Long#MAX_VALUE].
    long next(long now) {
        return pauses.values().stream()
                .mapToLong(Pause::until)
                .filter(until -> until > now)
                .min()
                .orElse(Long.MAX_VALUE);
    }
}
