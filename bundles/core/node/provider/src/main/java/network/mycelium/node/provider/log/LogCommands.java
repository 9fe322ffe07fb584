package network.mycelium.node.provider.log;

import static network.mycelium.node.command.ValueType.duration;
import static network.mycelium.node.command.ValueType.integer;
import static network.mycelium.node.command.ValueType.parsedBy;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.UsageException;
import network.mycelium.node.command.ValueType;
import network.mycelium.node.provider.settings.Settings;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.metatype.annotations.Designate;

/// `node:log` what the node logged and logs, `node:log-level` how much that is.
@Component(service = CommandGroup.class, configurationPid = LogCommands.PID)
@Designate(ocd = LogConfig.class)
public final class LogCommands implements CommandGroup {
    static final String PID = "network.mycelium.node.log";
    /// Takes back what was said of a logger.
    private static final String DEFAULT = "default";

    private static final int MAX_ENTRIES = 10_000;
    private static final ValueType LEVEL = parsedBy(LogLevel::parse);

    private final Path folder;
    private final Settings settings;
    private final LogNames names;
    private final LogLevels levels = new LogLevels(LogLevels::later);

    /// @param components tells which component a logger is of; the launcher offers it
    @Activate
    public LogCommands(
            BundleContext context,
            @Reference Settings settings,
            @Reference(target = "(mycelium.log=components)", cardinality = ReferenceCardinality.OPTIONAL)
                    UnaryOperator<String> components,
            LogConfig config) {
        this.folder = Path.of(context.getProperty("mycelium.home"), "log");
        this.settings = settings;
        this.names = new LogNames(context, components == null ? logger -> "" : components);
        modified(config);
    }

    @Modified
    void modified(LogConfig config) {
        levels.keep(KeptLevels.parse(config.levels()));
    }

    @Deactivate
    void deactivate() {
        levels.close();
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                "node",
                Command.named("log", "Show the latest entries of the node's log")
                        .alias("logs")
                        .option("--follow|-f", "Keep printing new entries until Ctrl-C")
                        .option(
                                "--lines|--tail N",
                                integer(Integer.MIN_VALUE),
                                "Number of entries, at most 10000. Default: 20, or 10000 with --since")
                        .option(
                                "--since TIME",
                                parsedBy(LogFilter::moment),
                                "Omit earlier entries: a duration such as 10m, or a time such as 2026-01-31T12:00:00Z")
                        .option(
                                "--until TIME",
                                parsedBy(LogFilter::moment),
                                "Omit later entries, with a time as for --since")
                        .option(
                                "--level LEVEL",
                                LEVEL.orElse("trace"),
                                "Omit entries below this level: error, warning, info, debug or trace")
                        .option("--logger NAME", "Show only this component, package or class")
                        .example("--since 1h --level warning")
                        .runs(this::log),
                Command.named("log-level", "Show or set the log level of a component or package")
                        .argument(
                                "[NAME]",
                                "A component, a package, a class, or " + LogNames.ALL
                                        + ". Default: list the levels that are set")
                        .argument(
                                "[LEVEL]",
                                LEVEL.or(DEFAULT),
                                "The new level: error, warning, info, debug or trace, or default to reset it")
                        .option(
                                "--for|--minutes DURATION",
                                duration(ChronoUnit.MINUTES).between("1s", "7d"),
                                "Reset the level after this time")
                        .option("--persist|--keep", "Keep the level across restarts")
                        .answers("[logger, level, until:time?, kept:flag]")
                        .example("ipfs debug --for 15m")
                        .runs(this::level));
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        return switch (kind) {
            case "--logger" -> names.known();
            case "--level", "LEVEL" -> LogLevel.names();
            case "NAME" ->
                Stream.concat(names.known().stream(), Stream.of(LogNames.ALL)).toList();
            default -> List.of();
        };
    }

    private Object log(Arguments a, PrintStream out) throws Exception {
        Optional<Instant> since = time(a, "--since");
        Optional<Instant> until = time(a, "--until");
        if (until.isPresent() && a.has("--follow")) {
            throw new UsageException("Options --until and --follow are mutually exclusive.");
        }
        int most = Math.clamp(a.number("--lines", since.isPresent() ? MAX_ENTRIES : 20), 0, MAX_ENTRIES);
        String logger = a.option("--logger", "");
        var filter = new LogFilter(a.get("--level", LogLevel.class), logger, since, until);
        try (var reader = new LogReader(folder, names.components(), filter)) {
            if (a.has("--follow")) {
                check(logger);
                new LogFollower(reader, a.has("--json")).run(out, most);
                return null;
            }
            List<LogEntry> last = reader.last(most);
            if (last.isEmpty()) {
                check(logger);
            }
            String cut = last.size() < MAX_ENTRIES
                    ? ""
                    : "At most %d entries are shown; for earlier ones add --until %s\n"
                            .formatted(MAX_ENTRIES, last.getFirst().time());
            return new Shown(
                    cut + last.stream().map(LogEntry::text).collect(Collectors.joining("\n")),
                    last.stream().map(LogEntry::data).toList());
        }
    }

    private static Optional<Instant> time(Arguments a, String option) {
        return a.has(option) ? Optional.of(a.get(option, Instant.class)) : Optional.empty();
    }

    private void check(String logger) {
        if (!logger.isEmpty()) {
            names.logger(logger);
        }
    }

    private Object level(Arguments a) throws IOException {
        if (a.words().isEmpty()) {
            return shown(levels.held());
        }
        String logger = names.logger(a.word(0));
        if (a.words().size() == 2) {
            set(logger, a);
        } else if (a.has("--persist") || a.has("--for")) {
            throw new UsageException("Missing argument LEVEL.");
        }
        LogLevels.Held effective = new LogLevels.Held(LogLevels.effective(logger), Optional.empty(), false);
        return shown(Map.of(logger, levels.held().getOrDefault(logger, effective)));
    }

    private void set(String logger, Arguments a) throws IOException {
        boolean back = a.is("LEVEL", DEFAULT);
        Optional<LogLevel> level = back ? Optional.empty() : Optional.of(a.get("LEVEL", LogLevel.class));
        if (a.has("--for") && (back || a.has("--persist"))) {
            throw new UsageException("Option --for cannot be combined with --persist or the level default.");
        }
        if (a.has("--persist")) {
            keep(logger, level);
        }
        if (back || a.has("--persist")) {
            levels.unset(logger);
        } else {
            Optional<Duration> time = a.has("--for") ? Optional.of(a.duration("--for")) : Optional.empty();
            levels.set(logger, level.orElseThrow(), time);
        }
    }

    /// The settings hold it, and so it holds from now on.
    private void keep(String logger, Optional<LogLevel> level) throws IOException {
        Map<String, LogLevel> kept = new TreeMap<>(levels.kept());
        kept.remove(logger);
        level.ifPresent(there -> kept.put(logger, there));
        Map<String, Optional<String>> change = new HashMap<>();
        change.put("levels", kept.isEmpty() ? Optional.empty() : Optional.of(KeptLevels.text(kept)));
        settings.change(PID, change);
        levels.keep(kept);
    }

    private static Table shown(Map<String, LogLevels.Held> held) {
        Table table = Table.of("logger", "level", "until", "kept");
        held.forEach((logger, holds) -> table.row(
                logger.isEmpty() ? LogNames.ALL : logger,
                holds.level().text(),
                holds.until().map(time -> time.truncatedTo(ChronoUnit.SECONDS)),
                holds.kept()));
        return table;
    }
}
