package network.mycelium.kubernetes.core.store;

import java.util.Optional;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.object.ObjectKey;

/// A store in memory. A copy of the real store lets a caller try several writes before it makes the first.
public final class MemoryStore extends CachedStore {
    /// A store with the objects of a view, at their versions.
    public static MemoryStore copyOf(ObjectView view) {
        var copy = new MemoryStore();
        for (Kind kind : Kind.values()) {
            for (JsonObject object : view.list(kind, "")) {
                copy.cache().apply(Metadata.version(object), ObjectKey.of(object), Optional.of(object), 0);
            }
        }
        copy.cache().restartHistory(view.revision());
        return copy;
    }

    @Override
    public void sync() {
        // Every write is in the view when it returns.
    }

    @Override
    public synchronized JsonObject put(JsonObject object, long version) {
        ObjectKey key = ObjectKey.of(object);
        requireVersion(key, version);
        cache().apply(revision() + 1, key, Optional.of(object), 0);
        return get(key).orElseThrow();
    }

    @Override
    public synchronized void remove(ObjectKey key, long version) {
        requireVersion(key, version);
        cache().apply(revision() + 1, key, Optional.empty(), 0);
    }

    @Override
    public boolean isWritable() {
        return true;
    }
}
