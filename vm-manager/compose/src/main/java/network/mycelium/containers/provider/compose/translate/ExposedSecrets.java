package network.mycelium.containers.provider.compose.translate;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.containers.core.document.SecretVariables;
import network.mycelium.node.command.Secrets;

/// Finds passwords in the fields that stay readable to every member, such as one that Compose has interpolated into a
/// health check.
public final class ExposedSecrets {
    private static final List<String> READABLE =
            List.of("command", "arguments", "health", "probes", "preStop", "labels");
    /// Shorter values also occur in unrelated text.
    private static final int SHORTEST = 6;

    private ExposedSecrets() {}

    /// @param fields before their variables are sealed
    /// @return a warning for each field that has one
    public static List<String> in(Map<String, Object> fields) {
        List<String> passwords = new ArrayList<>();
        if (fields.get("environment") instanceof Map<?, ?> variables) {
            variables.forEach((name, value) -> {
                String text = String.valueOf(value);
                if (text.length() >= SHORTEST && SecretVariables.deservesSealing(name.toString(), text)) {
                    passwords.add(text);
                }
            });
        }
        return READABLE.stream()
                .filter(field -> looksSecret(texts(fields.get(field)).collect(Collectors.joining(" ")), passwords))
                .map(field -> ("%s: this seems to contain a password, and every member can read it. Pass the value in a"
                                + " variable, and have a shell in the container expand it")
                        .formatted(field))
                .toList();
    }

    private static boolean looksSecret(String text, List<String> passwords) {
        // A reference to a variable, as in --password=$DB_PASSWORD, is the remedy.
        String literal = text.replaceAll("(?<!\\S)(--\\S+ )?[^\\s$]*\\$[{(]?\\w\\S*", "");
        return passwords.stream().anyMatch(text::contains)
                || !Secrets.hide(literal).equals(literal);
    }

    private static Stream<String> texts(Object value) {
        return switch (value) {
            case String text -> Stream.of(text);
            case List<?> items -> items.stream().flatMap(ExposedSecrets::texts);
            case Map<?, ?> parts -> parts.values().stream().flatMap(ExposedSecrets::texts);
            case null, default -> Stream.empty();
        };
    }
}
