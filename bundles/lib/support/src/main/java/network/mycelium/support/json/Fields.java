package network.mycelium.support.json;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;

/// Reads the typed fields of one parsed JSON or YAML object. A null value counts as absent. Each method throws a
/// [FieldException] that starts with the path of the field. Not thread-safe.
public final class Fields {
    /// The maximum length of a string in a document that a user wrote.
    public static final int MAX_TEXT = 4096;
    /// An unknown name that shares a prefix of this length with a known one is probably a typo.
    private static final int ALIKE = 4;

    private final String path;
    private final Map<?, ?> values;
    private final boolean strict;
    private final Set<String> asked = new HashSet<>();
    private final List<String> unknown;

    private Fields(String path, Map<?, ?> values, boolean strict, List<String> unknown) {
        this.path = path;
        this.values = values;
        this.strict = strict;
        this.unknown = unknown;
    }

    /// For a document that a user wrote. A string has at most [#MAX_TEXT] characters, and no NUL.
    ///
    /// @param unknown receives the paths of the fields that were not read, when an object is [#done]
    public static Fields of(Map<String, Object> values, List<String> unknown) {
        return new Fields("", values, true, unknown);
    }

    /// For a document of another program, whose size the caller has limited. Any string is valid.
    public static Fields lenient(Map<?, ?> values) {
        return new Fields("", values, false, new ArrayList<>());
    }

    /// An error about a field, or about this object if the name is empty.
    public FieldException fault(String name, String message) {
        return new FieldException(at(name), message);
    }

    private String at(String name) {
        return name.isEmpty() ? path : FieldPaths.field(path, name);
    }

    /// Null if it is absent.
    private Object value(String name) {
        asked.add(name);
        return values.get(name);
    }

    public boolean has(String name) {
        return value(name) != null;
    }

    public boolean isText(String name, String text) {
        return text.equals(value(name));
    }

    public String text(String name, String otherwise) {
        Object value = value(name);
        return value == null ? otherwise : checked(name, value);
    }

    /// @param meaning describes the form, for error messages
    public String text(String name, String otherwise, Pattern form, String meaning) {
        String text = text(name, otherwise);
        if (!text.equals(otherwise) && !form.matcher(text).matches()) {
            throw fault(name, "\"%s\" is not %s".formatted(shown(text), meaning));
        }
        return text;
    }

    private String checked(String name, Object value) {
        if (!(value instanceof String text)) {
            throw fault(name, "this must be text in quotes");
        }
        if (strict && text.length() > MAX_TEXT) {
            throw fault(name, "this has more than %d characters".formatted(MAX_TEXT));
        }
        if (strict && text.indexOf('\0') >= 0) {
            throw fault(name, "this has a character of value 0");
        }
        return text;
    }

    public long whole(String name, long otherwise, long least, long most) {
        Object value = value(name);
        if (value == null) {
            return otherwise;
        }
        if (!(value instanceof Long number) || number < least || number > most) {
            throw fault(name, "%s is not a whole number from %d to %d".formatted(shown(value), least, most));
        }
        return number;
    }

    public int number(String name, int otherwise, int least, int most) {
        return (int) whole(name, otherwise, least, most);
    }

    public double real(String name, double otherwise, double least, double most) {
        Object value = value(name);
        if (value == null) {
            return otherwise;
        }
        if (!(value instanceof Number number) || !(number.doubleValue() >= least && number.doubleValue() <= most)) {
            throw fault(name, "%s is not a number from %s to %s".formatted(shown(value), least, most));
        }
        return number.doubleValue();
    }

    public boolean truth(String name, boolean otherwise) {
        Object value = value(name);
        if (value == null) {
            return otherwise;
        }
        if (!(value instanceof Boolean truth)) {
            throw fault(name, "%s is neither true nor false".formatted(shown(value)));
        }
        return truth;
    }

    /// An enum constant in lower case with hyphens, such as `blue-green`.
    public <E extends Enum<E>> E choice(String name, E otherwise) {
        String text = text(name, word(otherwise));
        E[] all = otherwise.getDeclaringClass().getEnumConstants();
        List<String> words = new ArrayList<>();
        for (E each : all) {
            if (word(each).equals(text)) {
                return each;
            }
            words.add(word(each));
        }
        throw fault(name, "\"%s\" is none of %s".formatted(shown(text), String.join(", ", words)));
    }

    public static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public List<String> texts(String name, int most) {
        List<?> items = items(name, most);
        List<String> texts = new ArrayList<>();
        for (int i = 0; i < items.size(); i++) {
            texts.add(checked(FieldPaths.item(name, i), items.get(i)));
        }
        return List.copyOf(texts);
    }

    /// An object of strings, sorted by name.
    public Map<String, String> pairs(String name, int most) {
        return Collections.unmodifiableMap(new TreeMap<>(pairsAsWritten(name, most)));
    }

    /// An object of strings, in the order of the document.
    public Map<String, String> pairsAsWritten(String name, int most) {
        Fields object = object(name);
        Map<String, String> pairs = new LinkedHashMap<>();
        for (String key : names(name, most)) {
            pairs.put(key, object.checked(key, object.values.get(key)));
        }
        return pairs;
    }

    /// The field names of an object, in the order of the document.
    public List<String> names(String name, int most) {
        Set<?> names = object(name).values.keySet();
        if (names.size() > most) {
            throw fault(name, "there are more than %d of them".formatted(most));
        }
        return names.stream().map(String::valueOf).toList();
    }

    /// Empty if it is absent.
    public Fields object(String name) {
        Object value = value(name);
        if (!((value == null ? Map.of() : value) instanceof Map<?, ?> map)) {
            throw fault(name, "this must be an object in braces");
        }
        return new Fields(at(name), map, strict, unknown);
    }

    /// A list of objects.
    public <T> List<T> objects(String name, int most, Function<Fields, T> read) {
        return objects(name, most, "an object", _ -> null, read);
    }

    /// A list of objects, each of which may have a short form.
    ///
    /// @param item what an item is, for error messages
    /// @param brief expands a number or string to an object; returns null if it is invalid
    public <T> List<T> objects(
            String name, int most, String item, Function<Object, Map<String, Object>> brief, Function<Fields, T> read) {
        List<?> items = items(name, most);
        List<T> objects = new ArrayList<>();
        for (int i = 0; i < items.size(); i++) {
            String place = FieldPaths.item(name, i);
            Map<String, Object> parts = new TreeMap<>();
            if (items.get(i) instanceof Map<?, ?> map) {
                map.forEach((key, value) -> parts.put(key.toString(), value));
            } else {
                Map<String, Object> meant = brief.apply(items.get(i));
                if (meant == null) {
                    throw fault(place, "%s is not %s".formatted(shown(items.get(i)), item));
                }
                parts.putAll(meant);
            }
            Fields fields = new Fields(at(place), parts, strict, unknown);
            objects.add(read.apply(fields));
            fields.done();
        }
        return List.copyOf(objects);
    }

    private List<?> items(String name, int most) {
        Object value = value(name);
        if (value == null) {
            return List.of();
        }
        if (!(value instanceof List<?> list)) {
            throw fault(name, "this must be a list in brackets");
        }
        if (list.size() > most) {
            throw fault(name, "there are more than %d of them".formatted(most));
        }
        return list;
    }

    /// Reports the fields that were not read as unknown, except extensions, whose names start with `x-`.
    public void done() {
        values.keySet().stream()
                .map(String::valueOf)
                .filter(name -> !asked.contains(name) && !name.startsWith("x-"))
                .map(name -> at(shown(name)) + meant(name))
                .forEach(unknown::add);
    }

    private String meant(String name) {
        return asked.stream()
                .filter(known -> known.regionMatches(true, 0, name, 0, ALIKE))
                .sorted()
                .findFirst()
                .map(" (%s is known)"::formatted)
                .orElse("");
    }

    /// A value for an error message: shortened, and without control characters.
    public static String shown(Object value) {
        String text = String.valueOf(value).replaceAll("\\p{Cntrl}", "?");
        return text.length() > 60 ? text.substring(0, 60) + "…" : text;
    }
}
