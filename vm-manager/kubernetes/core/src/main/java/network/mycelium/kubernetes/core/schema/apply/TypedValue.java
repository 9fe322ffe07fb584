package network.mycelium.kubernetes.core.schema.apply;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.schema.type.Field;
import network.mycelium.kubernetes.core.schema.type.Field.Trait;
import network.mycelium.kubernetes.core.schema.type.Scalar;
import network.mycelium.kubernetes.core.schema.type.Struct;
import network.mycelium.kubernetes.core.schema.type.Type;
import network.mycelium.node.command.Json;

/// A value with its type, divided into the parts that managers own.
///
/// @param field null for an object, an item and an entry of a map
/// @param value may be null
public record TypedValue(Type type, Field field, Object value) {
    public static TypedValue of(Struct type, JsonObject object) {
        return new TypedValue(type, null, object);
    }

    private boolean isGranular() {
        return field != null ? field.isGranular() : type instanceof Struct struct && !struct.isAtomic();
    }

    private JsonObject object() {
        return value instanceof JsonObject object ? object : JsonObject.EMPTY;
    }

    private List<?> items() {
        return value instanceof List<?> list ? list : List.of();
    }

    /// The parts of a granular value by their steps. Items with the same key count as one opaque part.
    private Map<String, TypedValue> parts() {
        Map<String, TypedValue> parts = new LinkedHashMap<>();
        if (type instanceof Type.ListOf) {
            Map<String, List<Object>> groups = new LinkedHashMap<>();
            items().forEach(item ->
                    groups.computeIfAbsent(step(item), _ -> new ArrayList<>()).add(item));
            groups.forEach((step, group) -> parts.put(
                    step, group.size() == 1 ? item(group.getFirst()) : new TypedValue(Scalar.JSON, null, group)));
        } else {
            object().keySet().forEach(name -> parts.put("f:" + name, part(name)));
        }
        return parts;
    }

    /// Also the fields that Kubernetes writes as null when they are absent.
    private Map<String, TypedValue> writtenParts() {
        Map<String, TypedValue> parts = parts();
        if (type instanceof Struct struct && value != null) {
            for (Field inner : struct.fields()) {
                if (inner.is(Trait.ALWAYS) || inner.is(Trait.REQUIRED)) {
                    parts.putIfAbsent("f:" + inner.name(), part(inner.name()));
                }
            }
        }
        return parts;
    }

    private TypedValue part(String name) {
        Field inner = type instanceof Struct struct ? struct.field(name) : null;
        return new TypedValue(inner == null ? Scalar.JSON : inner.type(), inner, object().get(name));
    }

    private TypedValue item(Object item) {
        return new TypedValue(((Type.ListOf) type).item(), null, item);
    }

    private String step(Object item) {
        if (!(((Type.ListOf) type).item() instanceof Struct struct)) {
            return "v:" + Json.write(item);
        }
        JsonObject key = JsonObject.EMPTY;
        for (String name : field.keys()) {
            Object given = item instanceof JsonObject object ? object.get(name) : null;
            Field part = struct.field(name);
            Object absent = Objects.requireNonNullElse(part.defaultValue(), ((Scalar) part.type()).zero());
            key = key.with(name, Objects.requireNonNullElse(given, absent));
        }
        return "k:" + key;
    }

    /// The fields that an applied configuration sets.
    ///
    /// @throws IllegalArgumentException with the path, for an unknown field or two items with one key
    public FieldSet appliedFields() {
        if (!isGranular() || value == null || JsonObject.EMPTY.equals(value)) {
            return FieldSet.LEAF;
        }
        SortedMap<String, FieldSet> children = new TreeMap<>();
        boolean isList = type instanceof Type.ListOf;
        parts().forEach((step, part) -> {
            if (isList && part.type == Scalar.JSON) {
                throw new IllegalArgumentException(": duplicate entries for key " + FieldSet.text(step));
            }
            try {
                if (type instanceof Struct && part.field == null) {
                    throw new IllegalArgumentException(": field not declared in schema");
                }
                children.put(step, isList ? part.appliedFields().union(FieldSet.LEAF) : part.appliedFields());
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(FieldSet.text(step) + e.getMessage(), e);
            }
        });
        return FieldSet.of(false, children);
    }

    /// The paths that this value has and the other lacks.
    ///
    /// @param other null if it is absent
    /// @param andChanged whether to include the paths at which the two differ
    public FieldSet fieldsNotIn(TypedValue other, boolean andChanged) {
        if (other != null && Objects.equals(value, other.value)) {
            return FieldSet.EMPTY;
        }
        boolean added = other == null || isGranular() != other.isGranular();
        if (!isGranular()) {
            return added || andChanged ? FieldSet.LEAF : FieldSet.EMPTY;
        }
        Map<String, TypedValue> theirs = added ? Map.of() : other.writtenParts();
        SortedMap<String, FieldSet> children = new TreeMap<>();
        writtenParts().forEach((step, part) -> children.put(step, part.fieldsNotIn(theirs.get(step), andChanged)));
        return FieldSet.of(added, children);
    }

    /// This value with the parts of an applied configuration in the place of its own.
    public Object mergedWith(TypedValue applied) {
        if (!isGranular() || value == null) {
            return applied.value;
        }
        if (type instanceof Type.ListOf) {
            return mergedItems(applied.parts());
        }
        Map<String, Object> fields = new HashMap<>(object());
        applied.object().keySet().forEach(name -> fields.put(name, part(name).mergedWith(applied.part(name))));
        return JsonObject.from(fields);
    }

    /// The applied items come in their order, and the others keep their place among those that stay.
    private List<Object> mergedItems(Map<String, TypedValue> applied) {
        Map<String, TypedValue> stored = parts();
        Deque<String> waiting = new ArrayDeque<>(applied.keySet());
        Deque<String> shared =
                new ArrayDeque<>(waiting.stream().filter(stored::containsKey).toList());
        List<Object> merged = new ArrayList<>();
        for (Object item : items()) {
            String step = step(item);
            if (!applied.containsKey(step)) {
                merged.add(item);
            } else if (step.equals(shared.peek())) {
                shared.remove();
                while (!waiting.element().equals(step)) {
                    merged.add(applied.get(waiting.remove()).value);
                }
                merged.add(stored.get(step).mergedWith(applied.get(waiting.remove())));
            }
        }
        waiting.forEach(step -> merged.add(stored.getOrDefault(step, item(null)).mergedWith(applied.get(step))));
        return merged;
    }

    /// This value without what a manager has given up and nobody owns. A named field stays while anything in it is
    /// owned; an item stays only if the item itself is.
    public Object pruned(FieldSet previous, FieldSet owned) {
        if (!isGranular() || value == null || previous.children().isEmpty()) {
            return value;
        }
        if (type instanceof Type.ListOf) {
            List<Object> kept = new ArrayList<>();
            for (Object item : items()) {
                String step = step(item);
                if (!previous.child(step).member() || owned.child(step).member()) {
                    kept.add(item(item).pruned(previous.child(step), owned.child(step)));
                }
            }
            return kept;
        }
        Map<String, Object> kept = new HashMap<>();
        for (String name : object().keySet()) {
            String step = "f:" + name;
            if (previous.child(step).isEmpty() || !owned.child(step).isEmpty()) {
                kept.put(name, part(name).pruned(previous.child(step), owned.child(step)));
            }
        }
        return JsonObject.from(kept);
    }
}
