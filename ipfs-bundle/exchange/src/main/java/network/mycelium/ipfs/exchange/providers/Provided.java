package network.mycelium.ipfs.exchange.providers;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Multihash;

/// The blocks that this node announces, and to which members. Times are in nanoseconds. Thread-safe.
final class Provided {
    static final int MAX = 65_536;
    /// What is not said to be here again meanwhile is told no more, as in the DHT (libp2p/specs, kad-dht).
    static final long LIFETIME = TimeUnit.HOURS.toNanos(48);
    /// After this long a keeper is told again, before it forgets.
    private static final long AGAIN = ProviderTable.LIFETIME / 3;

    /// @param said when it was said last that it is here
    /// @param at when keepers were told last; empty `to` if they never were
    private record Announcement(long said, Set<PeerId> to, long at) {
        boolean isOld(long now) {
            return to.isEmpty() || now - at > AGAIN;
        }

        Announcement with(PeerId keeper, long now) {
            Set<PeerId> more = isOld(now) ? new HashSet<>() : new HashSet<>(to);
            more.add(keeper);
            return new Announcement(said, Set.copyOf(more), now);
        }
    }

    private final Map<Multihash, Announcement> blocks = new ConcurrentHashMap<>();

    /// @return false if there are too many already
    boolean add(Multihash hash, long now) {
        if (blocks.size() >= MAX && !blocks.containsKey(hash)) {
            return false;
        }
        blocks.merge(
                hash, new Announcement(now, Set.of(), 0), (old, fresh) -> new Announcement(now, old.to(), old.at()));
        return true;
    }

    /// All of them, without those that were not said to be here for long.
    Collection<Multihash> all(long now) {
        blocks.values().removeIf(told -> now - told.said() > LIFETIME);
        return blocks.keySet();
    }

    /// What the keepers of some blocks do not know, or will soon forget.
    Map<PeerId, List<Multihash>> news(Collection<Multihash> hashes, Keepers keepers, long now) {
        Map<PeerId, List<Multihash>> news = new HashMap<>();
        for (Multihash hash : hashes) {
            Announcement told = blocks.get(hash);
            if (told != null) {
                for (PeerId keeper : keepers.of(hash, Keepers.TOLD)) {
                    if (told.isOld(now) || !told.to().contains(keeper)) {
                        news.computeIfAbsent(keeper, any -> new ArrayList<>()).add(hash);
                    }
                }
            }
        }
        return news;
    }

    void told(PeerId keeper, Collection<Multihash> hashes, long now) {
        hashes.forEach(hash -> blocks.computeIfPresent(hash, (any, told) -> told.with(keeper, now)));
    }
}
