package network.mycelium.ipfs.core.bitswap;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.libp2p.multiformats.Multihash;

/// What one session wants next, and who had its blocks so far.
final class SessionWants {
    private static final long SLACK = TimeUnit.MILLISECONDS.toNanos(50);

    /// More is not fetched ahead, and asked for when it is needed.
    private static final int MAX_EXPECTED = 8_192;
    /// Bytes that came and that nobody asked for yet, from which on no more is fetched ahead.
    private static final long MAX_AHEAD = 32 << 20;
    /// Who has none of so many blocks, one after the other, is not asked for the next.
    private static final int MAX_MISSES = 3;

    private final SequencedMap<Multihash, Cid> expected = new LinkedHashMap<>();
    private final Map<Source, Integer> misses = new LinkedHashMap<>();
    private final Map<Multihash, Integer> ahead = new HashMap<>();
    private Set<PeerId> preferred = Set.of();
    private long aheadBytes;
    /// The bytes that its next blocks probably have.
    private int leaf = 1 << 20;
    private int node = 64 << 10;

    /// These are wanted before all that was expected until now.
    void expect(List<Cid> next) {
        next.reversed().forEach(cid -> expected.putFirst(cid.hash(), cid));
        while (expected.size() > MAX_EXPECTED) {
            expected.pollLastEntry();
        }
    }

    /// What to fetch ahead, unless there is enough of it.
    Optional<Cid> next() {
        return expected.isEmpty() || aheadBytes > MAX_AHEAD
                ? Optional.empty()
                : Optional.of(expected.firstEntry().getValue());
    }

    void asked(Multihash hash) {
        expected.remove(hash);
    }

    void arrived(Cid cid, int size, boolean needed) {
        expected.remove(cid.hash());
        if (cid.codec() == Multicodec.RAW.code()) {
            leaf = (leaf + size) / 2;
        } else {
            node = (node + size) / 2;
        }
        if (!needed && ahead.put(cid.hash(), size) == null) {
            aheadBytes += size;
        }
    }

    /// Somebody read it.
    void taken(Multihash hash) {
        Integer size = ahead.remove(hash);
        aheadBytes -= size == null ? 0 : size;
    }

    /// Somebody reads elsewhere.
    void forgetAhead() {
        ahead.clear();
        aheadBytes = 0;
    }

    /// The bytes that this block may have.
    int size(Cid cid) {
        return cid.codec() == Multicodec.RAW.code() ? leaf : node;
    }

    void prefer(Set<PeerId> peers) {
        preferred = Set.copyOf(peers);
    }

    boolean prefers(Source source) {
        return preferred.contains(source.peer());
    }

    /// Who is asked for its blocks: only the preferred ones while one of them is available.
    List<Source> sources(long now) {
        List<Source> awake = new ArrayList<>(misses.keySet());
        awake.removeIf(source -> source.rests(now));
        if (awake.stream().anyMatch(this::prefers)) {
            awake.removeIf(source -> !prefers(source));
        }
        return awake;
    }

    void had(Source source) {
        misses.put(source, 0);
    }

    void missed(Source source) {
        misses.computeIfPresent(source, (any, before) -> before + 1 < MAX_MISSES ? before + 1 : null);
    }

    void gone(Source source) {
        misses.remove(source);
    }

    /// Who has room and would not take much longer than the fastest, for whom it may be better to wait.
    Source withRoom(int size, long now) {
        List<Source> awake = sources(now);
        long fastest =
                awake.stream().mapToLong(source -> source.expected(size)).min().orElse(0);
        return awake.stream()
                .filter(source -> source.hasRoom(size) && source.expected(size) <= 3 * fastest + SLACK)
                .min(Comparator.comparingLong(source -> source.expected(size)))
                .orElse(null);
    }
}
