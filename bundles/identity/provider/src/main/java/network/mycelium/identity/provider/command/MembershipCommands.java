package network.mycelium.identity.provider.command;

import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.IdentityException.Kind;
import network.mycelium.identity.Member;
import network.mycelium.identity.MemberHoldings;
import network.mycelium.identity.Network;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.NetworkIdentity.Invitation;
import network.mycelium.identity.SeedSpores;
import network.mycelium.identity.Statement;
import network.mycelium.identity.Statements;
import network.mycelium.identity.core.document.Charter;
import network.mycelium.identity.provider.seed.SeedLocation;
import network.mycelium.identity.provider.view.MemberNames;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.NodeControl;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.UsageException;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// `network:` who is in the network that this node belongs to, by which keys, and what is signed there.
@Component(service = CommandGroup.class)
public final class MembershipCommands implements CommandGroup {
    private final NetworkIdentity identity;
    private final Host host;

    // Only while the node is in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    private volatile Statements statements;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    private volatile SeedSpores seeds;

    @Activate
    public MembershipCommands(@Reference NetworkIdentity identity, @Reference Host host) {
        this.identity = identity;
        this.host = host;
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    private volatile NodeControl node;

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    volatile List<MemberHoldings> holdings = List.of();

    private static List<Command> all() {
        return List.of(
                Command.of(
                                "init",
                                "NAME | --network-name NAME [--recovery-file FILE | --no-recovery] [--threshold N]",
                                "Make a network with this node as its founder",
                                0,
                                1)
                        .with(List.of("--no-recovery"), List.of("--network-name", "--recovery-file", "--threshold")),
                Command.of(
                                "recover-network",
                                "GENESIS-FILE ADDRESS --code FILE [--name NAME]",
                                "Come back as an operator of a network, by its recovery codes",
                                2,
                                2)
                        .valued("--code", "--name"),
                Command.of("genesis", "FILE", "Write the network's genesis document to a file", 1, 1),
                Command.of(
                        "alone",
                        "",
                        "Let this node speak though there is no other member to compare with since its start",
                        0,
                        0),
                Command.of(
                                "invite",
                                "[--access LEVEL] [--roles R,...] [--labels K=V,...] [--uses N] [--hours N]"
                                        + " [--seed-spore FILE]",
                                "Make a ticket for a new member",
                                0,
                                0)
                        .valued("--access", "--roles", "--labels", "--uses", "--hours", "--seed-spore"),
                Command.of(
                                "join",
                                "[TICKET | --ticket-file FILE] [--seed-spore FILE-OR-URL] [--name NAME]; - is the"
                                        + " standard input",
                                "Join the network of a ticket",
                                0,
                                1)
                        .valued("--seed-spore", "--ticket-file", "--name"),
                Command.of("leave", "[--force]", "Leave the network; the other members list this node as left", 0, 0)
                        .flags("--force"),
                Command.of("members", "", "List the members, their states and when their certificates expire", 0, 0),
                Command.of("revoke", "NAME", "Revoke a membership; no data is deleted", 1, 1),
                Command.of("readmit", "NAME PEER", "Let a revoked member in again, under another key", 2, 2),
                Command.of("rotate-key", "[--code FILE|-]", "Give this node another key; it starts again at once", 0, 0)
                        .valued("--code"),
                Command.of("confirm", "NAME", "Say that a member's present key is the right one", 1, 1),
                Command.of("recover", "NAME PEER", "Say that a member lost its key, and has another one", 2, 2),
                Command.of(
                                "audit",
                                "[--check] | [--lines N] [--before NUMBER]",
                                "List what was done to the network from this node, or compare that with the members",
                                0,
                                0)
                        .with(List.of("--check"), List.of("--lines", "--before")));
    }

    @Override
    public CommandList commands() {
        return CommandList.of("network", all())
                .allow(Access.READ_ONLY, "members", "audit")
                .usesKey(
                        "init",
                        "recover-network",
                        "alone",
                        "invite",
                        "join",
                        "leave",
                        "revoke",
                        "readmit",
                        "rotate-key",
                        "confirm",
                        "recover")
                .localOnly("genesis", "init", "recover-network", "alone", "invite", "join", "leave", "rotate-key")
                .answers(
                        "[name, peer, access, roles:texts, labels:texts, issued:time, state, former keys:texts,"
                                + " expires:time?]",
                        "members")
                .answers(
                        "[number:integer, time:time, who, key, action, details, outcome, hash] | [member, "
                                + "entries:integer, state]",
                        "audit");
    }

    @Override
    public Object run(String command, Arguments a, PrintStream out) throws Exception {
        return switch (command) {
            case "init" -> init(a);
            case "invite" -> invite(a);
            case "join" -> join(a);
            case "leave" -> leave(a.has("--force"));
            case "members" -> MembershipTables.members(identity.memberStatuses());
            case "recover-network" -> recoverNetwork(a);
            case "genesis" -> genesis(a.path(0));
            case "alone" -> alone();
            case "revoke" -> revoke(a.word(0));
            case "readmit" -> readmit(a.word(0), a.word(1, PeerId::parse));
            case "rotate-key" -> rotateKey(a);
            case "confirm" -> confirm(a.word(0));
            case "recover" -> recover(a.word(0), a.word(1, PeerId::parse));
            case "audit" -> MembershipTables.audit(identity, a);
            default -> throw new IllegalArgumentException("There is no command " + command);
        };
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        return command.equals("init") ? List.of() : NetworkArguments.names(identity, kind);
    }

    private Object init(Arguments arguments) throws Exception {
        String name = arguments.option("--network-name", arguments.word(0, ""));
        if (name.isEmpty()) {
            throw new UsageException("A network needs a name: network init NAME");
        }
        boolean recovery = !arguments.has("--no-recovery");
        String file = arguments.option("--recovery-file", "");
        int threshold = arguments.number("--threshold", 1);
        if (threshold < 1 || threshold > Charter.MAX_KEYHOLDERS) {
            throw new UsageException(
                    "Invalid --threshold %d: expected 1 to %d".formatted(threshold, Charter.MAX_KEYHOLDERS));
        }
        // Before the network is there, so that its codes do not get lost for a typing error.
        Path codes = file.isEmpty() ? null : NetworkArguments.ownersFile(arguments.path(file));
        NetworkIdentity.Founding founding =
                arguments.has("--threshold") ? identity.init(name, recovery, threshold) : identity.init(name, recovery);
        Map<String, Object> values = describe(founding.network());
        if (threshold > 1) {
            values.put(
                    "threshold",
                    "%d; until `network charter add` has named that many operators, all of them sign"
                            .formatted(threshold));
        }
        if (!recovery) {
            values.put("recovery", "none: who gets this node's key has the network, for good");
        } else if (codes != null) {
            NetworkArguments.writeCodes(codes, founding.codes());
            values.put("recovery codes", "in %s; keep them off this machine".formatted(codes.toAbsolutePath()));
        } else {
            values.put("recovery codes", founding.codes());
            values.put(
                    "recovery",
                    "write them down, each at another place: two of this node and the codes amend the charter");
        }
        return Table.single(values);
    }

    private static Map<String, Object> describe(Network network) {
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("network", network.name());
        values.put("id", network.id());
        values.put("created", network.created().toString());
        values.put("founders", network.founders().stream().map(PeerId::toString).toList());
        values.put("signatures needed", network.threshold());
        return values;
    }

    private Object recoverNetwork(Arguments arguments) throws Exception {
        Network network = identity.recoverNetwork(
                NetworkArguments.document(arguments.path(0)),
                arguments.word(1, Multiaddr::parse),
                arguments.option("--name", "recovered"),
                NetworkArguments.codes(arguments));
        return "This node is an operator of %s, beside the lost one: take that out with `network charter remove`."
                .formatted(network.name());
    }

    private Object genesis(Path file) throws Exception {
        Files.write(file, identity.genesis());
        return "Written to %s; keep it with the recovery codes.".formatted(file);
    }

    private Object alone() throws Exception {
        identity.alone();
        return "This node speaks without having compared with another one.";
    }

    private Object invite(Arguments arguments) throws Exception {
        String ticket = identity.invite(new Invitation(
                Access.parse(arguments.option("--access", "standard")),
                arguments.list("--roles", "hypha"),
                arguments.pairs("--labels"),
                arguments.number("--uses", 1),
                Duration.ofHours(arguments.number("--hours", 24))));
        String file = arguments.option("--seed-spore", "");
        if (file.isEmpty()) {
            return ticket;
        }
        URI place = SeedSpores.place(arguments.location(file));
        NetworkIdentity.needed(seeds).offer(place, "", ticket);
        return "Written to %s; `network join --seed-spore` reads it from there or from a web server."
                .formatted(place.getScheme().equals("file") ? Path.of(place) : place);
    }

    private Object join(Arguments arguments) throws Exception {
        String ticket = ticket(arguments);
        if (ticket.isBlank()) {
            throw new UsageException(
                    "To join takes a ticket: network join TICKET, or --ticket-file FILE, or --seed-spore FILE-OR-URL");
        }
        Map<String, Object> values =
                describe(identity.join(ticket, arguments.option("--name", MemberNames.byDefault(host.id()))));
        // A recovered member or an operator keeps its terms, whatever the ticket says.
        identity.member(host.id()).ifPresent(self -> {
            values.put("name", self.name());
            values.put("access", self.access().text());
            values.put("roles", self.roles());
            values.put("labels", MembershipTables.labels(self));
        });
        return Table.single(values);
    }

    /// The ticket first, for a seed spore may have one too.
    private static String ticket(Arguments arguments) throws IOException {
        String file = arguments.option("--ticket-file", arguments.word(0, "").equals("-") ? "-" : "");
        String ticket = file.isEmpty() ? arguments.word(0, "") : arguments.firstLineOf(file);
        String seed = arguments.option("--seed-spore", "");
        return seed.isEmpty() ? ticket : ticket + "\n" + seed(SeedSpores.place(arguments.location(seed)));
    }

    private static String seed(URI place) throws IOException {
        return SeedLocation.of(place, "")
                .read()
                .text()
                .orElseThrow(() -> new IOException("There is no seed spore at " + place));
    }

    private Object leave(boolean forced) throws Exception {
        long left = forced ? 0 : leftWithoutOperator();
        if (left > 0) {
            throw new IdentityException(
                    Kind.STATE,
                    ("This node is the only operator: without it nobody admits, directs or revokes the other members (%d)."
                                    + " Make one of them operator first, by `network charter add NAME`, or leave by"
                                    + " --force")
                            .formatted(left));
        }
        String held = held(host.id());
        boolean unheard = identity.members().stream()
                        .anyMatch(m -> !m.revoked() && !m.peer().equals(host.id()))
                && host.connections().isEmpty();
        identity.leave();
        return "This node belongs to no network now."
                + (unheard ? " It reached no member, so they list it as unreachable until `network revoke`." : "")
                + held;
    }

    /// What a member stores, as further lines of a command's output.
    private String held(PeerId peer) {
        List<String> all = holdings.stream()
                .flatMap(source -> source.heldBy(peer).stream())
                .toList();
        return all.isEmpty()
                ? ""
                : "\nThis data stays on that node's disk, but the network cannot reach it:\n  "
                        + String.join("\n  ", all);
    }

    /// @return how many members would have no operator without this node
    private long leftWithoutOperator() {
        List<Member> present =
                identity.members().stream().filter(m -> !m.revoked()).toList();
        List<PeerId> operators = present.stream()
                .filter(m -> m.access() == Access.FULL)
                .map(Member::peer)
                .toList();
        return operators.equals(List.of(host.id())) ? present.size() - 1 : 0;
    }

    private Object revoke(String name) throws Exception {
        PeerId peer = NetworkArguments.anyMember(identity, name).peer();
        String held = held(peer);
        identity.revoke(peer);
        return name + " is no member any more." + held;
    }

    private Object readmit(String name, PeerId next) throws Exception {
        Member member = NetworkArguments.anyMember(identity, name);
        return said(identity.readmit(member.peer(), next));
    }

    private Object rotateKey(Arguments arguments) throws Exception {
        PeerId next = identity.rotateKey(NetworkArguments.codes(arguments));
        NodeControl control = node;
        if (control != null) {
            control.restart();
        }
        return ("The network knows this node as %s from now on. "
                        + (control == null ? "Stop and start it. " : "Restarting. ")
                        + "Have an operator say `network confirm` for"
                        + " it: until then who has the old key can lock this node out.")
                .formatted(next);
    }

    private Object confirm(String name) throws Exception {
        return said(identity.confirm(NetworkArguments.anyMember(identity, name).peer()));
    }

    private Object recover(String name, PeerId next) throws Exception {
        return said(identity.recover(NetworkArguments.anyMember(identity, name).peer(), next));
    }

    private Object said(Statement said) {
        return NetworkIdentity.needed(statements).told(said.kind(), said.key());
    }
}
