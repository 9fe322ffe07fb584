package network.mycelium.telemetry.core.series;

import com.google.re2j.Pattern;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import network.mycelium.telemetry.series.LabelMatcher;
import network.mycelium.telemetry.series.LabelMatcher.Type;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.QueryException;
import network.mycelium.telemetry.series.QueryException.Kind;

/// Tests labels against all matchers of a selector.
public final class LabelFilter implements Predicate<Labels> {
    private static final int MAX_MATCHERS = 100;
    /// A few seconds at worst. RE2 is linear in the value, but also in the expression and in the number of values.
    private static final long MAX_STEPS = 200_000_000;

    private record Condition(String name, Predicate<String> value, boolean wanted) {}

    private final List<Condition> conditions = new ArrayList<>();
    private final boolean metered;
    private int instructions;
    private long steps;

    /// A thread-safe filter for any number of tests.
    ///
    /// @throws QueryException if a regular expression is invalid, or the matchers exceed a limit
    public LabelFilter(List<LabelMatcher> matchers) {
        this(matchers, false);
    }

    private LabelFilter(List<LabelMatcher> matchers, boolean metered) {
        this.metered = metered;
        if (matchers.size() > MAX_MATCHERS) {
            throw new QueryException(
                    Kind.LIMIT,
                    "A selector exceeds the limit of %s matchers. Join values with !~ or =~.".formatted(MAX_MATCHERS));
        }
        // The cheap conditions come first.
        for (LabelMatcher matcher : matchers.stream()
                .sorted(Comparator.comparing(LabelMatcher::type))
                .toList()) {
            Type type = matcher.type();
            boolean plain = type == Type.EQUAL || type == Type.NOT_EQUAL;
            Predicate<String> value = plain ? matcher.value()::equals : regex(matcher.value());
            conditions.add(new Condition(matcher.name(), value, type == Type.EQUAL || type == Type.REGEX));
        }
    }

    /// A filter for one pass over a store, on one thread. It matches each label value once, and [#test] throws a
    /// [QueryException] when its regular expressions have taken too many steps.
    public static LabelFilter metered(List<LabelMatcher> matchers) {
        return new LabelFilter(matchers, true);
    }

    private Predicate<String> regex(String expression) {
        if (expression.equals(".*") || expression.equals(".+")) {
            return expression.equals(".*") ? _ -> true : Predicate.not(String::isEmpty);
        }
        Optional<Set<String>> listed = LabelRegex.alternatives(expression);
        if (listed.isPresent()) {
            return listed.get()::contains;
        }
        Pattern pattern = LabelRegex.compile(expression);
        instructions += pattern.programSize();
        if (instructions > 2 * RegexSize.MAX) {
            throw new QueryException(
                    Kind.LIMIT,
                    "The regular expressions of a selector exceed the limit of %s instructions. Shorten them."
                            .formatted(2 * RegexSize.MAX));
        }
        Predicate<String> matches = value -> LabelRegex.guarded(expression, () -> pattern.matches(value));
        return metered ? meter(pattern, matches) : matches;
    }

    private Predicate<String> meter(Pattern pattern, Predicate<String> matches) {
        Map<String, Boolean> known = new HashMap<>();
        return value -> {
            if (known.size() > Selection.MAX_SERIES) {
                known.clear();
            }
            return known.computeIfAbsent(value, _ -> {
                steps += LabelRegex.steps(pattern, value);
                if (steps > MAX_STEPS) {
                    throw new QueryException(
                            Kind.LIMIT,
                            "%s exceeds the limit of %s million steps. Shorten it, or add a matcher with =."
                                    .formatted(LabelRegex.describe(pattern.pattern()), MAX_STEPS / 1_000_000));
                }
                return matches.test(value);
            });
        };
    }

    @Override
    public boolean test(Labels labels) {
        for (Condition condition : conditions) {
            if (condition.value.test(labels.get(condition.name)) != condition.wanted) {
                return false;
            }
        }
        return true;
    }
}
