package network.mycelium.ipfs.swarm;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import network.mycelium.ipfs.ExternalExchange;
import network.mycelium.ipfs.NameRecord;
import network.mycelium.libp2p.PeerId;

/// Resolves IPNS names in the DHT, and caches their records for their TTL. A cached record also keeps an older one
/// from taking its place. Thread-safe.
final class NameCache implements ExternalExchange.NameLookup {
    private static final int MAX_NAMES = 128;
    private static final Duration MAX_TTL = Duration.ofHours(1);

    private record Cached(NameRecord record, Instant fresh) {}

    private final ExternalExchange.NameLookup dht;
    private final InstantSource clock;

    /// Guarded by this.
    private final SequencedMap<PeerId, Cached> cache = new LinkedHashMap<>(16, 0.75f, true);

    NameCache(ExternalExchange.NameLookup dht, InstantSource clock) {
        this.dht = dht;
        this.clock = clock;
    }

    @Override
    public Optional<NameRecord> find(PeerId name, Duration timeout) throws IOException {
        Optional<Cached> cached = valid(name).filter(one -> one.fresh.isAfter(clock.instant()));
        return cached.isPresent() ? cached.map(Cached::record) : lookUp(name, timeout);
    }

    /// Asks the DHT even if the cached record is fresh.
    Optional<NameRecord> lookUp(PeerId name, Duration timeout) throws IOException {
        return dht.find(name, timeout).map(found -> remember(name, found));
    }

    private synchronized Optional<Cached> valid(PeerId name) {
        return Optional.ofNullable(cache.get(name))
                .filter(one -> one.record.expires().isAfter(clock.instant()));
    }

    private synchronized NameRecord remember(PeerId name, NameRecord found) {
        NameRecord newest = valid(name)
                .map(Cached::record)
                .filter(old -> old.compareTo(found) > 0)
                .orElse(found);
        cache.put(name, new Cached(newest, clock.instant().plus(Collections.min(List.of(newest.ttl(), MAX_TTL)))));
        if (cache.size() > MAX_NAMES) {
            cache.pollFirstEntry();
        }
        return newest;
    }
}
