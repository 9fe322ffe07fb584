package network.mycelium.telemetry.provider.query;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.TerminalText;
import network.mycelium.telemetry.core.chart.Legend;
import network.mycelium.telemetry.core.chart.Numbers;
import network.mycelium.telemetry.core.chart.Period;
import network.mycelium.telemetry.core.chart.Sparkline;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.QueryResult;
import network.mycelium.telemetry.series.Series;

/// The result of `metrics query`, as a table and as JSON.
///
/// @param length the time that the sparklines cover
record QueryAnswer(QueryResult result, Period period, long length) {
    static final String SHAPE = "{series:records, total:integer, start:integer, end:integer, step:integer, "
            + "text:text?, missing:texts, warnings:texts}";
    private static final int CELLS = 24;

    /// @param rows the most series in the table
    /// @param records the most series in the JSON
    Shown shown(int rows, int records) {
        boolean isText = result.type() == QueryResult.Type.STRING;
        Map<String, Object> json = new LinkedHashMap<>();
        json.put(
                "series", first(result, records).stream().map(QueryAnswer::json).toList());
        json.put("total", result.series().size());
        json.put("start", period.start());
        json.put("end", period.end());
        json.put("step", period.step());
        json.put("text", isText ? result.text() : null);
        json.put("missing", result.missing());
        json.put("warnings", warnings(result, records));
        String text = isText ? TerminalText.block(result.text()) : table(first(result, rows));
        return new Shown(withNotes(text, notes(result, rows)), json);
    }

    private String table(List<Series> all) {
        if (all.isEmpty()) {
            return "No series match. `metrics list` shows the metrics that exist.";
        }
        boolean overTime = result.type() == QueryResult.Type.MATRIX;
        List<String> labels = Legend.labels(all);
        List<String> columns = new ArrayList<>();
        labels.forEach(label -> columns.add(label.equals(Labels.NAME) ? "metric" : TerminalText.line(label)));
        columns.addAll(overTime ? List.of("last", Period.inWords(length)) : List.of("value"));
        Table table = Table.of(columns.toArray(String[]::new));
        for (Series series : all) {
            List<String> row = new ArrayList<>();
            labels.forEach(label -> row.add(series.labels().get(label)));
            row.add(Numbers.brief(last(series)));
            if (overTime) {
                row.add(Sparkline.of(series, period, CELLS));
            }
            table.row(row.toArray());
        }
        return table.text();
    }

    private static Map<String, Object> json(Series series) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("labels", series.labels().toMap());
        json.put("last", json(last(series)));
        json.put("times", new Column(series.size(), series::time));
        json.put("values", new Column(series.size(), i -> json(series.value(i))));
        return json;
    }

    /// JSON has no NaN and no infinity.
    private static Object json(double value) {
        return Double.isFinite(value) ? value : Numbers.exact(value);
    }

    private static double last(Series series) {
        return series.size() == 0 ? Double.NaN : series.value(series.size() - 1);
    }

    static List<Series> first(QueryResult result, int limit) {
        return result.series().subList(0, Math.min(limit, result.series().size()));
    }

    /// The warnings of a result, of which only the first series are shown.
    static List<String> warnings(QueryResult result, int limit) {
        List<String> warnings = new ArrayList<>(result.warnings());
        if (result.series().size() > limit) {
            warnings.add("Only the first %d of %d series are shown."
                    .formatted(limit, result.series().size()));
        }
        return warnings;
    }

    /// The warnings, and a sentence about the missing members.
    static List<String> notes(QueryResult result, int limit) {
        List<String> notes = warnings(result, limit);
        if (!result.missing().isEmpty()) {
            notes.addFirst(missing(result));
        }
        return notes;
    }

    static String missing(QueryResult result) {
        return "The result is incomplete: no data from %s.".formatted(String.join(", ", result.missing()));
    }

    static String withNotes(String text, List<String> notes) {
        var all = new StringBuilder(text);
        notes.forEach(note -> all.append('\n').append(TerminalText.line(note)));
        return all.toString();
    }

    /// A list that boxes each number only while it is written.
    private static final class Column extends AbstractList<Object> {
        private final int size;
        private final IntFunction<Object> element;

        Column(int size, IntFunction<Object> element) {
            this.size = size;
            this.element = element;
        }

        @Override
        public Object get(int index) {
            return element.apply(Objects.checkIndex(index, size));
        }

        @Override
        public int size() {
            return size;
        }
    }
}
