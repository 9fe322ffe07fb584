package network.mycelium.component.director.file;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.node.command.JsonText;

/// On which lines of a JSON text its values stand, by their paths, as `directives.weather.on` or `ports[0]`.
final class Places {
    private final String text;
    private final Map<String, Integer> lines = new HashMap<>();
    private final Map<String, String> literals = new HashMap<>();
    private int at;
    private int line = 1;

    private Places(String text) {
        this.text = text;
    }

    /// @param json that [JsonText] has read
    static Places of(String json) {
        var places = new Places(json);
        places.value("");
        return places;
    }

    boolean has(String path) {
        return lines.containsKey(path);
    }

    /// A value with each fractional number in it replaced by its text as written: `1.10` is not the version `1.1`.
    Object asWritten(String path, Object value) {
        return switch (value) {
            case Double _ -> literals.get(path);
            case Map<?, ?> map -> {
                Map<Object, Object> all = new LinkedHashMap<>();
                map.forEach((name, inner) -> all.put(name, asWritten(path + "." + name, inner)));
                yield all;
            }
            case List<?> list -> {
                List<Object> all = new ArrayList<>();
                list.forEach(inner -> all.add(asWritten("%s[%d]".formatted(path, all.size()), inner)));
                yield all;
            }
            case null, default -> value;
        };
    }

    /// The line of a value; if there is none under that path, of what it would be in.
    int line(String path) {
        String known = path;
        while (!lines.containsKey(known)) {
            known = known.substring(0, Math.max(0, Math.max(known.lastIndexOf('.'), known.lastIndexOf('['))));
        }
        return lines.get(known);
    }

    private void value(String path) {
        space();
        lines.put(path, line);
        switch (text.charAt(at)) {
            case '{' -> {
                for (at++; !ends('}'); ) {
                    String name = (String) JsonText.parse(string());
                    // The name is where people look.
                    int named = line;
                    space();
                    at++;
                    String inner = path.isEmpty() ? name : path + "." + name;
                    value(inner);
                    lines.put(inner, named);
                }
            }
            case '[' -> {
                int item = 0;
                for (at++; !ends(']'); item++) {
                    value("%s[%d]".formatted(path, item));
                }
            }
            case '"' -> string();
            default -> {
                int from = at;
                while (at < text.length() && ",]} \t\r\n".indexOf(text.charAt(at)) < 0) {
                    at++;
                }
                literals.put(path, text.substring(from, at));
            }
        }
    }

    /// Past a comma, or past the end.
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
        int from = at++;
        while (text.charAt(at) != '"') {
            at += text.charAt(at) == '\\' ? 2 : 1;
        }
        at++;
        return text.substring(from, at);
    }

    private void space() {
        while (at < text.length() && " \t\r\n".indexOf(text.charAt(at)) >= 0) {
            line += text.charAt(at) == '\n' ? 1 : 0;
            at++;
        }
    }
}
