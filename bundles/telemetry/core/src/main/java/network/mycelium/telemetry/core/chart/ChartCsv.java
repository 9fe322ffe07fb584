package network.mycelium.telemetry.core.chart;

import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import network.mycelium.node.command.TerminalText;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.Series;

/// Writes series as CSV, with a row for each point in time and a column for each series. A gap is an empty cell.
public final class ChartCsv {
    /// Where a spreadsheet may find a formula: at the start, or after what some locales use as a separator.
    private static final Pattern FORMULA = Pattern.compile("(^|;)(?=[ \"]*+[=+\\-@＝＋－＠])");

    private static final Pattern SPECIAL = Pattern.compile("[\",;]");

    private ChartCsv() {}

    /// @param period its points are the times of the samples
    /// @return lines without a final line feed
    public static String of(List<Series> all, Period period) {
        var csv = new StringBuilder("time");
        for (Series series : all) {
            Labels labels = series.labels();
            csv.append(',').append(text(labels.size() == 0 ? "value" : labels.toString()));
        }
        int[] next = new int[all.size()];
        for (long time = period.start(); time <= period.end(); time += period.step()) {
            csv.append('\n').append(Instant.ofEpochMilli(time));
            for (int column = 0; column < next.length; column++) {
                csv.append(',');
                Series series = all.get(column);
                if (next[column] < series.size() && series.time(next[column]) == time) {
                    double value = series.value(next[column]++);
                    csv.append(Double.isFinite(value) ? Numbers.exact(value) : text(Numbers.exact(value)));
                }
            }
        }
        return csv.toString();
    }

    /// An apostrophe keeps a spreadsheet from running a text, which any member may have written.
    private static String text(String text) {
        String safe = FORMULA.matcher(TerminalText.line(text)).replaceAll("$1'");
        return SPECIAL.matcher(safe).find() ? '"' + safe.replace("\"", "\"\"") + '"' : safe;
    }
}
