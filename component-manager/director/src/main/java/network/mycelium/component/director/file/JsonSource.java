package network.mycelium.component.director.file;

import network.mycelium.node.command.JsonText;

/// Reads JSON that may have comments (`//`, `/* */`, `#`) and trailing commas, and records where its values are.
final class JsonSource {
    private JsonSource() {}

    /// @throws IllegalArgumentException with the line, if the text is invalid
    static Object read(String text, Places places) {
        return JsonText.parse(text, new JsonText.Options().comments().listener((path, line, number) -> {
                    String name = path.toString();
                    places.add(name, line, 0);
                    if (!number.isEmpty()) {
                        places.literal(name, number);
                    }
                }));
    }

    /// Whether the text starts as JSON does, after any comments.
    static boolean isLikely(String text) {
        return text.lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .limit(1)
                .anyMatch(line -> "{[/".indexOf(line.charAt(0)) >= 0);
    }
}
