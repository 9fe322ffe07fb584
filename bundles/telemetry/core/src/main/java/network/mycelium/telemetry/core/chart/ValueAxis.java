package network.mycelium.telemetry.core.chart;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.stream.IntStream;
import network.mycelium.telemetry.series.Series;

/// A vertical axis with round ticks that covers the finite values of some series. Decimal arithmetic keeps the ticks
/// exact, and does not overflow.
record ValueAxis(BigDecimal low, BigDecimal step, int parts) {
    private static final BigDecimal WANTED_PARTS = BigDecimal.valueOf(5);
    private static final MathContext RESOLUTION = new MathContext(9);
    private static final String PREFIXES = " kMGTPE";

    static ValueAxis of(List<Series> all) {
        DoubleSummaryStatistics values = all.stream()
                .flatMapToDouble(series -> IntStream.range(0, series.size()).mapToDouble(series::value))
                .filter(Double::isFinite)
                .summaryStatistics();
        BigDecimal low = values.getCount() == 0 ? BigDecimal.ZERO : new BigDecimal(values.getMin(), RESOLUTION);
        BigDecimal high = values.getCount() == 0 ? BigDecimal.ZERO : new BigDecimal(values.getMax(), RESOLUTION);
        if (low.compareTo(high) == 0) {
            high = high.signum() == 0 ? BigDecimal.ONE : high.max(BigDecimal.ZERO);
            low = low.min(BigDecimal.ZERO);
        }
        BigDecimal step = round(high.subtract(low).divide(WANTED_PARTS));
        BigDecimal first = low.divide(step, 0, RoundingMode.FLOOR).multiply(step);
        return new ValueAxis(
                first,
                step,
                high.subtract(first).divide(step, 0, RoundingMode.CEILING).intValue());
    }

    /// The next of 1, 2 and 5 times a power of ten.
    private static BigDecimal round(BigDecimal least) {
        int exponent = least.precision() - least.scale() - 1;
        return IntStream.of(1, 2, 5, 10)
                .mapToObj(digits -> BigDecimal.valueOf(digits).scaleByPowerOfTen(exponent))
                .filter(step -> step.compareTo(least) >= 0)
                .findFirst()
                .orElseThrow();
    }

    /// The height of a finite value, from 0 to 1.
    double share(double value) {
        return BigDecimal.valueOf(value)
                        .subtract(low, MathContext.DECIMAL64)
                        .divide(step, MathContext.DECIMAL64)
                        .doubleValue()
                / parts;
    }

    /// The text of a tick from 0 to [#parts], such as `250M`.
    String label(int tick) {
        BigDecimal value = low.add(step.multiply(BigDecimal.valueOf(tick))).stripTrailingZeros();
        int exponent = value.precision() - value.scale() - 1;
        if (value.signum() == 0 || (exponent > -7 && exponent < 4)) {
            return value.toPlainString();
        }
        int prefix = exponent / 3;
        return prefix > 0 && prefix < PREFIXES.length()
                ? value.scaleByPowerOfTen(-3 * prefix).toPlainString() + PREFIXES.charAt(prefix)
                : value.toString().replace('E', 'e');
    }
}
