package network.mycelium.component.director.command;

import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import network.mycelium.component.Directive;
import network.mycelium.component.Directive.Rollout;
import network.mycelium.component.Director;
import network.mycelium.component.director.member.LiveMember;
import network.mycelium.component.director.statement.InstanceCodec;
import network.mycelium.component.director.statement.Versions;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Statements;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.UsageException;
import network.mycelium.repository.RepositoryIndex;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// `network:` says what the network that this node belongs to should run.
@Component(service = CommandGroup.class)
public final class NetworkCommands implements CommandGroup {
    private static final Duration FOREVER = Duration.ofDays(100 * 365);

    /// Its options are the fields of a directive in a file, too.
    public static final Command DIRECT = Command.of(
                    "direct",
                    "COMPONENT[/INSTANCE][@VERSIONS] [--on all|none|demand|N] [--roles R,...] [--labels K=V,...] [--memory MIB] [--processors N] [--priority N] [--hours N] [--from VERSIONS [--canaries N] [--wave PERCENT] [--window SECONDS] [--failures N]] [--set [PID/]KEY=VALUE ...] [--once [--unfenced]] "
                            + InstanceOptions.USAGE + " [--force] [--dry-run]",
                    "Say what should run in the network",
                    1,
                    1)
            .flags("--force", "--once", "--unfenced", "--dry-run")
            .valued(
                    "--set",
                    "--on",
                    "--roles",
                    "--labels",
                    "--memory",
                    "--processors",
                    "--priority",
                    "--hours",
                    "--from",
                    "--canaries",
                    "--wave",
                    "--window",
                    "--failures",
                    "--needs",
                    "--spread",
                    "--prefer");

    // Only while the node is in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    private volatile Director director;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    private volatile Statements statements;

    private final NetworkIdentity identity;
    private final RepositoryIndex index;

    @Activate
    public NetworkCommands(@Reference NetworkIdentity identity, @Reference RepositoryIndex index) {
        this.identity = identity;
        this.index = index;
    }

    private static List<Command> all() {
        return List.of(
                DIRECT,
                Command.of(
                        "undirect",
                        "COMPONENT[/INSTANCE]",
                        "Take back what was directed: nodes unload what nobody else needs",
                        1,
                        1),
                Command.of("pause", "COMPONENT[/INSTANCE]", "Let no further node change its version", 1, 1),
                Command.of("resume", "COMPONENT[/INSTANCE]", "Let a paused roll-out go on", 1, 1),
                Command.of(
                        "rollback",
                        "COMPONENT[/INSTANCE]",
                        "Stop a roll-out: all nodes back to the versions before it, at once",
                        1,
                        1));
    }

    @Override
    public CommandList commands() {
        return CommandList.of("network", all()).usesKey("direct", "undirect", "pause", "resume", "rollback");
    }

    @Override
    public Object run(String command, Arguments a, PrintStream out) throws Exception {
        return switch (command) {
            case "direct" -> direct(a);
            case "undirect" -> undirect(a.word(0));
            case "pause" -> again(a.word(0), d -> d.with(rollout(d).paused(true)));
            case "resume" -> again(a.word(0), d -> d.with(rollout(d).paused(false)));
            case "rollback" -> again(a.word(0), d -> rollout(d).undo(d));
            default -> throw new IllegalArgumentException("There is no command " + command);
        };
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
            case "--on" -> List.of("all", "none", "demand");
            default -> List.of();
        };
    }

    /// What components are set to, each `KEY=VALUE`.
    public static Map<String, String> settings(List<String> words) {
        Map<String, String> settings = new LinkedHashMap<>();
        for (String word : words) {
            int equals = word.indexOf('=');
            if (equals <= 0) {
                throw new UsageException("A setting is written KEY=VALUE or PID/KEY=VALUE, not " + word + ".");
            }
            if (settings.put(word.substring(0, equals), word.substring(equals + 1)) != null) {
                throw new UsageException(word.substring(0, equals) + " is set twice.");
            }
        }
        return settings;
    }

    private Object direct(Arguments arguments) throws Exception {
        // What makes no sense is told first, in a network or not.
        Directive asked = directive(arguments, this::find);
        Director directs = NetworkIdentity.needed(director);
        return arguments.has("--dry-run")
                ? explained(directs.explain(asked))
                : told(directs.direct(asked, arguments.has("--force")));
    }

    /// What the words after `network direct` say.
    ///
    /// @param present gives what is directed under a key now: settings of an instance change from that
    /// @throws IllegalArgumentException if they make no sense
    public static Directive directive(Arguments arguments, Function<String, Optional<Directive>> present) {
        String[] parts = arguments.word(0, NetworkCommands::checked).split("@", 2);
        var key = InstanceCodec.Key.parse(parts[0]);
        var asked = new Directive(
                key.component(),
                parts.length == 2 ? parts[1] : "",
                new Directive.Selector(
                        arguments.list("--roles", ""),
                        arguments.pairs("--labels"),
                        new Directive.Resources(arguments.number("--memory", 0), arguments.number("--processors", 0))),
                count(arguments.option("--on", arguments.has("--once") ? "1" : "all")),
                arguments.number("--priority", 0),
                key.instance().isEmpty()
                        ? rollout(arguments)
                        : InstanceOptions.rollout(present.apply(parts[0]), arguments),
                Instant.now().plus(Duration.ofHours(hours(arguments))),
                0,
                Instant.EPOCH,
                List.of(),
                settings(arguments.all("--set")),
                once(arguments));
        return InstanceOptions.with(asked, key.instance(), arguments);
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
                throw new UsageException("--unfenced says how --once is kept; give both.");
            }
            return Directive.Once.NO;
        }
        return arguments.has("--unfenced") ? Directive.Once.UNFENCED : Directive.Once.FENCED;
    }

    private static int hours(Arguments arguments) {
        int hours = arguments.number("--hours", (int) FOREVER.toHours());
        if (hours < 1) {
            throw new UsageException("A directive holds for one hour or more; `network undirect` takes one back.");
        }
        return hours;
    }

    private Object undirect(String component) throws Exception {
        NetworkIdentity.needed(director).withdraw(component);
        Statements said = NetworkIdentity.needed(statements);
        return said.waits("directive", component)
                ? said.told("directive", component)
                : "Nothing is directed about %s any more.".formatted(component);
    }

    private static Optional<Rollout> rollout(Arguments arguments) {
        String from = arguments.option("--from", "");
        return from.isEmpty()
                ? Optional.empty()
                : Optional.of(new Rollout(
                        from,
                        arguments.number("--canaries", 1),
                        arguments.number("--wave", 25),
                        arguments.number("--window", 300),
                        arguments.number("--failures", 0),
                        false,
                        List.of()));
    }

    private static Rollout rollout(Directive directive) {
        return directive
                .rollout()
                .orElseThrow(() ->
                        new IllegalArgumentException("The directive for %s is no roll-out: it was given without --from."
                                .formatted(directive.key())));
    }

    /// Gives the directive that holds once more, changed.
    private Object again(String component, UnaryOperator<Directive> change) throws Exception {
        // It was judged when it was given; what stops one must not be refused.
        return told(NetworkIdentity.needed(director)
                .change(
                        component,
                        now -> change.apply(now.orElseThrow(() -> new IllegalArgumentException(
                                "Nothing is directed about %s; `network directives` shows what is."
                                        .formatted(component)))),
                        true));
    }

    /// It may hold no more: whoever gave a newer one at the same time replaced it.
    private Object told(Directive given) {
        Statements said = NetworkIdentity.needed(statements);
        return said.waits("directive", given.key())
                ? "%s on %s, number %d. %s"
                        .formatted(what(given), on(given), given.sequence(), said.told("directive", given.key()))
                : "Directed: %s on %s, number %d.%s"
                        .formatted(what(given), on(given), given.sequence(), excluded(given));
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

    private static int count(String text) {
        return switch (text) {
            case "all" -> Directive.ALL;
            case "none" -> 0;
            case "demand" -> Directive.ON_DEMAND;
            default -> {
                try {
                    yield Integer.parseUnsignedInt(text);
                } catch (NumberFormatException e) {
                    throw new UsageException("--on takes all, none, demand or a number, not " + text, e);
                }
            }
        };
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
