package network.mycelium.backups;

import static network.mycelium.node.command.ValueType.PATH;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.component.Directive;
import network.mycelium.component.Director;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.SealedStatements;
import network.mycelium.identity.Statements;
import network.mycelium.node.backup.BackupPart;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandBuilder;
import network.mycelium.node.command.CommandException;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Confirmation;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Sizes;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.UsageException;
import network.mycelium.node.command.ValueType;
import network.mycelium.node.health.HealthCheck.Problem;
import network.mycelium.support.deadline.ProgressDeadline;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// `backup:` schedules, lists and restores the backups of the network.
@Component(service = CommandGroup.class)
public final class BackupCommands implements CommandGroup {
    private static final String COMPONENT = "backup";
    private static final String AT = "--at";
    private static final int LONGEST_FILE = 16 << 10;
    private static final Duration FOREVER = Duration.ofDays(36_500);

    /// For the primary spore and the components of a node that has just booted.
    private static final Duration RESTORE_TIMEOUT = Duration.ofMinutes(3);

    private static final ValueType TIME = ValueType.parsedBy(text -> {
        try {
            // `backup list` shows whole seconds.
            return OffsetDateTime.parse(text).toInstant().plusMillis(999);
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException("expected a time such as 2026-12-24T03:00:00Z", e);
        }
    });

    private final Path home;

    // Only while the node is in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile NodeBackups backups;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Statements statements;

    @Activate
    public BackupCommands(BundleContext context) {
        this.home = Path.of(context.getProperty("mycelium.home"));
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                        COMPONENT,
                        withTarget(Command.named("schedule", "Back up the whole network regularly, beginning now"))
                                .details(
                                        "It requires restic on each node that has data. Run again, it changes the options that you give and keeps the others.")
                                .option(
                                        "--every DURATION",
                                        ValueType.duration(ChronoUnit.HOURS)
                                                .between("1m", "4w")
                                                .orElse("1d"),
                                        "Time between backups")
                                .option(
                                        "--at HH:MM",
                                        ValueType.parsedBy(BackupCommands::timeOfDay)
                                                .orElse("03:00"),
                                        "Time of day of one backup, in UTC")
                                .option(
                                        "--keep RULE=N,...",
                                        ValueType.parsedBy(Retention::parse).orElse("last=3,daily=7,weekly=4"),
                                        "How many backups to keep, by the rules last, daily, weekly and monthly")
                                .option(
                                        "--create",
                                        "Create a repository on this node's disk, or in place of a missing one")
                                .option("--yes", "Do not ask before a new retention deletes backups")
                                .usesKey()
                                .example("s3:https://s3.example.org/home --passphrase-file pass.txt --env-file s3.env")
                                .runs(this::schedule),
                        Command.named("unschedule", "Stop the scheduled backups, and keep the existing ones")
                                .usesKey()
                                .example("")
                                .runs(_ -> unschedule()),
                        Command.named("run", "Back up this node's data now")
                                .answers("[item, size:integer]")
                                .example("")
                                .runs(_ -> run()),
                        Command.named("list", "List the backups of all nodes, or those of one volume")
                                .alias("ls")
                                .argument("[NAME]", "A volume, a VM, or any item")
                                .answers("[time:time, node, state, items]")
                                .example("db_data")
                                .runs(a -> list(a.option("NAME", ""))),
                        Command.named("restore", "Restore a volume or a VM's disk on this node, beside the live one")
                                .argument("[NAME]", "A volume, a VM, or an item of `backup list`")
                                .option(
                                        "--at TIME",
                                        TIME,
                                        "Use the last backup that began by then; with --all, of damaged items")
                                .option("--all", "Wait for the data of a network that `mycelium restore` began")
                                .example("db_data --at 2026-12-24T03:00:00Z")
                                .runs(a -> a.has("--all") ? restoreAll(until(a)) : restore(a)),
                        withTarget(Command.named("extract", "Create a node home from a network's backup"))
                                .details("This is the first step of `mycelium restore --from`.")
                                .requiredOption("--into DIRECTORY", PATH, "The new home, which is empty or missing")
                                .option("--at TIME", TIME, "Use the last backups that began by then")
                                .option("--series SERIES", "The network, if several have written to the target")
                                .option("--rehearse", "The restored network writes no backups")
                                .example("/mnt/nas/mycelium --passphrase-file pass.txt --into node")
                                .runs(this::extract))
                .topic("Backups and recovery");
    }

    private static CommandBuilder withTarget(CommandBuilder command) {
        return command.argument("TARGET", "A restic repository: a directory, s3:URL, sftp:HOST:PATH or rest:URL")
                .requiredOption(
                        "--passphrase-file FILE",
                        PATH,
                        "File whose first line is the passphrase, or - for standard input")
                .option("--env-file FILE", PATH, "File with the target's credentials, as lines NAME=VALUE");
    }

    private static Duration timeOfDay(String text) {
        try {
            return Duration.ofSeconds(LocalTime.parse(text).toSecondOfDay());
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException("expected a time of day such as 03:00", e);
        }
    }

    private static Target target(Arguments a) throws IOException {
        String location = a.text("TARGET").replaceFirst("^local:", "");
        String passphrase = a.firstLineOf(a.option("--passphrase-file", ""));
        if (passphrase.isEmpty()) {
            throw new UsageException("The passphrase is empty.");
        }
        return new Target(
                location.matches("[a-z0-9]+:.*")
                        ? location
                        : a.path(location).normalize().toString(),
                Target.environment(a.has("--env-file") ? a.textOf(a.option("--env-file", ""), LONGEST_FILE) : ""),
                passphrase);
    }

    private NodeBackups node() {
        return NetworkIdentity.needed(backups);
    }

    private NodeBackups operator() throws IOException {
        if (node().nodes().self().access() != Access.FULL) {
            throw new IllegalArgumentException(
                    "Only an operator can change the backups. Run this on an operator's node.");
        }
        return node();
    }

    private String schedule(Arguments a, PrintStream out)
            throws IOException, Director.RefusedException, CommandException {
        NodeBackups node = operator();
        var change = new ScheduleChange(node.schedules().find(), a);
        Target target = change.target(target(a));
        Restic restic = Restic.of(target, home);
        String notes = new TargetCheck(restic, home, change.before()).prepare(a.has("--create"));
        Optional<String> loss = change.before().isPresent() ? change.loss(target, restic.catalog()) : Optional.empty();
        if (loss.isPresent()) {
            Confirmation.require(loss.get(), a, out);
        }
        Schedule schedule = change.next(restic.admitNodes(), Instant.now().truncatedTo(ChronoUnit.MILLIS));
        node.schedules().setPassphrase(target.password());
        node.schedules().set(schedule);
        Director director = node.nodes().director();
        if (director.directives().stream().noneMatch(one -> one.key().equals(COMPONENT))) {
            director.direct(
                    Directive.builder(COMPONENT, Instant.now().plus(FOREVER)).build(), true);
        }
        return notes
                + (waits()
                        ? "Proposed. Other operators sign the proposals that `network proposals` lists."
                        : "Each node backs up to %s, beginning now, with %s.%nKeep the passphrase outside the network: a restore requires it."
                                .formatted(target, schedule.options()));
    }

    private boolean waits() {
        return NetworkIdentity.needed(statements).waits(SealedStatements.SECRET, Schedules.KEY);
    }

    private String unschedule() throws IOException {
        Schedules schedules = operator().schedules();
        schedules.set(schedules.get().off());
        return NetworkIdentity.needed(statements).told(SealedStatements.SECRET, Schedules.KEY);
    }

    private Table run() throws IOException, InterruptedException {
        Table table = Table.of("item", "size");
        node().backUp().forEach((item, bytes) -> table.row(item, new Shown(Sizes.text(bytes), bytes)));
        return table;
    }

    /// Whether an item is meant: by its whole name, or by that of its volume or VM.
    private static boolean isNamed(String item, String name) {
        return item.equals(name) || item.matches("[^/]+/[^/]+/" + Pattern.quote(name) + "(/.*)?");
    }

    private Table list(String name) throws IOException {
        Schedule schedule = node().schedules().get();
        Catalog history = Restic.of(schedule.target(), home).catalog().history(schedule.series());
        Map<List<String>, List<String>> stored = history.items().stream()
                .filter(one -> name.isEmpty() || isNamed(one.item(), name))
                .collect(Collectors.groupingBy(Snapshot::run, Collectors.mapping(Snapshot::item, Collectors.toList())));
        Table table = Table.of("time", "node", "state", "items");
        for (Snapshot run : history.manifests()) {
            List<String> items = stored.getOrDefault(run.run(), List.of());
            List<String> failed = run.all(Snapshot.FAILED);
            if (name.isEmpty() || !items.isEmpty()) {
                table.row(
                        HomeRestore.seconds(run.time()),
                        run.host(),
                        failed.isEmpty() ? "complete" : "without " + String.join(", ", failed),
                        items.stream().sorted().collect(Collectors.joining(", ")));
            }
        }
        return table;
    }

    private static Instant until(Arguments a) {
        return a.has(AT) ? a.get(AT, Instant.class) : Instant.MAX;
    }

    private String restore(Arguments a) throws IOException, InterruptedException {
        String name = a.text("NAME");
        Schedule schedule = node().schedules().get();
        Restic restic = Restic.of(schedule.target(), home);
        Map<String, Snapshot> newest =
                restic.catalog().history(schedule.series()).until(until(a)).newest();
        List<String> found = newest.containsKey(name)
                ? List.of(name)
                : newest.keySet().stream().filter(item -> isNamed(item, name)).toList();
        if (found.size() != 1) {
            List<String> near = found.isEmpty()
                    ? newest.keySet().stream()
                            .filter(item -> item.contains(name))
                            .toList()
                    : found;
            throw new IllegalArgumentException(
                    near.isEmpty()
                            ? "No backup has %s%s. See `backup list`.".formatted(name, a.has(AT) ? " by then" : "")
                            : "Name one of these items: %s.".formatted(String.join(", ", near)));
        }
        var item = RestorePlan.Pending.of(newest.get(found.getFirst()), true);
        BackupPart part = node().part(item.component())
                .orElseThrow(() -> new IllegalArgumentException(
                        "%s requires the component %s on this node.".formatted(item.item(), item.component())));
        var sources = new ItemSources(
                earlier -> "backup restore %s --at %s".formatted(name, HomeRestore.seconds(earlier.time())));
        return "Restored the backup of %s. %s"
                .formatted(
                        HomeRestore.seconds(item.time()),
                        part.restoreBeside(sources.stored(item, restic, schedule.series())));
    }

    private String restoreAll(Instant until) throws IOException, InterruptedException, CommandException {
        var opening = ProgressDeadline.loadAdjusted(RESTORE_TIMEOUT);
        while (backups == null
                && Files.exists(home.resolve(RestorePlan.FILE))
                && opening.sleep(Duration.ofSeconds(1))) {
            // The node is still opening its network.
        }
        DataRestore restore = node().restore();
        node().retryRestore(until);
        List<Problem> problems = restore.await(node()::continueRestore, ProgressDeadline.loadAdjusted(RESTORE_TIMEOUT));
        String missing;
        try {
            missing = restore.missing().stream().map(line -> line + "\n").collect(Collectors.joining());
        } catch (IOException e) {
            missing = "The data that no backup has cannot be listed: %s\n".formatted(e.getMessage());
        }
        if (!problems.isEmpty()) {
            throw new CommandException(
                    1,
                    missing
                            + problems.stream().map(Problem::problem).collect(Collectors.joining("\n"))
                            + (restore.isStuck(problems) ? "\n" : "\nThe node keeps trying. ")
                            + "`node health` shows what is missing.");
        }
        return missing + "No data is left to restore. Add the other hosts with `invite` and `join`.";
    }

    private String extract(Arguments a) throws IOException {
        Path scratch = Files.createTempDirectory(Files.createDirectories(home.resolve("work")), "backup");
        try {
            return new HomeRestore(Restic.of(target(a), home), scratch)
                    .into(a.file("--into").normalize(), until(a), a.option("--series", ""), a.has("--rehearse"));
        } finally {
            try (Stream<Path> downloads = Files.list(scratch)) {
                for (Path file : downloads.toList()) {
                    Files.delete(file);
                }
            }
            Files.delete(scratch);
        }
    }
}
