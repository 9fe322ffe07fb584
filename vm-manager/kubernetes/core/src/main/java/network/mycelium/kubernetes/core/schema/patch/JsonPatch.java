package network.mycelium.kubernetes.core.schema.patch;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.StatusException;

/// JSON patch (RFC 6902), with two extensions of Kubernetes: a negative index counts from the end of a list, and an
/// absent field of an existing object is null, so `replace` can add it.

public final class JsonPatch {
    private static final int MAX_OPERATIONS = 10_000;
    private static final int MAX_DEPTH = 32;
    /// For everything that a patch copies or moves: its characters, and [#VALUE_COST] for each value.
    private static final int BUDGET = 3 << 20;
    private static final int VALUE_COST = 16;
    private static final Pattern INDEX = Pattern.compile("-?[0-9]{1,9}");
    /// The name of the document in a holder, which makes the root a field like any other.
    private static final String ROOT = "";

    private final Map<String, Object> holder = new HashMap<>();
    private long remaining = Long.MAX_VALUE;

    private JsonPatch(JsonObject target) {
        holder.put(ROOT, mutable(target, 0));
    }

    /// @throws StatusException BadRequest if it is not a list of operations; Invalid if one fails
    public static JsonObject apply(JsonObject target, Object patch) {
        if (!(patch instanceof List<?> operations) || !operations.stream().allMatch(JsonObject.class::isInstance)) {
            throw StatusException.badRequest("a JSON patch is a list of operations, each with op and path");
        }
        if (operations.size() > MAX_OPERATIONS) {
            throw StatusException.tooLarge("The allowed maximum operations in a JSON patch is %d, got %d"
                    .formatted(MAX_OPERATIONS, operations.size()));
        }
        var document = new JsonPatch(target);
        long budget = BUDGET;
        for (int i = 0; i < operations.size(); i++) {
            var operation = (JsonObject) operations.get(i);
            try {
                budget = document.run(operation, budget);
            } catch (IllegalArgumentException e) {
                throw new StatusException(
                        422,
                        "Invalid",
                        "operation %d of the JSON patch (%s %s) failed: %s"
                                .formatted(i + 1, operation.text("op"), operation.text("path"), e.getMessage()));
            }
        }
        if (document.holder.get(ROOT) instanceof Map<?, ?> result) {
            return JsonObject.from(result);
        }
        throw new StatusException(422, "Invalid", "the result of the JSON patch is not an object");
    }

    /// @return what is left of the budget
    private long run(JsonObject operation, long budget) {
        List<String> path = pointer(operation, "path");
        String op = operation.text("op");
        if (op.equals("copy") || op.equals("move")) {
            List<String> from = pointer(operation, "from");
            remaining = budget;
            add(path, mutable(op.equals("move") ? remove(from) : get(from), path.size()));
            return remaining;
        }
        remaining = Long.MAX_VALUE;
        switch (op) {
            case "add" -> add(path, mutable(operation.get("value"), path.size()));
            case "remove" -> remove(path);
            case "replace" -> replace(path, mutable(operation.get("value"), path.size()));
            case "test" -> require(Objects.equals(operation.get("value"), get(path)), "the value differs");
            default -> throw new IllegalArgumentException("op is not add, remove, replace, move, copy or test");
        }
        return budget;
    }

    /// Its first step is [#ROOT].
    private static List<String> pointer(JsonObject operation, String field) {
        require(operation.get(field) instanceof String, field + " is missing");
        List<String> steps = List.of(operation.text(field).split("/", MAX_DEPTH + 2));
        require(steps.getFirst().isEmpty(), field + " does not start with a slash");
        require(steps.size() <= MAX_DEPTH, field + " has too many steps");
        return steps.stream()
                .map(step -> step.replace("~1", "/").replace("~0", "~"))
                .toList();
    }

    private Object get(List<String> path) {
        Object value = holder;
        for (String step : path) {
            value = value instanceof List<?> list
                    ? list.get(index(step, list.size()))
                    : fields(value).get(step);
        }
        return value;
    }

    private Object parent(List<String> path) {
        return get(path.subList(0, path.size() - 1));
    }

    private void add(List<String> path, Object value) {
        Object parent = parent(path);
        if (parent instanceof List<?> list) {
            items(list).add(path.getLast().equals("-") ? list.size() : index(path.getLast(), list.size() + 1), value);
        } else {
            fields(parent).put(path.getLast(), value);
        }
    }

    private void replace(List<String> path, Object value) {
        if (parent(path) instanceof List<?> list) {
            items(list).set(index(path.getLast(), list.size()), value);
        } else {
            add(path, value);
        }
    }

    private Object remove(List<String> path) {
        Object parent = parent(path);
        if (parent instanceof List<?> list) {
            return list.remove(index(path.getLast(), list.size()));
        }
        require(fields(parent).containsKey(path.getLast()), "the path does not exist");
        return fields(parent).remove(path.getLast());
    }

    private static int index(String step, int size) {
        require(INDEX.matcher(step).matches(), "a step into a list is not an index");
        int index = Integer.parseInt(step);
        require(index >= -size && index < size, "an index is outside its list");
        return index < 0 ? size + index : index;
    }

    @SuppressWarnings("unchecked") // Only mutable creates the maps.
    private static Map<String, Object> fields(Object value) {
        require(value instanceof Map, "the path does not exist");
        return (Map<String, Object>) value;
    }

    @SuppressWarnings("unchecked") // Only mutable creates the lists.
    private static List<Object> items(List<?> list) {
        return (List<Object>) list;
    }

    /// A deep copy.
    private Object mutable(Object value, int depth) {
        require(depth <= MAX_DEPTH, "the result is nested too deeply");
        remaining -= VALUE_COST + (value instanceof String text ? text.length() : 0);
        require(remaining >= 0, "the patch copies or moves more than 3 MiB");
        if (value instanceof Map<?, ?> map) {
            Map<String, Object> copy = new HashMap<>();
            map.forEach((name, inner) -> {
                remaining -= name.toString().length();
                copy.put(name.toString(), mutable(inner, depth + 1));
            });
            return copy;
        }
        if (value instanceof List<?> list) {
            List<Object> copy = new ArrayList<>();
            list.forEach(inner -> copy.add(mutable(inner, depth + 1)));
            return copy;
        }
        return value;
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }
}
