package network.mycelium.spores.core.store;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import network.mycelium.spores.Event;
import network.mycelium.spores.KeyValue;
import network.mycelium.spores.Range;

/// Ordered keys with the revision of each change, and the last changes for who watches.
final class Keyspace {
    /// Changes that are remembered. Who watches from an earlier one reads all again.
    static final int HISTORY = 10_000;

    /// Bytes that those changes take at most: each keeps its value in memory.
    static final long HISTORY_BYTES = 16 << 20;

    /// Bytes that a key takes beside its name and value, about.
    static final int OVERHEAD = 64;

    private final TreeMap<String, KeyValue> keys = new TreeMap<>();
    private final Deque<Event> history = new ArrayDeque<>();
    private long revision;
    private long bytes;
    private long forgotten;
    private long historyBytes;

    long revision() {
        return revision;
    }

    /// Keys and values, in bytes, about.
    long bytes() {
        return bytes;
    }

    Optional<KeyValue> get(String key) {
        return Optional.ofNullable(keys.get(key));
    }

    Collection<KeyValue> all() {
        return keys.values();
    }

    /// @return nothing for a range that ends before it begins
    List<KeyValue> get(Range range, int limit) {
        if (range.from().compareTo(range.to()) > 0) {
            return List.of();
        }
        return keys.subMap(range.from(), range.to()).values().stream()
                .limit(limit)
                .toList();
    }

    /// Begins the next revision. All changes up to the next call belong to it.
    void begin() {
        revision++;
    }

    /// Drops the change history and advances to a revision, unless the keyspace is already past it.
    void advance(long to) {
        if (to > revision) {
            history.clear();
            historyBytes = 0;
            restore(to);
        }
    }

    void put(String key, byte[] value, long session) {
        KeyValue before = keys.get(key);
        var now = new KeyValue(key, value, before == null ? revision : before.created(), revision, session);
        restore(now);
        remember(new Event(revision, key, Optional.of(now)));
    }

    static long size(KeyValue key) {
        return (long) OVERHEAD + key.key().length() + key.value().length;
    }

    /// @return whether it was there
    boolean delete(String key) {
        KeyValue gone = keys.remove(key);
        if (gone == null) {
            return false;
        }
        bytes -= size(gone);
        remember(new Event(revision, key, Optional.empty()));
        return true;
    }

    private void remember(Event event) {
        history.add(event);
        historyBytes += size(event);
        while (history.size() > HISTORY || historyBytes > HISTORY_BYTES) {
            Event oldest = history.remove();
            historyBytes -= size(oldest);
            forgotten = oldest.revision();
        }
    }

    private static long size(Event event) {
        return event.value()
                .map(Keyspace::size)
                .orElse((long) OVERHEAD + event.key().length());
    }

    /// The changes after a revision, in their order.
    ///
    /// @return empty if some of them are forgotten
    Optional<List<Event>> since(long seen, Range range) {
        if (seen < forgotten) {
            return Optional.empty();
        }
        List<Event> events = new ArrayList<>();
        var newest = history.descendingIterator();
        while (newest.hasNext()) {
            Event event = newest.next();
            if (event.revision() <= seen) {
                break;
            }
            if (range.contains(event.key())) {
                events.add(event);
            }
        }
        return Optional.of(events.reversed());
    }

    // Snapshots.

    void restore(KeyValue key) {
        KeyValue before = keys.put(key.key(), key);
        bytes += size(key) - (before == null ? 0 : size(before));
    }

    /// Takes the keys of another one, in no more steps than there are keys.
    void restore(Keyspace other) {
        keys.putAll(other.keys);
        bytes = other.bytes;
        restore(other.revision);
    }

    void restore(long revisionThen) {
        revision = revisionThen;
        forgotten = revisionThen;
    }
}
