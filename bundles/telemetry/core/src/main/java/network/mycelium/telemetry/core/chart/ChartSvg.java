package network.mycelium.telemetry.core.chart;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import network.mycelium.node.command.TerminalText;
import network.mycelium.telemetry.series.Series;

/// Draws series as an SVG line chart with axes and a legend. Times are UTC. A gap, NaN or an infinity breaks the line.
public final class ChartSvg {
    private static final List<String> COLOURS = List.of(
            "#1c7c5c", "#2b6cb0", "#c26a00", "#8a4fbf", "#c03457", "#0f8b99", "#7a7a14", "#8c564b", "#d0569f",
            "#5f6761");
    /// Series beyond the colours repeat them with a dashed line.
    public static final int MOST_SERIES = 2 * COLOURS.size();

    private static final int WIDTH = 900;
    private static final int LEFT = 90;
    private static final int RIGHT = 860;
    private static final int TOP = 60;
    private static final int BOTTOM = 340;
    private static final int LINE = 18;
    private static final int TIME_TICKS = 8;
    private static final int CHARACTERS = 100;

    private final StringBuilder svg = new StringBuilder();
    private final Period period;
    private final ValueAxis axis;

    private ChartSvg(Period period, ValueAxis axis) {
        this.period = period;
        this.axis = axis;
    }

    /// @param all at most [#MOST_SERIES]
    /// @param notes sentences below the legend
    public static String of(String title, List<Series> all, Period period, List<String> notes) {
        return new ChartSvg(period, ValueAxis.of(all)).draw(title, all, notes);
    }

    private String draw(String title, List<Series> all, List<String> notes) {
        int height = BOTTOM + (all.size() + notes.size() + 3) * LINE;
        add(
                "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 %d %d\" width=\"%1$d\" height=\"%2$d\"",
                WIDTH, height);
        add(" stroke-linecap=\"round\" stroke-linejoin=\"round\"");
        add(" font-family=\"sans-serif\" font-size=\"12\" fill=\"#1b1f1c\" role=\"img\">");
        add("<title>%s</title>", escaped(title));
        add("<rect width=\"100%%\" height=\"100%%\" fill=\"#fff\"/>");
        text(LEFT, 24, "font-size=\"14\" font-weight=\"bold\"", title);
        DateTimeFormatter whole = utc("uuuu-MM-dd HH:mm:ss");
        text(
                LEFT,
                42,
                "fill=\"#5f6761\"",
                format(whole, period.start()) + " to " + format(whole, period.end()) + " UTC");
        axes();
        List<String> labels = Legend.labels(all);
        int y = BOTTOM + 2 * LINE;
        for (int i = 0; i < all.size(); i++) {
            y += LINE;
            add(
                    "<g fill=\"none\" stroke=\"%s\" stroke-width=\"2\"%s>",
                    COLOURS.get(i % COLOURS.size()), i < COLOURS.size() ? "" : " stroke-dasharray=\"4 5\"");
            add("<path d=\"%s\"/><path d=\"M%d %dh22\"/></g>", path(all.get(i)), LEFT, y - 4);
            text(LEFT + 30, y, "", Legend.name(all.get(i).labels(), labels));
        }
        for (String note : notes) {
            y += LINE;
            text(LEFT, y, "fill=\"#a86200\"", note);
        }
        return svg.append("</svg>").toString();
    }

    private void axes() {
        for (int tick = 0; tick <= axis.parts(); tick++) {
            int y = BOTTOM - (BOTTOM - TOP) * tick / axis.parts();
            add("<path d=\"M%d %dH%d\" stroke=\"#dfe2db\"/>", LEFT, y, RIGHT);
            text(LEFT - 8, y + 4, "text-anchor=\"end\"", axis.label(tick));
        }
        long step = Period.roundStep(period.length(), TIME_TICKS);
        DateTimeFormatter clock = utc(
                step >= Period.DAY
                        ? "uuuu-MM-dd"
                        : period.length() > Period.DAY ? "MM-dd HH:mm" : step >= Period.MINUTE ? "HH:mm" : "HH:mm:ss");
        for (long time = Math.ceilDiv(period.start(), step) * step; time <= period.end(); time += step) {
            int x = (int) Math.round(x(time));
            add("<path d=\"M%d %dV%d\" stroke=\"#dfe2db\"/>", x, TOP, BOTTOM + 4);
            text(x, BOTTOM + LINE, "text-anchor=\"middle\"", format(clock, time));
        }
    }

    private String path(Series series) {
        var path = new StringBuilder();
        boolean drawing = false;
        for (int i = 0; i < series.size(); i++) {
            boolean joined = drawing && series.time(i) - series.time(i - 1) <= period.step();
            drawing = Double.isFinite(series.value(i));
            if (drawing) {
                double y = BOTTOM - (BOTTOM - TOP) * axis.share(series.value(i));
                // With round caps, the segment of no length shows a single sample as a dot.
                path.append(String.format(Locale.ROOT, joined ? "L%.1f %.1f" : "M%.1f %.1fh0", x(series.time(i)), y));
            }
        }
        return path.toString();
    }

    private double x(long time) {
        return LEFT + (RIGHT - LEFT) * (double) (time - period.start()) / Math.max(1, period.length());
    }

    /// A text that is too long for the picture is whole in its tooltip.
    private void text(int x, int y, String attributes, String text) {
        String content = text.codePointCount(0, text.length()) <= CHARACTERS
                ? escaped(text)
                : "%s…<title>%s</title>"
                        .formatted(escaped(text.substring(0, text.offsetByCodePoints(0, CHARACTERS))), escaped(text));
        add("<text x=\"%d\" y=\"%d\" %s>%s</text>", x, y, attributes, content);
    }

    @SuppressWarnings("AnnotateFormatMethod")
    private void add(String format, Object... values) {
        svg.append(String.format(Locale.ROOT, format, values)).append('\n');
    }

    /// XML has no way to write most control characters, U+FFFE and U+FFFF, so they are spelled out.
    private static String escaped(String text) {
        return TerminalText.line(text)
                .replace("\ufffe", "\\ufffe")
                .replace("\uffff", "\\uffff")
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;");
    }

    private static DateTimeFormatter utc(String pattern) {
        return DateTimeFormatter.ofPattern(pattern, Locale.ROOT).withZone(ZoneOffset.UTC);
    }

    private static String format(DateTimeFormatter formatter, long time) {
        return formatter.format(Instant.ofEpochMilli(time));
    }
}
