package network.mycelium.mycorrhiza.provider.simulate;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/// Draws charts in two columns as an SVG document. All texts are the program's own, so none is escaped.
final class SvgPlot {
    private static final int PANEL_WIDTH = 480;
    private static final int PANEL_HEIGHT = 300;
    private static final int HEADER = 64;
    private static final int LEFT = 64;
    private static final int TOP = 36;
    private static final int WIDTH = PANEL_WIDTH - LEFT - 28;
    private static final int HEIGHT = PANEL_HEIGHT - TOP - 56;
    /// Colours that people with colour blindness can tell apart.
    private static final List<String> COLOURS = List.of("#0072b2", "#d55e00");

    record Point(double x, double y) {}

    /// @param name for the legend, which a chart with one series omits
    record Series(String name, List<Point> points) {
        static <T> Series of(String name, List<T> items, ToDoubleFunction<T> x, ToDoubleFunction<T> y) {
            return new Series(
                    name,
                    items.stream()
                            .map(item -> new Point(x.applyAsDouble(item), y.applyAsDouble(item)))
                            .toList());
        }
    }

    /// A vertical line with a label.
    record Marker(double x, String label) {}

    /// @param logarithmic draws dots on two logarithmic axes instead of lines; all values are positive
    record Chart(String title, String xLabel, boolean logarithmic, List<Series> series, List<Marker> markers) {
        static Chart lines(String title, String xLabel, Series... series) {
            return new Chart(title, xLabel, false, List.of(series), List.of());
        }

        Chart with(List<Marker> lines) {
            return new Chart(title, xLabel, logarithmic, series, lines);
        }

        private Axis axis(ToDoubleFunction<Point> coordinate) {
            return Axis.over(
                    series.stream()
                            .flatMap(one -> one.points().stream())
                            .mapToDouble(coordinate)
                            .summaryStatistics(),
                    logarithmic);
        }
    }

    /// An axis from `first * step` to `last * step`. On a logarithmic axis these are exponents of ten.
    private record Axis(long first, long last, double step, boolean logarithmic) {
        static Axis over(DoubleSummaryStatistics values, boolean logarithmic) {
            double low = logarithmic ? StrictMath.log10(values.getMin()) : Math.min(0, values.getMin());
            double high = logarithmic ? StrictMath.log10(values.getMax()) : values.getMax();
            double step = logarithmic || high == low ? 1 : roundStep((high - low) / 6);
            long first = (long) Math.floor(low / step);
            return new Axis(first, Math.max(first + 1, (long) Math.ceil(high / step)), step, logarithmic);
        }

        private static double roundStep(double least) {
            double power = StrictMath.pow(10, Math.floor(StrictMath.log10(least)));
            double digit = least / power;
            return power * (digit <= 1 ? 1 : digit <= 2 ? 2 : digit <= 5 ? 5 : 10);
        }

        double value(long tick) {
            return logarithmic ? StrictMath.pow(10, (double) tick) : tick * step;
        }

        /// From 0 at the start of the axis to 1 at its end.
        double position(double value) {
            return ((logarithmic ? StrictMath.log10(value) : value / step) - first) / (last - first);
        }

        String label(long tick) {
            return new BigDecimal(value(tick), new MathContext(6))
                    .stripTrailingZeros()
                    .toPlainString();
        }
    }

    private final List<String> lines = new ArrayList<>();

    private SvgPlot() {}

    static String draw(String title, String subtitle, List<Chart> charts) {
        var plot = new SvgPlot();
        int height = HEADER + (charts.size() + 1) / 2 * PANEL_HEIGHT;
        plot.add(
                "<svg xmlns='http://www.w3.org/2000/svg' width='%1$d' height='%2$d' viewBox='0 0 %1$d %2$d' role='img'",
                2 * PANEL_WIDTH, height);
        plot.add(" font-family='sans-serif' font-size='12' fill='#222'><title>%s</title>", title);
        plot.add("<rect width='100%%' height='100%%' fill='#fff'/>");
        plot.add("<text x='24' y='30' font-size='18' font-weight='bold'>%s</text>", title);
        plot.add("<text x='24' y='50' fill='#555'>%s</text>", subtitle);
        for (int i = 0; i < charts.size(); i++) {
            plot.add(
                    "<g transform='translate(%d %d)'>",
                    i % 2 * PANEL_WIDTH + LEFT, HEADER + i / 2 * PANEL_HEIGHT + TOP);
            plot.chart(charts.get(i));
            plot.add("</g>");
        }
        plot.add("</svg>");
        return String.join("\n", plot.lines) + "\n";
    }

    private void chart(Chart chart) {
        Axis x = chart.axis(Point::x);
        Axis y = chart.axis(Point::y);
        add("<text y='-12' font-size='14' font-weight='bold'>%s</text>", chart.title());
        add("<text x='%d' y='%d' text-anchor='middle'>%s</text>", WIDTH / 2, HEIGHT + 38, chart.xLabel());
        grid(x, y);
        for (int i = 0; i < chart.markers().size(); i++) {
            Marker marker = chart.markers().get(i);
            double at = WIDTH * Math.min(1, x.position(marker.x()));
            add("<path d='M%.1f 0v%d' stroke='#555' stroke-dasharray='4 3'/>", at, HEIGHT);
            add(
                    "<text x='%.1f' y='14' text-anchor='%s'>%s</text>",
                    i == 0 ? at - 4 : at + 4, i == 0 ? "end" : "start", marker.label());
        }
        for (int i = 0; i < chart.series().size(); i++) {
            Series series = chart.series().get(i);
            series(series, x, y, COLOURS.get(i));
            if (chart.series().size() > 1) {
                add("<text x='8' y='%d' fill='%s'>%s</text>", 14 + 16 * i, COLOURS.get(i), series.name());
            }
        }
    }

    private void grid(Axis x, Axis y) {
        for (long tick = x.first(); tick <= x.last(); tick++) {
            double at = WIDTH * x.position(x.value(tick));
            add("<path d='M%.1f 0v%d' stroke='#e4e4e4'/>", at, HEIGHT);
            add("<text x='%.1f' y='%d' text-anchor='middle'>%s</text>", at, HEIGHT + 18, x.label(tick));
        }
        for (long tick = y.first(); tick <= y.last(); tick++) {
            double at = HEIGHT * (1 - y.position(y.value(tick)));
            add("<path d='M0 %.1fh%d' stroke='#e4e4e4'/>", at, WIDTH);
            add("<text x='-8' y='%.1f' text-anchor='end'>%s</text>", at + 4, y.label(tick));
        }
    }

    private void series(Series series, Axis x, Axis y, String colour) {
        // A segment of length zero with round caps is a dot.
        String path = series.points().stream()
                .map(point -> String.format(
                        Locale.ROOT,
                        x.logarithmic() ? "%.1f %.1fh0" : "%.1f %.1f",
                        WIDTH * x.position(point.x()),
                        HEIGHT * (1 - y.position(point.y()))))
                .collect(Collectors.joining(x.logarithmic() ? "M" : "L"));
        add(
                "<path d='M%s' fill='none' stroke='%s' stroke-width='%d' stroke-linecap='round'/>",
                path, colour, x.logarithmic() ? 6 : 2);
    }

    @SuppressWarnings("AnnotateFormatMethod") // The annotation is not on the class path.
    private void add(String format, Object... values) {
        lines.add(String.format(Locale.ROOT, format, values));
    }
}
