package network.mycelium.telemetry.core.chart;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;

/// Writes sample values. NaN and the infinities have Prometheus's spelling.
public final class Numbers {
    private static final int DIGITS = 5;
    private static final double LEAST_PLAIN = 1e-6;
    private static final double MOST_PLAIN = 1e15;

    private Numbers() {}

    /// The shortest text that parses to the same value.
    public static String exact(double value) {
        return Double.isFinite(value) ? text(BigDecimal.valueOf(value)) : special(value);
    }

    /// Five significant digits, but every digit before the point.
    public static String brief(double value) {
        if (!Double.isFinite(value)) {
            return special(value);
        }
        BigDecimal exact = BigDecimal.valueOf(value);
        return text(
                exact.precision() - exact.scale() >= DIGITS && Math.abs(value) < MOST_PLAIN
                        ? exact.setScale(0, RoundingMode.HALF_UP)
                        : exact.round(new MathContext(DIGITS)));
    }

    private static String special(double value) {
        return Double.isNaN(value) ? "NaN" : value > 0 ? "+Inf" : "-Inf";
    }

    private static String text(BigDecimal number) {
        BigDecimal stripped = number.stripTrailingZeros();
        double size = Math.abs(number.doubleValue());
        return size == 0 || (size >= LEAST_PLAIN && size < MOST_PLAIN)
                ? stripped.toPlainString()
                : stripped.toString().replace('E', 'e');
    }
}
