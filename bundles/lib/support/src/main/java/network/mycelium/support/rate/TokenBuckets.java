package network.mycelium.support.rate;

import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;

/// One [TokenBucket] for each key, such as a peer. Not thread-safe.
public final class TokenBuckets<K> {
    private final double perSecond;
    private final double capacity;
    private final TimeUnit unit;
    private final int maxKeys;
    private final SequencedMap<K, TokenBucket> buckets = new LinkedHashMap<>(16, 0.75f, true);

    /// @param maxKeys beyond this the least recently used key is dropped, and starts again with a full bucket
    public TokenBuckets(double perSecond, double capacity, TimeUnit unit, int maxKeys) {
        this.perSecond = perSecond;
        this.capacity = capacity;
        this.unit = unit;
        this.maxKeys = maxKeys;
    }

    /// The bucket of a key. A new one is full at `now`.
    public TokenBucket of(K key, long now) {
        TokenBucket bucket = buckets.computeIfAbsent(key, _ -> new TokenBucket(perSecond, capacity, unit, now));
        if (buckets.size() > maxKeys) {
            buckets.pollFirstEntry();
        }
        return bucket;
    }
}
