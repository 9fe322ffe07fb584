package network.mycelium.ipfs.dht;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import network.mycelium.ipfs.dht.ValueValidator.Version;
import network.mycelium.libp2p.PeerId;
import network.mycelium.wire.ProtoReader;

/// The provider records and values that a server stores for others, in memory. At a limit it refuses new records;
/// known ones can still be renewed. Times are in milliseconds.
final class RecordStore {
    static final long LIFETIME = Duration.ofDays(2).toMillis();

    /// Bytes of memory, as the costs below estimate them.
    static final int MAX_BYTES = 6 << 20;

    /// The share of one [network][DhtAddresses#network].
    static final int MAX_BYTES_OF_NETWORK = MAX_BYTES / 16;

    private static final int ENTRY_COST = 320;
    private static final int MAX_PROVIDERS_OF_NETWORK = 4;

    /// A provider record or a value, which is charged to the network that sent it.
    /// A provider record has no version, and a value has no owner.
    private static final class Stored {
        private final PeerId owner;
        private final Version version;
        private final byte[] bytes;
        private final String network;
        private final long expires;

        Stored(PeerId owner, Version version, byte[] bytes, String network, long now) {
            this.owner = owner;
            this.version = version;
            this.bytes = bytes;
            this.network = network;
            this.expires = now + LIFETIME;
        }

        int cost() {
            return ENTRY_COST + bytes.length;
        }
    }

    private final Map<KadKey, List<Stored>> providers = new HashMap<>();
    private final Map<KadKey, Stored> values = new HashMap<>();
    private final Map<String, Integer> usage = new HashMap<>();
    private int bytes;
    private int count;

    /// @return whether it was stored
    boolean addProvider(KadKey key, Contact provider, String network, long now) {
        List<Stored> known = providers.getOrDefault(key, new ArrayList<>(1));
        Stored old = known.stream()
                .filter(one -> one.owner.equals(provider.id()))
                .findFirst()
                .orElse(null);
        long related = known.stream().filter(one -> one.network.equals(network)).count();
        var record = new Stored(provider.id(), null, DhtMessage.encode(provider), network, now);
        if (old == null && (known.size() >= Dht.K || related >= MAX_PROVIDERS_OF_NETWORK) || !replace(old, record)) {
            return false;
        }
        known.remove(old);
        known.add(record);
        providers.put(key, known);
        return true;
    }

    List<Contact> providers(KadKey key, long now) {
        return providers.getOrDefault(key, List.of()).stream()
                .filter(one -> one.expires > now)
                .map(one -> DhtMessage.contact(new ProtoReader(one.bytes)))
                .toList();
    }

    /// @return whether it was stored; an older value than the present one is not
    boolean putValue(KadKey key, byte[] value, Version version, String network, long now) {
        Stored old = values.get(key);
        var record = new Stored(null, version, value, network, now);
        if (old != null && old.expires > now && old.version.compareTo(version) > 0 || !replace(old, record)) {
            return false;
        }
        values.put(key, record);
        return true;
    }

    Optional<byte[]> value(KadKey key, long now) {
        return Optional.ofNullable(values.get(key))
                .filter(one -> one.expires > now)
                .map(one -> one.bytes);
    }

    /// Moves the charge from an old record, which may be null, to its successor if that fits.
    private boolean replace(Stored old, Stored next) {
        int freed = old == null ? 0 : old.cost();
        int freedOfNetwork = old != null && old.network.equals(next.network) ? freed : 0;
        if (bytes - freed + next.cost() > MAX_BYTES
                || usage.getOrDefault(next.network, 0) - freedOfNetwork + next.cost() > MAX_BYTES_OF_NETWORK) {
            return false;
        }
        if (old != null) {
            charge(old, -1);
        }
        charge(next, 1);
        return true;
    }

    private void charge(Stored record, int sign) {
        count += sign;
        bytes += sign * record.cost();
        usage.merge(record.network, sign * record.cost(), (one, other) -> one + other == 0 ? null : one + other);
    }

    void removeExpired(long now) {
        Predicate<Stored> releases = record -> {
            if (record.expires <= now) {
                charge(record, -1);
            }
            return record.expires <= now;
        };
        values.values().removeIf(releases);
        providers.values().forEach(records -> records.removeIf(releases));
        providers.values().removeIf(List::isEmpty);
    }

    int count() {
        return count;
    }
}
