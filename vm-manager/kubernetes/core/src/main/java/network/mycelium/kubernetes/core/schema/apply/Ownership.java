package network.mycelium.kubernetes.core.schema.apply;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.mycelium.kubernetes.core.object.FieldError;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.object.StatusException;
import network.mycelium.node.command.Json;

/// The entries of `managedFields`, while a write changes them.
public final class Ownership {
    public static final String APPLY = "Apply";
    public static final String UPDATE = "Update";

    private static final int MAX_UPDATERS = 10;
    private static final int MAX_CONFLICTS = 1000;
    private static final Owner ANCIENT = new Owner("ancient-changes", UPDATE, "");
    /// The fields that identify an object, or that the server maintains.
    private static final Set<String> UNOWNED_METADATA = Set.of(
            "f:name",
            "f:namespace",
            "f:creationTimestamp",
            "f:selfLink",
            "f:uid",
            "f:generation",
            "f:managedFields",
            "f:resourceVersion");
    private static final Comparator<Owner> BY_NAME =
            Comparator.comparing(Owner::manager).thenComparing(Owner::operation).thenComparing(Owner::subresource);

    private final Kind kind;
    private final Map<Owner, FieldSet> fields = new TreeMap<>(BY_NAME);
    private final Map<Owner, String> times = new TreeMap<>(BY_NAME);

    /// What identifies an entry.
    public record Owner(String manager, String operation, String subresource) {}

    private Ownership(Kind kind) {
        this.kind = kind;
    }

    public static Ownership none(Kind kind) {
        return new Ownership(kind);
    }

    /// Empty if an entry of the object is malformed.
    public static Optional<Ownership> of(Kind kind, JsonObject object) {
        var ownership = new Ownership(kind);
        for (JsonObject entry : object.children("metadata", "managedFields")) {
            var owner = new Owner(entry.text("manager"), entry.text("operation"), entry.text("subresource"));
            if (!Set.of(APPLY, UPDATE).contains(owner.operation)
                    || !entry.has("apiVersion")
                    || !entry.text("fieldsType").equals("FieldsV1")) {
                return Optional.empty();
            }
            try {
                ownership.fields.put(owner, FieldSet.decode(entry.child("fieldsV1")));
            } catch (IllegalArgumentException _) {
                return Optional.empty();
            }
            ownership.times.put(owner, entry.text("time"));
        }
        return Optional.of(ownership);
    }

    public boolean isEmpty() {
        return fields.isEmpty();
    }

    public FieldSet fieldsOf(Owner owner) {
        return fields.getOrDefault(owner, FieldSet.EMPTY);
    }

    public FieldSet allFields() {
        // In halves, because a client may send any number of entries.
        List<FieldSet> sets = new ArrayList<>(fields.values());
        for (int i = 0; i + 1 < sets.size(); i += 2) {
            sets.add(sets.get(i).union(sets.get(i + 1)));
        }
        return sets.isEmpty() ? FieldSet.EMPTY : sets.getLast();
    }

    public void put(Owner owner, FieldSet owned) {
        fields.put(owner, owned);
    }

    public void touch(Owner owner, Instant time) {
        times.put(owner, (String) JsonObject.freeze(time));
    }

    /// Takes fields from every owner but this one.
    public void takeFromOthers(Owner taker, FieldSet taken) {
        fields.replaceAll((owner, owned) -> owner.equals(taker) ? owned : owned.minus(taken));
    }

    /// The part of a set that a write to this subresource can change.
    public FieldSet writable(FieldSet set, String subresource) {
        return set.mapped(false, (step, child) -> switch (subresource) {
            case "status" -> step.equals("f:status") ? child : FieldSet.EMPTY;
            case "scale" -> step.equals("f:spec") ? child : FieldSet.EMPTY;
            default -> step.equals("f:status") && kind.hasStatus() ? FieldSet.EMPTY : child;
        });
    }

    /// A set without the fields that nobody owns.
    public static FieldSet ownable(FieldSet set) {
        return set.mapped(false, (step, child) -> switch (step) {
            case "f:apiVersion", "f:kind" -> FieldSet.EMPTY;
            case "f:metadata" ->
                child.mapped(false, (name, inner) -> UNOWNED_METADATA.contains(name) ? FieldSet.EMPTY : inner);
            default -> child;
        });
    }

    /// @throws StatusException Conflict if others own any of the changed fields
    public void requireNoConflict(Owner applier, FieldSet changed) {
        List<JsonObject> causes = new ArrayList<>();
        List<String> lines = new ArrayList<>();
        fields.forEach((owner, owned) -> {
            List<String> paths = owner.equals(applier)
                    ? List.of()
                    : owned.intersection(changed)
                            .paths()
                            .limit(MAX_CONFLICTS - causes.size())
                            .toList();
            if (!paths.isEmpty()) {
                lines.add("conflicts with " + describe(owner) + ":");
            }
            for (String path : paths) {
                lines.add("- " + path);
                causes.add(new FieldError("FieldManagerConflict", path, "conflict with " + describe(owner)).cause());
            }
        });
        if (!causes.isEmpty()) {
            String message = causes.size() == 1
                    ? "Apply failed with 1 conflict: %s: %s"
                            .formatted(
                                    causes.getFirst().text("message"),
                                    causes.getFirst().text("field"))
                    : "Apply failed with %d conflicts: %s".formatted(causes.size(), String.join("\n", lines));
            throw new StatusException(409, "Conflict", message, JsonObject.object("causes", causes));
        }
    }

    private String describe(Owner owner) {
        return Json.write(owner.manager)
                + (owner.subresource.isEmpty() ? "" : " with subresource " + Json.write(owner.subresource))
                + (owner.operation.equals(UPDATE) ? " using " + kind.apiVersion() : "");
    }

    /// The object with these entries as its `managedFields`. The oldest updates beyond a limit become one entry.
    public JsonObject writeTo(JsonObject object) {
        fields.values().removeIf(FieldSet::isEmpty);
        List<Owner> updaters = inOrder()
                .filter(owner -> owner.operation.equals(UPDATE) && !owner.equals(ANCIENT))
                .toList();
        if (updaters.size() + (fields.containsKey(ANCIENT) ? 1 : 0) > MAX_UPDATERS) {
            var oldest = new Ownership(kind);
            for (Owner owner : updaters.subList(0, updaters.size() - MAX_UPDATERS + 1)) {
                oldest.put(owner, fields.remove(owner));
                times.put(ANCIENT, time(owner));
            }
            put(ANCIENT, fieldsOf(ANCIENT).union(oldest.allFields()));
        }
        return Metadata.with(object, "managedFields", inOrder().map(this::entry).toList());
    }

    private Stream<Owner> inOrder() {
        return fields.keySet().stream()
                .sorted(Comparator.comparing(Owner::operation).thenComparing(this::time));
    }

    private String time(Owner owner) {
        return times.getOrDefault(owner, "");
    }

    private JsonObject entry(Owner owner) {
        JsonObject entry = JsonObject.from(Map.of(
                "operation",
                owner.operation,
                "apiVersion",
                kind.apiVersion(),
                "fieldsType",
                "FieldsV1",
                "fieldsV1",
                fields.get(owner).encode()));
        return entry.with("manager", owner.manager.isEmpty() ? null : owner.manager)
                .with("subresource", owner.subresource.isEmpty() ? null : owner.subresource)
                .with("time", time(owner).isEmpty() ? null : time(owner));
    }
}
