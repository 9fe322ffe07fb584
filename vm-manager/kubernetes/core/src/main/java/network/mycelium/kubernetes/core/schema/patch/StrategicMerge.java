package network.mycelium.kubernetes.core.schema.patch;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.StatusException;
import network.mycelium.kubernetes.core.schema.type.Field;
import network.mycelium.kubernetes.core.schema.type.Field.Trait;
import network.mycelium.kubernetes.core.schema.type.Struct;
import network.mycelium.kubernetes.core.schema.type.Type;
import network.mycelium.node.command.Json;

/// Strategic merge patch: a merge patch that merges the lists for which the schema says so, and has directives.
public final class StrategicMerge {
    private static final String PATCH = "$patch";
    private static final String RETAIN_KEYS = "$retainKeys";
    private static final String ORDER = "$setElementOrder/";
    private static final String DELETE_FROM = "$deleteFromPrimitiveList/";
    private static final String DELETE = "delete";
    private static final String REPLACE = "replace";
    /// A patch may name one large item of a list again and again.
    private static final int MAX_STEPS = 1_000_000;

    private int steps;

    private StrategicMerge() {}

    /// @throws StatusException if a directive is malformed, or an item lacks its merge key
    public static JsonObject apply(Struct type, JsonObject target, JsonObject patch) {
        return new StrategicMerge().object(type, target, patch);
    }

    private void count(int more) {
        steps += more;
        if (steps > MAX_STEPS) {
            throw StatusException.tooLarge("the patch merges more than %d values".formatted(MAX_STEPS));
        }
    }

    private JsonObject object(Type type, JsonObject target, JsonObject patch) {
        if (patch.containsKey(PATCH)) {
            return switch (patch.text(PATCH)) {
                case REPLACE -> patch.without(PATCH);
                case DELETE -> JsonObject.EMPTY;
                default -> throw failure("unknown patch type: " + patch.get(PATCH));
            };
        }
        count(target.size() + patch.size());
        Map<String, Object> result = new HashMap<>(target);
        if (patch.containsKey(RETAIN_KEYS)) {
            result.keySet().retainAll(retained(patch));
        }
        patch.forEach((name, value) -> {
            if (name.startsWith(ORDER)) {
                String list = name.substring(ORDER.length());
                if (!(value instanceof List<?> order)
                        || patch.containsKey(list) && !(patch.get(list) instanceof List)) {
                    throw StatusException.badRequest("invalid patch format of setElementOrder list");
                }
                if (target.has(list) || patch.has(list)) {
                    result.put(list, ordered(field(type, list), target.list(list), patch, list, order));
                }
            } else if (value == null) {
                result.remove(name);
            } else if (!isDirective(name) && !patch.containsKey(ORDER + name)) {
                Object merged = value(field(type, name), result.get(name), value);
                result.compute(name, (_, _) -> merged);
            }
        });
        patch.forEach((name, value) -> {
            if (name.startsWith(DELETE_FROM) && value instanceof List<?> deleted) {
                result.computeIfPresent(name.substring(DELETE_FROM.length()), (_, old) -> without(old, texts(deleted)));
            }
        });
        return JsonObject.from(result);
    }

    private static boolean isDirective(String name) {
        return name.equals(RETAIN_KEYS) || name.startsWith(ORDER) || name.startsWith(DELETE_FROM);
    }

    /// Items are compared as text, because a hash table is slow for objects whose hash codes collide.
    private static Set<String> texts(List<?> items) {
        return items.stream().map(Json::write).collect(Collectors.toSet());
    }

    private Object without(Object value, Set<String> deleted) {
        if (!(value instanceof List<?> list)) {
            return value;
        }
        count(list.size());
        return list.stream().filter(item -> !deleted.contains(Json.write(item))).toList();
    }

    private static Set<String> retained(JsonObject patch) {
        if (!(patch.get(RETAIN_KEYS) instanceof List)) {
            throw StatusException.badRequest("invalid patch format of retainKeys");
        }
        Set<String> names = new HashSet<>(patch.texts(RETAIN_KEYS));
        patch.forEach((name, value) -> {
            if (value != null && !isDirective(name) && !names.contains(name)) {
                throw StatusException.badRequest("invalid patch format of retainKeys");
            }
        });
        return names;
    }

    /// Null for an entry of a map, and for an unknown field.
    private static Field field(Type type, String name) {
        return type instanceof Struct struct ? struct.field(name) : null;
    }

    private Object value(Field field, Object target, Object patch) {
        if (target instanceof JsonObject object && patch instanceof JsonObject changes) {
            return field != null && field.is(Trait.REPLACE)
                    ? changes
                    : object(field == null ? null : field.type(), object, changes);
        }
        if (target instanceof List<?> list && patch instanceof List<?> changes) {
            return field != null && field.is(Trait.MERGE) ? list(field, list, changes) : changes;
        }
        return added(patch);
    }

    /// A value that has nothing to merge with loses its nulls, and the objects that are directives.
    private static Object added(Object value) {
        return switch (value) {
            case JsonObject object when object.containsKey(PATCH) -> null;
            case JsonObject object -> {
                Map<String, Object> fields = new HashMap<>();
                object.forEach(
                        (name, inner) -> fields.compute(name, (_, _) -> isDirective(name) ? null : added(inner)));
                yield JsonObject.from(fields);
            }
            case List<?> list ->
                list.stream()
                        .map(StrategicMerge::added)
                        .filter(Objects::nonNull)
                        .toList();
            case null, default -> value;
        };
    }

    private List<?> list(Field field, List<?> target, List<?> patch) {
        count(target.size() + patch.size());
        List<?> changes = patch.stream().filter(item -> directive(item) == null).toList();
        if (field.keys().isEmpty()) {
            Map<String, Object> distinct = new LinkedHashMap<>();
            Stream.concat(target.stream(), patch.stream()).forEach(item -> distinct.put(Json.write(item), item));
            List<Object> union = new ArrayList<>(distinct.values());
            return ListOrder.arranged(union, patch, target, Json::write);
        }
        Set<String> deleted = new HashSet<>();
        boolean replace = false;
        for (Object item : patch) {
            switch (directive(item)) {
                case null -> {}
                case DELETE -> deleted.add(key(field, item));
                case REPLACE -> replace = true;
                default -> throw failure("unknown patch type: " + directive(item));
            }
        }
        if (replace) {
            return changes;
        }
        List<?> kept = target.stream()
                .filter(item -> !deleted.contains(key(field, item)))
                .toList();
        List<Object> merged = new ArrayList<>(kept);
        Map<String, Integer> positions = ListOrder.positions(kept, item -> key(field, item));
        for (Object change : changes) {
            Integer position = positions.putIfAbsent(key(field, change), merged.size());
            if (position == null) {
                merged.add(change);
            } else {
                Type item = ((Type.ListOf) field.type()).item();
                merged.set(position, object(item, (JsonObject) merged.get(position), (JsonObject) change));
            }
        }
        return ListOrder.arranged(merged, changes, kept, item -> key(field, item));
    }

    private List<?> ordered(Field field, List<?> target, JsonObject patch, String name, List<?> order) {
        count(target.size() + order.size());
        Function<Object, String> key =
                item -> field == null || field.keys().isEmpty() ? Json.write(item) : key(field, item);
        List<?> changes = patch.list(name);
        Iterator<?> wanted = order.iterator();
        for (Object change : changes) {
            boolean found = order.isEmpty() || directive(change) != null;
            while (!found && wanted.hasNext()) {
                found = Objects.equals(key.apply(wanted.next()), key.apply(change));
            }
            if (!found) {
                throw failure("The order in patch list %s doesn't match its $setElementOrder list".formatted(name));
            }
        }
        List<?> merged = patch.has(name) ? (List<?>) value(field, target.isEmpty() ? null : target, changes) : target;
        // In Kubernetes, as many new items as the patch deletes count as the last stored ones.
        Set<String> remaining = ListOrder.positions(merged, key).keySet();
        Set<String> old = ListOrder.positions(target, key).keySet();
        List<Object> stored = Stream.<Object>concat(
                        target.stream().filter(item -> remaining.contains(key.apply(item))),
                        changes.stream().filter(item -> directive(item) == null && !old.contains(key.apply(item))))
                .limit(target.size())
                .toList();
        return ListOrder.arranged(merged, order, stored, key);
    }

    /// Null if the item has none.
    private static String directive(Object item) {
        return item instanceof JsonObject object && object.containsKey(PATCH)
                ? String.valueOf(object.get(PATCH))
                : null;
    }

    private static String key(Field list, Object item) {
        String key = list.keys().getFirst();
        if (item instanceof JsonObject object && object.has(key)) {
            return Json.write(object.get(key));
        }
        throw failure("an item of %s does not contain declared merge key: %s".formatted(list.name(), key));
    }

    /// Kubernetes gives these errors no reason, and the code 500.
    private static StatusException failure(String message) {
        return new StatusException(500, "", message);
    }
}
