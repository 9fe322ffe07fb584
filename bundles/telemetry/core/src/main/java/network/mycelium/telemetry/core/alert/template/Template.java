package network.mycelium.telemetry.core.alert.template;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.telemetry.series.Labels;

/// The text of a label or an annotation, with the part of Go's template language that rules commonly use: `$labels`,
/// `$value`, literals, and pipelines of [TemplateFunctions]. Any other action stays as it is. Immutable.
public final class Template {
    private static final int MAX_LENGTH = 4096;
    private static final int MAX_TOKENS = 32;
    private static final Pattern TOKEN = Pattern.compile("\\s*+(\"(?:[^\"\\\\]++|\\\\.)*+\"|`[^`]*+`|\\||[\\w$.]++)");
    private static final Pattern LABEL = Pattern.compile("(?:\\$labels|\\.Labels)\\.(\\w+)");

    /// Gives a text, a `Double` or [Labels].
    private interface Term {
        Object value(Labels labels, double value);
    }

    private final String text;
    private final List<Term> parts = new ArrayList<>();
    private final List<String> unsupported = new ArrayList<>();

    public Template(String text) {
        this.text = text;
        int at = 0;
        boolean trim = false;
        while (true) {
            int open = text.indexOf("{{", at);
            int close = open < 0 ? -1 : text.indexOf("}}", open + 2);
            String before = close < 0 ? text.substring(at) : text.substring(at, open);
            before = trim ? before.stripLeading() : before;
            if (close < 0) {
                literal(before);
                if (open >= 0) {
                    unsupported.add(text.substring(open));
                }
                return;
            }
            at = close + 2;
            trim = action(before, text.substring(open, at));
        }
    }

    /// @return whether the action removes the white space after it
    private boolean action(String before, String action) {
        boolean trimsBefore = action.startsWith("{{- ");
        boolean trimsAfter = action.endsWith(" -}}");
        Optional<Term> term = pipeline(action.substring(trimsBefore ? 3 : 2, action.length() - (trimsAfter ? 3 : 2)));
        if (term.isEmpty()) {
            literal(before + action);
            unsupported.add(action);
            return false;
        }
        literal(trimsBefore ? before.stripTrailing() : before);
        parts.add(term.get());
        return trimsAfter;
    }

    private void literal(String literal) {
        if (!literal.isEmpty()) {
            parts.add((_, _) -> literal);
        }
    }

    private static Optional<Term> pipeline(String source) {
        List<List<String>> commands = new ArrayList<>(List.of(new ArrayList<>()));
        Matcher token = TOKEN.matcher(source.strip());
        for (int count = 0; token.regionStart() < token.regionEnd(); count++) {
            if (count == MAX_TOKENS || !token.lookingAt()) {
                return Optional.empty();
            }
            if (token.group(1).equals("|")) {
                commands.add(new ArrayList<>());
            } else {
                commands.getLast().add(token.group(1));
            }
            token.region(token.end(), token.regionEnd());
        }
        Optional<Term> result = Optional.empty();
        for (List<String> words : commands) {
            result = words.isEmpty() ? Optional.empty() : command(words, result);
            if (result.isEmpty()) {
                break;
            }
        }
        return result;
    }

    private static Optional<Term> command(List<String> words, Optional<Term> piped) {
        Optional<Term> alone = operand(words.getFirst());
        if (alone.isPresent()) {
            return words.size() == 1 && piped.isEmpty() ? alone : Optional.empty();
        }
        List<Term> arguments = new ArrayList<>();
        words.stream().skip(1).forEach(word -> operand(word).ifPresent(arguments::add));
        if (arguments.size() < words.size() - 1) {
            return Optional.empty();
        }
        piped.ifPresent(arguments::add);
        return TemplateFunctions.find(words.getFirst(), arguments.size())
                .map(function -> (labels, value) -> function.apply(arguments.stream()
                        .map(argument -> argument.value(labels, value))
                        .toList()));
    }

    private static Optional<Term> operand(String word) {
        Matcher label = LABEL.matcher(word);
        if (label.matches()) {
            String name = label.group(1);
            return Optional.of((labels, _) -> labels.get(name));
        }
        if (word.startsWith("\"") || word.startsWith("`")) {
            String inner = word.substring(1, word.length() - 1);
            try {
                String literal = word.startsWith("`") ? inner : inner.translateEscapes();
                return Optional.of((_, _) -> literal);
            } catch (IllegalArgumentException _) {
                // An unknown escape makes the action unsupported.
                return Optional.empty();
            }
        }
        return switch (word) {
            case "$value", ".Value" -> Optional.of((_, value) -> value);
            case "$labels", ".Labels" -> Optional.of((labels, _) -> labels);
            default -> Optional.empty();
        };
    }

    /// The text as written.
    public String text() {
        return text;
    }

    public List<String> unsupported() {
        return unsupported;
    }

    /// The result is cut at 4,096 characters.
    public String expand(Labels labels, double value) {
        var result = new StringBuilder();
        for (Term part : parts) {
            result.append(TemplateFunctions.text(part.value(labels, value)));
            if (result.length() > MAX_LENGTH) {
                boolean inPair = Character.isHighSurrogate(result.charAt(MAX_LENGTH - 2));
                return result.substring(0, MAX_LENGTH - (inPair ? 2 : 1)) + "…";
            }
        }
        return result.toString();
    }
}
