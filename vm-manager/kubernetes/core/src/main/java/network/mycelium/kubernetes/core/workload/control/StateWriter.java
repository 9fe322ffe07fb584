package network.mycelium.kubernetes.core.workload.control;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.object.ObjectKey;
import network.mycelium.kubernetes.core.store.ControllerWrites;
import network.mycelium.kubernetes.core.store.ObjectView;
import network.mycelium.kubernetes.core.workload.Annotations;
import network.mycelium.kubernetes.core.workload.status.DerivedState;

/// Writes the differences between a [DerivedState] and the store. For one thread.
final class StateWriter {
    private static final List<Kind> KINDS = List.of(
            Kind.DEPLOYMENT,
            Kind.JOB,
            Kind.REPLICA_SET,
            Kind.CONTROLLER_REVISION,
            Kind.POD,
            Kind.ENDPOINTS,
            Kind.ENDPOINT_SLICE);

    private final ObjectView view;
    private final ControllerWrites writes;
    private final PodDeletions deletions;

    StateWriter(ObjectView view, ControllerWrites writes, NativeView natives) {
        this.view = view;
        this.writes = writes;
        this.deletions = new PodDeletions(natives);
    }

    /// Status comes last, so a client that has waited for it finds the Pods.
    ///
    /// @param namespace empty for the objects that have none
    void write(DerivedState state, String namespace, Instant now) {
        state.claims().forEach(this::ensureClaim);
        for (Kind kind : namespace.isEmpty() ? List.of(Kind.NODE, Kind.STORAGE_CLASS) : KINDS) {
            for (JsonObject stored : view.list(kind, namespace)) {
                if (!state.objects().containsKey(ObjectKey.of(stored)) && isObsolete(kind, stored)) {
                    writes.delete(ObjectKey.of(stored), Metadata.uid(stored));
                }
            }
        }
        // Owners precede their dependents, or the garbage collector could take those for orphans.
        state.objects().forEach((key, object) -> put(key, object, now));
        state.edits().forEach(writes::modify);
    }

    /// Forgets the Pods that are gone.
    void prune() {
        deletions.retain(view.list(Kind.POD, "").stream()
                .filter(Metadata::isTerminating)
                .map(Metadata::uid)
                .collect(Collectors.toSet()));
    }

    /// A claim that a user created beforehand belongs to the StatefulSet from now on.
    private void ensureClaim(JsonObject claim) {
        writes.ensure(claim);
        writes.modify(
                ObjectKey.of(claim),
                stored -> Annotations.with(stored, Annotations.WORKLOAD, Annotations.of(claim, Annotations.WORKLOAD)));
    }

    /// The history of a workload that is missing, but was not deleted, stays for its return.
    private boolean isObsolete(Kind kind, JsonObject stored) {
        if (kind == Kind.REPLICA_SET || kind == Kind.CONTROLLER_REVISION) {
            return Metadata.owners(stored).stream()
                    .flatMap(
                            owner -> Kind.of(owner)
                                    .map(of -> new ObjectKey(of, Metadata.namespace(stored), owner.text("name")))
                                    .stream())
                    .allMatch(owner -> view.get(owner).isPresent() || view.wasDeleted(owner));
        }
        return kind.treatment() == Kind.Treatment.DERIVED || Annotations.isDerived(stored);
    }

    private void put(ObjectKey key, JsonObject object, Instant now) {
        Optional<JsonObject> stored = view.get(key);
        if (stored.isEmpty()) {
            writes.ensure(withoutVersion(object));
            return;
        }
        String uid = Metadata.uid(stored.get());
        if (key.kind().treatment() != Kind.Treatment.DERIVED && !Annotations.isDerived(stored.get())) {
            // A user has taken the name since the state was derived.
            return;
        }
        if (!Metadata.uid(object).isEmpty() && !Metadata.uid(object).equals(uid)) {
            writes.delete(key, uid);
            writes.ensure(object);
        } else if (!Metadata.isTerminating(stored.get())) {
            writes.modify(
                    key,
                    current -> Metadata.isTerminating(current)
                                    || !Metadata.uid(current).equals(uid)
                            ? current
                            : replaced(current, object));
        } else if (key.kind() != Kind.POD
                || NamespaceController.isTerminating(view, key.namespace())
                || deletions.isDone(stored.get(), object, now)) {
            // The next pass creates its successor.
            writes.delete(key, uid);
        }
    }

    private static JsonObject withoutVersion(JsonObject object) {
        return Metadata.with(Metadata.with(object, "resourceVersion", null), "creationTimestamp", null);
    }

    private static JsonObject replaced(JsonObject current, JsonObject object) {
        JsonObject identified = Metadata.with(object, "uid", Metadata.uid(current));
        return Metadata.with(identified, "creationTimestamp", current.at("metadata", "creationTimestamp"));
    }
}
