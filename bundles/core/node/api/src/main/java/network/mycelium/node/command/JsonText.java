package network.mycelium.node.command;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Reads JSON (RFC 8259) into maps, lists, strings, numbers (as [Double] or [Long]), booleans and null. Names that
/// stand twice, and more than [#MAX_DEPTH] levels, are refused.
public final class JsonText {
    static final int MAX_DEPTH = 32;

    private final String text;
    /// Whether what is read is wanted. If not, lists and objects come out empty.
    private final boolean keep;

    private int at;

    private JsonText(String text, boolean keep) {
        this.text = text;
        this.keep = keep;
    }

    /// @throws IllegalArgumentException if it is not one JSON value, saying where
    public static Object parse(String text) {
        return new JsonText(text, true).whole();
    }

    /// Whether it is one JSON value; of that no more is in memory than one string at a time.
    public static boolean isValue(String text) {
        try {
            new JsonText(text, false).whole();
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private Object whole() {
        Object value = value(0);
        space();
        if (at < text.length()) {
            throw wrong("the end");
        }
        return value;
    }

    private Object value(int depth) {
        if (depth > MAX_DEPTH) {
            throw new IllegalArgumentException("The JSON is nested deeper than %d levels.".formatted(MAX_DEPTH));
        }
        space();
        return switch (peek()) {
            case '{' -> object(depth);
            case '[' -> array(depth);
            case '"' -> string();
            case 't' -> word("true", true);
            case 'f' -> word("false", false);
            case 'n' -> word("null", null);
            default -> number();
        };
    }

    private Map<String, Object> object(int depth) {
        Map<String, Object> object = new LinkedHashMap<>();
        at++;
        space();
        if (peek() == '}') {
            at++;
            return object;
        }
        while (true) {
            space();
            if (peek() != '"') {
                throw wrong("a name in quotes");
            }
            String name = string();
            if (object.containsKey(name)) {
                throw new IllegalArgumentException(
                        "The JSON has the name %s twice, again at %s.".formatted(name, place()));
            }
            space();
            expect(':');
            Object value = value(depth + 1);
            if (keep) {
                object.put(name, value);
            }
            space();
            if (peek() == '}') {
                at++;
                return object;
            }
            expect(',');
        }
    }

    private List<Object> array(int depth) {
        List<Object> array = new ArrayList<>();
        at++;
        space();
        if (peek() == ']') {
            at++;
            return array;
        }
        while (true) {
            Object value = value(depth + 1);
            if (keep) {
                array.add(value);
            }
            space();
            if (peek() == ']') {
                at++;
                return array;
            }
            expect(',');
        }
    }

    private String string() {
        var string = new StringBuilder();
        at++;
        while (true) {
            char c = peek();
            if (c < 0x20) {
                throw wrong("the end of a string");
            }
            at++;
            switch (c) {
                case '"' -> {
                    return string.toString();
                }
                case '\\' -> string.append(escaped());
                default -> string.append(c);
            }
        }
    }

    private char escaped() {
        char c = peek();
        at++;
        return switch (c) {
            case '"', '\\', '/' -> c;
            case 'b' -> '\b';
            case 'f' -> '\f';
            case 'n' -> '\n';
            case 'r' -> '\r';
            case 't' -> '\t';
            case 'u' -> unicode();
            default -> throw wrong("an escaped character");
        };
    }

    private char unicode() {
        if (text.length() - at < 4 || !text.substring(at, at + 4).matches("[0-9a-fA-F]{4}")) {
            throw wrong("four hexadecimal digits");
        }
        at += 4;
        return (char) Integer.parseInt(text.substring(at - 4, at), 16);
    }

    private Object number() {
        int from = at;
        while (at < text.length() && "+-.0123456789eE".indexOf(text.charAt(at)) >= 0) {
            at++;
        }
        String number = text.substring(from, at);
        if (number.matches("-?(0|[1-9][0-9]{0,17})")) {
            return Long.valueOf(number);
        }
        if (number.length() > 64 || !number.matches("-?(0|[1-9][0-9]*)(\\.[0-9]+)?([eE][+-]?[0-9]+)?")) {
            at = from;
            throw wrong("a value");
        }
        return Double.valueOf(number);
    }

    private Object word(String word, Object value) {
        if (!text.startsWith(word, at)) {
            throw wrong("a value");
        }
        at += word.length();
        return value;
    }

    private void space() {
        while (at < text.length() && " \t\r\n".indexOf(text.charAt(at)) >= 0) {
            at++;
        }
    }

    /// The next character; a zero at the end, which stands nowhere in JSON.
    private char peek() {
        return at < text.length() ? text.charAt(at) : 0;
    }

    private void expect(char c) {
        if (peek() != c) {
            throw wrong("'" + c + "'");
        }
        at++;
    }

    private IllegalArgumentException wrong(String expected) {
        return new IllegalArgumentException("This is no JSON: at %s there should be %s.".formatted(place(), expected));
    }

    /// Where it reads, for people.
    private String place() {
        int line = text.lastIndexOf('\n', at - 1) + 1;
        String character = "character %d".formatted(at - line + 1);
        return text.indexOf('\n') < 0
                ? character
                : "line %d, %s".formatted(1 + text.substring(0, line).lines().count(), character);
    }
}
