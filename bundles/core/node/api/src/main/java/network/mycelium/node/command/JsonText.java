package network.mycelium.node.command;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;

/// Reads JSON (RFC 8259) into maps, lists, strings, numbers (as [Double] or [Long]), booleans and null. Names that
/// stand twice, and more than [#MAX_DEPTH] levels, are refused unless the [Options] allow them.
public final class JsonText {
    static final int MAX_DEPTH = 32;

    private static final int MAX_DIGITS = 64;
    private static final Pattern NUMBER = Pattern.compile("-?(0|[1-9][0-9]*)(\\.[0-9]+)?([eE][+-]?[0-9]+)?");
    private static final Pattern LONG = Pattern.compile("-?[0-9]{1,18}");

    /// Changes what [#parse(String, Options)] accepts and reports. Not thread-safe.
    ///
    /// A path, such as `directives.weather.on` or `ports[0]`, is empty for the whole text. It is
    /// valid only during the
    /// call that receives it. A callback may end the parse with an exception.
    public static final class Options {
        private boolean comments;
        private int maxDepth = MAX_DEPTH;
        private Function<String, Object> numbers;
        private Consumer<CharSequence> duplicates;
        private Listener listener;

        /// The options of [#parse(String)].
        public Options() {}

        /// Accepts comments (`//`, `/* */`, `#`) and trailing commas.
        public Options comments() {
            comments = true;
            return this;
        }

        /// Accepts values that are nested this deep. The parser recurses for each level.
        public Options maxDepth(int levels) {
            maxDepth = levels;
            return this;
        }

        /// Converts the text of each valid number, which may have any length.
        public Options numbers(Function<String, Object> converter) {
            numbers = converter;
            return this;
        }

        /// Accepts a name twice in an object, and reports the path of each repetition. The last value counts.
        public Options duplicates(Consumer<CharSequence> paths) {
            duplicates = paths;
            return this;
        }

        /// Reports each value before it is read.
        public Options listener(Listener values) {
            listener = values;
            return this;
        }
    }

    /// Learns where the values are.
    @FunctionalInterface
    public interface Listener {
        /// @param line counts from 1; for a member of an object, it is the line of the name
        /// @param number the value as written if it is a number, else empty
        void value(CharSequence path, int line, String number);
    }

    private final String text;
    private final Options options;
    /// Whether what is read is wanted. If not, lists and objects come out empty.
    private final boolean keep;

    private final StringBuilder path = new StringBuilder();
    private int at;
    private int line = 1;

    private JsonText(String text, Options options, boolean keep) {
        this.text = text;
        this.options = options;
        this.keep = keep;
    }

    /// @throws IllegalArgumentException if it is not one JSON value, saying where
    public static Object parse(String text) {
        return parse(text, new Options());
    }

    /// @throws IllegalArgumentException if it is not one JSON value, saying where
    public static Object parse(String text, Options options) {
        return new JsonText(text, options, true).whole();
    }

    /// Whether it is one JSON value; of that no more is in memory than one string at a time, and its path.
    public static boolean isValue(String text) {
        try {
            new JsonText(text, new Options(), false).whole();
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private Object whole() {
        space();
        Object value = value(0, line);
        space();
        if (at < text.length()) {
            throw wrong("the end");
        }
        return value;
    }

    private Object value(int depth, int reportedLine) {
        if (depth > options.maxDepth) {
            throw new IllegalArgumentException("The JSON is nested deeper than %d levels.".formatted(options.maxDepth));
        }
        space();
        if (options.listener != null) {
            options.listener.value(path, reportedLine, text.substring(at, endOfNumber()));
        }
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
        int parent = path.length();
        for (boolean more = opens('}'); more; more = continues('}')) {
            if (peek() != '"') {
                throw wrong("a name in quotes");
            }
            int nameLine = line;
            String name = string();
            path.append(parent == 0 ? "" : ".").append(name);
            if (object.containsKey(name)) {
                duplicate(name);
            }
            space();
            expect(':');
            Object value = value(depth + 1, nameLine);
            if (keep) {
                object.put(name, value);
            }
            path.setLength(parent);
        }
        return object;
    }

    private void duplicate(String name) {
        if (options.duplicates == null) {
            throw new IllegalArgumentException("The JSON has the name %s twice, again at %s.".formatted(name, place()));
        }
        options.duplicates.accept(path);
    }

    private List<Object> array(int depth) {
        List<Object> array = new ArrayList<>();
        int parent = path.length();
        for (boolean more = opens(']'); more; more = continues(']')) {
            path.append('[').append(array.size()).append(']');
            Object value = value(depth + 1, line);
            if (keep) {
                array.add(value);
            }
            path.setLength(parent);
        }
        return array;
    }

    /// Moves to the first member or item, or past the end if there is none.
    private boolean opens(char end) {
        at++;
        return !ends(end);
    }

    /// Moves to the next member or item, or past the end if there is none.
    private boolean continues(char end) {
        if (ends(end)) {
            return false;
        }
        expect(',');
        space();
        return !(options.comments && ends(end));
    }

    private boolean ends(char end) {
        space();
        if (peek() != end) {
            return false;
        }
        at++;
        return true;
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

    private int endOfNumber() {
        int end = at;
        while (end < text.length() && "+-.0123456789eE".indexOf(text.charAt(end)) >= 0) {
            end++;
        }
        return end;
    }

    private Object number() {
        String number = text.substring(at, endOfNumber());
        if ((options.numbers == null && number.length() > MAX_DIGITS)
                || !NUMBER.matcher(number).matches()) {
            throw wrong("a value");
        }
        at += number.length();
        if (options.numbers != null) {
            return options.numbers.apply(number);
        }
        if (LONG.matcher(number).matches()) {
            return Long.valueOf(number);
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

    /// Skips white space and comments.
    private void space() {
        for (int end = endOfSpace(); end > at; end = endOfSpace()) {
            for (; at < end; at++) {
                line += text.charAt(at) == '\n' ? 1 : 0;
            }
        }
    }

    /// The end of the white space character or the comment that starts here, if any.
    private int endOfSpace() {
        if (options.comments && text.startsWith("/*", at)) {
            int end = text.indexOf("*/", at + 2);
            if (end < 0) {
                throw new IllegalArgumentException("The comment at line %d has no closing */.".formatted(line));
            }
            return end + 2;
        }
        if (options.comments && (text.startsWith("//", at) || peek() == '#')) {
            int end = text.indexOf('\n', at);
            return end < 0 ? text.length() : end;
        }
        return " \t\r\n".indexOf(peek()) < 0 ? at : at + 1;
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
        int start = text.lastIndexOf('\n', at - 1) + 1;
        String character = "character %d".formatted(at - start + 1);
        return text.indexOf('\n') < 0
                ? character
                : "line %d, %s".formatted(1 + text.substring(0, start).lines().count(), character);
    }
}
