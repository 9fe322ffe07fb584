package network.mycelium.kubernetes.core.store;

import java.time.InstantSource;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.object.ObjectKey;
import network.mycelium.kubernetes.core.object.StatusException;

/// The writes of controllers. They skip defaults, validation and `managedFields`, write only what differs, and retry
/// after a conflict. They block, and fail as the writes of [ObjectStore] do. Thread-safe.
public final class ControllerWrites {
    private static final int ATTEMPTS = 16;

    private final ObjectStore store;
    private final InstantSource clock;
    private final Supplier<UUID> uids;

    public ControllerWrites(ObjectStore store, InstantSource clock, Supplier<UUID> uids) {
        this.store = store;
        this.clock = clock;
        this.uids = uids;
    }

    /// Creates or replaces an object. If it lacks a `uid` or a `creationTimestamp`, it gets the stored one or a new
    /// one.
    public JsonObject upsert(JsonObject object) {
        return change(ObjectKey.of(object), stored -> Optional.of(identified(object, stored.orElse(JsonObject.EMPTY))))
                .orElseThrow();
    }

    /// Creates an object unless it exists.
    public void ensure(JsonObject object) {
        change(ObjectKey.of(object), stored -> stored.or(() -> Optional.of(identified(object, JsonObject.EMPTY))));
    }

    private JsonObject identified(JsonObject object, JsonObject stored) {
        JsonObject result = object;
        if (Metadata.uid(object).isEmpty()) {
            result = Metadata.with(result, "uid", stored.isEmpty() ? uids.get().toString() : Metadata.uid(stored));
        }
        if (!object.has("metadata", "creationTimestamp")) {
            result = Metadata.with(
                    result,
                    "creationTimestamp",
                    stored.isEmpty() ? clock.instant() : stored.at("metadata", "creationTimestamp"));
        }
        return result;
    }

    /// Changes an object if it exists. A terminating object is deleted once it has no finalizers.
    ///
    /// @param edit may run several times
    public Optional<JsonObject> modify(ObjectKey key, UnaryOperator<JsonObject> edit) {
        return change(key, stored -> stored.map(edit).filter(object -> !isFinalized(object)));
    }

    /// Whether nothing delays the deletion of a terminating object.
    public static boolean isFinalized(JsonObject object) {
        return Metadata.isTerminating(object)
                && Metadata.finalizers(object).isEmpty()
                && object.list("spec", "finalizers").isEmpty();
    }

    /// Deletes an object at once, whatever its finalizers, if it still has this `uid`.
    public void delete(ObjectKey key, String uid) {
        change(key, stored -> stored.filter(object -> !Metadata.uid(object).equals(uid)));
    }

    private Optional<JsonObject> change(ObjectKey key, UnaryOperator<Optional<JsonObject>> edit) {
        for (int attempt = 1; ; attempt++) {
            Optional<JsonObject> stored = store.get(key);
            long version = stored.map(Metadata::version).orElse(0L);
            Optional<JsonObject> next =
                    edit.apply(stored).map(object -> Metadata.with(object, "resourceVersion", Long.toString(version)));
            try {
                if (next.equals(stored)) {
                    return stored;
                }
                if (next.isEmpty()) {
                    store.remove(key, version);
                    return next;
                }
                return Optional.of(store.put(next.get(), version));
            } catch (StatusException e) {
                if (!e.isConflict() || attempt == ATTEMPTS) {
                    throw e;
                }
                store.sync();
            }
        }
    }
}
