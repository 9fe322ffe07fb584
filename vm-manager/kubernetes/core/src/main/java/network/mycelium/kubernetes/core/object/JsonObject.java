package network.mycelium.kubernetes.core.object;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import network.mycelium.node.command.Json;
import network.mycelium.node.command.JsonText;

/// An immutable JSON object with sorted names. A value is a `JsonObject`, an immutable `List`, a `String`, a `Long`, a
/// `Double`, a `Boolean` or null.
///
/// The getters take a path of names. They return an empty value if the path is absent or has another type.
public final class JsonObject extends AbstractMap<String, Object> {
    public static final JsonObject EMPTY = new JsonObject(new String[0], new Object[0]);
    /// Names up to this length are interned, because most of them occur in every object of a kind.
    private static final int SHARED_NAME = 48;

    private final String[] names;
    private final Object[] values;

    private JsonObject(String[] names, Object[] values) {
        this.names = names;
        this.values = values;
    }

    /// Copies maps and collections deeply, and widens integers to `Long`.
    public static JsonObject from(Map<?, ?> map) {
        if (map instanceof JsonObject object) {
            return object;
        }
        String[] names = map.keySet().toArray(new String[0]);
        Arrays.sort(names);
        Object[] values = new Object[names.length];
        for (int i = 0; i < names.length; i++) {
            values[i] = freeze(map.get(names[i]));
            names[i] = names[i].length() <= SHARED_NAME ? names[i].intern() : names[i];
        }
        return names.length == 0 ? EMPTY : new JsonObject(names, values);
    }

    /// An object of alternating names and values. Null values are left out.
    public static JsonObject object(Object... namesAndValues) {
        JsonObject result = EMPTY;
        for (int i = 0; i < namesAndValues.length; i += 2) {
            if (namesAndValues[i + 1] != null) {
                result = result.with((String) namesAndValues[i], namesAndValues[i + 1]);
            }
        }
        return result;
    }

    /// @throws IllegalArgumentException if the text is not one JSON object
    public static JsonObject parse(String json) {
        if (JsonText.parse(json) instanceof Map<?, ?> map) {
            return from(map);
        }
        throw new IllegalArgumentException("expected a JSON object");
    }

    /// Any JSON value in its immutable form. An `Instant` becomes a timestamp in whole seconds.
    public static Object freeze(Object value) {
        // A switch over types is slow until the optimizing compiler has seen it.
        if (value instanceof String || value instanceof JsonObject) {
            return value;
        }
        return switch (value) {
            case null -> null;
            case Long _, Boolean _, Double _ -> value;
            case Integer number -> number.longValue();
            case Instant time -> time.truncatedTo(ChronoUnit.SECONDS).toString();
            case Map<?, ?> map -> from(map);
            case Collection<?> items -> items.stream().map(JsonObject::freeze).toList();
            default -> throw new IllegalArgumentException("not a JSON value: " + value.getClass());
        };
    }

    @Override
    public Object get(Object name) {
        int index = name instanceof String text ? Arrays.binarySearch(names, text) : -1;
        return index < 0 ? null : values[index];
    }

    @Override
    public boolean containsKey(Object name) {
        return name instanceof String text && Arrays.binarySearch(names, text) >= 0;
    }

    @Override
    public int size() {
        return names.length;
    }

    @Override
    public void forEach(BiConsumer<? super String, ? super Object> action) {
        for (int i = 0; i < names.length; i++) {
            action.accept(names[i], values[i]);
        }
    }

    @Override
    public Set<Entry<String, Object>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public int size() {
                return names.length;
            }

            @Override
            public Iterator<Entry<String, Object>> iterator() {
                return new Iterator<>() {
                    private int next;

                    @Override
                    public boolean hasNext() {
                        return next < names.length;
                    }

                    @Override
                    public Entry<String, Object> next() {
                        return new SimpleImmutableEntry<>(names[next], values[next++]);
                    }
                };
            }
        };
    }

    /// Null if it is absent.
    public Object at(String... path) {
        Object value = this;
        for (String name : path) {
            value = value instanceof JsonObject object ? object.get(name) : null;
        }
        return value;
    }

    public boolean has(String... path) {
        return at(path) != null;
    }

    public String text(String... path) {
        return at(path) instanceof String text ? text : "";
    }

    public long number(String... path) {
        return at(path) instanceof Long number ? number : 0;
    }

    public boolean isTrue(String... path) {
        return at(path) instanceof Boolean truth && truth;
    }

    public JsonObject child(String... path) {
        return at(path) instanceof JsonObject object ? object : EMPTY;
    }

    public List<?> list(String... path) {
        return at(path) instanceof List<?> list ? list : List.of();
    }

    /// The objects of a list.
    public List<JsonObject> children(String... path) {
        return items(JsonObject.class, path);
    }

    /// The strings of a list.
    public List<String> texts(String... path) {
        return items(String.class, path);
    }

    private <T> List<T> items(Class<T> type, String... path) {
        return list(path).stream().filter(type::isInstance).map(type::cast).toList();
    }

    /// The string fields of an object, such as labels, sorted by name.
    public Map<String, String> pairs(String... path) {
        Map<String, String> pairs = new LinkedHashMap<>();
        child(path).forEach((name, value) -> {
            if (value instanceof String text) {
                pairs.put(name, text);
            }
        });
        return pairs;
    }

    /// A copy with one field set. A null value removes the field.
    public JsonObject with(String name, Object value) {
        int index = Arrays.binarySearch(names, name);
        if (value == null) {
            return index < 0 ? this : new JsonObject(cut(names, index), cut(values, index));
        }
        if (index < 0) {
            return new JsonObject(insert(names, -index - 1, name), insert(values, -index - 1, freeze(value)));
        }
        Object[] changed = values.clone();
        changed[index] = freeze(value);
        return new JsonObject(names, changed);
    }

    /// As [#with], for a nested field. It creates missing parents, unless the value is null.
    public JsonObject withAt(List<String> path, Object value) {
        String first = path.getFirst();
        if (path.size() == 1) {
            return with(first, value);
        }
        return value == null && !has(first)
                ? this
                : with(first, child(first).withAt(path.subList(1, path.size()), value));
    }

    public JsonObject without(String... removed) {
        JsonObject result = this;
        for (String name : removed) {
            result = result.with(name, null);
        }
        return result;
    }

    private static <T> T[] cut(T[] array, int index) {
        T[] shorter = Arrays.copyOf(array, array.length - 1);
        System.arraycopy(array, index + 1, shorter, index, shorter.length - index);
        return shorter;
    }

    private static <T> T[] insert(T[] array, int index, T item) {
        T[] longer = Arrays.copyOf(array, array.length + 1);
        System.arraycopy(array, index, longer, index + 1, array.length - index);
        longer[index] = item;
        return longer;
    }

    /// Compact JSON. Equal objects have equal text.
    @Override
    public String toString() {
        var text = new StringBuilder();
        appendTo(text);
        return text.toString();
    }

    /// Appends what [Json] writes. Most of a response is plain strings, which this copies whole.
    public void appendTo(StringBuilder text) {
        text.append('{');
        for (int i = 0; i < names.length; i++) {
            if (i > 0) {
                text.append(',');
            }
            append(text, names[i]);
            append(text.append(':'), values[i]);
        }
        text.append('}');
    }

    private static void append(StringBuilder text, Object value) {
        if (value instanceof String string && isPlain(string)) {
            text.append('"').append(string).append('"');
        } else if (value instanceof JsonObject object) {
            object.appendTo(text);
        } else if (value instanceof List<?> items) {
            text.append('[');
            for (int i = 0; i < items.size(); i++) {
                append(i > 0 ? text.append(',') : text, items.get(i));
            }
            text.append(']');
        } else {
            text.append(value instanceof String ? Json.write(value) : value);
        }
    }

    private static boolean isPlain(String string) {
        for (int i = 0; i < string.length(); i++) {
            char c = string.charAt(i);
            if (c < ' ' || c == '"' || c == '\\' || c >= Character.MIN_SURROGATE) {
                return false;
            }
        }
        return true;
    }

    public byte[] toBytes() {
        return toString().getBytes(UTF_8);
    }
}
