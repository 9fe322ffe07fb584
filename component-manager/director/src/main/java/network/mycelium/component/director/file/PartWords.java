package network.mycelium.component.director.file;

import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandBuilder;

/// The fields of a part as the words of the command that says the same by hand: its options without their dashes. So
/// what a command takes a file takes, and both are checked alike.
final class PartWords {
    private static final String VERSIONS = "versions";
    private static final String COMPONENTS = "components";
    /// Given once for each value, which may have commas.
    private static final Set<String> REPEATED = Set.of("set", "rollback");
    /// How a command is given, not what it says. A state file cannot name a file of the node.
    private static final Set<String> MANNER = Set.of("force", "dry-run", "set-file");

    private final Command command;
    private final List<String> options = new ArrayList<>();
    private final List<String> words = new ArrayList<>();
    private String versions = "";

    private PartWords(Command command) {
        this.command = command;
    }

    /// @throws IllegalArgumentException if the command takes no such thing
    static Arguments of(CommandBuilder syntax, String part, Map<String, Object> fields) {
        // Only its parser is used.
        var said = new PartWords(syntax.runs(arguments -> null));
        fields.forEach((field, value) -> {
            if (!StateFile.isOwn(field)) {
                said.add(field, value);
            }
        });
        List<String> all = new ArrayList<>(said.options);
        all.add("--");
        all.add(part + said.versions);
        all.addAll(said.words);
        return Arguments.parse(said.command, all, InputStream.nullInputStream(), Path.of(""));
    }

    /// The fields that a part may have.
    private Set<String> known() {
        Set<String> known = new TreeSet<>();
        command.flags().forEach(flag -> known.add(flag.substring(2)));
        command.valued().forEach(option -> known.add(option.substring(2)));
        known.removeAll(MANNER);
        if (command.usage().contains("[@VERSIONS]")) {
            known.add(VERSIONS);
        }
        if (command.usage().contains("[COMPONENT...]")) {
            known.add(COMPONENTS);
        }
        return known;
    }

    private void add(String field, Object value) {
        if (!known().contains(field)) {
            throw new IllegalArgumentException(
                    "%s: unknown field; expected one of %s".formatted(field, String.join(", ", known())));
        }
        String option = "--" + field;
        if (field.equals(VERSIONS)) {
            versions = "@" + text(field, value);
        } else if (field.equals(COMPONENTS)) {
            words.addAll(texts(field, value));
        } else if (command.flags().contains(option)) {
            // YAML also spells them True and TRUE.
            String flag = String.valueOf(value).toLowerCase(Locale.ROOT);
            if (!flag.matches("true|false")) {
                throw new IllegalArgumentException(field + ": expected true or false");
            }
            if (flag.equals("true")) {
                options.add(option);
            }
        } else if (field.equals("check")) {
            (value instanceof List<?> ? texts(field, value) : List.of(text(field, value)))
                    .forEach(check -> options.addAll(List.of(option, check)));
        } else if (REPEATED.contains(field)) {
            pairs(field, value).forEach(pair -> options.addAll(List.of(option, pair)));
        } else {
            options.addAll(List.of(option, joined(field, value)));
        }
    }

    private static String joined(String field, Object value) {
        List<String> parts = value instanceof Map<?, ?>
                ? pairs(field, value)
                : value instanceof List<?> ? texts(field, value) : List.of(text(field, value));
        boolean several = value instanceof Map<?, ?> || value instanceof List<?>;
        if (several && parts.stream().anyMatch(part -> part.contains(","))) {
            throw new IllegalArgumentException(field + ": an item must not contain a comma");
        }
        return String.join(",", parts);
    }

    private static List<String> pairs(String field, Object value) {
        if (!(value instanceof Map<?, ?> map)) {
            throw new IllegalArgumentException(field + ": expected an object of keys and values");
        }
        List<String> pairs = new ArrayList<>();
        map.forEach((key, one) -> {
            if (key.toString().contains("=")) {
                throw new IllegalArgumentException(
                        "%s: invalid key \"%s\": it must not contain =".formatted(field, key));
            }
            pairs.add(key + "=" + text(field + "." + key, one));
        });
        return pairs;
    }

    private static List<String> texts(String field, Object value) {
        if (!(value instanceof List<?> list)) {
            throw new IllegalArgumentException(field + ": expected a list");
        }
        List<String> texts = new ArrayList<>();
        list.forEach(one -> texts.add(text("%s[%d]".formatted(field, texts.size()), one)));
        return texts;
    }

    private static String text(String field, Object value) {
        return switch (value) {
            case String text -> text;
            case Number number -> number.toString();
            case Boolean truth -> truth.toString();
            case null, default ->
                throw new IllegalArgumentException(field + ": expected a string, a number, true or false");
        };
    }
}
