package network.mycelium.kubernetes.core.schema;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mycelium.kubernetes.core.object.FieldValidation;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.object.StatusException;
import network.mycelium.kubernetes.core.schema.apply.FieldSet;
import network.mycelium.kubernetes.core.schema.apply.LastApplied;
import network.mycelium.kubernetes.core.schema.apply.Ownership;
import network.mycelium.kubernetes.core.schema.apply.Ownership.Owner;
import network.mycelium.kubernetes.core.schema.apply.TypedValue;
import network.mycelium.kubernetes.core.schema.type.Normalizer;
import network.mycelium.kubernetes.core.schema.type.Schemas;
import network.mycelium.kubernetes.core.schema.type.Struct;

/// Server-side apply, and the `managedFields` that every write maintains.
public final class ManagedFields {
    private static final String ENTRIES = "managedFields";

    private ManagedFields() {}

    /// Who writes.
    ///
    /// @param subresource empty, `status` or `scale`. With `scale`, the objects are still those of the kind
    public record Manager(String name, String subresource, Instant time) {}

    /// Records a create, an update or a patch other than apply.
    ///
    /// @param stored empty for a creation
    /// @param object normalized and with defaults; its own `managedFields`, if any, replace the stored ones
    /// @return the object with its new `managedFields`
    public static JsonObject update(Kind kind, Optional<JsonObject> stored, JsonObject object, Manager manager) {
        Ownership ownership = ownershipBefore(kind, stored.orElse(JsonObject.EMPTY), object, manager);
        // An object without entries gets new ones only from an apply.
        if (stored.isEmpty() || !ownership.isEmpty()) {
            JsonObject before = stored.orElseGet(() -> Normalizer.zero(Schemas.of(kind)));
            record(kind, ownership, before, object, manager);
        }
        return ownership.writeTo(object);
    }

    private static Ownership ownershipBefore(Kind kind, JsonObject stored, JsonObject object, Manager manager) {
        boolean mayEdit = manager.subresource().isEmpty();
        if (mayEdit && object.list("metadata", ENTRIES).equals(List.of(JsonObject.EMPTY))) {
            return Ownership.none(kind);
        }
        return Ownership.of(kind, mayEdit ? object : stored)
                .filter(given -> !given.isEmpty())
                .or(() -> Ownership.of(kind, stored))
                .orElseGet(() -> Ownership.none(kind));
    }

    private static void record(Kind kind, Ownership ownership, JsonObject before, JsonObject after, Manager manager) {
        var owner = new Owner(manager.name(), Ownership.UPDATE, manager.subresource());
        FieldSet changed =
                Ownership.ownable(ownership.writable(difference(kind, after, before, true), manager.subresource()));
        FieldSet removed = ownership.writable(difference(kind, before, after, false), manager.subresource());
        ownership.takeFromOthers(owner, changed.union(removed));
        ownership.put(owner, ownership.fieldsOf(owner).minus(removed).union(changed));
        if (!changed.isEmpty()) {
            ownership.touch(owner, manager.time());
        }
    }

    private static FieldSet difference(Kind kind, JsonObject object, JsonObject other, boolean andChanged) {
        Struct type = Schemas.of(kind);
        return TypedValue.of(type, object).fieldsNotIn(TypedValue.of(type, other), andChanged);
    }

    /// Merges an applied configuration. The caller then normalizes the result and adds its defaults.
    ///
    /// @param configuration as it was decoded, not normalized
    /// @return the merged object with its new `managedFields`; the manager's time changes only if
    /// something else does
    /// @throws StatusException Conflict, with a cause for each field; or as Kubernetes answers an
    /// invalid configuration
    public static JsonObject apply(
            Kind kind, Optional<JsonObject> stored, JsonObject configuration, Manager manager, boolean force) {
        Struct type = Schemas.of(kind);
        JsonObject live = stored.orElseGet(() -> Normalizer.zero(type));
        Ownership ownership = Ownership.of(kind, live).orElseGet(() -> Ownership.none(kind));
        FieldSet applied = ownership.writable(appliedFields(kind, configuration), manager.subresource());
        // An apply that states only a name leaves no entry, and repeating it changes nothing.
        if (stored.isPresent()
                && ownership.isEmpty()
                && !Ownership.ownable(applied).isEmpty()) {
            record(kind, ownership, Normalizer.zero(type), live, new Manager("before-first-apply", "", manager.time()));
        }
        var owner = new Owner(manager.name(), Ownership.APPLY, manager.subresource());
        FieldSet previous = ownership.fieldsOf(owner);
        ownership.put(owner, applied);
        var merged = (JsonObject)
                JsonObject.freeze(TypedValue.of(type, live).mergedWith(TypedValue.of(type, configuration)));
        merged = (JsonObject) TypedValue.of(type, merged).pruned(previous, ownership.allFields());

        boolean isKubectl = manager.name().equals(LastApplied.MANAGER)
                && manager.subresource().isEmpty();
        FieldSet changed = ownership.writable(difference(kind, merged, live, true), manager.subresource());
        if (!force) {
            ownership.requireNoConflict(
                    owner, isKubectl ? changed.minus(LastApplied.unchangedFields(type, live)) : changed);
        }
        ownership.takeFromOthers(
                owner, changed.union(ownership.writable(difference(kind, live, merged, false), manager.subresource())));
        ownership.put(owner, Ownership.ownable(applied));
        merged = isKubectl ? LastApplied.updated(merged, configuration) : merged;
        if (!ownership.fieldsOf(owner).equals(previous)
                || !changed.isEmpty() && differsOnceStored(kind, merged, live, ownership, manager)) {
            ownership.touch(owner, manager.time());
        }
        return ownership.writeTo(merged);
    }

    /// A configuration may differ from what is stored only in its spelling, as `0.5` does from `500m`.
    private static boolean differsOnceStored(
            Kind kind, JsonObject merged, JsonObject live, Ownership ownership, Manager manager) {
        JsonObject result =
                ObjectRules.withDefaults(kind, ObjectRules.normalize(kind, merged, FieldValidation.IGNORE, _ -> {}));
        FieldSet differences = difference(kind, result, live, true).union(difference(kind, live, result, false));
        return !Ownership.ownable(ownership.writable(differences, manager.subresource()))
                .isEmpty();
    }

    private static FieldSet appliedFields(Kind kind, JsonObject configuration) {
        if (configuration.has("metadata", ENTRIES)) {
            throw StatusException.badRequest("metadata.managedFields must be nil");
        }
        try {
            List<String> unknown = new ArrayList<>();
            Normalizer.normalize(Schemas.of(kind), configuration, unknown);
            FieldSet fields = TypedValue.of(Schemas.of(kind), configuration).appliedFields();
            // These are inside values that are owned as a whole.
            if (!unknown.isEmpty()) {
                throw new IllegalArgumentException("." + unknown.getFirst() + ": field not declared in schema");
            }
            return fields;
        } catch (IllegalArgumentException e) {
            // Kubernetes gives this error no reason, and the code 500.
            throw new StatusException(
                    500,
                    "",
                    "failed to create typed patch object (%s/%s; %s/v1, Kind=%s): %s"
                            .formatted(
                                    Metadata.namespace(configuration),
                                    Metadata.name(configuration),
                                    kind.group(),
                                    kind.kindName(),
                                    e.getMessage()));
        }
    }
}
