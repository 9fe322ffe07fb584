package network.mycelium.telemetry.provider.query;

import java.time.Clock;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandBuilder;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.TerminalText;
import network.mycelium.node.command.UsageException;
import network.mycelium.node.command.ValueType;
import network.mycelium.telemetry.core.chart.ChartCsv;
import network.mycelium.telemetry.core.chart.ChartSvg;
import network.mycelium.telemetry.core.chart.Period;
import network.mycelium.telemetry.core.promql.PromQl;
import network.mycelium.telemetry.series.LabelMatcher;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.QueryException;
import network.mycelium.telemetry.series.QueryResult;
import network.mycelium.telemetry.series.QueryScope;
import network.mycelium.telemetry.series.Series;
import network.mycelium.telemetry.series.TimeSeries;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// `metrics query`, `metrics list` and `metrics export`.
@Component
public final class QueryCommands implements CommandGroup {
    private static final int ROWS = 50;
    private static final long MOST_CELLS = 1_000_000;
    private static final String SINCE = "Start of the period: a duration before now, such as 6h, or an ISO 8601 time";
    private static final String LOCAL = "Read only this node's series";

    private final TimeSeries series;
    private final Clock clock;

    @Activate
    public QueryCommands(@Reference TimeSeries series) {
        this(series, Clock.system(ZoneId.systemDefault()));
    }

    QueryCommands(TimeSeries series, Clock clock) {
        this.series = series;
        this.clock = clock;
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                "metrics",
                overTime(Command.named("query", "Evaluate a PromQL expression over the series of all members")
                                .details("With --since, each series has its last value and a sparkline.")
                                .option("--since TIME", SINCE))
                        .option("--at TIME", "Evaluate at this time instead of now")
                        .option(
                                "--limit N",
                                ValueType.integer(1),
                                "Most series to show; by default 50 in the table, and all with --json")
                        .answers(QueryAnswer.SHAPE)
                        .example("'max by (device) (sensor_temperature)' --since 6h")
                        .runs(a -> checked(() -> query(a))),
                Command.named("list", "List the metrics and the number of their series")
                        .argument("[SELECTOR]", "A PromQL selector; by default all series")
                        .option("--since TIME", ValueType.TEXT.orElse("1d"), SINCE)
                        .option("--local", LOCAL)
                        .access(Access.READ_ONLY)
                        .answers("{metrics:records, missing:texts, warnings:texts}")
                        .example("'{node=\"elm\"}'")
                        .runs(a -> checked(() -> list(a))),
                overTime(Command.named("export", "Print the result of a PromQL expression as CSV or as an SVG chart")
                                .requiredOption("--since TIME", ValueType.TEXT, SINCE))
                        .option(
                                "--format FORMAT",
                                ValueType.keyword("csv", "svg").orElse("csv"),
                                "The file format")
                        .option("--partial", "Export even if the series of some members are missing")
                        .answers("{text, missing:texts, warnings:texts}")
                        .example("node_load1 --since 1d --format svg")
                        .runs(a -> checked(() -> export(a))));
    }

    private static CommandBuilder overTime(CommandBuilder command) {
        return command.argument("EXPRESSION", "A PromQL expression")
                .option("--until TIME", "End of the period; by default now")
                .option(
                        "--step DURATION",
                        ValueType.duration(ChronoUnit.SECONDS).between("1ms", "365d"),
                        "Time between points; by default a round step that gives up to 300")
                .option("--local", LOCAL)
                .access(Access.READ_ONLY);
    }

    /// An invalid expression is a usage error, and HTTP status 400.
    private static Shown checked(Supplier<Shown> command) {
        try {
            return command.get();
        } catch (QueryException e) {
            throw e.kind() == QueryException.Kind.INVALID ? new UsageException(e.getMessage(), e) : e;
        }
    }

    private Shown query(Arguments a) {
        QueryTimes times = times(a);
        QueryAnswer answer = a.has("--since") ? range(a, times) : instant(a, times);
        return answer.shown(a.number("--limit", ROWS), a.number("--limit", Integer.MAX_VALUE));
    }

    private QueryAnswer range(Arguments a, QueryTimes times) {
        if (a.has("--at")) {
            throw new UsageException("--at and --since exclude each other. Use --until for the end of a period.");
        }
        Period period = times.period();
        return new QueryAnswer(evaluate(a, period), period, times.length());
    }

    private QueryAnswer instant(Arguments a, QueryTimes times) {
        for (String option : List.of("--until", "--step")) {
            if (a.has(option)) {
                throw new UsageException(option + " requires --since. Use --at to evaluate at one time.");
            }
        }
        long time = times.timeOrNow("--at");
        QueryResult result = series.query(a.text("EXPRESSION"), time, scope(a));
        // A range selector, as in `up[5m]`, gives the raw samples.
        Period period =
                result.type() == QueryResult.Type.MATRIX && !result.series().isEmpty()
                        ? Period.around(result.series())
                        : new Period(time, time, 0);
        return new QueryAnswer(result, period, period.length());
    }

    private Shown list(Arguments a) {
        List<LabelMatcher> matchers = a.has("SELECTOR")
                ? PromQl.selector(a.text("SELECTOR"))
                : List.of(new LabelMatcher(Labels.NAME, LabelMatcher.Type.NOT_EQUAL, ""));
        QueryTimes times = times(a);
        long end = times.timeOrNow("--until");
        QueryResult found = series.find(matchers, end - times.length(), end, scope(a));
        Table table = Table.of("metric", "series", "labels");
        found.series().stream()
                .map(Series::labels)
                .collect(Collectors.groupingBy(Labels::metric, TreeMap::new, Collectors.toList()))
                .forEach((metric, all) -> table.row(metric, all.size(), labelNames(all)));
        String text = QueryAnswer.withNotes(table.text(), QueryAnswer.notes(found, Integer.MAX_VALUE));
        return new Shown(text, json("metrics", table, found, Integer.MAX_VALUE));
    }

    private static List<String> labelNames(List<Labels> all) {
        return all.stream()
                .flatMap(labels -> labels.without(Labels.NAME).toMap().keySet().stream())
                .distinct()
                .sorted()
                .toList();
    }

    private Shown export(Arguments a) {
        Period period = times(a).period();
        QueryResult result = evaluate(a, period);
        // A CSV file has no place for a note, and would pass for complete.
        if (!result.missing().isEmpty() && !a.has("--partial")) {
            throw new IllegalStateException(
                    TerminalText.line(QueryAnswer.missing(result)) + " Add --partial to export it anyway.");
        }
        if (result.series().isEmpty()) {
            throw new IllegalStateException(
                    "No series match in this period. `metrics list` shows the metrics that exist.");
        }
        int limit = a.is("--format", "svg") ? ChartSvg.MOST_SERIES : Integer.MAX_VALUE;
        String text = a.is("--format", "svg")
                ? ChartSvg.of(
                        a.text("EXPRESSION"),
                        QueryAnswer.first(result, limit),
                        period,
                        QueryAnswer.notes(result, limit))
                : csv(result, period);
        return new Shown(text, json("text", text, result, limit));
    }

    private static String csv(QueryResult result, Period period) {
        long cells = (period.length() / period.step() + 1) * result.series().size();
        if (cells > MOST_CELLS) {
            throw new IllegalStateException(
                    "The export has %d values, and the limit is %d. Use a larger --step, or select fewer series."
                            .formatted(cells, MOST_CELLS));
        }
        return ChartCsv.of(result.series(), period);
    }

    private static Map<String, Object> json(String name, Object value, QueryResult result, int limit) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put(name, value);
        json.put("missing", result.missing());
        json.put("warnings", QueryAnswer.warnings(result, limit));
        return json;
    }

    private QueryResult evaluate(Arguments a, Period period) {
        return series.queryRange(a.text("EXPRESSION"), period.start(), period.end(), period.step(), scope(a));
    }

    private QueryTimes times(Arguments a) {
        return new QueryTimes(a, ZonedDateTime.now(clock));
    }

    private static QueryScope scope(Arguments a) {
        return a.has("--local") ? QueryScope.NODE : QueryScope.NETWORK;
    }
}
