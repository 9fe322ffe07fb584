package network.mycelium.telemetry.core.promql;

import static java.util.Map.entry;

import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.function.DoubleUnaryOperator;
import java.util.function.ToIntFunction;

/// The functions that turn each value into another.
final class ValueFunctions {
    static final Map<String, DoubleUnaryOperator> MATH = Map.ofEntries(
            entry("abs", Math::abs),
            entry("ceil", Math::ceil),
            entry("floor", Math::floor),
            entry("sgn", Math::signum),
            entry("sqrt", Math::sqrt),
            entry("exp", Math::exp),
            entry("ln", Math::log),
            entry("log2", ValueFunctions::log2),
            entry("log10", Math::log10),
            entry("sin", Math::sin),
            entry("cos", Math::cos),
            entry("tan", Math::tan),
            entry("asin", Math::asin),
            entry("acos", Math::acos),
            entry("atan", Math::atan),
            entry("sinh", Math::sinh),
            entry("cosh", Math::cosh),
            entry("tanh", Math::tanh),
            entry("asinh", ValueFunctions::asinh),
            entry("acosh", ValueFunctions::acosh),
            entry("atanh", x -> (Math.log1p(x) - Math.log1p(-x)) / 2),
            entry("deg", x -> x * 180 / Math.PI),
            entry("rad", x -> x * Math.PI / 180));

    /// These read a value as seconds since 1970, in UTC.
    static final Map<String, DoubleUnaryOperator> CALENDAR = Map.of(
            "minute", calendar(LocalDateTime::getMinute),
            "hour", calendar(LocalDateTime::getHour),
            "day_of_week", calendar(time -> time.getDayOfWeek().getValue() % 7),
            "day_of_month", calendar(LocalDateTime::getDayOfMonth),
            "day_of_year", calendar(LocalDateTime::getDayOfYear),
            "days_in_month", calendar(time -> time.toLocalDate().lengthOfMonth()),
            "month", calendar(LocalDateTime::getMonthValue),
            "year", calendar(LocalDateTime::getYear));

    private static final double LN2 = Math.log(2);
    /// Above this, adding 1 to a square changes nothing, and the square may overflow.
    private static final double LARGE = 0x1p28;
    /// Within the years that [LocalDateTime] has.
    private static final double MAX_SECONDS = 3e16;

    private ValueFunctions() {}

    private static DoubleUnaryOperator calendar(ToIntFunction<LocalDateTime> field) {
        return seconds -> Math.abs(seconds) <= MAX_SECONDS
                ? field.applyAsInt(LocalDateTime.ofEpochSecond((long) seconds, 0, ZoneOffset.UTC))
                : Double.NaN;
    }

    /// Exact for powers of two.
    private static double log2(double x) {
        int exponent = Math.getExponent(x);
        return exponent + Math.log(Math.scalb(x, -exponent)) / LN2;
    }

    private static double asinh(double x) {
        double a = Math.abs(x);
        return Math.copySign(a > LARGE ? Math.log(a) + LN2 : Math.log1p(a + a * a / (1 + Math.sqrt(1 + a * a))), x);
    }

    private static double acosh(double x) {
        if (x < 1) {
            return Double.NaN;
        }
        double above = x - 1;
        return x > LARGE ? Math.log(x) + LN2 : Math.log1p(above + Math.sqrt(2 * above + above * above));
    }

    /// Rounds half up. Dividing by the inverse gives 0.3 rather than 0.30000000000000004.
    static double round(double value, double multiple) {
        double inverse = 1 / multiple;
        return Math.floor(value * inverse + 0.5) / inverse;
    }

    static double clamp(double value, double least, double most) {
        return most < least ? Row.ABSENT : Math.max(least, Math.min(most, value));
    }
}
