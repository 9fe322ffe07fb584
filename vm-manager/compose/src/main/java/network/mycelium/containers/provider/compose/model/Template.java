package network.mycelium.containers.provider.compose.model;

import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Substitutes variables: `$A`, `${A}`, `${A:-default}`, `${A:?error}`, `${A:+other}`, the same without the colon, and
/// `$$` for a dollar sign.
///
/// @param variables gives null for one that is not set
/// @param unset receives each variable that is used without a default and is not set
record Template(Function<String, String> variables, Consumer<String> unset) {
    private static final Pattern NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");
    private static final Pattern BRACED = Pattern.compile("(?s)(" + NAME + ")(?:(:?)([-?+])(.*))?");
    private static final int MAX_DEPTH = 32;
    private static final int MAX_LENGTH = 1 << 20;

    /// @throws IllegalArgumentException if the syntax is invalid, or a required variable is missing
    String expand(String text) {
        return expand(text, 0);
    }

    private String expand(String text, int depth) {
        if (depth > MAX_DEPTH) {
            throw new IllegalArgumentException("the variables of this value are nested too deeply");
        }
        var result = new StringBuilder();
        int at = 0;
        for (int dollar; (dollar = text.indexOf('$', at)) >= 0; ) {
            result.append(text, at, dollar);
            at = dollar + 1;
            Matcher name = NAME.matcher(text).region(at, text.length());
            if (text.startsWith("{", at)) {
                int end = closingBrace(text, at);
                result.append(braced(text.substring(at + 1, end), depth));
                at = end + 1;
            } else if (name.lookingAt()) {
                result.append(value(name.group()));
                at = name.end();
            } else {
                result.append('$');
                at += text.startsWith("$", at) ? 1 : 0;
            }
            if (result.length() > MAX_LENGTH) {
                throw new IllegalArgumentException("the variables make this value too long");
            }
        }
        return result.append(text, at, text.length()).toString();
    }

    private static int closingBrace(String text, int opening) {
        int open = 0;
        for (int i = opening; i < text.length(); i++) {
            open += text.charAt(i) == '{' ? 1 : text.charAt(i) == '}' ? -1 : 0;
            if (open == 0) {
                return i;
            }
        }
        throw invalid();
    }

    private String braced(String expression, int depth) {
        Matcher parts = BRACED.matcher(expression);
        if (!parts.matches()) {
            throw invalid();
        }
        String name = parts.group(1);
        if (parts.group(3) == null) {
            return value(name);
        }
        String value = variables.apply(name);
        boolean isMissing = value == null || (value.isEmpty() && !parts.group(2).isEmpty());
        if (parts.group(3).equals("+")) {
            return isMissing ? "" : expand(parts.group(4), depth + 1);
        }
        if (!isMissing) {
            return value;
        }
        String other = expand(parts.group(4), depth + 1);
        if (parts.group(3).equals("?")) {
            throw new IllegalArgumentException(
                    "the required variable %s has no value%s".formatted(name, other.isEmpty() ? "" : ": " + other));
        }
        return other;
    }

    private String value(String name) {
        String value = variables.apply(name);
        if (value == null) {
            unset.accept(name);
        }
        return Objects.toString(value, "");
    }

    private static IllegalArgumentException invalid() {
        return new IllegalArgumentException(
                "invalid variable: expected ${NAME} or ${NAME:-DEFAULT}; write $$ for a dollar sign");
    }
}
