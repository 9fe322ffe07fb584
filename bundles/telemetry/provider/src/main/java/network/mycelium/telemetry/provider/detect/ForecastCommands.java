package network.mycelium.telemetry.provider.detect;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Table;
import network.mycelium.telemetry.core.chart.Legend;
import network.mycelium.telemetry.core.chart.Numbers;
import network.mycelium.telemetry.core.chart.Period;
import network.mycelium.telemetry.core.chart.Sparkline;
import network.mycelium.telemetry.core.detect.Forecast;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.QueryResult;
import network.mycelium.telemetry.series.Series;
import network.mycelium.telemetry.series.TimeSeries;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// `metrics forecast`.
@Component
public final class ForecastCommands implements CommandGroup {
    private static final int MAX_SERIES = 50;
    private static final int MAX_POINTS = 1500;
    /// Larger values would overflow in sums.
    private static final double LARGEST = 1e150;
    /// Each divides a day.
    private static final long[] STEP_SECONDS = {1, 10, 30, 60, 300, 900, 1800, 3600, 10_800, 21_600, 86_400};

    private final TimeSeries series;
    private final InstantSource clock;

    @Activate
    public ForecastCommands(@Reference TimeSeries series) {
        this(series, InstantSource.system());
    }

    ForecastCommands(TimeSeries series, InstantSource clock) {
        this.series = series;
        this.clock = clock;
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                "metrics",
                Command.named("forecast", "Forecast a PromQL expression, with a 90 % interval and the past error")
                        .details("A back-test picks a linear trend, seasonal naive or Holt-Winters for each series.")
                        .argument("EXPRESSION", "A PromQL expression with at most 50 series")
                        .option("--for DURATION", Answers.PERIOD.orElse("1d"), "How far to look ahead")
                        .option("--since DURATION", Answers.PERIOD.orElse("14d"), "How much history to use")
                        .option("--season DURATION", Answers.PERIOD.orElse("1d"), "The length of a cycle")
                        .option("--local", Answers.LOCAL)
                        .access(Access.READ_ONLY)
                        .answers("{series:records, missing:texts, warnings:texts}")
                        .example("node_filesystem_avail_bytes --for 2d")
                        .runs(a -> Answers.checked(() -> forecast(a))));
    }

    private static long step(long length) {
        return 1000
                * LongStream.of(STEP_SECONDS)
                        .filter(seconds -> length / (1000 * seconds) <= MAX_POINTS)
                        .findFirst()
                        .orElse(7 * 86_400);
    }

    /// A history that is shorter than `--since` gets a finer step.
    private Shown forecast(Arguments a) {
        long now = clock.millis();
        long horizon = a.duration("--for").toMillis();
        long length = a.duration("--since").toMillis();
        while (true) {
            long step = step(Math.max(length, horizon));
            QueryResult history =
                    series.queryRange(a.text("EXPRESSION"), now - length / step * step, now, step, Answers.scope(a));
            long first = history.series().stream()
                    .filter(one -> one.size() > 0)
                    .mapToLong(one -> one.time(0))
                    .min()
                    .orElse(now);
            length = Math.min(length, now - first + step);
            if (step(Math.max(length, horizon)) == step) {
                int season = (int) Math.max(1, Math.round(a.duration("--season").toMillis() / (double) step));
                return answer(history, new Period(now, now + Math.ceilDiv(horizon, step) * step, step), season);
            }
        }
    }

    private static Shown answer(QueryResult history, Period future, int season) {
        if (history.series().size() > MAX_SERIES) {
            throw new IllegalStateException("The expression has %d series, and the limit is %d. Select or sum some."
                    .formatted(history.series().size(), MAX_SERIES));
        }
        List<String> legend = Legend.labels(history.series());
        String ahead = "in " + Period.inWords(future.length());
        Table table = Table.of("series", "now", ahead, "low", "high", "past error", "model", "course");
        List<Map<String, Object>> records = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        int steps = (int) (future.length() / future.step());
        for (Series one : history.series()) {
            String name = one.labels().filter(legend::contains).toString();
            int[] usable = IntStream.range(0, one.size())
                    .filter(i -> Math.abs(one.value(i)) <= LARGEST)
                    .toArray();
            if (usable.length < Forecast.LEAST_VALUES) {
                notes.add("%s has too little history: it needs %d values, %s apart. Wait, or use a shorter --for."
                        .formatted(name, Forecast.LEAST_VALUES, Period.inWords(future.step())));
                continue;
            }
            double[] values = evenly(one, usable, future.step());
            int late = (int) ((future.start() - one.time(usable[usable.length - 1])) / future.step());
            if (late > values.length / 4) {
                notes.add(name + " has no recent values.");
                continue;
            }
            Forecast forecast = Forecast.of(values, season, late + steps);
            if (forecast.testedSteps() < late + steps) {
                notes.add("The history of %s is short: the past error covers only %s ahead."
                        .formatted(name, Period.inWords(forecast.testedSteps() * future.step())));
            }
            List<Forecast.Point> points = forecast.points().subList(late, late + steps);
            long[] times = LongStream.rangeClosed(1, steps)
                    .map(i -> future.start() + i * future.step())
                    .toArray();
            var course = new Series(
                    Labels.EMPTY,
                    times,
                    points.stream().mapToDouble(Forecast.Point::value).toArray(),
                    steps);
            table.row(
                    name,
                    Numbers.brief(values[values.length - 1]),
                    Numbers.brief(points.getLast().value()),
                    Numbers.brief(points.getLast().low()),
                    Numbers.brief(points.getLast().high()),
                    Numbers.brief(forecast.error()),
                    forecast.model(),
                    Sparkline.of(course, new Period(times[0], future.end(), future.step()), 12));
            records.add(json(one.labels(), forecast, times, points));
        }
        if (history.series().isEmpty()) {
            notes.add("No series match. `metrics list` shows the metrics that exist.");
        }
        return Answers.shown(records.isEmpty() ? "" : table.text(), Map.of("series", records), history, notes);
    }

    /// Bridges gaps with straight lines.
    private static double[] evenly(Series one, int[] usable, long step) {
        long start = one.time(usable[0]);
        double[] values = new double[(int) ((one.time(usable[usable.length - 1]) - start) / step) + 1];
        for (int i = 1; i < usable.length; i++) {
            int from = (int) ((one.time(usable[i - 1]) - start) / step);
            int to = (int) ((one.time(usable[i]) - start) / step);
            double before = one.value(usable[i - 1]);
            for (int at = from; at < to; at++) {
                values[at] = before + (one.value(usable[i]) - before) * (at - from) / (to - from);
            }
            values[to] = one.value(usable[i]);
        }
        return values;
    }

    private static Map<String, Object> json(
            Labels labels, Forecast forecast, long[] times, List<Forecast.Point> points) {
        Function<Function<Forecast.Point, Double>, List<Double>> column =
                field -> points.stream().map(field).toList();
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("labels", labels.toMap());
        json.put("model", forecast.model());
        json.put("error", forecast.error());
        json.put("times", Arrays.stream(times).boxed().toList());
        json.put("values", column.apply(Forecast.Point::value));
        json.put("low", column.apply(Forecast.Point::low));
        json.put("high", column.apply(Forecast.Point::high));
        return json;
    }
}
