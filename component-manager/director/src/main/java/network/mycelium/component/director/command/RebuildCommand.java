package network.mycelium.component.director.command;

import static network.mycelium.node.command.ValueType.PATH;

import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import network.mycelium.component.Director;
import network.mycelium.component.Director.NodeReport;
import network.mycelium.identity.Charters;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.Host;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandException;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.CommandRunner;
import network.mycelium.node.command.Table;
import network.mycelium.support.deadline.ProgressDeadline;
import org.osgi.service.component.ComponentServiceObjects;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// `network rebuild` recovers a network with the members that are left, even one. The operator confirms the plan by
/// naming the lost members.
@Component(service = CommandGroup.class)
public final class RebuildCommand implements CommandGroup {
    private static final int LONGEST = 64 << 10;
    private static final String SPORES = "spores";
    private static final List<String> FORCE = List.of("spore", "force", "--yes");
    /// The component may have to be fetched, and learns a few seconds later than others that members are gone.
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static final Duration AGAIN = Duration.ofMillis(500);

    private final NetworkIdentity identity;
    private final Host host;

    // Only while the node is in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Charters charters;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Director director;

    // Brought by the shell, which needs this command in turn.
    @Reference(
            service = CommandRunner.class,
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC)
    volatile ComponentServiceObjects<CommandRunner> commands;

    @Activate
    public RebuildCommand(@Reference NetworkIdentity identity, @Reference Host host) {
        this.identity = identity;
        this.host = host;
    }

    @Override
    public CommandList commands() {
        Command rebuild = Command.named("rebuild", "Recover the network after members are permanently lost")
                .details(
                        "Without --lost or --all, it lists the unreachable members and the steps, and changes nothing.")
                .option("--lost MEMBER,...", "The members to remove")
                .option("--all", "Remove all other members, after a restore. It refuses if one is reachable")
                .option("--code FILE", PATH, "File with one recovery code on each line, or - for standard input")
                .usesKey()
                .localOnly()
                .example("--lost birch,elm --code codes.txt")
                .runs(this::recover);
        return CommandList.of("network", rebuild).topic("Maintenance");
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        Director here = director;
        return kind.equals("--lost") && here != null
                ? unreachable(here).stream().map(NodeReport::name).toList()
                : List.of();
    }

    private Object recover(Arguments a, PrintStream out) throws Exception {
        if (a.has("--all")) {
            return rebuildAlone(codes(a));
        }
        Director here = NetworkIdentity.needed(director);
        List<String> unreachable =
                unreachable(here).stream().map(NodeReport::peer).toList();
        boolean isAlone = unreachable.size() == here.nodes().size() - 1;
        if (a.has("--lost")) {
            List<Member> lost = new ArrayList<>();
            for (String name : a.list("--lost", "")) {
                lost.add(lost(name, unreachable));
            }
            return rebuild(lost, isAlone, codes(a));
        }
        List<Member> lost = unreachable.stream().map(identity::named).toList();
        if (lost.isEmpty()) {
            return "All members are reachable; there is nothing to rebuild.";
        }
        return plan(lost, isAlone, a, out);
    }

    private Table rebuildAlone(List<String> codes) throws Exception {
        var deadline = ProgressDeadline.loadAdjusted(TIMEOUT);
        while (director == null && deadline.sleep(AGAIN)) {
            // The node has just booted.
        }
        Director here = NetworkIdentity.needed(director);
        // Until then, members that live may not have been heard.
        while (here.stage() != Director.Stage.SETTLED) {
            Thread.sleep(AGAIN);
        }
        List<String> unreachable =
                unreachable(here).stream().map(NodeReport::peer).toList();
        List<Member> others = others();
        List<Member> living = others.stream()
                .filter(member -> !unreachable.contains(member.peer().toString()))
                .toList();
        if (!living.isEmpty()) {
            throw new CommandException(
                    1,
                    ("The network is not lost: this node reaches %s, and remains one of its members."
                                    + " `network rebuild` lists the members that are lost.")
                            .formatted(names(living, ", ")));
        }
        Table table = rebuild(others, true, codes);
        // An operator that joined with a ticket is still a member after its removal from the charter.
        for (Member member : others()) {
            identity.revoke(member.peer());
            table.row("revoke member " + member.name(), "done");
        }
        return table;
    }

    private List<Member> others() {
        return identity.members().stream()
                .filter(member -> !member.revoked() && !member.peer().equals(host.id()))
                .toList();
    }

    private List<NodeReport> unreachable(Director here) {
        return here.nodes().stream()
                .filter(node -> !node.alive() && !node.peer().equals(host.id().toString()))
                .toList();
    }

    private Member lost(String name, List<String> unreachable) {
        Member member = identity.named(name);
        if (!unreachable.contains(member.peer().toString())) {
            throw new IllegalArgumentException(
                    "%s is reachable, so it is not lost. Use `network revoke` to remove it.".formatted(name));
        }
        return member;
    }

    private static List<String> codes(Arguments a) throws IOException {
        if (!a.has("--code")) {
            return List.of();
        }
        return a.textOf(a.option("--code", ""), LONGEST)
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .toList();
    }

    private Object plan(List<Member> lost, boolean isAlone, Arguments a, PrintStream out) throws IOException {
        Table table = Table.of("step");
        new Rebuild(identity, NetworkIdentity.needed(charters), host.id(), lost, codes(a))
                .steps(isAlone)
                .forEach(step -> table.row(step.what()));
        if (hasSpore()) {
            table.row("restart the primary spore from its remaining members");
        }
        if (!a.has("--json")) {
            out.printf(
                    "Unreachable: %s. If they are permanently lost, `network rebuild --lost %s` runs these steps:%n",
                    names(lost, ", "), names(lost, ","));
        }
        return table;
    }

    private static String names(List<Member> members, String between) {
        return members.stream().map(Member::name).collect(Collectors.joining(between));
    }

    private Table rebuild(List<Member> lost, boolean isAlone, List<String> codes) throws Exception {
        Table table = Table.of("step", "outcome");
        var rebuild = new Rebuild(identity, NetworkIdentity.needed(charters), host.id(), lost, codes);
        for (Rebuild.Step step : rebuild.steps(isAlone)) {
            table.row(step.what(), step.work().run());
        }
        if (hasSpore()) {
            table.row("restart the primary spore from its remaining members", force());
        }
        return table;
    }

    /// Also where its component is about to be loaded, as on a node that has just come back from a backup.
    private boolean hasSpore() {
        Director here = director;
        ComponentServiceObjects<CommandRunner> shell = commands;
        return shell != null
                && (here != null
                                && here.directives().stream()
                                        .anyMatch(one -> one.component().equals(SPORES))
                        || shell.getService().commands().stream()
                                .anyMatch(scope -> scope.scope().equals(FORCE.getFirst())));
    }

    /// By its command: the component that has the group is above this one, and may not be loaded.
    private String force() throws InterruptedException {
        CommandRunner runner = commands.getService();
        var caller = new CommandRunner.Caller("network rebuild", "", Access.FULL, true);
        var limits = new CommandRunner.Limits(TIMEOUT, LONGEST);
        long end = System.nanoTime() + TIMEOUT.toNanos();
        List<String> words = new ArrayList<>(FORCE);
        while (true) {
            CommandRunner.Answer answer = runner.run(words, caller, limits);
            // The operator has named all members that are lost, so no data is waited for.
            if (answer.error().contains("--empty") && !words.contains("--empty")) {
                words.add("--empty");
                continue;
            }
            if (answer.error().contains("has a majority and a leader")) {
                return "not needed";
            }
            if (answer.exit() == 0 || System.nanoTime() - end > 0) {
                return answer.exit() == 0 ? "done" : answer.error();
            }
            Thread.sleep(AGAIN);
        }
    }
}
