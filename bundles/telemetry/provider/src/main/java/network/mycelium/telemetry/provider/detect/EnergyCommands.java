package network.mycelium.telemetry.provider.detect;

import java.math.BigDecimal;
import java.math.MathContext;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.ValueType;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.QueryResult;
import network.mycelium.telemetry.series.Series;
import network.mycelium.telemetry.series.TimeSeries;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// `metrics energy`.
@Component
public final class EnergyCommands implements CommandGroup {
    private static final double JOULES_PER_KWH = 3.6e6;
    private static final String QUERY = """
            sum by (node, source) (sum_over_time(%1$s[%3$dms]))
            or sum by (node, source, kind, workload) (sum_over_time(%2$s[%3$dms]))
            or count by (node) (up{job="mycelium"})""";

    private record Use(String node, String kind, String workload, String source, double joules) {}

    private final TimeSeries series;
    private final InstantSource clock;

    @Activate
    public EnergyCommands(@Reference TimeSeries series) {
        this(series, InstantSource.system());
    }

    EnergyCommands(TimeSeries series, InstantSource clock) {
        this.series = series;
        this.clock = clock;
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                "metrics",
                Command.named("energy", "Show the energy of each member and of its jobs, containers and VMs")
                        .details("Each figure is marked as measured by RAPL, or estimated from the owner's watts.")
                        .option("--since DURATION", Answers.PERIOD.orElse("1d"), "How far to look back")
                        .option(
                                "--carbon GRAMS",
                                ValueType.decimal(0, 10_000),
                                "Grams of CO2 for each kWh of your electricity; without it no carbon is shown")
                        .option("--local", Answers.LOCAL)
                        .access(Access.READ_ONLY)
                        .answers("{energy:records, missing:texts, warnings:texts}")
                        .example("--since 7d --carbon 380")
                        .runs(this::energy));
    }

    private Shown energy(Arguments a) {
        String query = QUERY.formatted(
                EnergyMeter.HOST_JOULES,
                EnergyMeter.WORKLOAD_JOULES,
                a.duration("--since").toMillis());
        QueryResult result = series.query(query, clock.millis(), Answers.scope(a));
        List<Use> all = result.series().stream()
                .filter(one -> Double.isFinite(one.value(0)))
                .map(EnergyCommands::use)
                .sorted(Comparator.comparing(Use::node).thenComparing(Use::joules, Comparator.reverseOrder()))
                .toList();
        Set<String> unknown = new TreeSet<>(all.stream().map(Use::node).toList());
        List<Use> rows = new ArrayList<>();
        for (Use host : all) {
            if (host.kind.isEmpty() && !host.source.isEmpty()) {
                unknown.remove(host.node);
                rows.addAll(parts(host, all));
            }
        }
        boolean carbon = a.has("--carbon");
        List<String> columns = new ArrayList<>(List.of("node", "kind", "workload", "source", "joules", "kwh"));
        Table records = Table.of("node", "kind", "workload", "source", "joules", "kwh", "co2 grams");
        columns.addAll(carbon ? List.of("co2 grams") : List.of());
        Table table = Table.of(columns.toArray(String[]::new));
        for (Use use : rows) {
            double kwh = use.joules / JOULES_PER_KWH;
            Optional<Double> grams = carbon ? Optional.of(kwh * a.decimal("--carbon")) : Optional.empty();
            records.row(use.node, use.kind, use.workload, use.source, use.joules, kwh, grams);
            List<Object> row = new ArrayList<>(
                    List.of(use.node, use.kind, use.workload, use.source, brief(use.joules), brief(kwh)));
            grams.ifPresent(value -> row.add(brief(value)));
            table.row(row.toArray());
        }
        List<String> notes = unknown.isEmpty()
                ? List.of()
                : List.of(("No energy is recorded for %s. On a host without readable RAPL counters, run "
                                + "`node config %s idle.watts=W full.watts=W`.")
                        .formatted(String.join(", ", unknown), EnergyComponent.PID));
        String text = rows.isEmpty() && !notes.isEmpty() ? "" : table.text();
        return Answers.shown(text, Map.of("energy", records), result, notes);
    }

    private static String brief(double value) {
        return BigDecimal.valueOf(value)
                .round(new MathContext(4))
                .stripTrailingZeros()
                .toPlainString();
    }

    private static Use use(Series sum) {
        Labels labels = sum.labels();
        return new Use(
                labels.get(Labels.NODE),
                labels.get("kind"),
                labels.get("workload"),
                labels.get("source"),
                sum.value(0));
    }

    /// The total, the workloads, and the rest.
    private static List<Use> parts(Use host, List<Use> all) {
        List<Use> parts = new ArrayList<>(all.stream()
                .filter(use -> !use.kind.isEmpty() && use.node.equals(host.node) && use.source.equals(host.source))
                .toList());
        double rest = host.joules - parts.stream().mapToDouble(Use::joules).sum();
        parts.addFirst(new Use(host.node, "total", "", host.source, host.joules));
        parts.add(new Use(host.node, "other", "", host.source, Math.max(0, rest)));
        return parts;
    }
}
