package network.mycelium.telemetry.core.promql;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import network.mycelium.telemetry.core.promql.syntax.Expr;
import network.mycelium.telemetry.core.promql.syntax.Tokens;
import network.mycelium.telemetry.core.series.LabelRegex;
import network.mycelium.telemetry.series.LabelMatcher;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.QueryException;
import network.mycelium.telemetry.series.QueryException.Kind;

/// Computes labels for `label_replace`, `label_join` and `absent`.
final class LabelFunctions {
    /// Nested calls could otherwise double a value's length at each level.
    private static final int MAX_VALUE_LENGTH = 16_384;
    /// RE2 keeps the positions of all groups for each instruction.
    private static final int MAX_GROUPS = 100;

    private LabelFunctions() {}

    /// The new value of the target label; empty if the series stays as it is.
    interface Rewrite {
        Optional<String> apply(Labels labels);
    }

    static Rewrite replace(Expr.Call call, Query query) {
        checkTarget(call);
        Pattern pattern = LabelRegex.compile(call.text(4));
        if (pattern.groupCount() > MAX_GROUPS) {
            throw new QueryException(
                    Kind.LIMIT,
                    "label_replace exceeds the limit of %s groups. Write others as (?:...).".formatted(MAX_GROUPS));
        }
        // An instruction takes about as much memory as eight samples.
        query.hold(8L * pattern.programSize());
        return labels -> {
            String value = labels.get(call.text(3));
            query.worked(LabelRegex.steps(pattern, value) + call.text(2).length());
            Matcher match = pattern.matcher(value);
            return LabelRegex.guarded(
                    call.text(4), () -> match.matches() ? Optional.of(expand(call.text(2), match)) : Optional.empty());
        };
    }

    static Rewrite join(Expr.Call call, Query query) {
        checkTarget(call);
        return labels -> {
            query.worked(call.children().size());
            var value = new StringBuilder();
            for (int i = 3; i < call.children().size(); i++) {
                checkLength(value.append(i > 3 ? call.text(2) : "").append(labels.get(call.text(i))));
            }
            return Optional.of(value.toString());
        };
    }

    private static void checkTarget(Expr.Call call) {
        if (!Tokens.isLabelName(call.text(1))) {
            throw new QueryException(
                    Kind.EXECUTION,
                    "%s cannot set the label \"%s\". Use letters, digits and underscores."
                            .formatted(call.name(), call.text(1)));
        }
    }

    private static void checkLength(StringBuilder value) {
        if (value.length() > MAX_VALUE_LENGTH) {
            throw new QueryException(
                    Kind.LIMIT, "A label of the query exceeds the limit of " + MAX_VALUE_LENGTH + " characters.");
        }
    }

    /// Fills in `$1`, `$name` and `${name}` as Go does. `$$` and a `$` without a name give a dollar sign.
    private static String expand(String template, Matcher match) {
        var value = new StringBuilder();
        int at = 0;
        while (at < template.length()) {
            char next = template.charAt(at++);
            boolean braced = template.startsWith("{", at);
            int start = braced ? at + 1 : at;
            int end = next == '$' ? endOfName(template, start) : start;
            if (end > start && (!braced || template.startsWith("}", end))) {
                value.append(group(template.substring(start, end), match));
                at = braced ? end + 1 : end;
            } else {
                value.append(next);
                at += next == '$' && template.startsWith("$", at) ? 1 : 0;
            }
            checkLength(value);
        }
        return value.toString();
    }

    private static int endOfName(String template, int start) {
        int end = start;
        while (end < template.length()
                && (Character.isLetterOrDigit(template.charAt(end)) || template.charAt(end) == '_')) {
            end++;
        }
        return end;
    }

    private static String group(String name, Matcher match) {
        int index = name.matches("0|[1-9][0-9]{0,7}")
                ? Integer.parseInt(name)
                : match.pattern().namedGroups().getOrDefault(name, Integer.MAX_VALUE);
        return index > match.groupCount() ? "" : Objects.requireNonNullElse(match.group(index), "");
    }

    /// The labels that a selector demands with a single `=`.
    static Labels ofAbsent(Expr input) {
        Expr expr = input instanceof Expr.RangeSelector range ? range.selector() : input;
        Map<String, String> labels = new HashMap<>();
        Set<String> demanded = new HashSet<>();
        if (expr instanceof Expr.Selector selector) {
            for (LabelMatcher matcher : selector.matchers()) {
                boolean first = matcher.type() == LabelMatcher.Type.EQUAL && demanded.add(matcher.name());
                labels.put(matcher.name(), first ? matcher.value() : "");
            }
        }
        return Labels.of(labels).without(Labels.NAME);
    }
}
