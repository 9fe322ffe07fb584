package network.mycelium.spores.provider.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import network.mycelium.spores.Coordination;
import network.mycelium.spores.Coordination.View;
import network.mycelium.spores.CoordinationException;
import network.mycelium.spores.KeyValue;
import network.mycelium.spores.Range;
import network.mycelium.spores.core.store.Election;

/// Reads a range that may not fit into one answer. Later pages may be of later revisions.
///
/// @param stale see [Coordination#readStale]
public record Pages(Coordination keys, boolean stale) {
    public List<KeyValue> all(Range range) throws CoordinationException {
        return read(range, Integer.MAX_VALUE, key -> true).keys();
    }

    /// @param limit how many of the wanted keys at most
    /// @return the revision is that of the first page, and the age that of the oldest
    public View read(Range range, int limit, Predicate<KeyValue> wanted) throws CoordinationException {
        int size = (int) Math.min(limit + 1L, Excerpt.MAX_KEYS);
        List<KeyValue> found = new ArrayList<>();
        View page = page(range, size);
        long revision = page.revision();
        Optional<Duration> age = page.age();
        while (true) {
            for (KeyValue key : page.keys()) {
                if (wanted.test(key)) {
                    if (found.size() == limit) {
                        return new View(found, revision, true, age);
                    }
                    found.add(key);
                }
            }
            if (!page.more()) {
                return new View(found, revision, false, age);
            }
            page = page(new Range(page.keys().getLast().key() + '\0', range.to()), size);
            age = Stream.concat(age.stream(), page.age().stream()).max(Comparator.naturalOrder());
        }
    }

    /// The sessions that hold a lock or wait for it, the holder first.
    public View queue(Election lock) throws CoordinationException {
        List<View> parts = new ArrayList<>();
        for (Range range : lock.ranges()) {
            parts.add(read(range, Integer.MAX_VALUE, lock::isQueued));
        }
        List<KeyValue> queue = parts.stream()
                .flatMap(part -> part.keys().stream())
                .sorted(Comparator.comparingLong(KeyValue::created))
                .toList();
        return new View(
                queue, parts.getFirst().revision(), false, parts.getFirst().age());
    }

    private View page(Range range, int size) throws CoordinationException {
        return stale ? keys.readStale(range, size) : keys.read(range, size);
    }
}
