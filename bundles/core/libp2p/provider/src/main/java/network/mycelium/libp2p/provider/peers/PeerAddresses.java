package network.mycelium.libp2p.provider.peers;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.provider.peers.KnownAddress.Source;

/// Where one peer may be, each address with who said so and until when that holds. At most [#MAX] of them: who knows
/// better displaces who knows worse. One thread at a time.
final class PeerAddresses {
    static final int MAX = 32;
    /// An address that the peer does not tell itself, such as that of a router before it.
    static final Duration REACHED_TTL = Duration.ofDays(30);

    private static final int OVERHEAD = 128;

    private static final Comparator<KnownAddress> BEST_FIRST =
            Comparator.comparing(KnownAddress::source).thenComparing(KnownAddress::until, Comparator.reverseOrder());

    /// Those of one source as they were told, best first.
    private final Map<Multiaddr, KnownAddress> all = new LinkedHashMap<>(4);

    /// In place of all that the peer told before.
    void told(List<Multiaddr> addresses) {
        all.values().removeIf(one -> one.source() == Source.PEER);
        addresses.forEach(address -> add(address, Source.PEER, Instant.MAX));
    }

    void reached(Multiaddr address, Instant now) {
        add(address, Source.REACHED, now.plus(REACHED_TTL));
    }

    void found(List<Multiaddr> addresses, Instant now, Duration ttl) {
        all.values().removeIf(one -> one.until().isBefore(now));
        addresses.forEach(address -> add(address, Source.OTHERS, now.plus(ttl)));
    }

    private void add(Multiaddr address, Source source, Instant until) {
        add(new KnownAddress(address.withoutPeer(), source, until));
    }

    void add(KnownAddress one) {
        KnownAddress before = all.get(one.address());
        if (before != null && before.source().compareTo(one.source()) < 0) {
            return;
        }
        if (before == null && all.size() == MAX) {
            KnownAddress worst = all.values().stream().max(BEST_FIRST).orElseThrow();
            if (worst.source().compareTo(one.source()) <= 0) {
                return;
            }
            all.remove(worst.address());
        }
        all.put(one.address(), one);
    }

    /// Those that hold, best first.
    List<KnownAddress> known(Instant now) {
        return all.values().stream()
                .filter(one -> !one.until().isBefore(now))
                .sorted(BEST_FIRST)
                .toList();
    }

    /// About how much memory they take.
    long weigh() {
        return all.keySet().stream()
                .mapToLong(address -> OVERHEAD + address.bytes().length)
                .sum();
    }
}
