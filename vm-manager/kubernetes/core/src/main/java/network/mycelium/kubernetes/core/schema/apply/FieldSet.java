package network.mycelium.kubernetes.core.schema.apply;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.node.command.Json;
import network.mycelium.node.command.JsonText;

/// An immutable set of paths into an object. A step is written as in `fieldsV1`: `f:NAME` for a field, `k:{...}` for
/// the item of a list with these keys, and `v:VALUE` for the item with this value.
///
/// @param member whether the path that ends here is in the set
/// @param children none of them is empty
public record FieldSet(boolean member, SortedMap<String, FieldSet> children) {
    public static final FieldSet EMPTY = new FieldSet(false, Collections.emptySortedMap());
    static final FieldSet LEAF = new FieldSet(true, Collections.emptySortedMap());
    private static final String SELF = ".";
    private static final int MAX_PATH = 1024;

    /// @param children becomes part of the set
    static FieldSet of(boolean member, SortedMap<String, FieldSet> children) {
        children.values().removeIf(FieldSet::isEmpty);
        return children.isEmpty() ? member ? LEAF : EMPTY : new FieldSet(member, children);
    }

    /// @throws IllegalArgumentException if a step is malformed
    static FieldSet decode(JsonObject fieldsV1) {
        SortedMap<String, FieldSet> children = new TreeMap<>();
        for (String step : fieldsV1.keySet()) {
            if (!step.equals(SELF)) {
                JsonObject inner = fieldsV1.child(step);
                children.put(canonical(step), inner.isEmpty() ? LEAF : decode(inner));
            }
        }
        return of(fieldsV1.containsKey(SELF), children);
    }

    private static String canonical(String step) {
        if (step.startsWith("k:")) {
            return "k:" + JsonObject.parse(step.substring(2));
        }
        if (step.startsWith("v:")) {
            return "v:" + Json.write(JsonText.parse(step.substring(2)));
        }
        if (!step.startsWith("f:")) {
            throw new IllegalArgumentException("unknown step in fieldsV1");
        }
        return step;
    }

    JsonObject encode() {
        if (children.isEmpty()) {
            return JsonObject.EMPTY;
        }
        Map<String, Object> fields = new HashMap<>();
        children.forEach((step, child) -> fields.put(step, child.encode()));
        if (member) {
            fields.put(SELF, JsonObject.EMPTY);
        }
        return JsonObject.from(fields);
    }

    public boolean isEmpty() {
        return !member && children.isEmpty();
    }

    FieldSet child(String step) {
        return children.getOrDefault(step, EMPTY);
    }

    public FieldSet union(FieldSet other) {
        if (isEmpty() || other.isEmpty()) {
            return isEmpty() ? other : this;
        }
        SortedMap<String, FieldSet> all = new TreeMap<>(children);
        other.children.forEach((step, child) -> all.merge(step, child, FieldSet::union));
        return of(member || other.member, all);
    }

    public FieldSet minus(FieldSet other) {
        return other.isEmpty()
                ? this
                : mapped(member && !other.member, (step, child) -> child.minus(other.child(step)));
    }

    public FieldSet intersection(FieldSet other) {
        return other.isEmpty()
                ? EMPTY
                : mapped(member && other.member, (step, child) -> child.intersection(other.child(step)));
    }

    FieldSet mapped(boolean isMember, BiFunction<String, FieldSet, FieldSet> change) {
        SortedMap<String, FieldSet> changed = new TreeMap<>(children);
        changed.replaceAll(change);
        return of(isMember, changed);
    }

    /// The paths as errors name them, such as `.spec.containers[name="web"].image`, those that end here first.
    Stream<String> paths() {
        return Stream.concat(
                children.entrySet().stream()
                        .filter(child -> child.getValue().member)
                        .map(child -> text(child.getKey())),
                children.entrySet().stream()
                        .flatMap(child -> child.getValue().paths().map(rest -> abridged(text(child.getKey()) + rest))));
    }

    private static String abridged(String path) {
        return path.substring(0, Math.min(path.length(), MAX_PATH));
    }

    static String text(String step) {
        String rest = step.substring(2);
        return switch (step.charAt(0)) {
            case 'f' -> "." + rest;
            case 'v' -> "[=" + rest + "]";
            default ->
                JsonObject.parse(rest).entrySet().stream()
                        .map(key -> key.getKey() + "=" + Json.write(key.getValue()))
                        .collect(Collectors.joining(",", "[", "]"));
        };
    }
}
