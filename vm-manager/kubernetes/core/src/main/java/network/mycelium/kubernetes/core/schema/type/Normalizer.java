package network.mycelium.kubernetes.core.schema.type;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.schema.type.Field.Trait;

/// Brings an object into the form in which Kubernetes stores it. Unchanged parts are shared with the input.
public final class Normalizer {
    private static final int MAX_UNKNOWN = 100;

    private final List<String> unknown;

    private Normalizer(List<String> unknown) {
        this.unknown = unknown;
    }

    /// @param unknown receives the paths of the first unknown fields, which are dropped
    /// @throws IllegalArgumentException with the path, if a value has the wrong type
    public static JsonObject normalize(Struct type, JsonObject object, List<String> unknown) {
        return new Normalizer(unknown).struct(type, object, FieldPath.ROOT);
    }

    /// The object whose fields are all absent.
    public static JsonObject zero(Struct type) {
        return normalize(type, JsonObject.EMPTY, new ArrayList<>());
    }

    /// Null is the zero value, as in Go.
    private Object value(Type type, Object value, FieldPath path) {
        return switch (type) {
            case Scalar scalar -> scalar(scalar, value, path);
            case Struct struct -> struct(struct, object(value, path), path);
            case Type.MapOf map -> map(map.value(), object(value, path), path);
            case Type.ListOf list -> list(list.item(), value, path);
        };
    }

    private static Object scalar(Scalar type, Object value, FieldPath path) {
        Object result = value == null ? type.zero() : ScalarValues.canonical(type, value);
        if (result == null && value != null) {
            throw mismatch(path, type.expectation(), value);
        }
        return Objects.equals(result, value) ? value : result;
    }

    private static JsonObject object(Object value, FieldPath path) {
        if (value != null && !(value instanceof JsonObject)) {
            throw mismatch(path, "an object", value);
        }
        return value == null ? JsonObject.EMPTY : (JsonObject) value;
    }

    private JsonObject struct(Struct type, JsonObject object, FieldPath path) {
        Map<String, Object> fields = new HashMap<>();
        boolean changed = false;
        for (Field field : type.fields()) {
            Object given = object.get(field.name());
            if (given != null || field.is(Trait.ALWAYS)) {
                Object value = value(field.type(), given, path.field(field.name()));
                if (isStored(field, value)) {
                    fields.put(field.name(), value);
                    changed |= value != given;
                }
            }
        }
        if (!changed && fields.size() == object.size()) {
            return object;
        }
        for (String name : object.keySet()) {
            if (type.field(name) == null && unknown.size() < MAX_UNKNOWN) {
                unknown.add(path.field(name).toString());
            }
        }
        return JsonObject.from(fields);
    }

    private static boolean isStored(Field field, Object value) {
        return value != null
                && switch (field.type()) {
                    case Struct _ -> true;
                    case Type.ListOf _ -> !((List<?>) value).isEmpty();
                    case Type.MapOf _ -> !((JsonObject) value).isEmpty();
                    case Scalar scalar ->
                        field.is(Trait.ALWAYS) || field.is(Trait.KEEPS_ZERO) || !value.equals(scalar.zero());
                };
    }

    private JsonObject map(Type type, JsonObject object, FieldPath path) {
        Map<String, Object> entries = new HashMap<>();
        object.forEach((key, given) -> {
            Object value = value(type, given, path.item(key));
            if (value != null) {
                entries.put(key, value);
            }
        });
        return entries.equals(object) ? object : JsonObject.from(entries);
    }

    private List<?> list(Type type, Object value, FieldPath path) {
        if (!(value instanceof List<?> given)) {
            if (value != null) {
                throw mismatch(path, "a list", value);
            }
            return List.of();
        }
        List<Object> items = new ArrayList<>(given.size());
        boolean changed = false;
        for (Object item : given) {
            items.add(Objects.requireNonNullElse(value(type, item, path.item(items.size())), JsonObject.EMPTY));
            changed |= items.getLast() != item;
        }
        return changed ? items : given;
    }

    /// It never quotes the value, which may be a secret.
    private static IllegalArgumentException mismatch(FieldPath path, String expected, Object value) {
        String found = switch (value) {
            case String _ -> expected.startsWith("a string") ? "other text" : "a string";
            case Boolean _ -> "a boolean";
            case Number _ -> expected.startsWith("an integer") ? "another number" : "a number";
            case List<?> _ -> "a list";
            default -> expected.equals("an object") ? "one with too many levels or too large a number" : "an object";
        };
        boolean unquoted = expected.equals("a string") && (value instanceof Boolean || value instanceof Number);
        return new IllegalArgumentException(
                "%s: expected %s, found %s%s".formatted(path, expected, found, unquoted ? "; put it in quotes" : ""));
    }
}
