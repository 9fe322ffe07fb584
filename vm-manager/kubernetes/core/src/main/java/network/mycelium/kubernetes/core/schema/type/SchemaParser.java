package network.mycelium.kubernetes.core.schema.type;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import network.mycelium.kubernetes.core.schema.type.Field.Trait;
import network.mycelium.node.command.JsonText;

/// Reads the resources that describe the types.
///
/// ```
/// package PREFIX
/// TYPE [kind|atomic] # description
///   NUMBER NAME [[]|{}]TYPE[?][+|!] OPTION... # description
///   NUMBER ...TYPE
/// ```
///
/// `[]` is a list and `{}` a map. `?` keeps a zero value, `+` always stores one, and `!` also marks the field as
/// required. The last form inlines a type. The options:
///
/// - `=VALUE`: the default. `A|B`: the allowed values. `is=FORMAT`: a check.
/// - `key=A,B`: both kinds of merge identify items by these fields; with `whole`, only server-side apply does.
/// - `atomic`, `set`, `merge`, `retain`, `replace`: a [Trait].
final class SchemaParser {
    private final Map<String, Struct> structs = new HashMap<>();
    private final Map<Struct, List<Line>> unresolved = new HashMap<>();

    private record Line(List<String> words, String description) {
        static Line of(String text) {
            String[] parts = text.split(" # ", 2);
            return new Line(List.of(parts[0].strip().split(" ")), parts.length == 1 ? "" : parts[1]);
        }
    }

    private SchemaParser() {}

    static Map<String, Struct> parse(List<String> lines) {
        var parser = new SchemaParser();
        String packageName = "";
        List<Line> fields = new ArrayList<>();
        for (String text : lines) {
            Line line = Line.of(text);
            if (text.startsWith("package ")) {
                packageName = line.words().getLast();
            } else if (text.startsWith(" ")) {
                fields.add(line);
            } else if (!text.isEmpty()) {
                fields = parser.declare(packageName, line);
            }
        }
        parser.structs.values().forEach(parser::resolve);
        return Map.copyOf(parser.structs);
    }

    private List<Line> declare(String packageName, Line line) {
        var struct =
                new Struct(packageName, line.words().getFirst(), line.words().contains("atomic"), line.description());
        List<Line> fields = new ArrayList<>();
        if (line.words().contains("kind")) {
            fields.add(Line.of("0 apiVersion string # The group and version of the object's schema."));
            fields.add(Line.of("0 kind string # The type of the object."));
        }
        structs.put(struct.name(), struct);
        unresolved.put(struct, fields);
        return fields;
    }

    private Struct resolve(Struct struct) {
        List<Line> lines = unresolved.remove(struct);
        if (lines != null) {
            lines.forEach(line -> struct.add(field(line)));
        }
        return struct;
    }

    private Field field(Line line) {
        List<String> words = line.words();
        int number = Integer.parseInt(words.getFirst());
        if (words.get(1).startsWith("...")) {
            return new Field(number, "", type(words.get(1).substring(3)), Set.of(), null, List.of(), "", List.of(), "");
        }
        String marked = words.get(2);
        Type type = type(marked.replace("?", "").replace("+", "").replace("!", ""));
        Set<Trait> traits = presence(marked);
        Object defaultValue = null;
        List<String> choices = List.of();
        List<String> keys = List.of();
        String format = "";
        for (String option : words.subList(3, words.size())) {
            if (option.startsWith("=")) {
                defaultValue = type == Scalar.STRING ? option.substring(1) : JsonText.parse(option.substring(1));
            } else if (option.contains("|")) {
                choices = List.of(option.split("\\|"));
            } else if (option.startsWith("is=")) {
                format = option.substring(3);
            } else if (option.startsWith("key=")) {
                keys = List.of(option.substring(4).split(","));
                traits.add(Trait.MERGE);
            } else if (option.equals("whole")) {
                traits.remove(Trait.MERGE);
            } else {
                traits.add(Trait.valueOf(option.toUpperCase(Locale.ROOT)));
            }
        }
        return new Field(
                number,
                words.get(1).intern(),
                type,
                Set.copyOf(traits),
                defaultValue,
                choices,
                format,
                keys,
                line.description());
    }

    private static Set<Trait> presence(String marked) {
        Set<Trait> traits = new HashSet<>();
        if (marked.contains("?")) {
            traits.add(Trait.KEEPS_ZERO);
        } else if (marked.endsWith("+") || marked.endsWith("!")) {
            traits.add(Trait.ALWAYS);
        }
        if (marked.endsWith("!")) {
            traits.add(Trait.REQUIRED);
        }
        return traits;
    }

    private Type type(String name) {
        if (name.startsWith("[]")) {
            return new Type.ListOf(type(name.substring(2)));
        }
        if (name.startsWith("{}")) {
            return new Type.MapOf(type(name.substring(2)));
        }
        for (Scalar scalar : Scalar.values()) {
            if (scalar.keyword().equals(name)) {
                return scalar;
            }
        }
        return resolve(Objects.requireNonNull(structs.get(name), name));
    }
}
