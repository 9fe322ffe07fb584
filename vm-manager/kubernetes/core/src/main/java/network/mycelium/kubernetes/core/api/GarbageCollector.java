package network.mycelium.kubernetes.core.api;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.object.ObjectKey;
import network.mycelium.kubernetes.core.store.ControllerWrites;
import network.mycelium.kubernetes.core.store.ObjectChange;
import network.mycelium.kubernetes.core.store.ObjectStore;

/// Does what Kubernetes's garbage collector and namespace controller do. Several nodes may run it at once.
public final class GarbageCollector {
    private final ObjectStore store;
    private final ControllerWrites writes;
    private final InstantSource clock;

    public GarbageCollector(ObjectStore store, ControllerWrites writes, InstantSource clock) {
        this.store = store;
        this.writes = writes;
        this.clock = clock;
    }

    /// Whether a change can cause work.
    public static boolean isRelevant(ObjectChange change) {
        return change.key().kind() == Kind.NAMESPACE
                || change.after()
                        .map(Metadata::isTerminating)
                        .orElse(change.key().kind() != Kind.EVENT)
                || !change.after()
                        .map(Metadata::owners)
                        .orElse(List.of())
                        .equals(change.before().map(Metadata::owners).orElse(List.of()));
    }

    /// Takes one step of each cascade. Its own writes call for the next pass.
    public void pass() {
        store.sync();
        Deletions.SYSTEM_NAMESPACES.forEach(name -> ensureNamespace(writes, name));
        List<JsonObject> all = Arrays.stream(Kind.values())
                .flatMap(kind -> store.list(kind, "").stream())
                .toList();
        Map<String, List<JsonObject>> dependents = new HashMap<>();
        for (JsonObject object : all) {
            for (JsonObject reference : Metadata.owners(object)) {
                dependents
                        .computeIfAbsent(reference.text("uid"), _ -> new ArrayList<>())
                        .add(object);
            }
        }
        for (JsonObject object : all) {
            List<JsonObject> owned = dependents.getOrDefault(Metadata.uid(object), List.of());
            if (Metadata.isTerminating(object)) {
                release(object, owned);
            } else if (!Metadata.owners(object).isEmpty()) {
                collect(object, !owned.isEmpty());
            }
        }
        List<JsonObject> namespaces = store.list(Kind.NAMESPACE, "");
        // Deletions come first, because a full store refuses new objects.
        namespaces.stream().filter(Metadata::isTerminating).forEach(this::empty);
        namespaces.stream()
                .filter(namespace -> !Metadata.isTerminating(namespace))
                .forEach(namespace ->
                        writes.ensure(Kind.SERVICE_ACCOUNT.newObject(Metadata.name(namespace), "default")));
    }

    /// Creates a namespace unless it exists.
    public static void ensureNamespace(ControllerWrites writes, String name) {
        writes.ensure(SystemFields.activeNamespace(Kind.NAMESPACE.newObject("", name)));
    }

    private enum Owner {
        PRESENT,
        /// It waits for its dependents.
        WAITING,
        GONE
    }

    private Owner owner(JsonObject dependent, JsonObject reference) {
        Optional<Kind> kind = Kind.of(reference);
        if (kind.isEmpty()) {
            return Owner.PRESENT;
        }
        var key = new ObjectKey(kind.get(), Metadata.namespace(dependent), reference.text("name"));
        Optional<JsonObject> owner = store.get(key);
        if (owner.isEmpty()) {
            return store.wasDeleted(key) ? Owner.GONE : Owner.PRESENT;
        }
        if (!Metadata.uid(owner.get()).equals(reference.text("uid"))) {
            return Owner.GONE;
        }
        return Metadata.isTerminating(owner.get())
                        && Metadata.finalizers(owner.get()).contains(Deletions.FOREGROUND)
                ? Owner.WAITING
                : Owner.PRESENT;
    }

    private void collect(JsonObject dependent, boolean hasDependents) {
        edit(dependent, object -> {
            List<JsonObject> owners = Metadata.owners(object);
            List<JsonObject> present = owners.stream()
                    .filter(owner -> owner(object, owner) == Owner.PRESENT)
                    .toList();
            if (present.size() == owners.size()) {
                return object;
            }
            if (!present.isEmpty() || isSystemNamespace(object)) {
                return Metadata.with(object, "ownerReferences", present);
            }
            boolean awaited = hasDependents && owners.stream().anyMatch(owner -> owner(object, owner) == Owner.WAITING);
            return deleted(
                    object, awaited ? DeleteOptions.Propagation.FOREGROUND : DeleteOptions.Propagation.BACKGROUND);
        });
    }

    private static boolean isSystemNamespace(JsonObject object) {
        return ObjectKey.of(object).kind() == Kind.NAMESPACE
                && Deletions.SYSTEM_NAMESPACES.contains(Metadata.name(object));
    }

    /// Removes the finalizers that wait for the dependents of a terminating object.
    private void release(JsonObject owner, List<JsonObject> dependents) {
        Predicate<JsonObject> toOwner = reference -> reference.text("uid").equals(Metadata.uid(owner));
        if (Metadata.finalizers(owner).contains(Deletions.ORPHAN)) {
            for (JsonObject dependent : dependents) {
                edit(
                        dependent,
                        object -> Metadata.with(
                                object,
                                "ownerReferences",
                                Metadata.owners(object).stream()
                                        .filter(toOwner.negate())
                                        .toList()));
            }
            removeFinalizer(owner, Deletions.ORPHAN);
        }
        if (Metadata.finalizers(owner).contains(Deletions.FOREGROUND)) {
            dependents.stream()
                    .filter(object -> !Metadata.isTerminating(object))
                    .forEach(object -> collect(object, true));
            boolean blocked = dependents.stream()
                    .flatMap(dependent -> Metadata.owners(dependent).stream())
                    .anyMatch(toOwner.and(reference -> reference.isTrue("blockOwnerDeletion")));
            if (!blocked) {
                removeFinalizer(owner, Deletions.FOREGROUND);
            }
        }
    }

    private void removeFinalizer(JsonObject owner, String finalizer) {
        edit(
                owner,
                object -> Metadata.with(
                        object,
                        "finalizers",
                        Metadata.finalizers(object).stream()
                                .filter(name -> !name.equals(finalizer))
                                .toList()));
    }

    private void empty(JsonObject namespace) {
        boolean isEmpty = true;
        for (Kind kind : Kind.values()) {
            if (kind.isNamespaced()) {
                store.requireComplete(kind);
                for (JsonObject member : store.list(kind, Metadata.name(namespace))) {
                    edit(member, object -> deleted(object, DeleteOptions.Propagation.BACKGROUND));
                    isEmpty = false;
                }
            }
        }
        if (isEmpty) {
            edit(namespace, object -> object.with("spec", JsonObject.EMPTY));
        }
    }

    private JsonObject deleted(JsonObject object, DeleteOptions.Propagation propagation) {
        return Deletions.marked(
                ObjectKey.of(object),
                object,
                new DeleteOptions(propagation, "", "", OptionalLong.empty(), false),
                clock.instant());
    }

    /// Edits the current state of an object, unless another one has taken its name.
    private void edit(JsonObject seen, UnaryOperator<JsonObject> change) {
        writes.modify(
                ObjectKey.of(seen),
                object -> Metadata.uid(object).equals(Metadata.uid(seen)) ? change.apply(object) : object);
    }
}
