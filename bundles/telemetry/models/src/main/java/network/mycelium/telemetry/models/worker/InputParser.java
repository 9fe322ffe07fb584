package network.mycelium.telemetry.models.worker;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Reads JSON into tensors: nested arrays for the only input of a model, or an object with an entry for each input.
///
/// Unlike `JsonText`, it creates no object for a number, and accepts the `NaN` and `Infinity` that Python writes.
final class InputParser {
    private static final int MAX_RANK = 8;
    private static final int MAX_TOKEN = 100;
    private static final Pattern NUMBER = Pattern.compile("-?(0|[1-9]\\d*)(\\.\\d+)?([eE][+-]?\\d{1,9})?");
    private static final Set<String> NOT_FINITE = Set.of("NaN", "Infinity", "-Infinity");

    private final String text;
    private final List<TensorSpec> inputs;
    private final Matcher number = NUMBER.matcher("");
    private int at;

    /// @param numbers the elements in native byte order, unless they are strings
    record Tensor(ElementType type, List<Long> shape, ByteBuffer numbers, List<String> strings) {}

    private InputParser(String text, List<TensorSpec> inputs) {
        this.text = text;
        this.inputs = inputs;
    }

    /// Returns a tensor for each input, by its name.
    static Map<String, Tensor> parse(String text, List<TensorSpec> inputs) throws InvalidDataException {
        return new InputParser(text.startsWith("\uFEFF") ? text.substring(1) : text, inputs).document();
    }

    private Map<String, Tensor> document() throws InvalidDataException {
        Map<String, Tensor> tensors = new LinkedHashMap<>();
        if (take('{')) {
            entries(tensors);
        } else if (inputs.size() == 1) {
            tensors.put(inputs.getFirst().name(), new TensorReader(inputs.getFirst()).read());
        } else {
            throw expected("an object with an entry for each input of the model (%s)".formatted(names()));
        }
        if (skipSpace()) {
            throw expected("the end of the JSON");
        }
        for (TensorSpec input : inputs) {
            if (!tensors.containsKey(input.name())) {
                throw new InvalidDataException(
                        "The input \"%s\" is missing. The model expects %s.".formatted(input.name(), names()));
            }
        }
        return tensors;
    }

    private void entries(Map<String, Tensor> tensors) throws InvalidDataException {
        if (take('}')) {
            return;
        }
        do {
            skipSpace();
            int start = at;
            String name = string();
            TensorSpec input = inputs.stream()
                    .filter(one -> one.name().equals(name))
                    .findFirst()
                    .orElseThrow(() -> invalid(
                            start, "the model has no input \"%s\". It expects %s".formatted(brief(name), names())));
            require(':');
            if (tensors.put(name, new TensorReader(input).read()) != null) {
                throw invalid(start, "\"%s\" is given twice".formatted(name));
            }
        } while (take(','));
        require('}');
    }

    private String names() {
        return inputs.isEmpty()
                ? "no input"
                : inputs.stream().map(TensorSpec::toString).collect(Collectors.joining(", "));
    }

    private final class TensorReader {
        private final TensorSpec spec;
        private final ElementType type;
        private final List<String> strings = new ArrayList<>();
        /// The first array of each depth sets its length.
        private final long[] lengths = new long[MAX_RANK];

        private ByteBuffer numbers = ByteBuffer.allocate(256).order(ByteOrder.nativeOrder());
        /// The depth of the first element; negative before it.
        private int rank = -1;

        TensorReader(TensorSpec spec) {
            this.spec = spec;
            type = spec.type();
        }

        Tensor read() throws InvalidDataException {
            value(0);
            List<Long> shape = new ArrayList<>();
            for (int depth = 0; depth < rank; depth++) {
                shape.add(lengths[depth]);
            }
            return new Tensor(type, spec.fit(shape), numbers.flip(), strings);
        }

        private void value(int depth) throws InvalidDataException {
            if (rank >= 0 && depth < rank) {
                require('[');
            } else if (rank >= 0 || !take('[')) {
                rank = depth;
                element();
                return;
            }
            int start = at - 1;
            if (depth == MAX_RANK) {
                throw invalid(start, "the arrays are nested more than %d deep".formatted(MAX_RANK));
            }
            if (take(']')) {
                throw invalid(start, "the array is empty");
            }
            long length = 0;
            do {
                value(depth + 1);
                length++;
            } while (take(','));
            if (!take(']')) {
                throw expected("',' or ']'");
            }
            if (lengths[depth] != 0 && lengths[depth] != length) {
                throw invalid(
                        start, "this array has the length %d, and the first one %d".formatted(length, lengths[depth]));
            }
            lengths[depth] = length;
        }

        private void element() throws InvalidDataException {
            skipSpace();
            int start = at;
            boolean quoted = text.startsWith("\"", at);
            String token = quoted ? string() : word();
            if (quoted && type == ElementType.STRING) {
                strings.add(token);
                return;
            }
            String digits = asNumber(token, quoted);
            if (digits.isEmpty()) {
                at = start;
                throw expected("a value of the type %s for \"%s\"".formatted(type.text(), spec.name()));
            }
            if (numbers.remaining() < type.bytes) {
                numbers = ByteBuffer.allocate(2 * numbers.capacity())
                        .order(ByteOrder.nativeOrder())
                        .put(numbers.flip());
            }
            try {
                type.put(digits, numbers);
            } catch (ArithmeticException _) {
                throw invalid(
                        start, "%s does not fit the type %s of \"%s\"".formatted(token, type.text(), spec.name()));
            }
        }

        /// Returns an empty string if the token is not a value of this tensor.
        private String asNumber(String token, boolean quoted) {
            if (type.isFloat() && NOT_FINITE.contains(token)) {
                return token;
            }
            if (quoted || type == ElementType.STRING) {
                return "";
            }
            return switch (token) {
                case "null" -> type.isFloat() ? "NaN" : "";
                case "true" -> type == ElementType.BOOL ? "1" : "";
                case "false" -> type == ElementType.BOOL ? "0" : "";
                default -> token.length() <= MAX_TOKEN && number.reset(token).matches() ? token : "";
            };
        }
    }

    private String word() {
        int start = at;
        while (at < text.length() && ",:[]{} \t\r\n".indexOf(text.charAt(at)) < 0) {
            at++;
        }
        return text.substring(start, at);
    }

    private String string() throws InvalidDataException {
        if (!take('"')) {
            throw expected("a name in double quotes");
        }
        int start = at - 1;
        var string = new StringBuilder();
        while (at < text.length() && text.charAt(at) >= ' ') {
            char c = text.charAt(at++);
            if (c == '"') {
                return string.toString();
            }
            string.append(c == '\\' ? escaped() : c);
        }
        throw invalid(start, "the string has no end");
    }

    private char escaped() throws InvalidDataException {
        int simple = at < text.length() ? "\"\\/bfnrt".indexOf(text.charAt(at)) : -1;
        if (simple >= 0) {
            at++;
            return "\"\\/\b\f\n\r\t".charAt(simple);
        }
        if (!text.substring(at, Math.min(at + 5, text.length())).matches("u\\p{XDigit}{4}")) {
            throw invalid(at - 1, "the escape sequence is invalid");
        }
        at += 5;
        return (char) HexFormat.fromHexDigits(text, at - 4, at);
    }

    /// @return whether any text is left
    private boolean skipSpace() {
        while (at < text.length() && " \t\r\n".indexOf(text.charAt(at)) >= 0) {
            at++;
        }
        return at < text.length();
    }

    private boolean take(char c) {
        if (skipSpace() && text.charAt(at) == c) {
            at++;
            return true;
        }
        return false;
    }

    private void require(char c) throws InvalidDataException {
        if (!take(c)) {
            throw expected("'" + c + "'");
        }
    }

    private InvalidDataException expected(String what) {
        int start = at;
        String word = brief(word());
        String found = start == text.length() ? "the end" : word.isEmpty() ? "'" + text.charAt(start) + "'" : word;
        return invalid(start, "expected %s, and found %s".formatted(what, found));
    }

    private static String brief(String word) {
        return word.length() <= 40 ? word : word.substring(0, 40) + "...";
    }

    private InvalidDataException invalid(int position, String problem) {
        long line = 1 + text.chars().limit(position).filter(c -> c == '\n').count();
        int column = position - text.lastIndexOf('\n', position - 1);
        return new InvalidDataException("Invalid input at line %d, column %d: %s.".formatted(line, column, problem));
    }
}
