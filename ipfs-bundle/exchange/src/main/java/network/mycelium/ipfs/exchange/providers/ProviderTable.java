package network.mycelium.ipfs.exchange.providers;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Multihash;

/// This node's part of the index. A record expires after an hour. At 32,768 records, the provider with the most loses
/// its oldest. Times are in nanoseconds. Not thread-safe.
final class ProviderTable {
    static final int MAX = 32_768;
    static final long LIFETIME = TimeUnit.HOURS.toNanos(1);

    /// When each said that it has a block, from the oldest on.
    private final Map<Multihash, SequencedMap<PeerId, Long>> providers = new HashMap<>();
    private final Map<PeerId, SequencedMap<Multihash, Long>> blocks = new HashMap<>();
    private int size;

    void add(PeerId peer, Multihash hash, long now) {
        remove(peer, hash);
        providers.computeIfAbsent(hash, any -> new LinkedHashMap<>(2)).put(peer, now);
        blocks.computeIfAbsent(peer, any -> new LinkedHashMap<>()).put(hash, now);
        size++;
        if (providers.get(hash).size() > ProviderAnswer.MAX_PROVIDERS) {
            remove(providers.get(hash).firstEntry().getKey(), hash);
        }
        if (size > MAX) {
            blocks.entrySet().stream()
                    .max(Comparator.comparingInt(entry -> entry.getValue().size()))
                    .ifPresent(most ->
                            remove(most.getKey(), most.getValue().firstEntry().getKey()));
        }
    }

    private void remove(PeerId peer, Multihash hash) {
        SequencedMap<PeerId, Long> of = providers.get(hash);
        if (of == null || of.remove(peer) == null) {
            return;
        }
        size--;
        if (of.isEmpty()) {
            providers.remove(hash);
        }
        Map<Multihash, Long> own = blocks.get(peer);
        own.remove(hash);
        if (own.isEmpty()) {
            blocks.remove(peer);
        }
    }

    /// Who has it, who said so last first.
    List<PeerId> find(Multihash hash, long now, Predicate<PeerId> isMember) {
        SequencedMap<PeerId, Long> of = providers.get(hash);
        return of == null
                ? List.of()
                : of.reversed().entrySet().stream()
                        .filter(entry -> now - entry.getValue() < LIFETIME && isMember.test(entry.getKey()))
                        .map(Map.Entry::getKey)
                        .toList();
    }

    /// Forgets what is older than an hour.
    void expire(long now) {
        for (PeerId peer : List.copyOf(blocks.keySet())) {
            Iterator<Map.Entry<Multihash, Long>> oldest =
                    List.copyOf(blocks.get(peer).entrySet()).iterator();
            while (oldest.hasNext()) {
                Map.Entry<Multihash, Long> record = oldest.next();
                if (now - record.getValue() < LIFETIME) {
                    break;
                }
                remove(peer, record.getKey());
            }
        }
    }

    int size() {
        return size;
    }
}
