package network.mycelium.telemetry.core.series;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import network.mycelium.telemetry.series.QueryException;
import network.mycelium.telemetry.series.QueryException.Kind;

/// Compiles and runs users' regular expressions with RE2/J, within limits on memory and stack.
public final class LabelRegex {
    private static final String SPECIAL = "\\.+*?()|[]{}^$";
    private static final int MAX_QUOTED = 100;

    private LabelRegex() {}

    /// Compiles an expression as Prometheus does: a dot also matches a line break.
    ///
    /// @throws QueryException if it is invalid or too large
    public static Pattern compile(String expression) {
        var size = new RegexSize(expression);
        if (size.instructions() > RegexSize.MAX) {
            throw new QueryException(
                    Kind.LIMIT,
                    "%s exceeds the limit of %s instructions. Shorten it, or lower its counts in braces."
                            .formatted(describe(expression), RegexSize.MAX));
        }
        if (size.foldsUnknownLetters()) {
            throw new QueryException(
                    Kind.INVALID,
                    describe(expression) + " cannot ignore the case of U+1C80 to U+1C88. Remove (?i) or that range.");
        }
        try {
            return guarded(expression, () -> Pattern.compile(expression, Pattern.DOTALL));
        } catch (PatternSyntaxException e) {
            throw new QueryException(
                    Kind.INVALID, "%s is invalid: %s.".formatted(describe(expression), e.getDescription()), e);
        }
    }

    /// Runs RE2/J, which recurses once for each nested or optional part of the expression.
    ///
    /// @throws QueryException if the stack overflows
    public static <T> T guarded(String expression, Supplier<T> work) {
        try {
            return work.get();
        } catch (StackOverflowError e) {
            throw new QueryException(
                    Kind.LIMIT,
                    describe(expression) + " exceeds the limit of the stack. Use fewer nested or optional parts.",
                    e);
        }
    }

    /// The most steps that matching a value can take.
    public static long steps(Pattern pattern, String value) {
        return pattern.programSize() * (value.length() + 1L);
    }

    /// The values of a plain list such as `(elm|oak\.example)`. Grafana's variables give lists of any length.
    static Optional<Set<String>> alternatives(String expression) {
        boolean bracketed = expression.startsWith("(") && expression.endsWith(")");
        String list = bracketed ? expression.substring(1, expression.length() - 1) : expression;
        Set<String> values = new HashSet<>();
        var value = new StringBuilder();
        int at = 0;
        while (at < list.length()) {
            char next = list.charAt(at++);
            if (next == '|') {
                values.add(value.toString());
                value.setLength(0);
            } else if (SPECIAL.indexOf(next) < 0) {
                value.append(next);
            } else if (next == '\\' && at < list.length() && (SPECIAL + "-/:").indexOf(list.charAt(at)) >= 0) {
                value.append(list.charAt(at++));
            } else {
                return Optional.empty();
            }
        }
        values.add(value.toString());
        return Optional.of(values);
    }

    static String describe(String expression) {
        return "The regular expression \"%s\""
                .formatted(expression.length() > MAX_QUOTED ? expression.substring(0, MAX_QUOTED) + "..." : expression);
    }
}
