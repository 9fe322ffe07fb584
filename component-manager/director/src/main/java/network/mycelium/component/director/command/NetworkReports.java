package network.mycelium.component.director.command;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import network.mycelium.component.Architectures;
import network.mycelium.component.Directive;
import network.mycelium.component.Director;
import network.mycelium.component.Ordinals;
import network.mycelium.component.director.instance.Revisions;
import network.mycelium.component.director.member.HostPlatform;
import network.mycelium.component.director.member.LiveMember;
import network.mycelium.component.director.member.NodeState;
import network.mycelium.component.director.member.PolicyReport;
import network.mycelium.component.director.statement.Versions;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Table;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// The `network` commands that show the desired and the actual state.
@Component
public final class NetworkReports implements CommandGroup {
    /// What nodes report of rollouts, beside what they run; see the director.
    private static final List<String> ABOUT_ROLLOUTS = List.of("REJECTED", "HALTED");

    /// The status line that has a column of its own. Nodes of format 2 do not report it.
    private static final String BUILD = "build";

    // Only while the node is in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Director director;

    private final NetworkIdentity identity;

    /// @param identity these commands are there as long as it is
    @Activate
    public NetworkReports(@Reference NetworkIdentity identity) {
        this.identity = identity;
    }

    @Override
    public CommandList commands() {
        Command status = Command.named("status", "Compare the desired state with what each node runs")
                .access(Access.READ_ONLY)
                .answers("[component, wanted, node, runs, difference]")
                .runs(a -> status());
        Command nodes = Command.named("nodes", "List the nodes with their builds, roles and components")
                .topic("Members")
                .access(Access.READ_ONLY)
                .answers("[node, peer, alive:flag, roles:texts, maintenance:time?, components:texts, "
                        + "status:texts, not understood:texts, build, arch]")
                .runs(a -> nodes());
        Command directives = Command.named("directives", "List the directives in effect")
                .access(Access.READ_ONLY)
                .answers("[component, versions, on, once, settings:texts, roles:texts, labels:texts, "
                        + "resources:record?, priority:integer?, number:integer?, signed:time?, expires:time?, "
                        + "signers:texts, not followed]")
                .runs(a -> directives());
        return CommandList.of("network", status, nodes, directives).topic(NetworkCommands.DIRECTIVES);
    }

    private Object directives() {
        Table table = Table.of(
                "component",
                "versions",
                "on",
                "once",
                "settings",
                "roles",
                "labels",
                "resources",
                "priority",
                "number",
                "signed",
                "expires",
                "signers",
                "not followed");
        Director all = NetworkIdentity.needed(director);
        for (Directive d : all.directives()) {
            table.row(
                    d.key(),
                    d.versions(),
                    NetworkCommands.on(d),
                    once(d),
                    settings(d.settings()),
                    d.selector().roles(),
                    d.selector().labels().entrySet().stream()
                            .map(Object::toString)
                            .sorted()
                            .toList(),
                    resources(d.selector().least()),
                    d.priority(),
                    d.sequence(),
                    d.issued(),
                    d.expires(),
                    d.signers(),
                    all.course(d));
        }
        for (Director.Ignored one : all.ignored()) {
            if (one.kind().equals("directive")) {
                Optional<Object> unknown = Optional.empty();
                table.row(
                        one.key(),
                        "",
                        "",
                        "",
                        List.of(),
                        List.of(),
                        List.of(),
                        unknown,
                        unknown,
                        unknown,
                        unknown,
                        unknown,
                        one.signers(),
                        one.why());
            }
        }
        return table;
    }

    private static String once(Directive directive) {
        return switch (directive.once()) {
            case NO -> "";
            case FENCED -> "fenced";
            case UNFENCED -> "unfenced";
        };
    }

    static List<String> settings(Map<String, String> settings) {
        return settings.entrySet().stream()
                .map(setting -> setting.getKey() + "=" + setting.getValue())
                .sorted()
                .toList();
    }

    private static Optional<Shown> resources(Directive.Resources least) {
        return least.equals(Directive.Resources.NONE)
                ? Optional.empty()
                : Optional.of(new Shown(
                        "%d MiB, %d CPUs".formatted(least.memoryMiB(), least.processors()),
                        Map.of("memory MiB", least.memoryMiB(), "processors", least.processors())));
    }

    private Object nodes() {
        Table table = Table.of(
                "node",
                "peer",
                "alive",
                "build",
                "arch",
                "roles",
                "maintenance",
                "components",
                "status",
                "not understood");
        Director all = NetworkIdentity.needed(director);
        List<Director.Ignored> ignored = all.ignored();
        for (Director.NodeReport node : all.nodes()) {
            table.row(
                    node.name(),
                    node.peer(),
                    node.alive(),
                    node.status().getOrDefault(BUILD, "unknown"),
                    Architectures.of(node),
                    node.roles().stream().sorted().toList(),
                    node.maintenance(),
                    components(node),
                    node.status().entrySet().stream()
                            .filter(line -> !List.of(BUILD, HostPlatform.KEY, Architectures.LABEL)
                                    .contains(line.getKey()))
                            .map(line -> line.getKey() + ": " + line.getValue())
                            .sorted()
                            .toList(),
                    ignored.stream()
                            .filter(one ->
                                    one.kind().equals("report") && one.signers().contains(node.peer()))
                            .map(Director.Ignored::why)
                            .toList());
        }
        return table;
    }

    private static List<String> components(Director.NodeReport node) {
        Stream<String> told = node.components().stream()
                .map(c -> c.component() + " " + c.version() + (c.state().equals("ACTIVE") ? "" : " " + c.state()));
        Stream<String> left = node.leftOut() == 0 ? Stream.of() : Stream.of("and %d more".formatted(node.leftOut()));
        return Stream.concat(told, left).toList();
    }

    /// Desired beside actual: a line for each directive and each member that it concerns, or that runs it.
    private Object status() {
        Table table = Table.of("component", "wanted", "node", "runs", "difference");
        Director all = NetworkIdentity.needed(director);
        List<Director.NodeReport> nodes = all.nodes();
        Map<String, Member> members = new HashMap<>();
        identity.members().forEach(member -> members.put(member.peer().toString(), member));
        for (Directive directive : all.directives().stream()
                .flatMap(one -> Ordinals.expand(one).stream())
                .toList()) {
            List<String> placed = all.placement(directive);
            for (Director.NodeReport node : nodes) {
                Optional<Director.Running> runs = node.components().stream()
                        .filter(c -> c.component().equals(directive.key()))
                        .filter(c -> !ABOUT_ROLLOUTS.contains(c.state()))
                        .findFirst();
                Optional<Director.Running> told = node.components().stream()
                        .filter(c -> c.component().equals(directive.key()))
                        .filter(c -> ABOUT_ROLLOUTS.contains(c.state())
                                && c.version().equals(Long.toString(directive.sequence())))
                        .findFirst();
                boolean wanted =
                        placed.contains(node.peer()) && (directive.count() != Directive.ON_DEMAND || runs.isPresent());
                if (wanted || runs.isPresent()) {
                    Optional<String> owner =
                            wanted ? Optional.empty() : byOwner(node, directive, members.get(node.peer()));
                    table.row(
                            directive.key(),
                            wanted ? versions(directive) : owner.orElse("no"),
                            node.name(),
                            runs.map(Director.Running::version).orElse(""),
                            told.map(c -> c.state().toLowerCase(Locale.ROOT) + ": " + c.problem())
                                    .orElseGet(() -> difference(directive, wanted, owner.isPresent(), node, runs)));
                } else if (directive.count() == Directive.ALL) {
                    absence(node, directive, members.get(node.peer()))
                            .ifPresent(why -> table.row(
                                    directive.key(), node.alive() ? "no" : versions(directive), node.name(), "", why));
                }
            }
            all.shortfall(directive).forEach(why -> table.row(directive.key(), versions(directive), "", "", why));
            if (directive.instance().isEmpty() && placed.size() < directive.count()) {
                table.row(
                        directive.key(),
                        versions(directive),
                        "",
                        "",
                        "%d of %d replicas have no node"
                                .formatted(directive.count() - placed.size(), directive.count()));
            }
        }
        return table;
    }

    /// Who wants a component on a node that follows no directive for it.
    ///
    /// @param member null if it has just left
    private static Optional<String> byOwner(Director.NodeReport node, Directive directive, Member member) {
        if (!PolicyReport.permits(node.status(), directive.component())) {
            return Optional.of("by its owner's policy");
        }
        return member == null || LiveMember.takesPart(member) ? Optional.empty() : Optional.of("by its owner");
    }

    /// Why a member does not run what is directed to all; empty if the directive does not select it.
    ///
    /// @param member null if it has just left
    private static Optional<String> absence(Director.NodeReport node, Directive directive, Member member) {
        if (member == null) {
            return Optional.empty();
        }
        // What resources and architecture it has, an unreachable node does not report.
        Set<String> roles = new HashSet<>(node.roles());
        roles.addAll(member.roles());
        if (!directive.selector().nodes().selects(roles, member.labels())) {
            return Optional.empty();
        }
        if (member.isGuest()) {
            return Optional.of("a guest loads nothing that is directed");
        }
        if (!PolicyReport.permits(node.status(), directive.component())) {
            return Optional.of(PolicyReport.refusal(directive.component()));
        }
        if (!LiveMember.takesPart(member)) {
            return Optional.of("a member with %s access loads nothing that is directed"
                    .formatted(member.access().text()));
        }
        return node.alive() ? Optional.empty() : Optional.of("the node is not heard");
    }

    /// Of an instance that of its settings, as nodes report it.
    private static String versions(Directive directive) {
        return !directive.instance().isEmpty()
                ? Revisions.of(directive.settings())
                : directive.versions().isEmpty() ? "any" : directive.versions();
    }

    /// As a node does whose wave has not begun.
    private static boolean runsOtherVersion(Directive directive, Director.Running runs) {
        return directive.instance().isEmpty()
                && runs.state().equals(NodeState.ACTIVE)
                && !Versions.parse(directive.versions()).includes(runs.version());
    }

    private static String difference(
            Directive directive,
            boolean wanted,
            boolean byOwner,
            Director.NodeReport node,
            Optional<Director.Running> runs) {
        if (!node.alive()) {
            return "the node is not heard";
        }
        if (runs.isEmpty()) {
            return "not loaded yet";
        }
        if (!runs.get().problem().isEmpty()) {
            return runs.get().problem();
        }
        if (runs.get().state().equals(NodeState.STARTING) || wanted && runsOtherVersion(directive, runs.get())) {
            return "on its way";
        }
        return wanted || byOwner ? "" : "kept until its replacement runs, or needed by another lease on that node";
    }
}
