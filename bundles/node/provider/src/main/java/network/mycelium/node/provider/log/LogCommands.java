package network.mycelium.node.provider.log;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.UsageException;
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
    private static final int MAX_MINUTES = 7 * 24 * 60;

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
                        List.of(
                                Command.of(
                                                "log",
                                                "[-f] [--follow] [--lines N] [--since TIME] [--until TIME] [--level LEVEL]"
                                                        + " [--logger NAME]",
                                                "The end of the log; -f shows also what comes, until Ctrl-C",
                                                0,
                                                1)
                                        .with(
                                                List.of("--follow"),
                                                List.of("--lines", "--since", "--until", "--level", "--logger")),
                                Command.of(
                                                "log-level",
                                                "[NAME [LEVEL]] [--minutes N] [--keep]",
                                                "From which level on a component or package logs; default takes back what was said",
                                                0,
                                                2)
                                        .with(List.of("--keep"), List.of("--minutes"))))
                .answers("[logger, level, until:time?, kept:flag]", "log-level");
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        return switch (kind) {
            case "--logger" -> names.known();
            case "--level" -> LogLevel.names();
            case "NAME" -> and(names.known(), LogNames.ALL);
            case "LEVEL" -> and(LogLevel.names(), DEFAULT);
            default -> List.of();
        };
    }

    private static List<String> and(Collection<String> names, String more) {
        List<String> all = new ArrayList<>(names);
        all.add(more);
        return all;
    }

    @Override
    public Object run(String command, Arguments a, PrintStream out) throws Exception {
        return switch (command) {
            case "log" -> log(a, out);
            case "log-level" -> level(a);
            default -> throw new IllegalArgumentException("There is no command " + command);
        };
    }

    private Object log(Arguments a, PrintStream out) throws Exception {
        if (!a.words().isEmpty() && !a.word(0).equals("-f")) {
            throw new UsageException("The log takes options, not %s.".formatted(a.word(0)));
        }
        Optional<Instant> since =
                a.all("--since").stream().map(LogFilter::moment).reduce((first, last) -> last);
        Optional<Instant> until = a.all("--until").stream()
                .map(time -> LogFilter.moment("--until", time))
                .reduce((first, last) -> last);
        if (until.isPresent() && (a.has("--follow") || !a.words().isEmpty())) {
            throw new UsageException("--until cannot be combined with --follow.");
        }
        int most = Math.clamp(a.number("--lines", since.isPresent() ? MAX_ENTRIES : 20), 0, MAX_ENTRIES);
        String logger = a.option("--logger", "");
        var filter = new LogFilter(LogLevel.parse("--level", a.option("--level", "trace")), logger, since, until);
        try (var reader = new LogReader(folder, names.components(), filter)) {
            if (a.has("--follow") || !a.words().isEmpty()) {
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
        } else if (a.has("--keep") || a.has("--minutes")) {
            throw new UsageException(
                    "Say which level: %s or %s.".formatted(String.join(", ", LogLevel.names()), DEFAULT));
        }
        LogLevels.Held effective = new LogLevels.Held(LogLevels.effective(logger), Optional.empty(), false);
        return shown(Map.of(logger, levels.held().getOrDefault(logger, effective)));
    }

    private void set(String logger, Arguments a) throws IOException {
        boolean back = a.word(1).equals(DEFAULT);
        Optional<LogLevel> level = back ? Optional.empty() : Optional.of(LogLevel.parse("A level", a.word(1)));
        int minutes = a.number("--minutes", 0);
        if (a.has("--minutes") && (back || a.has("--keep") || minutes < 1 || minutes > MAX_MINUTES)) {
            throw new UsageException(
                    "--minutes takes 1 to %d, and goes with a level that is not kept.".formatted(MAX_MINUTES));
        }
        if (a.has("--keep")) {
            keep(logger, level);
        }
        if (back || a.has("--keep")) {
            levels.unset(logger);
        } else {
            Optional<Duration> time = a.has("--minutes") ? Optional.of(Duration.ofMinutes(minutes)) : Optional.empty();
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
