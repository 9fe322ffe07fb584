package network.mycelium.mycorrhiza.provider.simulate;

import static network.mycelium.node.command.ValueType.decimal;
import static network.mycelium.node.command.ValueType.integer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.files.AtomicFiles;
import network.mycelium.mycorrhiza.core.graph.Attachment;
import network.mycelium.mycorrhiza.mesh.NodeCard;
import network.mycelium.mycorrhiza.provider.simulate.SimulationRunner.Outcome;
import network.mycelium.mycorrhiza.provider.simulate.StressSimulation.Network;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandBuilder;
import network.mycelium.node.command.CommandException;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.UsageException;
import network.mycelium.node.command.ValueType;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.node.metrics.Metric;
import network.mycelium.node.metrics.MetricSource;
import network.mycelium.node.metrics.Metrics;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.metatype.annotations.Designate;

/// The `simulate` commands, with the metrics and the health of their runs.
@Component(configurationPid = SimulateCommands.PID, immediate = true)
@Designate(ocd = SimulateConfig.class)
public final class SimulateCommands implements CommandGroup, HealthCheck, MetricSource {
    static final String PID = "network.mycelium.simulate";

    private static final Pattern OTHER_FORMAT = Pattern.compile(
            "\\.(a?png|jpe?g|jxl|gif|webp|avif|hei[cf]|bmp|tiff?|ico|p[bgnp]m|pdf|e?ps|[ew]mf|svgz)$",
            Pattern.CASE_INSENSITIVE);

    private final Metrics metrics = new Metrics();
    private final SimulationRunner runner = new SimulationRunner(metrics);
    private volatile Duration timeout;

    @Activate
    @Modified
    void configure(SimulateConfig config) {
        timeout = Duration.ofSeconds(config.timeout_seconds());
    }

    @Deactivate
    void close() {
        runner.close();
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                "simulate",
                withSharedOptions(growthCommand()).runs(this::growth),
                withSharedOptions(stressCommand()).runs(this::stress),
                Command.named("list", "List the last simulations on this node (experimental)")
                        .access(Access.READ_ONLY)
                        .answers("[time:time, kind, seed:integer, state, detail]")
                        .runs(_ -> list()),
                Command.named("stop", "Stop the running simulation (experimental)")
                        .access(Access.STANDARD)
                        .answers("{stopped:flag}")
                        .runs(_ -> stop()));
    }

    private static CommandBuilder growthCommand() {
        int most = GrowthSimulation.MAX_NODES;
        return Command.named("growth", "Run a simulation of a growing network (experimental)")
                .details("Each step adds one node by preferential attachment. The real network is not affected.")
                .option("--initial-nodes N", integer(2, most - 1).orElse(10), "Number of nodes at step 0")
                .option("--steps N", integer(1, most - 2).orElse(50), "Number of nodes to add")
                .option("--samples N", integer(1, 200).orElse(50), "Number of steps to measure, evenly spaced")
                .option(
                        "--links N",
                        integer(1, Attachment.LINKS).orElse(SimulatedMesh.TYPE.links()),
                        "Number of links that a new node opens")
                .option(
                        "--max-connections N",
                        integer(2, NodeCard.MAX_LINKS).orElse(SimulatedMesh.TYPE.maxConnections()),
                        "Maximum number of links of a node")
                .answers(GrowthReport.SCHEMA)
                .example("--steps 9990 --plot growth.svg");
    }

    private static CommandBuilder stressCommand() {
        ValueType silence = ValueType.duration(ChronoUnit.SECONDS)
                .between("1s", "20s")
                .orElse(StressSimulation.DEFAULT_SILENCE.toSeconds() + "s");
        return Command.named("stress", "Run a simulation of the market with failed nodes and more load (experimental)")
                .details(
                        "After 30 simulated seconds, nodes fail and the load changes. The real network is not affected.")
                .option("--nodes N", integer(2, StressSimulation.MAX_NODES).orElse(100), "Number of nodes")
                .option("--fail FRACTION", decimal(0, 0.9).orElse(0.1), "Fraction of the nodes that fail")
                .option("--fail-broker", "Always include the broker in the failed nodes")
                .option("--load FACTOR", decimal(0.1, 5).orElse(2), "Request rate as a multiple of the baseline")
                .option("--network KIND", ValueType.keyword(Network.class).orElse("lan"), "Delay and loss of the links")
                .option("--suspect-after DURATION", silence, "Silence after which a member is suspected")
                .answers(StressReport.SCHEMA)
                .example("--nodes 100 --fail 0.1 --load 2 --seed 7 --plot stress.svg");
    }

    private static CommandBuilder withSharedOptions(CommandBuilder command) {
        return command.option("--seed N", integer(0).orElse(1), "Random seed; the same seed gives the same output")
                .option("--plot FILE", ValueType.PATH, "Write charts to this SVG file, replacing it")
                .access(Access.STANDARD);
    }

    private Shown growth(Arguments a) throws Exception {
        var parameters = checked(() -> new GrowthSimulation.Parameters(
                a.number("--initial-nodes"),
                a.number("--steps"),
                a.number("--samples"),
                a.number("--links"),
                a.number("--max-connections"),
                a.number("--seed")));
        return simulate("growth", a, () -> new GrowthReport(parameters, GrowthSimulation.run(parameters)));
    }

    private Shown stress(Arguments a) throws Exception {
        var parameters = checked(() -> new StressSimulation.Parameters(
                a.number("--nodes"),
                a.decimal("--fail"),
                a.decimal("--load"),
                a.has("--fail-broker"),
                a.get("--network", Network.class),
                a.duration("--suspect-after"),
                a.number("--seed")));
        return simulate("stress", a, () -> new StressReport(parameters, StressSimulation.run(parameters)));
    }

    private static <T> T checked(Supplier<T> parameters) {
        try {
            return parameters.get();
        } catch (IllegalArgumentException e) {
            throw new UsageException(e.getMessage(), e);
        }
    }

    private Shown simulate(String kind, Arguments a, Callable<Report> simulation)
            throws CommandException, InterruptedException, IOException {
        Optional<Path> plot = a.has("--plot") ? Optional.of(plotFile(a)) : Optional.empty();
        Report report = runner.run(kind, a.number("--seed"), timeout, simulation);
        if (plot.isPresent()) {
            AtomicFiles.write(plot.get(), report.svg());
        }
        return report.shown();
    }

    /// Checks the file before the simulation takes its time. A link is followed, so that it is not replaced.
    private static Path plotFile(Arguments a) throws IOException {
        String name = a.text("--plot");
        if (name.isEmpty() || name.equals("-")) {
            throw new UsageException("Invalid --plot \"%s\": expected the name of a file.".formatted(name));
        }
        Path file = a.file("--plot");
        requireNoOtherFormat(file);
        if (Files.exists(file)) {
            if (!Files.isRegularFile(file)) {
                throw new UsageException("Invalid --plot %s: it is not a regular file.".formatted(file));
            }
            file = file.toRealPath();
            requireNoOtherFormat(file);
        }
        Path directory = file.getParent();
        if (!Files.isDirectory(directory) || !Files.isWritable(directory)) {
            throw new UsageException(
                    "Invalid --plot %s: %s is not a directory that the node can write to.".formatted(file, directory));
        }
        return file;
    }

    private static void requireNoOtherFormat(Path file) {
        Matcher suffix = OTHER_FORMAT.matcher(file.toString());
        if (suffix.find()) {
            throw new UsageException("Invalid --plot %s: charts are written only as SVG. Use .svg instead of %s."
                    .formatted(file, suffix.group()));
        }
    }

    private Table list() {
        Table table = Table.of("time", "kind", "seed", "state", "detail");
        runner.runs()
                .forEach(run -> table.row(
                        run.started(), run.kind(), run.seed(), run.outcome().text(), run.detail()));
        return table;
    }

    private Shown stop() {
        boolean stopped = runner.stop();
        return new Shown(stopped ? "Stopped." : "No simulation is running.", Map.of("stopped", stopped));
    }

    @Override
    public String name() {
        return "simulate";
    }

    @Override
    public Finding look() {
        List<Problem> problems = runner.runs().stream()
                .limit(1)
                .filter(run -> run.outcome() == Outcome.FAILED)
                .map(run -> new Problem(
                        run.detail(),
                        "Report the arguments of `simulate %s` as a bug. The next run clears this problem."
                                .formatted(run.kind())))
                .toList();
        return new Finding(runner.isRunning() ? "a simulation is running" : "idle", problems);
    }

    @Override
    public List<Metric> read() {
        return metrics.read();
    }
}
