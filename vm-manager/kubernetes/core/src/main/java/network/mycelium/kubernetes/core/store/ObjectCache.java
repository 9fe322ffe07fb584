package network.mycelium.kubernetes.core.store;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.object.ObjectKey;
import network.mycelium.kubernetes.core.object.StatusException;

/// The current objects in memory, and their recent changes for watches. One thread at a time applies changes.
public final class ObjectCache implements ObjectView {
    private static final int HISTORY_CHANGES = 4096;
    private static final long HISTORY_BYTES = 4 << 20;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition advanced = lock.newCondition();
    private final Map<Kind, NavigableMap<String, JsonObject>> objects = new EnumMap<>(Kind.class);
    private final Set<ObjectKey> deleted = ConcurrentHashMap.newKeySet();
    private final Deque<Recorded> history = new ArrayDeque<>();
    private final List<Consumer<ObjectChange>> listeners = new CopyOnWriteArrayList<>();
    /// By kind and namespace, for those that have objects.
    private final Map<Kind, Map<String, Long>> stamps = new EnumMap<>(Kind.class);

    private long lastStamp;
    private long historyBytes;
    /// The history has every change after this revision.
    private long historyStart;

    private volatile long revision;
    private final AtomicLong epoch = new AtomicLong();

    private record Recorded(ObjectChange change, int bytes) {}

    /// The objects of one kind at one revision.
    public record Snapshot(List<JsonObject> objects, long revision) {}

    public ObjectCache() {
        for (Kind kind : Kind.values()) {
            objects.put(kind, new TreeMap<>());
            stamps.put(kind, new HashMap<>());
        }
    }

    private <T> T locked(Supplier<T> action) {
        lock.lock();
        try {
            return action.get();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public Optional<JsonObject> get(ObjectKey key) {
        return locked(() -> Optional.ofNullable(objects.get(key.kind()).get(key.position())));
    }

    @Override
    public List<JsonObject> list(Kind kind, String namespace) {
        return locked(() -> List.copyOf(within(kind, namespace).values()));
    }

    private SortedMap<String, JsonObject> within(Kind kind, String namespace) {
        // '0' follows '/'.
        return namespace.isEmpty() || !kind.isNamespaced()
                ? objects.get(kind)
                : objects.get(kind).subMap(namespace + "/", namespace + "0");
    }

    /// @param at an earlier revision, or 0 for the current one
    /// @throws StatusException Expired if the history does not reach back that far
    public Snapshot snapshot(Kind kind, String namespace, long at) {
        return locked(() -> {
            if (at == 0 || at >= revision) {
                return new Snapshot(list(kind, namespace), revision);
            }
            var earlier = new TreeMap<>(within(kind, namespace));
            for (ObjectChange change : changesAfter(at).reversed()) {
                ObjectKey key = change.key();
                if (key.kind() == kind
                        && (namespace.isEmpty() || key.namespace().equals(namespace))) {
                    earlier.compute(key.position(), (_, _) -> change.before().orElse(null));
                }
            }
            return new Snapshot(List.copyOf(earlier.values()), at);
        });
    }

    /// The changes of all kinds after a revision, in order.
    ///
    /// @throws StatusException Expired if the history does not reach back that far
    public List<ObjectChange> changesAfter(long after) {
        return locked(() -> {
            if (after < historyStart) {
                throw StatusException.expired("too old resource version: %d (%d)".formatted(after, historyStart));
            }
            List<ObjectChange> changes = new ArrayList<>();
            for (Recorded recorded : history.reversed()) {
                if (recorded.change().revision() <= after) {
                    break;
                }
                changes.add(recorded.change());
            }
            return changes.reversed();
        });
    }

    @Override
    public boolean wasDeleted(ObjectKey key) {
        return deleted.contains(key);
    }

    @Override
    public long stamp(Kind kind, String namespace) {
        return locked(() -> stamps.get(kind).getOrDefault(namespace, 0L));
    }

    /// @param object null to remove it
    /// @return what it replaces
    private Optional<JsonObject> replace(ObjectKey key, JsonObject object) {
        Map<String, JsonObject> ofKind = objects.get(key.kind());
        JsonObject before = object == null ? ofKind.remove(key.position()) : ofKind.put(key.position(), object);
        if (object == null && within(key.kind(), key.namespace()).isEmpty()) {
            stamps.get(key.kind()).remove(key.namespace());
        } else {
            stamps.get(key.kind()).put(key.namespace(), ++lastStamp);
        }
        return Optional.ofNullable(before);
    }

    @Override
    public long revision() {
        return revision;
    }

    /// Waits until the cache has reached a revision.
    ///
    /// @return false after the timeout
    public boolean awaitRevision(long wanted, Duration timeout) throws InterruptedException {
        return await(() -> revision >= wanted, timeout);
    }

    /// Counts the restarts of the history. A watch that began in an earlier epoch has missed changes.
    public long epoch() {
        return epoch.get();
    }

    /// Waits until the cache has passed a revision or left an epoch, or for the timeout.
    public void awaitChange(long seen, long inEpoch, Duration timeout) throws InterruptedException {
        await(() -> revision > seen || epoch.get() != inEpoch, timeout);
    }

    private boolean await(BooleanSupplier condition, Duration timeout) throws InterruptedException {
        lock.lock();
        try {
            long nanos = timeout.toNanos();
            while (!condition.getAsBoolean() && nanos > 0) {
                nanos = advanced.awaitNanos(nanos);
            }
            return condition.getAsBoolean();
        } finally {
            lock.unlock();
        }
    }

    /// Applies a write. It sets the object's `resourceVersion`.
    ///
    /// @param content empty for a deletion
    /// @param bytes about the size of the content, which limits the history
    public void apply(long at, ObjectKey key, Optional<JsonObject> content, int bytes) {
        Optional<JsonObject> after = content.map(object -> Metadata.with(object, "resourceVersion", Long.toString(at)));
        ObjectChange change = locked(() -> {
            Optional<JsonObject> before = replace(key, after.orElse(null));
            if (after.isPresent()) {
                deleted.remove(key);
            } else {
                deleted.add(key);
            }
            var made = new ObjectChange(at, key, before, after);
            if (before.isPresent() || after.isPresent()) {
                record(made, bytes);
            }
            advance(at);
            return made;
        });
        listeners.forEach(listener -> listener.accept(change));
    }

    private void record(ObjectChange change, int bytes) {
        history.add(new Recorded(change, bytes));
        historyBytes += bytes;
        while (history.size() > HISTORY_CHANGES || historyBytes > HISTORY_BYTES && history.size() > 1) {
            Recorded oldest = history.remove();
            historyBytes -= oldest.bytes();
            historyStart = Math.max(historyStart, oldest.change().revision());
        }
    }

    /// Notes that no object changed up to a revision.
    public void advance(long to) {
        locked(() -> {
            if (to > revision) {
                revision = to;
                advanced.signalAll();
            }
            return null;
        });
    }

    /// Forgets an object or its deletion, without evidence that it was deleted.
    public void forget(ObjectKey key) {
        deleted.remove(key);
        Optional<JsonObject> before = locked(() -> replace(key, null));
        if (before.isPresent()) {
            listeners.forEach(listener -> listener.accept(new ObjectChange(revision, key, before, Optional.empty())));
        }
    }

    /// Drops the history, because changes up to a revision were missed. Earlier watches expire.
    public void restartHistory(long at) {
        locked(() -> {
            history.clear();
            historyBytes = 0;
            historyStart = at;
            epoch.incrementAndGet();
            revision = at;
            advanced.signalAll();
            return null;
        });
    }

    /// See [ObjectStore#listen].
    public Runnable listen(Consumer<ObjectChange> listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    /// The number of objects of a kind.
    public int count(Kind kind) {
        return locked(() -> objects.get(kind).size());
    }
}
