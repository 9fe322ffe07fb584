package network.mycelium.component.director.command;

import static java.time.temporal.ChronoUnit.HOURS;
import static java.time.temporal.ChronoUnit.SECONDS;
import static network.mycelium.node.command.ValueType.KEY_VALUE;
import static network.mycelium.node.command.ValueType.KEY_VALUES;
import static network.mycelium.node.command.ValueType.PATH;
import static network.mycelium.node.command.ValueType.SIZE_MIB;
import static network.mycelium.node.command.ValueType.duration;
import static network.mycelium.node.command.ValueType.integer;
import static network.mycelium.node.command.ValueType.parsedBy;

import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import network.mycelium.component.Dependents;
import network.mycelium.component.Directive;
import network.mycelium.component.Directive.Rollout;
import network.mycelium.component.Director;
import network.mycelium.component.Lifecycle;
import network.mycelium.component.UpdateOrder;
import network.mycelium.component.director.member.LiveMember;
import network.mycelium.component.director.statement.InstanceCodec;
import network.mycelium.component.director.statement.Versions;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Statements;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandBuilder;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.UsageException;
import network.mycelium.node.command.ValueType;
import network.mycelium.repository.RepositoryIndex;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// The `network` commands that create and change directives.
@Component(service = CommandGroup.class)
public final class NetworkCommands implements CommandGroup {
    /// Topics of `help`.
    public static final String DIRECTIVES = "Directives";

    static final String ROLLOUTS = "Rollouts";

    private static final Duration FOREVER = Duration.ofDays(100 * 365);

    // Only while the node is in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    private volatile Director director;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    private volatile Statements statements;

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    volatile List<Dependents> dependents = List.of();

    private final NetworkIdentity identity;
    private final RepositoryIndex index;

    @Activate
    public NetworkCommands(@Reference NetworkIdentity identity, @Reference RepositoryIndex index) {
        this.identity = identity;
        this.index = index;
    }

    /// The declaration of `network direct`. Its options are also the fields of a directive in an apply file.
    public static CommandBuilder directSyntax() {
        return Command.named("direct", "Schedule a component on the nodes of the network")
                .alias("schedule")
                .details(
                        "This signs a directive, which replaces the previous one for the component. The rollout options apply with --from, or to an instance whose settings change.")
                .argument(
                        "COMPONENT[/INSTANCE][@VERSIONS]",
                        parsedBy(NetworkCommands::checked),
                        "The component, optionally with an instance name and a version or range")
                .option(
                        "--on|--replicas all|none|demand|N",
                        integer(0).or("all", "none", "demand"),
                        "Number of nodes; demand loads it where it is used. Default: all, or 1 with --once")
                .option("--roles ROLE,...", "Select only nodes with one of these roles")
                .option("--labels KEY=VALUE,...", KEY_VALUES, "Select only nodes with these labels")
                .option("--memory SIZE", SIZE_MIB.orElse(0), "Select only nodes with at least this much memory")
                .option("--cpus|--processors N", integer(0).orElse(0), "Select only nodes with at least this many CPUs")
                .option(
                        "--priority N",
                        integer(0).orElse(0),
                        "When capacity or memory is short, higher priorities are placed first and evicted last")
                .option(
                        "--ttl|--hours DURATION",
                        duration(HOURS),
                        "Remove the directive after this many whole hours. Default: never")
                .option("--set [PID/]KEY=VALUE...", KEY_VALUE, "A setting of the component")
                .option("--set-file FILE...", PATH, "Settings from a Karaf file, PID.cfg or FACTORY-NAME.cfg")
                .option("--from VERSIONS", "Roll out in waves from these versions, and roll back to them on failure")
                .option("--canaries N", integer(0).orElse(1), "Number of nodes in the first wave")
                .option("--wave PERCENT", integer(1, 100).orElse(25), "Share of the nodes in each later wave")
                .option(
                        "--window DURATION",
                        duration(SECONDS).orElse("5m"),
                        "How long a wave must stay healthy before the next one starts")
                .option("--failures N", integer(0).orElse(0), "Number of nodes that may fail without a rollback")
                .option(
                        "--order ORDER",
                        ValueType.keyword(UpdateOrder.class).orElse("automatic"),
                        "Whether the running version stops before the new one starts")
                .option(
                        "--check CHECK...",
                        "What must pass on each node: http://localhost:PORT/PATH, tcp:PORT or command:COMMAND")
                .option(
                        "--check-grace DURATION",
                        duration(SECONDS).orElse("60s"),
                        "How long a check may fail after the component has started")
                .option("--once", "Run on at most one node at a time, with a fencing lease")
                .option("--unfenced", "With --once, use no lease; a partition may then run two copies")
                .option(
                        "--needs RESOURCE=AMOUNT,...",
                        KEY_VALUES,
                        "What each replica of an instance reserves: memory=SIZE, cpus=N or DEVICE=N")
                .option(
                        "--spread LABEL[=MAX]",
                        "Spread an instance over the values of this label, with at most MAX replicas for each")
                .option(
                        "--prefer NODES:WEIGHT,...",
                        "Nodes that an instance prefers, by peer ID or KEY=VALUE, as in zone=a:80")
                .option("--force", "Sign the directive even if it cannot run now")
                .option("--dry-run", "Show which nodes would be chosen and why, and sign nothing")
                .usesKey()
                .example("weather --on 3 --labels zone=a")
                .example("weather@2.0.0 --from 1.0.0 --wave 50 --window 90s");
    }

    @Override
    public CommandList commands() {
        Command undirect = aboutDirective("undirect", "Remove a directive; nodes unload what nothing else needs")
                .alias("unschedule")
                .option("--yes", "Do not ask if workloads depend on the component")
                .runs(this::undirect);
        Command pause = aboutDirective("pause", "Pause a rollout; no further node changes its version")
                .topic(ROLLOUTS)
                .runs(a -> again(a.text("COMPONENT"), d -> d.with(rollout(d).paused(true))));
        Command resume = aboutDirective("resume", "Resume a paused rollout")
                .topic(ROLLOUTS)
                .runs(a -> again(a.text("COMPONENT"), d -> d.with(rollout(d).paused(false))));
        Command rollback = aboutDirective(
                        "rollback", "Stop a rollout and return all nodes to the previous version at once")
                .topic(ROLLOUTS)
                .runs(a -> again(a.text("COMPONENT"), d -> rollout(d).undo(d)));
        return CommandList.of("network", directSyntax().runs(this::direct), undirect, pause, resume, rollback)
                .topic(DIRECTIVES);
    }

    private static CommandBuilder aboutDirective(String name, String summary) {
        return Command.named(name, summary)
                .argument("COMPONENT[/INSTANCE]", "The component or instance of the directive")
                .usesKey()
                .example("weather");
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        Director there = director;
        return switch (kind) {
            case "COMPONENT" ->
                command.equals("direct") || there == null
                        ? index.search("").stream()
                                .flatMap(ref -> index.componentOf(ref).stream())
                                .toList()
                        : there.directives().stream().map(Directive::key).toList();
            case "--roles" ->
                identity.members().stream()
                        .flatMap(member -> member.roles().stream())
                        .toList();
            default -> List.of();
        };
    }

    /// `--set` overrides a file's value.
    private static Map<String, String> settings(Arguments arguments) {
        Map<String, String> settings = new LinkedHashMap<>();
        arguments.all("--set-file").forEach(file -> settings.putAll(CfgSettings.read(arguments.path(file))));
        settings.putAll(settings(arguments.all("--set")));
        return settings;
    }

    /// What components are set to, each `KEY=VALUE`.
    static Map<String, String> settings(List<String> words) {
        Map<String, String> settings = new LinkedHashMap<>();
        for (String word : words) {
            int equals = word.indexOf('=');
            if (settings.put(word.substring(0, equals), word.substring(equals + 1)) != null) {
                throw new UsageException(word.substring(0, equals) + " is set twice.");
            }
        }
        return settings;
    }

    private Object direct(Arguments arguments) throws Exception {
        // Invalid arguments are reported first, also outside a network.
        Directive asked = directive(arguments, this::find);
        Director directs = NetworkIdentity.needed(director);
        return arguments.has("--dry-run")
                ? explained(directs.explain(asked))
                : told(directs.direct(asked, arguments.has("--force")));
    }

    /// The directive that the arguments of `network direct` describe.
    ///
    /// @param present gives what is directed under a key now: settings of an instance change from that
    /// @throws IllegalArgumentException if they are invalid
    public static Directive directive(Arguments arguments, Function<String, Optional<Directive>> present) {
        String[] parts = arguments.text("COMPONENT").split("@", 2);
        var key = InstanceCodec.Key.parse(parts[0]);
        Directive asked = Directive.builder(key.component(), Instant.now().plus(Duration.ofHours(hours(arguments))))
                .versions(parts.length == 2 ? parts[1] : "")
                .selector(new Directive.Selector(
                        arguments.list("--roles", ""),
                        arguments.pairs("--labels"),
                        new Directive.Resources(arguments.number("--memory"), arguments.number("--cpus"))))
                .count(count(arguments))
                .priority(arguments.number("--priority"))
                .rollout(
                        key.instance().isEmpty()
                                ? rollout(arguments)
                                : InstanceOptions.rollout(present.apply(parts[0]), arguments))
                .settings(settings(arguments))
                .once(once(arguments))
                .lifecycle(lifecycle(arguments))
                .build();
        return InstanceOptions.with(asked, key.instance(), arguments);
    }

    private static Lifecycle lifecycle(Arguments arguments) {
        if (arguments.has("--check-grace") && !arguments.has("--check")) {
            throw new UsageException("Option --check-grace requires --check.");
        }
        return new Lifecycle(
                arguments.get("--order", UpdateOrder.class),
                arguments.all("--check"),
                arguments.number("--check-grace"));
    }

    /// Where it would run, member by member.
    private static Table explained(List<Director.Candidate> candidates) {
        Table table = Table.of("node", "peer", "chosen", "why");
        candidates.forEach(one -> table.row(one.name(), one.peer(), one.chosen(), one.why()));
        return table;
    }

    private Optional<Directive> find(String key) {
        return NetworkIdentity.needed(director).directives().stream()
                .filter(d -> d.key().equals(key))
                .findFirst();
    }

    private static String checked(String component) {
        String[] parts = component.split("@", 2);
        InstanceCodec.Key.parse(parts[0]);
        Versions.parse(parts.length == 2 ? parts[1] : "");
        return component;
    }

    private static Directive.Once once(Arguments arguments) {
        if (!arguments.has("--once")) {
            if (arguments.has("--unfenced")) {
                throw new UsageException("Option --unfenced requires --once.");
            }
            return Directive.Once.NO;
        }
        return arguments.has("--unfenced") ? Directive.Once.UNFENCED : Directive.Once.FENCED;
    }

    private static int hours(Arguments arguments) {
        int hours = arguments.number("--ttl", (int) FOREVER.toHours());
        if (hours < 1) {
            throw new UsageException(
                    "Invalid --hours 0: expected one hour or more. `network undirect` removes a directive.");
        }
        return hours;
    }

    private Object undirect(Arguments a, PrintStream out) throws Exception {
        String component = a.text("COMPONENT");
        Dependents.confirm(find(component).isPresent() ? dependents : List.of(), component, a, out);
        NetworkIdentity.needed(director).withdraw(component);
        Statements said = NetworkIdentity.needed(statements);
        return said.waits("directive", component)
                ? said.told("directive", component)
                : "The directive for %s is removed.".formatted(component);
    }

    private static Optional<Rollout> rollout(Arguments arguments) {
        String from = arguments.option("--from", "");
        return from.isEmpty()
                ? Optional.empty()
                : Optional.of(new Rollout(
                        from,
                        arguments.number("--canaries"),
                        arguments.number("--wave"),
                        arguments.number("--window"),
                        arguments.number("--failures"),
                        false,
                        List.of()));
    }

    private static Rollout rollout(Directive directive) {
        return directive
                .rollout()
                .orElseThrow(() -> new IllegalArgumentException(
                        "The directive for %s has no rollout: it was created without --from."
                                .formatted(directive.key())));
    }

    /// Gives the directive that holds once more, changed.
    private Object again(String component, UnaryOperator<Directive> change) throws Exception {
        // It was judged when it was given; what stops one must not be refused.
        return told(NetworkIdentity.needed(director)
                .change(
                        component,
                        now -> change.apply(now.orElseThrow(() -> new IllegalArgumentException(
                                "There is no directive for %s; `network directives` lists them. That of a deployment is containers/NAME."
                                        .formatted(component)))),
                        true));
    }

    /// A concurrent, newer directive may have replaced it.
    private Object told(Directive given) {
        Statements said = NetworkIdentity.needed(statements);
        return said.waits("directive", given.key())
                ? "%s on %s (revision %d). %s"
                        .formatted(what(given), nodes(given), given.sequence(), said.told("directive", given.key()))
                : "%s is scheduled on %s (revision %d).%s"
                        .formatted(what(given), nodes(given), given.sequence(), excluded(given));
    }

    /// "All" does not include members with less than standard access.
    private String excluded(Directive given) {
        long count = identity.members().stream()
                .filter(member -> !member.revoked() && !LiveMember.takesPart(member))
                .count();
        return given.count() != Directive.ALL || count == 0
                ? ""
                : "\nMembers with less than standard access do not load it: %d. `network status` lists them."
                        .formatted(count);
    }

    private static String what(Directive given) {
        return given.versions().isEmpty() ? given.key() : given.key() + "@" + given.versions();
    }

    private static int count(Arguments arguments) {
        return switch (arguments.option("--on", arguments.has("--once") ? "1" : "all")) {
            case "all" -> Directive.ALL;
            case "none" -> 0;
            case "demand" -> Directive.ON_DEMAND;
            default -> arguments.number("--on", 1);
        };
    }

    private static String nodes(Directive directive) {
        return switch (directive.count()) {
            case Directive.ON_DEMAND -> "demand";
            case 0 -> "no node";
            case 1 -> "1 node";
            default -> on(directive) + " nodes";
        };
    }

    /// As `--order` takes it.
    public static String order(Directive directive) {
        return directive.lifecycle().order().name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// As `--on` takes it.
    public static String on(Directive directive) {
        return switch (directive.count()) {
            case Directive.ALL -> "all";
            case Directive.ON_DEMAND -> "demand";
            case 0 -> "none";
            default -> Integer.toString(directive.count());
        };
    }
}
