package network.mycelium.telemetry.core.series;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.List;
import java.util.function.Predicate;
import network.mycelium.telemetry.series.LabelMatcher;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.QueryException;

/// Tests labels against all matchers of a selector. RE2 takes linear time, so no expression can stall a node.
public final class LabelFilter implements Predicate<Labels> {
    private record Condition(String name, Predicate<String> value) {}

    private final List<Condition> conditions;

    /// @throws QueryException if a regular expression is invalid
    public LabelFilter(List<LabelMatcher> matchers) {
        conditions = matchers.stream()
                .map(matcher -> new Condition(matcher.name(), compile(matcher)))
                .toList();
    }

    private static Predicate<String> compile(LabelMatcher matcher) {
        return switch (matcher.type()) {
            case EQUAL -> matcher.value()::equals;
            case NOT_EQUAL -> value -> !value.equals(matcher.value());
            case REGEX -> regex(matcher.value())::matches;
            case NOT_REGEX -> Predicate.not(regex(matcher.value())::matches);
        };
    }

    /// Compiles an expression as Prometheus does: a dot also matches a line break.
    ///
    /// @throws QueryException if it is invalid
    public static Pattern regex(String expression) {
        try {
            return Pattern.compile(expression, Pattern.DOTALL);
        } catch (PatternSyntaxException e) {
            throw new QueryException(
                    QueryException.Kind.INVALID,
                    "The regular expression \"%s\" is invalid: %s.".formatted(expression, e.getDescription()),
                    e);
        }
    }

    @Override
    public boolean test(Labels labels) {
        for (Condition condition : conditions) {
            if (!condition.value.test(labels.get(condition.name))) {
                return false;
            }
        }
        return true;
    }
}
