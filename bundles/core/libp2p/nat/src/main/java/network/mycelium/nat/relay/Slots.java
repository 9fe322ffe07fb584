package network.mycelium.nat.relay;

import java.util.HashMap;
import java.util.Map;

/// Counts concurrent uses, by key and in total. Thread-safe.
final class Slots<K> {
    private final Map<K, Integer> used = new HashMap<>();
    private int total;

    /// @return false if a limit is reached; nothing is taken then
    synchronized boolean take(K key, int maxOfKey, int maxTotal) {
        if (total >= maxTotal || used.getOrDefault(key, 0) >= maxOfKey) {
            return false;
        }
        used.merge(key, 1, Integer::sum);
        total++;
        return true;
    }

    synchronized void release(K key) {
        used.compute(key, (_, count) -> count == 1 ? null : count - 1);
        total--;
    }
}
