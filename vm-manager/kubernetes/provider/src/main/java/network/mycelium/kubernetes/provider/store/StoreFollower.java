package network.mycelium.kubernetes.provider.store;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.mycelium.kubernetes.core.object.ObjectKey;
import network.mycelium.kubernetes.core.store.ObjectCache;
import network.mycelium.spores.Coordination;
import network.mycelium.spores.CoordinationException;
import network.mycelium.spores.Event;
import network.mycelium.spores.KeyValue;
import network.mycelium.spores.Range;
import network.mycelium.spores.Watch;

/// Reads the objects of the primary spore into a [SignedStore], and follows their changes. One thread calls it.
public final class StoreFollower {
    private static final Range ALL = Range.prefix(StoreKeys.PREFIX);
    private static final int PAGE_KEYS = 256;

    private final SignedStore store;
    private boolean recalled;
    private Watch watch;

    public StoreFollower(SignedStore store) {
        this.store = store;
    }

    /// Reads all objects if needed, or else waits for the next changes.
    ///
    /// @return whether the changes were only this node's writes, which the view had already
    /// @throws CoordinationException if the group is not reached; the next call misses nothing
    public boolean step(Duration timeout) throws CoordinationException {
        if (!recalled) {
            store.objects.recall();
            recalled = true;
        }
        if (watch == null) {
            reload();
            return false;
        }
        try {
            List<Event> events = watch.next(timeout);
            synchronized (store.objects) {
                long known = store.objects.followed();
                apply(events.stream().filter(event -> event.revision() > known).toList());
                store.objects.followed(Math.max(known, watch.revision()));
                return !events.isEmpty() && events.getLast().revision() <= known;
            }
        } catch (CoordinationException e) {
            if (e.kind() != CoordinationException.Kind.COMPACTED) {
                throw e;
            }
            watch = null;
            reload();
            return false;
        }
    }

    private void apply(List<Event> events) {
        ObjectCache cache = store.cache();
        for (Event event : events) {
            // A member can put several signed values into one transaction, and a watch may have passed the first.
            boolean late = event.revision() <= cache.revision();
            Optional<ObjectKey> key = StoreKeys.parse(event.key());
            if (key.isPresent() && event.value().isEmpty()) {
                store.objects.missing(key.get(), event.revision());
            } else if (key.isPresent()
                    && store.objects.stored(key.get(), event.value().get())
                    && late) {
                cache.restartHistory(cache.revision());
            }
        }
        if (!events.isEmpty()) {
            cache.advance(events.getLast().revision());
        }
    }

    /// The pages have different revisions. The watch from the first one corrects that, and the cache waits for it.
    private void reload() throws CoordinationException {
        store.objects.followed(AcceptedObjects.RELOADING);
        ObjectCache cache = store.cache();
        long followedTo = cache.revision();
        Set<ObjectKey> present = new HashSet<>();
        Coordination.View page = store.coordination.read(ALL, PAGE_KEYS);
        long start = page.revision();
        while (true) {
            for (KeyValue value : page.keys()) {
                StoreKeys.parse(value.key()).ifPresent(key -> {
                    present.add(key);
                    if (value.modified() <= start) {
                        store.objects.stored(key, value);
                    }
                });
            }
            if (!page.more()) {
                break;
            }
            page = store.coordination.read(new Range(page.keys().getLast().key() + '\0', ALL.to()), PAGE_KEYS);
        }
        store.objects.reloaded(present, followedTo, start);
        cache.restartHistory(start);
        watch = store.coordination.watch(ALL, start);
        store.objects.followed(start);
    }
}
