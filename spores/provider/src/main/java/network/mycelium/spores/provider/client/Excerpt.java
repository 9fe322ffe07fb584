package network.mycelium.spores.provider.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.mycelium.spores.Coordination.View;
import network.mycelium.spores.Event;
import network.mycelium.spores.KeyValue;
import network.mycelium.spores.core.store.Result.Done;
import network.mycelium.spores.core.store.Store;
import network.mycelium.spores.provider.client.Answer.Changes;
import network.mycelium.spores.provider.client.Request.Poll;
import network.mycelium.spores.provider.client.Request.Read;

/// As much of a store as an answer has room for.
final class Excerpt {
    static final int MAX_KEYS = 10_000;
    /// Bytes of keys and values after which an answer ends.
    static final int ENOUGH = 4 << 20;

    private Excerpt() {}

    /// The first keys of a range.
    ///
    /// @param age of what the store has; empty if that is the newest
    static View view(Store store, Read read, Optional<Duration> age) {
        int limit = Math.clamp(read.limit(), 0, MAX_KEYS);
        List<KeyValue> found = store.get(read.range(), limit + 1);
        int count = 0;
        for (long bytes = 0; count < Math.min(limit, found.size()) && bytes < ENOUGH; count++) {
            bytes += size(found.get(count));
        }
        return new View(List.copyOf(found.subList(0, count)), store.revision(), count < found.size(), age);
    }

    /// What changed since a revision, up to one whose changes are all there.
    static Changes changes(Store store, Poll poll) {
        Optional<List<Event>> all = store.since(poll.after(), poll.range());
        if (all.isEmpty()) {
            return new Changes(List.of(), poll.after(), true);
        }
        List<Event> events = new ArrayList<>();
        long revision = Math.max(poll.after(), store.revision());
        long bytes = 0;
        for (Event event : all.get()) {
            if (bytes >= ENOUGH && event.revision() > events.getLast().revision()) {
                revision = events.getLast().revision();
                break;
            }
            events.add(event);
            bytes += size(event.key()) + event.value().map(Excerpt::size).orElse(0L);
        }
        // A revision that no answer has room for is read like one that was forgotten.
        return bytes > 2 * ENOUGH ? new Changes(List.of(), poll.after(), true) : new Changes(events, revision, false);
    }

    /// Bytes of the keys and values in an answer, about.
    static long size(Answer answer) {
        Stream<KeyValue> keys = switch (answer) {
            case Answer.Found found -> found.view().keys().stream();
            case Changes changes -> changes.events().stream().flatMap(event -> event.value().stream());
            case Answer.Changed(Done done) -> done.found().stream().flatMap(List::stream);
            default -> Stream.empty();
        };
        return keys.mapToLong(Excerpt::size).sum();
    }

    private static long size(KeyValue key) {
        return size(key.key()) + key.value().length;
    }

    /// In UTF-8, at most.
    private static long size(String key) {
        return 3L * key.length();
    }
}
