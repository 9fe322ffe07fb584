package network.mycelium.remote;

import static java.time.temporal.ChronoUnit.SECONDS;
import static network.mycelium.node.command.ValueType.KEY_VALUES;
import static network.mycelium.node.command.ValueType.duration;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandBuilder;
import network.mycelium.node.command.CommandException;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.CommandRunner;
import network.mycelium.node.command.Secrets;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.UsageException;
import network.mycelium.shell.CommandLine;
import network.mycelium.shell.Orders;
import network.mycelium.shell.Orders.Order;
import network.mycelium.shell.Orders.Outcome;
import network.mycelium.shell.RemoteShell;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// `network:` commands on other nodes: one command on one node, and orders for many.
@Component(service = CommandGroup.class)
public final class OrderCommands implements CommandGroup {
    private static final int TIMEOUT_SECONDS = 60;
    /// Part of the protocol: `network outcomes` on other nodes, also older ones, matches this text.
    private static final String UNKNOWN = "Nothing is known here of what became";
    private static final Pattern DONE = Pattern.compile("exit \\d{1,10} at (\\d{4}-\\d\\d-\\d\\dT[0-9:.]{5,20}Z)");

    private final NetworkIdentity identity;
    private final CommandRunner shell;

    // Only while the node is in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    private volatile RemoteShell remote;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    private volatile Orders orders;

    @Activate
    public OrderCommands(@Reference NetworkIdentity identity, @Reference CommandRunner shell) {
        this.identity = identity;
        this.shell = shell;
    }

    @Override
    public CommandList commands() {
        Command on = Command.named("on", "Run a command on another node")
                .alias("exec")
                .details(
                        "This node's access level decides what the other node allows. Quote a command that has options, or put -- before it.")
                .argument("NODE", "Name or peer ID of the member")
                .argument("[--] COMMAND...", "The command and its arguments")
                .usesKey()
                .localOnly()
                .example("birch node health")
                .example("birch 'node log --level ERROR'")
                .runs(this::on);
        Command order = Command.named("order", "Sign an order: a command that the selected nodes run once")
                .details("A node that is down runs the order when it returns before the deadline.")
                .argument("COMMAND", "The command and its arguments, in quotes")
                .option("--nodes NODE,...", "Select only these members. Default: all")
                .option("--roles ROLE,...", "Select only members with one of these roles")
                .option("--labels KEY=VALUE,...", KEY_VALUES, "Select only members with these labels")
                .option("--deadline|--seconds DURATION", duration(SECONDS).orElse("1h"), "How long the order is valid")
                .usesKey()
                .localOnly()
                .example("'component update weather' --labels zone=a --deadline 10m")
                .runs(this::order);
        Command orders = Command.named("orders", "List the orders whose deadline has not passed")
                .access(Access.READ_ONLY)
                .answers("[number, command, nodes:texts, roles:texts, labels:texts, given:time, deadline:time, "
                        + "signers:texts]")
                .runs(a -> orders());
        Command outcome = aboutOrder("outcome", "Show the result of an order on this node")
                .alias("result")
                .answers("{exit:integer, done:time, output}")
                .runs(a -> outcome(a.text("ORDER")));
        Command outcomes = aboutOrder("outcomes", "Show the result of an order on each node")
                .alias("results")
                .usesKey()
                .localOnly()
                .runs(a -> outcomes(a.text("ORDER")));
        return CommandList.of("network", on, order, orders, outcome, outcomes).topic("Remote commands");
    }

    private static CommandBuilder aboutOrder(String name, String summary) {
        return Command.named(name, summary)
                .argument("ORDER", "Number of the order, as `network orders` lists it")
                .example("3f9a1c0e7b2d4856");
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        Orders there = orders;
        return switch (kind) {
            case "NODE", "--nodes" ->
                identity.members().stream()
                        .filter(member -> !member.revoked())
                        .map(Member::name)
                        .toList();
            case "ORDER" ->
                there == null
                        ? List.of()
                        : there.orders().stream().map(Order::id).toList();
            default -> List.of();
        };
    }

    private PeerId node(String nameOrPeer) {
        return identity.named(nameOrPeer).peer();
    }

    private Object on(Arguments arguments, PrintStream out) throws Exception {
        List<String> words = arguments.all("COMMAND");
        var error = new ByteArrayOutputStream();
        int exit = NetworkIdentity.needed(remote)
                .run(node(arguments.text("NODE")), command(words, arguments.has("--json")), out, error);
        String problem = error.toString(StandardCharsets.UTF_8).strip();
        if (exit != 0) {
            // Whatever else a member may send, there are two kinds of failure.
            throw new CommandException(exit == UsageException.EXIT ? exit : 1, arguments.text("NODE") + ": " + problem);
        }
        return problem.isEmpty() ? null : problem;
    }

    private static List<String> command(List<String> words, boolean json) {
        List<String> command = new ArrayList<>(words.size() == 1 ? CommandLine.words(words.getFirst()) : words);
        if (json) {
            command.add("--json");
        }
        return command;
    }

    private void checkRemote(List<String> command) {
        String[] name = String.join(":", command.subList(0, Math.min(2, command.size())))
                .split(":", 3);
        for (CommandList list : shell.commands()) {
            for (Command known : list.commands()) {
                boolean called = name.length > 1 && name[0].equalsIgnoreCase(list.scope()) && known.hasName(name[1]);
                if (called && (known.usesKey() || known.local())) {
                    throw new IllegalArgumentException("%s:%s runs in a node's own shell only, so it cannot be ordered."
                            .formatted(list.scope(), known.name()));
                }
            }
        }
    }

    private Object order(Arguments arguments, PrintStream out) throws Exception {
        List<String> command = CommandLine.words(arguments.text("COMMAND"));
        // What no node would do is found out here, not on all of them. They may have commands that this one has not.
        checkRemote(command);
        Order given = NetworkIdentity.needed(orders)
                .give(
                        command,
                        arguments.list("--nodes", "").stream().map(this::node).toList(),
                        arguments.list("--roles", ""),
                        arguments.pairs("--labels"),
                        arguments.duration("--deadline"));
        boolean holds = orders.orders().stream().anyMatch(o -> o.id().equals(given.id()));
        if (!arguments.has("--json")
                && command.stream().anyMatch(word -> !Secrets.hide(word).equals(word))) {
            out.println("Every member can read an order, and with it the secrets in this one.");
        }
        String text = holds
                ? "Ordered, number %s; `network outcomes %s` shows the results."
                : "Proposed, number %s; other operators sign it with `network approve order %s`.";
        return new Shown(
                text.formatted(given.id(), given.id()),
                Map.of("number", given.id(), "holds", holds, "deadline", given.deadline()));
    }

    private Object orders() {
        Table table = Table.of("number", "command", "nodes", "roles", "labels", "given", "deadline", "signers");
        for (Order o : NetworkIdentity.needed(orders).orders()) {
            table.row(
                    o.id(),
                    Secrets.hide(o.command()),
                    o.nodes().stream().map(this::name).toList(),
                    o.roles(),
                    new TreeMap<>(o.labels())
                            .entrySet().stream().map(Object::toString).toList(),
                    o.given(),
                    o.deadline(),
                    o.signers().stream().map(this::name).toList());
        }
        return table;
    }

    private String name(PeerId peer) {
        return identity.member(peer).map(Member::name).orElse(peer.toString());
    }

    private Object outcome(String id) {
        Outcome outcome = NetworkIdentity.needed(orders)
                .outcome(id)
                .orElseThrow(() -> new IllegalArgumentException(
                        "%s of order %s; `network orders` lists the current orders.".formatted(UNKNOWN, id)));
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("exit", outcome.exit());
        data.put("done", outcome.done());
        data.put("output", outcome.output());
        return new Shown(
                "exit %d at %s%n%s"
                        .formatted(
                                outcome.exit(), outcome.done(), outcome.output().stripTrailing()),
                data);
    }

    /// Past its deadline an order is not there any more; who did it still knows.
    private Object outcomes(String id) throws InterruptedException {
        Optional<Order> order = NetworkIdentity.needed(orders).orders().stream()
                .filter(o -> o.id().equals(id))
                .findFirst();
        List<PeerId> concerned = order.map(orders::concerned)
                .orElseGet(() -> identity.members().stream()
                        .filter(m -> !m.revoked())
                        .map(Member::peer)
                        .toList());
        Map<String, CompletableFuture<String>> asked = new TreeMap<>();
        for (PeerId peer : concerned) {
            var answer = new CompletableFuture<String>();
            asked.put(name(peer) + "\n" + peer, answer);
            Thread.ofVirtual().name("outcome of " + peer).start(() -> answer.complete(ask(peer, id)));
        }
        Table table = Table.of("node", "outcome", "done", "output", "problem");
        for (Map.Entry<String, CompletableFuture<String>> entry : asked.entrySet()) {
            String[] answer = answer(entry.getValue()).split("\\R", 2);
            Optional<Instant> done = done(answer[0]);
            String output = answer.length == 2 ? answer[1] : "";
            if (order.isPresent() || done.isPresent()) {
                table.row(
                        entry.getKey().split("\n", 2)[0],
                        done.isPresent() ? answer[0].split(" at ", 2)[0] : answer[0],
                        done,
                        output,
                        answer[0].startsWith("exit 0 ") ? "" : output);
            }
        }
        if (order.isEmpty() && table.rows().isEmpty()) {
            throw new IllegalArgumentException(
                    "There is no order %s, and no reachable member has a result for it; `network orders` lists the current orders."
                            .formatted(id));
        }
        return table;
    }

    /// When an order was done, from what a member says of it, which may be anything.
    private static Optional<Instant> done(String answer) {
        Matcher done = DONE.matcher(answer);
        try {
            return done.matches() ? Optional.of(Instant.parse(done.group(1))) : Optional.empty();
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    private static String answer(CompletableFuture<String> asked) throws InterruptedException {
        try {
            return asked.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            return "does not answer";
        }
    }

    private String ask(PeerId peer, String id) {
        var out = new ByteArrayOutputStream();
        try {
            var error = new ByteArrayOutputStream();
            if (remote.run(peer, List.of("network", "outcome", id), out, error) != 0) {
                String why = error.toString(StandardCharsets.UTF_8).strip();
                return why.startsWith(UNKNOWN) ? "not done yet" : "refuses to tell\n" + why;
            }
            return out.toString(StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            return "not reached\n" + e.getMessage();
        }
    }
}
