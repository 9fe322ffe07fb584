package network.mycelium.telemetry.core.chart;

import java.util.Arrays;
import network.mycelium.telemetry.series.Series;

/// Draws a series as one line of text, scaled from its lowest cell to its highest.
///
/// A cell shows the mean of its finite samples. Without one it is `↑` or `↓` for an infinity, `?` for NaN, and `·` if
/// it has no sample.
public final class Sparkline {
    private static final String BARS = "▁▂▃▄▅▆▇█";
    private static final int FLAT = 3;
    /// Smaller relative differences are rounding errors, and would turn a constant into noise.
    private static final double NOISE = 1e-12;

    private Sparkline() {}

    /// @param width the number of cells, unless the period has fewer points
    public static String of(Series series, Period period, int width) {
        long step = Math.max(1, period.step());
        long points = period.length() / step + 1;
        int cells = (int) Math.min(width, period.step() == 0 ? Math.max(1, series.size()) : points);
        char[] line = new char[cells];
        Arrays.fill(line, '·');
        double[] means = new double[cells];
        int[] counts = new int[cells];
        for (int i = 0; i < series.size(); i++) {
            int cell = Math.clamp((series.time(i) - period.start()) / step * cells / points, 0, cells - 1);
            double value = series.value(i);
            if (Double.isFinite(value)) {
                // A sum could overflow.
                int count = ++counts[cell];
                means[cell] += value / count - means[cell] / count;
            } else {
                line[cell] = Double.isNaN(value) ? '?' : value > 0 ? '↑' : '↓';
            }
        }
        double low = Double.POSITIVE_INFINITY;
        double high = Double.NEGATIVE_INFINITY;
        for (int cell = 0; cell < cells; cell++) {
            if (counts[cell] > 0) {
                low = Math.min(low, means[cell]);
                high = Math.max(high, means[cell]);
            }
        }
        for (int cell = 0; cell < cells; cell++) {
            if (counts[cell] > 0) {
                line[cell] = BARS.charAt(level(means[cell], low, high));
            }
        }
        return new String(line);
    }

    private static int level(double value, double low, double high) {
        double half = high / 2 - low / 2;
        return half <= NOISE * Math.abs(high)
                ? FLAT
                : (int) Math.round((value / 2 - low / 2) / half * (BARS.length() - 1));
    }
}
