package network.mycelium.node.command;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;

/// Writes JSON (RFC 8259) for maps, collections, strings, numbers and booleans. A time is a string as in ISO 8601, an
/// empty `Optional` is null; a duration is given as a number, with its unit in the name.
public final class Json {
    private Json() {}

    public static String write(Object value) {
        var text = new StringBuilder();
        try {
            write(text, value);
        } catch (IOException e) {
            throw new UncheckedIOException("A StringBuilder does not fail", e);
        }
        return text.toString();
    }

    /// Piece by piece, so that what is long is never in memory as a whole.
    ///
    /// @throws IOException if `text` takes no more
    public static void write(Appendable text, Object value) throws IOException {
        switch (value) {
            case null -> text.append("null");
            case Optional<?> maybe -> write(text, maybe.orElse(null));
            case Shown shown -> write(text, shown.data());
            case Table table -> write(text, table.data());
            case Map<?, ?> map -> object(text, map);
            case Collection<?> list -> array(text, list);
            case Number number -> text.append(number.toString());
            case Boolean bool -> text.append(bool.toString());
            default -> string(text, value.toString());
        }
    }

    /// What is told of a failure: `{"error": …}`.
    public static String error(String message) {
        return write(Map.of("error", message));
    }

    private static void object(Appendable text, Map<?, ?> map) throws IOException {
        text.append('{');
        String separator = "";
        for (var entry : map.entrySet()) {
            text.append(separator);
            string(text, String.valueOf(entry.getKey()));
            text.append(':');
            write(text, entry.getValue());
            separator = ",";
        }
        text.append('}');
    }

    private static void array(Appendable text, Collection<?> list) throws IOException {
        text.append('[');
        for (Iterator<?> i = list.iterator(); i.hasNext(); ) {
            write(text, i.next());
            text.append(i.hasNext() ? "," : "");
        }
        text.append(']');
    }

    private static void string(Appendable text, String value) throws IOException {
        text.append('"');
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            switch (c) {
                case '"' -> text.append("\\\"");
                case '\\' -> text.append("\\\\");
                case '\n' -> text.append("\\n");
                case '\r' -> text.append("\\r");
                case '\t' -> text.append("\\t");
                default -> {
                    if (c < 0x20 || Character.isSurrogate(c) && !paired(value, i)) {
                        text.append(String.format("\\u%04x", (int) c));
                    } else {
                        text.append(c);
                    }
                }
            }
        }
        text.append('"');
    }

    private static boolean paired(String value, int i) {
        return Character.isHighSurrogate(value.charAt(i))
                ? i + 1 < value.length() && Character.isLowSurrogate(value.charAt(i + 1))
                : i > 0 && Character.isHighSurrogate(value.charAt(i - 1));
    }
}
