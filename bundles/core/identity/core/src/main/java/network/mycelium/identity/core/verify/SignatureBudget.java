package network.mycelium.identity.core.verify;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import network.mycelium.identity.core.state.Limits;
import network.mycelium.support.rate.TokenBucket;

/// How many signatures are checked: buckets of tokens that fill with the time that is handed in. A second's worth fits
/// into each. One thread at a time.
final class SignatureBudget {
    /// Peers that are remembered; the one that was silent the longest is forgotten first.
    static final int MAX_PEERS = 4_096;

    private static final class Peer {
        final TokenBucket checks;
        int bad;

        Peer(long now) {
            this.checks = bucket(Limits.CHECKS_OF_PEER, now);
        }
    }

    private final TokenBucket strangers = bucket(Limits.CHECKS_OF_STRANGERS, 0);
    private final Map<String, Peer> peers = new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Peer> eldest) {
            return size() > MAX_PEERS;
        }
    };

    private static TokenBucket bucket(int perSecond, long now) {
        return new TokenBucket(perSecond, perSecond, TimeUnit.MILLISECONDS, now);
    }

    private Peer of(Sender sender, long now) {
        return peers.computeIfAbsent(sender.peer(), p -> new Peer(now));
    }

    /// Takes what the checks cost, or nothing.
    ///
    /// @return how many milliseconds to wait before another try, 0 if it is paid
    long pay(Sender sender, int checks, long now) {
        TokenBucket mine = of(sender, now).checks;
        long wait = Math.max(mine.delay(checks, now), sender.member() ? 0 : strangers.delay(checks, now));
        if (wait == 0) {
            mine.take(checks, now);
            strangers.take(sender.member() ? 0 : checks, now);
        }
        return wait;
    }

    void bad(Sender sender, long now) {
        of(sender, now).bad++;
    }

    boolean isSpent(Sender sender, long now) {
        return of(sender, now).bad >= Limits.BAD_SIGNATURES;
    }
}
