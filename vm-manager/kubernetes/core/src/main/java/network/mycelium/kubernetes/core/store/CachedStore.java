package network.mycelium.kubernetes.core.store;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.object.ObjectKey;
import network.mycelium.kubernetes.core.object.StatusException;

/// A store whose view is an [ObjectCache].
public abstract class CachedStore implements ObjectStore {
    private final ObjectCache cache = new ObjectCache();

    public final ObjectCache cache() {
        return cache;
    }

    @Override
    public final Optional<JsonObject> get(ObjectKey key) {
        return cache.get(key);
    }

    @Override
    public final List<JsonObject> list(Kind kind, String namespace) {
        return cache.list(kind, namespace);
    }

    @Override
    public final boolean wasDeleted(ObjectKey key) {
        return cache.wasDeleted(key);
    }

    @Override
    public final long stamp(Kind kind, String namespace) {
        return cache.stamp(kind, namespace);
    }

    @Override
    public final long revision() {
        return cache.revision();
    }

    @Override
    public final Runnable listen(Consumer<ObjectChange> listener) {
        return cache.listen(listener);
    }

    /// @throws StatusException Conflict unless the object has this version, which is 0 if it is absent
    protected final void requireVersion(ObjectKey key, long version) {
        if (get(key).map(Metadata::version).orElse(0L) != version) {
            throw StatusException.modified(key);
        }
    }
}
