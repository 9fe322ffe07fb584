package network.mycelium.kubernetes.core.api;

import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import network.mycelium.kubernetes.core.object.FieldError;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.object.ObjectKey;
import network.mycelium.kubernetes.core.object.StatusException;
import network.mycelium.kubernetes.core.schema.ManagedFields;
import network.mycelium.kubernetes.core.schema.ObjectRules;
import network.mycelium.kubernetes.core.schema.PatchType;
import network.mycelium.kubernetes.core.schema.Patches;
import network.mycelium.kubernetes.core.store.ControllerWrites;
import network.mycelium.kubernetes.core.store.MemoryStore;
import network.mycelium.kubernetes.core.store.ObjectStore;
import network.mycelium.kubernetes.core.store.ObjectView;

/// The verbs that change objects, with the rules of Kubernetes. HTTP requests and `deploy -f` both use it. The caller
/// checks access. Calls block, and throw a [StatusException]. Thread-safe.
///
/// A subresource is empty, `status` or `scale`. With `scale`, the body and the result are a `Scale`.
public final class ObjectApi {
    private static final int ATTEMPTS = 32;
    private static final String NAME_LETTERS = "bcdfghjklmnpqrstvwxz2456789";
    private static final int NAME_SUFFIX = 5;
    private static final int NAME_PREFIX = 58;
    private static final String SCALE = "scale";

    private final ObjectStore store;
    private final WritePolicy policy;
    private final InstantSource clock;
    private final Supplier<UUID> uids;

    /// The result of an apply.
    public record Applied(JsonObject object, boolean created) {}

    /// The result of a deletion.
    ///
    /// @param object its last state
    /// @param gone false if it waits for finalizers
    public record Deleted(JsonObject object, boolean gone) {}

    private record Written(JsonObject object, boolean changed) {}

    /// @param uids random, and thread-safe
    public ObjectApi(ObjectStore store, WritePolicy policy, InstantSource clock, Supplier<UUID> uids) {
        this.store = store;
        this.policy = policy;
        this.clock = clock;
        this.uids = uids;
    }

    public ObjectView view() {
        return store;
    }

    /// The same verbs on a copy of all objects, so that a file can be checked before any of it is applied.
    public ObjectApi onCopy() {
        store.sync();
        return new ObjectApi(MemoryStore.copyOf(store), policy, clock, uids);
    }

    public JsonObject create(Kind kind, String namespace, JsonObject body, WriteOptions options) {
        requireWritable(kind);
        JsonObject given = normalized(new ObjectKey(kind, namespace, ""), body, options);
        if (!given.text("metadata", "resourceVersion").isEmpty()) {
            throw StatusException.badRequest("resourceVersion should not be set on objects to be created");
        }
        return optimistic(options, () -> {
            JsonObject object = ObjectRules.withDefaults(kind, withoutStatus(kind, named(given)));
            object = ManagedFields.update(kind, Optional.empty(), object, manager(options, ""));
            return new Written(insert(ObjectKey.of(object), object, options), true);
        });
    }

    public JsonObject update(ObjectKey key, String subresource, JsonObject body, WriteOptions options) {
        return edit(key, subresource, _ -> body, options);
    }

    /// @param type not [PatchType#APPLY]
    public JsonObject patch(ObjectKey key, String subresource, PatchType type, byte[] patch, WriteOptions options) {
        return edit(
                key,
                subresource,
                current -> Patches.apply(key.kind(), type, current, patch, options.validation(), options.warnings()),
                options);
    }

    private JsonObject edit(ObjectKey key, String subresource, UnaryOperator<JsonObject> change, WriteOptions options) {
        Kind kind = key.kind();
        requireWritable(kind);
        boolean scale = subresource.equals(SCALE);
        JsonObject result = optimistic(options, () -> {
            JsonObject stored = require(key);
            JsonObject given = scale ? Scales.applied(stored, change.apply(Scales.of(stored))) : change.apply(stored);
            JsonObject object = prepared(key, subresource, given, stored, options);
            object = ManagedFields.update(kind, Optional.of(stored), object, manager(options, subresource));
            object = replace(key, subresource, object, stored, options);
            return new Written(object, !object.equals(stored));
        });
        return scale ? Scales.of(result) : result;
    }

    /// Server-side apply, which creates the object if it is absent.
    public Applied apply(ObjectKey key, String subresource, JsonObject configuration, WriteOptions options) {
        Kind kind = key.kind();
        requireWritable(kind);
        boolean scale = subresource.equals(SCALE);
        JsonObject given = SystemFields.addressed(
                key,
                scale ? Scales.applied(kind.newObject(key.namespace(), key.name()), configuration) : configuration);
        return retrying(() -> {
            Optional<JsonObject> stored = subresource.isEmpty() ? store.get(key) : Optional.of(require(key));
            stored.ifPresent(current -> SystemFields.requirePreconditions(key, given, current));
            JsonObject merged =
                    ManagedFields.apply(kind, stored, given, manager(options, subresource), options.force());
            if (stored.isEmpty()) {
                JsonObject object =
                        ObjectRules.withDefaults(kind, withoutStatus(kind, normalized(key, merged, options)));
                return new Applied(insert(key, object, options), true);
            }
            JsonObject result = replace(
                    key, subresource, prepared(key, subresource, merged, stored.get(), options), stored.get(), options);
            return new Applied(scale ? Scales.of(result) : result, false);
        });
    }

    public Deleted delete(ObjectKey key, DeleteOptions options) {
        if (key.kind() != Kind.REPLICA_SET || hasDeployment(key)) {
            requireWritable(key.kind());
        }
        return retrying(() -> {
            JsonObject stored = require(key);
            policy.admitDeletion(stored, store);
            JsonObject marked = Deletions.marked(key, stored, options, clock.instant());
            boolean gone = ControllerWrites.isFinalized(marked);
            JsonObject result = save(key, marked, stored, options.dryRun());
            return new Deleted(gone ? stored : result, gone);
        });
    }

    /// `kubectl delete all` deletes each ReplicaSet right after its Deployment, which must not fail.
    private boolean hasDeployment(ObjectKey replicaSet) {
        return store.get(replicaSet).stream()
                .flatMap(stored -> Metadata.owners(stored).stream())
                .flatMap(owner ->
                        store.get(new ObjectKey(Kind.DEPLOYMENT, replicaSet.namespace(), owner.text("name"))).stream())
                .anyMatch(deployment -> !Metadata.isTerminating(deployment));
    }

    private JsonObject insert(ObjectKey key, JsonObject given, WriteOptions options) {
        if (key.kind().isNamespaced() && Metadata.isTerminating(require(ObjectKey.ofNamespace(key.namespace())))) {
            throw StatusException.forbidden(
                    key,
                    "unable to create new content in namespace %s because it is being terminated"
                            .formatted(key.namespace()));
        }
        JsonObject object = SystemFields.created(key.kind(), given, uids.get(), clock.instant());
        object = ObjectRules.withGenerated(key.kind(), object, Optional.empty());
        validate(key, object, Optional.empty());
        if (store.get(key).isPresent()) {
            throw StatusException.alreadyExists(key);
        }
        object = admitted(key, object, Optional.empty(), options);
        return options.dryRun() ? object : store.put(object, 0);
    }

    private static JsonObject prepared(
            ObjectKey key, String subresource, JsonObject given, JsonObject stored, WriteOptions options) {
        JsonObject object = normalized(key, given, options);
        SystemFields.requirePreconditions(key, object, stored);
        return ObjectRules.withDefaults(key.kind(), SystemFields.confined(key.kind(), subresource, object, stored));
    }

    private JsonObject replace(
            ObjectKey key, String subresource, JsonObject given, JsonObject stored, WriteOptions options) {
        JsonObject object = ObjectRules.withGenerated(key.kind(), given, Optional.of(stored));
        validate(key, object, Optional.of(stored));
        if (!subresource.equals("status")) {
            object = SystemFields.withGeneration(
                    key.kind(), admitted(key, object, Optional.of(stored), options), stored);
        }
        return save(key, object, stored, options.dryRun());
    }

    private JsonObject save(ObjectKey key, JsonObject object, JsonObject stored, boolean dryRun) {
        if (dryRun || object.equals(stored)) {
            return object;
        }
        if (ControllerWrites.isFinalized(object)) {
            store.remove(key, Metadata.version(stored));
            return object;
        }
        return store.put(object, Metadata.version(stored));
    }

    private static void validate(ObjectKey key, JsonObject object, Optional<JsonObject> stored) {
        List<FieldError> errors = ObjectRules.validate(key.kind(), object, stored);
        if (!errors.isEmpty()) {
            throw StatusException.invalid(key.kind(), key.name(), errors);
        }
    }

    private JsonObject admitted(ObjectKey key, JsonObject object, Optional<JsonObject> stored, WriteOptions options) {
        if (key.kind().treatment() == Kind.Treatment.STORED) {
            options.warnings()
                    .accept("%s \"%s\" is stored, but has no effect in Mycelium"
                            .formatted(key.kind().kindName(), key.name()));
        }
        return policy.admit(new WritePolicy.Write(key, stored, object, options.tenant(), options.warnings()), store);
    }

    private static JsonObject normalized(ObjectKey key, JsonObject body, WriteOptions options) {
        // The type first, so that an object of another kind is not reported as a list of unknown fields.
        JsonObject typed = SystemFields.addressed(key, body);
        return ObjectRules.normalize(key.kind(), typed, options.validation(), options.warnings());
    }

    private static JsonObject withoutStatus(Kind kind, JsonObject object) {
        return kind.hasStatus() ? object.without("status") : object;
    }

    private JsonObject named(JsonObject object) {
        String prefix = object.text("metadata", "generateName");
        if (prefix.isEmpty() || !Metadata.name(object).isEmpty()) {
            return object;
        }
        var name = new StringBuilder(prefix.substring(0, Math.min(prefix.length(), NAME_PREFIX)));
        long bits = uids.get().getLeastSignificantBits() & Long.MAX_VALUE;
        for (int i = 0; i < NAME_SUFFIX; i++, bits /= NAME_LETTERS.length()) {
            name.append(NAME_LETTERS.charAt((int) (bits % NAME_LETTERS.length())));
        }
        return Metadata.with(object, "name", name.toString());
    }

    private JsonObject require(ObjectKey key) {
        return store.get(key).orElseThrow(() -> StatusException.notFound(key));
    }

    private void requireWritable(Kind kind) {
        store.requireComplete(kind);
        if (kind.treatment() == Kind.Treatment.DERIVED) {
            String instead = kind == Kind.NODE
                    ? ". Use `mycelium network label` to label a node, and `mycelium node maintenance` to drain it"
                    : "";
            throw StatusException.methodNotAllowed(
                    "%s are read-only: Mycelium derives them from the state of the network%s"
                            .formatted(kind.resource(), instead));
        }
    }

    private ManagedFields.Manager manager(WriteOptions options, String subresource) {
        return new ManagedFields.Manager(
                options.manager(), subresource, clock.instant().truncatedTo(ChronoUnit.SECONDS));
    }

    /// Saves the round trip of a sync if the write succeeds, because the store compares its version. A failure, or a
    /// write that changes nothing, may be due to an outdated view.
    private JsonObject optimistic(WriteOptions options, Supplier<Written> write) {
        if (!options.dryRun()) {
            try {
                Written result = write.get();
                if (result.changed()) {
                    return result.object();
                }
            } catch (StatusException e) {
                if (e.code() >= 500) {
                    throw e;
                }
            }
        }
        return retrying(write).object();
    }

    /// Repeats a write that another write overtook. A conflict that the client caused recurs on an unchanged store.
    private <T> T retrying(Supplier<T> write) {
        store.sync();
        for (int attempt = 1; ; attempt++) {
            long revision = store.revision();
            try {
                return write.get();
            } catch (StatusException e) {
                if (!e.reason().equals("Conflict") || attempt == ATTEMPTS) {
                    throw e;
                }
                store.sync();
                if (store.revision() == revision) {
                    throw e;
                }
            }
        }
    }
}
