package network.mycelium.component.director.file;

import network.mycelium.node.command.JsonText;
import network.mycelium.support.json.FieldPaths;

/// Reads JSON that may have comments (`//`, `/* */`, `#`) and trailing commas, and records where its values are.
final class JsonSource {
    private final String text;
    private final Places places;
    private int at;
    private int line = 1;

    private JsonSource(String text, Places places) {
        this.text = text;
        this.places = places;
    }

    /// @throws IllegalArgumentException with the line, if the text is invalid
    static Object read(String text, Places places) {
        String json = withoutComments(text);
        // The places come first, because they limit the number of values.
        if (JsonText.isValue(json)) {
            new JsonSource(json, places).value("");
        }
        return JsonText.parse(json);
    }

    /// Whether the text starts as JSON does, after any comments.
    static boolean isLikely(String text) {
        return text.lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .limit(1)
                .anyMatch(line -> "{[/".indexOf(line.charAt(0)) >= 0);
    }

    /// Replaces comments and trailing commas with spaces, so that lines and columns stay.
    private static String withoutComments(String text) {
        var json = new StringBuilder(text);
        int comma = -1;
        char last = 0;
        for (int at = 0; at < text.length(); ) {
            char c = text.charAt(at);
            int end = endOfComment(text, at);
            if (end > at) {
                for (; at < end; at++) {
                    json.setCharAt(at, text.charAt(at) == '\n' ? '\n' : ' ');
                }
                continue;
            }
            if (!Character.isWhitespace(c)) {
                if (comma >= 0 && (c == '}' || c == ']')) {
                    json.setCharAt(comma, ' ');
                }
                comma = c == ',' && last != '{' && last != '[' ? at : -1;
                last = c;
            }
            at = c == '"' ? endOfString(text, at) : at + 1;
        }
        return json.toString();
    }

    /// `at` if no comment starts there.
    private static int endOfComment(String text, int at) {
        if (text.startsWith("/*", at)) {
            int end = text.indexOf("*/", at + 2);
            if (end < 0) {
                throw new IllegalArgumentException("The comment at line %d has no closing */."
                        .formatted(text.substring(0, at + 1).lines().count()));
            }
            return end + 2;
        }
        if (text.startsWith("//", at) || text.charAt(at) == '#') {
            int end = text.indexOf('\n', at);
            return end < 0 ? text.length() : end;
        }
        return at;
    }

    private static int endOfString(String text, int start) {
        int at = start + 1;
        while (at < text.length() && text.charAt(at) != '"') {
            at += text.charAt(at) == '\\' ? 2 : 1;
        }
        return at + 1;
    }

    private void value(String path) {
        space();
        places.add(path, line, 0);
        switch (text.charAt(at)) {
            case '{' -> {
                for (at++; !ends('}'); ) {
                    int named = line;
                    String inner = FieldPaths.field(path, (String) JsonText.parse(string()));
                    space();
                    at++;
                    value(inner);
                    places.named(inner, named);
                }
            }
            case '[' -> {
                int item = 0;
                for (at++; !ends(']'); item++) {
                    value(FieldPaths.item(path, item));
                }
            }
            case '"' -> string();
            default -> {
                int from = at;
                while (at < text.length() && ",]} \t\r\n".indexOf(text.charAt(at)) < 0) {
                    at++;
                }
                places.literal(path, text.substring(from, at));
            }
        }
    }

    /// Moves past a comma, or past the end.
    private boolean ends(char end) {
        space();
        char next = text.charAt(at);
        if (next == end || next == ',') {
            at++;
            space();
        }
        return next == end;
    }

    /// With its quotes.
    private String string() {
        int from = at;
        at = endOfString(text, at);
        return text.substring(from, at);
    }

    private void space() {
        while (at < text.length() && " \t\r\n".indexOf(text.charAt(at)) >= 0) {
            line += text.charAt(at) == '\n' ? 1 : 0;
            at++;
        }
    }
}
