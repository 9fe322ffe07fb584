package network.mycelium.telemetry.core.promql;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import network.mycelium.telemetry.core.promql.syntax.Expr;
import network.mycelium.telemetry.core.promql.syntax.Tokens;
import network.mycelium.telemetry.series.LabelMatcher;
import network.mycelium.telemetry.series.QueryException;
import network.mycelium.telemetry.series.QueryException.Kind;
import network.mycelium.telemetry.series.QueryResult.Type;

/// Reads and writes PromQL's syntax. The readers throw a [QueryException] that names the position of an error.
public final class PromQl {
    private PromQl() {}

    /// Checks the syntax and the types of an expression, and returns the type of its value.
    public static Type check(String expression) {
        return Parser.parse(expression).type();
    }

    /// The matchers of a plain selector, such as `up{node="elm"}`.
    public static List<LabelMatcher> selector(String text) {
        if (Parser.parse(text) instanceof Expr.Selector selector
                && selector.shift().equals(Expr.Shift.NONE)) {
            return selector.matchers();
        }
        throw new QueryException(
                Kind.INVALID, "Expected a selector such as up{node=\"elm\"}, without operators, ranges or offsets.");
    }

    /// The matchers of each selector in an expression, from left to right.
    public static List<List<LabelMatcher>> selectors(String expression) {
        List<List<LabelMatcher>> found = new ArrayList<>();
        collect(Parser.parse(expression), found);
        return List.copyOf(found);
    }

    private static void collect(Expr expr, List<List<LabelMatcher>> found) {
        if (expr instanceof Expr.Selector selector) {
            found.add(selector.matchers());
        }
        expr.children().forEach(child -> collect(child, found));
    }

    /// The shortest range over which an expression reads each selector, in milliseconds. It omits instant selectors.
    public static Map<List<LabelMatcher>, Long> ranges(String expression) {
        Map<List<LabelMatcher>, Long> found = new HashMap<>();
        collectRanges(Parser.parse(expression), found);
        return found;
    }

    private static void collectRanges(Expr expr, Map<List<LabelMatcher>, Long> found) {
        if (expr instanceof Expr.RangeSelector ranged) {
            found.merge(ranged.selector().matchers(), ranged.range(), Math::min);
        }
        expr.children().forEach(child -> collectRanges(child, found));
    }

    /// The milliseconds of a duration such as `1h30m`, or of a number of seconds. It is never negative.
    public static long duration(String text) {
        var in = new Tokens(text);
        long millis = in.duration();
        if (!in.atEnd()) {
            throw in.expected("the end of the duration");
        }
        return millis;
    }

    /// A value as Prometheus's API prints it: `1`, `0.25`, `1e+21`, `+Inf` or `NaN`.
    public static String number(double value) {
        double size = Math.abs(value);
        if (!Double.isFinite(value) || size == 0 || (size >= 1e-6 && size < 1e21)) {
            return plain(value);
        }
        BigDecimal decimal = BigDecimal.valueOf(value).stripTrailingZeros();
        int exponent = decimal.precision() - decimal.scale() - 1;
        return decimal.scaleByPowerOfTen(-exponent).toPlainString() + String.format(Locale.ROOT, "e%+03d", exponent);
    }

    /// A value without an exponent.
    static String plain(double value) {
        if (!Double.isFinite(value)) {
            return Double.isNaN(value) ? "NaN" : value > 0 ? "+Inf" : "-Inf";
        }
        String text = Double.toString(value);
        if (text.indexOf('E') >= 0) {
            return new BigDecimal(text).stripTrailingZeros().toPlainString();
        }
        return text.endsWith(".0") ? text.substring(0, text.length() - 2) : text;
    }
}
