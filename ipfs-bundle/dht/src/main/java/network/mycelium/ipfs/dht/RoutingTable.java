package network.mycelium.ipfs.dht;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.mycelium.libp2p.PeerId;

/// The DHT servers that responded to this node, up to [Dht#K] for each length of the common prefix. A peer stays as
/// long as it responds, so newcomers cannot flush the table.
final class RoutingTable {
    private static final int MAX_OF_NETWORK = 3;
    private static final int MAX_OF_NETWORK_IN_BUCKET = 2;

    /// @param networks its public networks
    private record Entry(Contact contact, KadKey key, int bucket, Set<String> networks, long seen) {}

    private final KadKey self;
    private final Map<PeerId, Entry> entries = new LinkedHashMap<>();
    private final int[] sizes = new int[2 * Long.SIZE];

    RoutingTable(KadKey self) {
        this.self = self;
    }

    /// Notes a response, and adds its peer if there is a place.
    void seen(Contact contact, long now) {
        Entry old = entries.get(contact.id());
        if (old != null && (!contact.isDialable() || old.contact.equals(contact))) {
            entries.put(contact.id(), new Entry(old.contact, old.key, old.bucket, old.networks, now));
            return;
        }
        remove(contact.id());
        Entry entry = entry(contact, now);
        if (fits(entry)) {
            entries.put(contact.id(), entry);
            sizes[entry.bucket]++;
        }
    }

    /// Whether an unknown peer would be added.
    boolean wants(Contact contact) {
        return !entries.containsKey(contact.id()) && fits(entry(contact, 0));
    }

    private Entry entry(Contact contact, long now) {
        Set<String> networks = contact.addresses().stream()
                .filter(DhtAddresses::isGlobal)
                .map(DhtAddresses::network)
                .collect(Collectors.toUnmodifiableSet());
        KadKey key = contact.key();
        return new Entry(contact, key, self.commonPrefix(key), networks, now);
    }

    private boolean fits(Entry entry) {
        if (entry.key.equals(self) || !entry.contact.isDialable() || sizes[entry.bucket] >= Dht.K) {
            return false;
        }
        List<Entry> related = entries.values().stream()
                .filter(other -> !Collections.disjoint(other.networks, entry.networks))
                .toList();
        return related.size() < MAX_OF_NETWORK
                && related.stream()
                                .filter(other -> other.bucket == entry.bucket)
                                .count()
                        < MAX_OF_NETWORK_IN_BUCKET;
    }

    void remove(PeerId peer) {
        Entry old = entries.remove(peer);
        if (old != null) {
            sizes[old.bucket]--;
        }
    }

    int size() {
        return entries.size();
    }

    List<Contact> closest(KadKey target, int count) {
        // A server does this for each request. A few insertions cost less than sorting the table.
        Comparator<Entry> order = Comparator.comparing(Entry::key, target.byDistance());
        List<Entry> nearest = new ArrayList<>(count + 1);
        for (Entry entry : entries.values()) {
            if (nearest.size() < count || order.compare(entry, nearest.getLast()) < 0) {
                nearest.add(-Collections.binarySearch(nearest, entry, order) - 1, entry);
                if (nearest.size() > count) {
                    nearest.removeLast();
                }
            }
        }
        return nearest.stream().map(Entry::contact).toList();
    }

    List<Contact> silentSince(long time) {
        return entries.values().stream()
                .filter(entry -> entry.seen < time)
                .map(Entry::contact)
                .toList();
    }

    /// The buckets with free places, except those that a lookup of this node's own key fills.
    List<Integer> sparseBuckets() {
        List<Contact> nearest = closest(self, Dht.K);
        int last = nearest.size() < Dht.K
                ? -1
                : self.commonPrefix(nearest.getLast().key());
        return IntStream.rangeClosed(0, last)
                .filter(bucket -> sizes[bucket] < Dht.K)
                .boxed()
                .toList();
    }
}
