package network.mycelium.telemetry.core.promql;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import network.mycelium.telemetry.core.promql.syntax.Aggregator;
import network.mycelium.telemetry.core.promql.syntax.Expr;
import network.mycelium.telemetry.core.promql.syntax.Operator;
import network.mycelium.telemetry.core.promql.syntax.QueryLimits;
import network.mycelium.telemetry.core.promql.syntax.SelectorParser;
import network.mycelium.telemetry.core.promql.syntax.Tokens;
import network.mycelium.telemetry.series.QueryException;
import network.mycelium.telemetry.series.QueryException.Kind;
import network.mycelium.telemetry.series.QueryResult.Type;

/// Parses an expression by precedence climbing, and checks its types.
final class Parser {
    /// Prometheus's default evaluation interval.
    private static final long SUBQUERY_STEP = 60_000;

    private static final Set<String> RESERVED = Set.of("on", "ignoring", "group_left", "group_right", "bool", "atan2");
    private static final Expr.Matching ALL_LABELS =
            new Expr.Matching(new Expr.Grouping(false, Set.of()), Expr.Many.NEITHER, Set.of());

    private final Tokens in;
    private final SelectorParser selectors;
    private int depth;

    private Parser(String text) {
        in = new Tokens(text);
        selectors = new SelectorParser(in);
    }

    static Expr parse(String text) {
        var parser = new Parser(text);
        Expr expr = parser.expression(0);
        if (!parser.in.atEnd()) {
            throw parser.in.expected("an operator or the end");
        }
        // A chain of operators deepens the tree without deepening the parser's stack.
        checkTree(expr, 1);
        return expr;
    }

    private static void checkTree(Expr expr, int depth) {
        checkDepth(depth);
        expr.children().forEach(child -> checkTree(child, depth + 1));
    }

    private static void checkDepth(int depth) {
        if (depth > QueryLimits.MAX_DEPTH) {
            throw new QueryException(
                    Kind.LIMIT,
                    "The query exceeds the limit of %s nested or chained operations. Split it with recording rules."
                            .formatted(QueryLimits.MAX_DEPTH));
        }
    }

    private Expr expression(int precedence) {
        checkDepth(++depth);
        Expr left = unary();
        for (Operator next = operator(precedence); next != null; next = operator(precedence)) {
            left = binary(left, next);
        }
        depth--;
        return left;
    }

    /// The next operator if it has at least this precedence; otherwise null.
    private Operator operator(int precedence) {
        for (Operator operator : Operator.values()) {
            if (in.sees(operator.symbol)) {
                return operator.precedence >= precedence ? operator : null;
            }
        }
        return null;
    }

    private Expr binary(Expr left, Operator operator) {
        int start = in.position();
        in.expect(operator.symbol);
        boolean bool = in.accept("bool");
        Expr.Matching matching = matching();
        Expr right = expression(operator == Operator.POWER ? operator.precedence : operator.precedence + 1);
        checkOperand(left, operator.symbol, start);
        checkOperand(right, operator.symbol, start);
        boolean scalars = left.type() == Type.SCALAR && right.type() == Type.SCALAR;
        boolean vectors = left.type() == Type.VECTOR && right.type() == Type.VECTOR;
        Set<String> names = matching.grouping().names();
        check(!bool || operator.compares(), start, "Only a comparison takes \"bool\"");
        check(bool || !scalars || !operator.compares(), start, "A comparison of two scalars needs \"bool\"");
        check(vectors || !operator.isSet(), start, '"' + operator.symbol + "\" needs an instant vector on each side");
        check(vectors || names.isEmpty(), start, "\"on\" and \"ignoring\" need an instant vector on each side");
        check(
                !operator.isSet() || matching.many() == Expr.Many.NEITHER,
                start,
                '"' + operator.symbol + "\" takes neither group_left nor group_right");
        check(
                !matching.grouping().only() || Collections.disjoint(names, matching.copied()),
                start,
                "A label cannot be both in \"on\" and in group_left or group_right");
        return new Expr.Binary(scalars ? Type.SCALAR : Type.VECTOR, operator, left, right, bool, matching);
    }

    private Expr.Matching matching() {
        boolean on = in.accept("on");
        if (!on && !in.accept("ignoring")) {
            return ALL_LABELS;
        }
        var grouping = new Expr.Grouping(on, selectors.labelNames());
        boolean left = in.accept("group_left");
        if (!left && !in.accept("group_right")) {
            return new Expr.Matching(grouping, Expr.Many.NEITHER, Set.of());
        }
        Set<String> copied = in.sees("(") ? selectors.labelNames() : Set.of();
        return new Expr.Matching(grouping, left ? Expr.Many.LEFT : Expr.Many.RIGHT, copied);
    }

    private Expr unary() {
        int start = in.position();
        boolean minus = in.accept("-");
        if (!minus && !in.accept("+")) {
            return postfix();
        }
        Expr operand = expression(Operator.POWER.precedence);
        checkOperand(operand, minus ? "-" : "+", start);
        return minus ? new Expr.Negation(operand.type(), operand) : operand;
    }

    private Expr postfix() {
        boolean bracketed = in.sees("(");
        Expr expr = primary();
        boolean selects = !bracketed && expr instanceof Expr.Selector;
        if (selects && !in.sees("[")) {
            expr = new Expr.Selector(((Expr.Selector) expr).matchers(), selectors.shift());
            selects = false;
        }
        while (in.sees("[")) {
            expr = range(expr, selects);
            selects = false;
        }
        check(
                !in.sees("offset") && !in.sees("@"),
                in.position(),
                "\"offset\" and \"@\" come once each, directly after a selector, a range or a subquery");
        return expr;
    }

    /// @param selects whether the operand is a selector without parentheses and modifiers
    private Expr range(Expr operand, boolean selects) {
        int start = in.position();
        in.expect("[");
        long range = positiveDuration();
        if (in.accept(":")) {
            long step = in.sees("]") ? SUBQUERY_STEP : positiveDuration();
            in.expect("]");
            check(
                    operand.type() == Type.VECTOR,
                    start,
                    "A subquery needs an instant vector, not " + Expr.describe(operand.type()));
            return new Expr.Subquery(operand, range, step, selectors.shift());
        }
        in.expect("]");
        check(selects, start, "A range comes directly after a selector. For a subquery, write it like [5m:]");
        var selector = new Expr.Selector(((Expr.Selector) operand).matchers(), selectors.shift());
        return new Expr.RangeSelector(selector, range);
    }

    private long positiveDuration() {
        int start = in.position();
        long millis = in.duration();
        check(millis > 0, start, "The duration must be at least 1ms");
        return millis;
    }

    private Expr primary() {
        int start = in.position();
        if (in.accept("(")) {
            Expr inner = expression(0);
            in.expect(")");
            return inner;
        } else if (in.seesNumber()) {
            return new Expr.Constant(in.number());
        } else if (in.seesString()) {
            return new Expr.Text(in.string());
        } else if (in.accept("inf")) {
            return new Expr.Constant(Double.POSITIVE_INFINITY);
        } else if (in.accept("nan")) {
            return new Expr.Constant(Double.NaN);
        }
        String word = in.peekWord();
        if (word.isEmpty() ? !in.sees("{") : RESERVED.contains(word.toLowerCase(Locale.ROOT))) {
            throw in.expected("an expression");
        }
        return named(in.word(), start);
    }

    private Expr named(String word, int start) {
        if (!in.sees("(") && !in.sees("by") && !in.sees("without")) {
            return selectors.selector(word, start);
        }
        Optional<Aggregator> aggregator = Aggregator.named(word);
        if (aggregator.isPresent()) {
            Optional<Expr.Grouping> before = grouping();
            List<Expr> arguments =
                    arguments(word, Signature.of(Type.VECTOR, aggregator.get().parameters()), start);
            Expr.Grouping grouping = before.or(this::grouping).orElseGet(() -> new Expr.Grouping(true, Set.of()));
            return new Expr.Aggregate(aggregator.get(), grouping, arguments);
        }
        check(!Signature.isExperimental(word), start, word + " is experimental in Prometheus 3 and not supported");
        Signature signature = Signature.find(word)
                .orElseThrow(() -> in.error(start, "There is no function or aggregation \"" + word + '"'));
        return new Expr.Call(signature.result(), word, arguments(word, signature, start));
    }

    private Optional<Expr.Grouping> grouping() {
        boolean by = in.accept("by");
        return by || in.accept("without")
                ? Optional.of(new Expr.Grouping(by, selectors.labelNames()))
                : Optional.empty();
    }

    private List<Expr> arguments(String name, Signature signature, int start) {
        List<Expr> arguments = new ArrayList<>();
        in.expect("(");
        while (arguments.isEmpty() ? !in.sees(")") : in.accept(",")) {
            int position = in.position();
            int index = arguments.size();
            check(index < signature.most(), position, name + " takes " + count(signature.most()) + " at most");
            Expr argument = expression(0);
            if (argument.type() != signature.parameter(index)) {
                throw in.error(
                        position,
                        "%s needs %s here, not %s"
                                .formatted(
                                        name,
                                        Expr.describe(signature.parameter(index)),
                                        Expr.describe(argument.type())));
            }
            arguments.add(argument);
        }
        in.expect(")");
        check(arguments.size() >= signature.least(), start, name + " needs " + count(signature.least()));
        return List.copyOf(arguments);
    }

    private static String count(int arguments) {
        return arguments + (arguments == 1 ? " argument" : " arguments");
    }

    private void checkOperand(Expr operand, String symbol, int position) {
        check(
                operand.type() == Type.SCALAR || operand.type() == Type.VECTOR,
                position,
                '"' + symbol + "\" needs a scalar or an instant vector, not " + Expr.describe(operand.type()));
    }

    private void check(boolean valid, int position, String sentence) {
        if (!valid) {
            throw in.error(position, sentence);
        }
    }
}
