package network.mycelium.telemetry.provider.detect;

import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.UsageException;
import network.mycelium.node.command.ValueType;
import network.mycelium.telemetry.core.chart.Period;
import network.mycelium.telemetry.core.detect.Detector;
import network.mycelium.telemetry.core.detect.SeriesScorer;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.QueryResult;
import network.mycelium.telemetry.series.Series;
import network.mycelium.telemetry.series.TimeSeries;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// `metrics watch` and `metrics anomalies`.
@Component
public final class AnomalyCommands implements CommandGroup {
    private record Anomaly(Labels series, long start, long end, double score) {}

    private final Detection detection;
    private final TimeSeries series;
    private final InstantSource clock;

    @Activate
    public AnomalyCommands(@Reference Detection detection, @Reference TimeSeries series) {
        this(detection, series, InstantSource.system());
    }

    AnomalyCommands(Detection detection, TimeSeries series, InstantSource clock) {
        this.detection = detection;
        this.series = series;
        this.clock = clock;
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                "metrics",
                Command.named("watch", "Add a random cut forest to series of this node, or list the watched selectors")
                        .details("A watched series stores every score. A node watches at most 50 series.")
                        .argument("[SELECTOR]", "A PromQL selector")
                        .option("--remove", "Stop watching this selector")
                        .access(Access.STANDARD)
                        .answers("[selector, series:integer, watched:integer, ready:integer]")
                        .example("'sensor_temperature{device=\"bed-1\"}'")
                        .runs(a -> Answers.checked(() -> watch(a))),
                Command.named("anomalies", "List the anomalies in the series of all members, the newest first")
                        .argument("[SELECTOR]", "A PromQL selector; by default all series")
                        .option("--since DURATION", Answers.PERIOD.orElse("1h"), "How far to look back")
                        .option(
                                "--above SCORE",
                                ValueType.decimal(ScoreBoard.FLOOR, 1).orElse(Detector.THRESHOLD),
                                "The score that an anomaly exceeds")
                        .option("--limit N", ValueType.integer(1).orElse(50), "Most anomalies to show")
                        .option("--local", Answers.LOCAL)
                        .access(Access.READ_ONLY)
                        .answers("{anomalies:records, missing:texts, warnings:texts}")
                        .example("--since 6h")
                        .runs(a -> Answers.checked(() -> anomalies(a))));
    }

    private Table watch(Arguments a) {
        if (a.has("--remove") && !a.has("SELECTOR")) {
            throw new UsageException("--remove requires a selector. `metrics watch` lists them.");
        } else if (a.has("--remove")) {
            detection.unwatch(a.text("SELECTOR").strip());
        } else if (a.has("SELECTOR")) {
            detection.watch(a.text("SELECTOR").strip());
        }
        Table table = Table.of("selector", "series", "watched", "ready");
        for (String selector : detection.selectors()) {
            ScoreBoard.Matches matches = detection.board.matches(Detection.filter(List.of(selector)));
            table.row(selector, matches.series(), matches.watched(), matches.ready());
        }
        return table;
    }

    private Shown anomalies(Arguments a) {
        Predicate<Labels> selected = a.has("SELECTOR") ? Detection.filter(List.of(a.text("SELECTOR"))) : _ -> true;
        long now = clock.millis();
        long length = a.duration("--since").toMillis();
        long step = Period.defaultStep(length);
        // The windows adjoin, so no score falls between two points.
        QueryResult result = series.queryRange(
                "max_over_time(%s[%dms]) > %s".formatted(ScoreBoard.SCORE, step, a.decimal("--above")),
                now - (Math.ceilDiv(length, step) - 1) * step,
                now,
                step,
                Answers.scope(a));
        List<Anomaly> all = result.series().stream()
                .flatMap(scores -> episodes(scores, step).stream())
                .filter(anomaly -> selected.test(anomaly.series))
                .sorted(Comparator.comparingLong(Anomaly::start)
                        .thenComparingDouble(Anomaly::score)
                        .reversed())
                .toList();
        int limit = a.number("--limit");
        Table table = Table.of("start", "node", "score", "series");
        Table records = Table.of("start", "end", "node", "score", "labels");
        for (Anomaly anomaly : all.subList(0, Math.min(limit, all.size()))) {
            String node = anomaly.series.get(Labels.NODE);
            table.row(time(anomaly.start), node, anomaly.score, brief(anomaly.series));
            records.row(time(anomaly.start), time(anomaly.end), node, anomaly.score, anomaly.series.toMap());
        }
        return Answers.shown(
                all.isEmpty() ? "No anomalies in the last " + Period.inWords(length) + "." : table.text(),
                Map.of("anomalies", records),
                result,
                all.size() > limit
                        ? List.of("Only the newest %d of %d anomalies are shown.".formatted(limit, all.size()))
                        : List.of());
    }

    /// Without the labels that only repeat the node.
    private static String brief(Labels labels) {
        boolean own = labels.get("instance").equals(labels.get(Labels.NODE));
        return (own ? labels.without("instance").without("job") : labels)
                .without(Labels.NODE)
                .toString();
    }

    private static Instant time(long millis) {
        return Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS);
    }

    /// High scores that follow each other closely are one anomaly.
    private static List<Anomaly> episodes(Series scores, long step) {
        Labels labels = ScoreBoard.seriesOf(scores.labels());
        List<Anomaly> episodes = new ArrayList<>();
        for (int i = 0; i < scores.size(); i++) {
            long time = scores.time(i);
            if (i > 0 && time - scores.time(i - 1) <= Math.max(step, SeriesScorer.HOLD)) {
                Anomaly open = episodes.removeLast();
                episodes.add(new Anomaly(labels, open.start, time, Math.max(open.score, scores.value(i))));
            } else {
                episodes.add(new Anomaly(labels, time - step, time, scores.value(i)));
            }
        }
        return episodes;
    }
}
