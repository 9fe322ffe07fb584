package network.mycelium.component.director.file;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.component.director.statement.RoleCodec;
import network.mycelium.node.command.JsonText;

/// The desired state of a network, from a file in YAML or JSON: its name, and below each kind its parts by name.
/// `$schema` and fields that start with `x-` are ignored.
///
/// @param path where the file is, for people
/// @param name by which the network knows it
/// @param kinds the parts of each kind, by name, with their fields
record StateFile(String path, String name, Map<String, Map<String, Map<String, Object>>> kinds, Places places) {
    /// In bytes.
    static final int MAX_SIZE = 4 << 20;
    /// What the network remembers of a file fits a statement.
    static final int MAX_PARTS = 1_000;

    private static final String NAME = "name";
    private static final Pattern YAML_NAME = Pattern.compile("(?i).*\\.ya?ml");
    /// The kinds whose fields become the arguments of a command.
    private static final Set<String> AS_ARGUMENTS = Set.of("directives", "policies", "roles", "tasks");
    /// What a part's fault begins with: a field's path and a colon, or the option that says the same.
    private static final Pattern ABOUT =
            Pattern.compile("(?s)(?:(?:Invalid |Option )?--([a-z-]+)[ :].*|([^ :]+): (.*))");

    /// @throws IllegalArgumentException with the line and the remedy, if the text is invalid
    static StateFile parse(String path, String text) {
        var places = new Places();
        Object read;
        try {
            read = read(path, text, places);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(path + ": " + e.getMessage(), e);
        }
        var file = new StateFile(path, "", new LinkedHashMap<>(), places);
        Map<String, Object> fields = file.object("", read);
        Object name = places.asWritten(NAME, fields.get(NAME));
        String given = name instanceof String || name instanceof Long ? name.toString() : "";
        if (!RoleCodec.isName(given)) {
            throw file.fault(
                    NAME,
                    "the file needs a name, by which the network tracks what it created: letters, digits, '.', '_' and '-', as \"name\": \"home\"");
        }
        int parts = 0;
        for (var field : fields.entrySet()) {
            String kind = field.getKey();
            if (!kind.equals(NAME) && !isOwn(kind)) {
                Map<String, Map<String, Object>> named = new TreeMap<>();
                file.object(
                                kind,
                                AS_ARGUMENTS.contains(kind)
                                        ? places.asWritten(kind, field.getValue())
                                        : field.getValue())
                        .forEach((part, value) -> named.put(part, file.object(kind + "." + part, value)));
                file.kinds.put(kind, named);
                parts += named.size();
            }
        }
        if (parts > MAX_PARTS) {
            throw new IllegalArgumentException(
                    "%s has %d parts; the limit is %d. Split the file.".formatted(path, parts, MAX_PARTS));
        }
        return new StateFile(path, given, file.kinds, places);
    }

    /// JSON is not left to the YAML parser, which refuses some valid JSON, such as long keys.
    static Object read(String path, String text, Places places) {
        boolean isJson = YAML_NAME.matcher(path).matches() ? JsonText.isValue(text) : JsonSource.isLikely(text);
        return isJson ? JsonSource.read(text, places) : YamlSource.read(text, places);
    }

    /// Whether a field is for the file's author or editor.
    static boolean isOwn(String field) {
        return field.startsWith("x-") || field.equals("$schema");
    }

    /// A key without a value, as `greeter:` in YAML, has no fields.
    private Map<String, Object> object(String at, Object value) {
        if (!((value == null ? Map.of() : value) instanceof Map<?, ?> map)) {
            throw fault(at, "expected an object with named fields");
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        map.forEach((name, inner) -> fields.put(name.toString(), inner));
        return fields;
    }

    Map<String, Map<String, Object>> parts(String kind) {
        return kinds.getOrDefault(kind, Map.of());
    }

    /// @param at the path of what is wrong
    IllegalArgumentException fault(String at, String message) {
        return new IllegalArgumentException(
                "%s line %d%s: %s".formatted(path, places.line(at), at.isEmpty() ? "" : ", " + at, message));
    }

    /// The same of a part, whose message may begin with the field that it is about.
    IllegalArgumentException fault(String kind, String part, String message) {
        String at = kind + "." + part;
        Matcher about = ABOUT.matcher(message);
        if (about.matches()) {
            String field = at + "." + (about.group(1) == null ? about.group(2) : about.group(1));
            if (places.has(field)) {
                return fault(field, about.group(1) == null ? about.group(3) : message);
            }
        }
        return fault(at, message);
    }
}
