package network.mycelium.federation.provider.move;

import static java.time.temporal.ChronoUnit.SECONDS;
import static network.mycelium.node.command.ValueType.PATH;
import static network.mycelium.node.command.ValueType.duration;

import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import network.mycelium.federation.provider.move.MoveJournal.Request;
import network.mycelium.federation.provider.stream.StartingService;
import network.mycelium.identity.Member;
import network.mycelium.identity.Network;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.UsageException;
import network.mycelium.storage.Database;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// The command `network move`.
@Component
public final class MoveCommands implements CommandGroup {
    private static final int MAX_TICKET_FILE = 64 << 10;

    private final MoveService service;
    private final NetworkIdentity identity;
    private final PeerId self;
    private final boolean canReset;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Database database;

    @Activate
    public MoveCommands(
            BundleContext context,
            @Reference MoveService service,
            @Reference NetworkIdentity identity,
            @Reference Host host) {
        this.service = service;
        this.identity = identity;
        this.self = host.id();
        this.canReset = Boolean.parseBoolean(context.getProperty("mycelium.home.reset"));
    }

    @Override
    public CommandList commands() {
        Command move = Command.named("move", "Move this node to a federated network, with its key and audit log")
                .details(
                        "The node is drained, leaves, sets its data aside, restarts and joins. The networks require an agreement of the level migration.")
                .argument("[TICKET]", "The ticket from `network invite` in the other network, or - for standard input")
                .option("--ticket-file FILE", PATH, "Read the ticket from this file")
                .option("--name NAME", "Name of this node in the other network. Default: its present name")
                .option(
                        "--deadline DURATION",
                        duration(SECONDS).between("1s", "24h").orElse("10m"),
                        "How long to wait for the drain before the move is cancelled")
                .option("--force", "Move even if work cannot leave this node, or if this node is an operator")
                .usesKey()
                .localOnly()
                .answers("{network, data}")
                .example("--ticket-file ticket.txt --name birch")
                .runs(this::move);
        return CommandList.of("network", move).topic("Members");
    }

    private Object move(Arguments a, PrintStream out) throws Exception {
        String ticket = ticket(a);
        Network network = NetworkIdentity.needed(identity.network().orElse(null));
        if (!canReset) {
            throw new IOException("This node's launcher cannot move it. Upgrade the distribution first.");
        }
        Database tables = database;
        if (tables == null) {
            throw new IOException("This node's database is not available; see `node health`.");
        }
        if (!tables.dialect().equals("h2")) {
            throw new IOException(
                    "This node uses an external database, whose rows would reach the other network. Switch to the embedded database first.");
        }
        boolean force = a.has("--force");
        if (!force) {
            requireNoOperator(identity.members(), self);
        }
        StartingService.await(identity, () -> service.bridges);
        String name = a.option("--name", identity.member(self).map(Member::name).orElse(""));
        MoveService.Moved moved =
                service.move(new Request(ticket, name, force, a.duration("--deadline")), network.id(), line -> {
                    if (!a.has("--json")) {
                        out.println(line);
                        out.flush();
                    }
                });
        return new Shown(
                "This node has left %s. It restarts and joins %s.\nThe data of %s is in %s."
                        .formatted(network.name(), moved.network(), network.name(), moved.data()),
                Map.of("network", moved.network(), "data", moved.data().toString()));
    }

    /// An operator's key would keep its vote in the charter.
    static void requireNoOperator(List<Member> members, PeerId self) throws IOException {
        List<Member> present =
                members.stream().filter(member -> !member.revoked()).toList();
        if (present.size() > 1
                && present.stream().anyMatch(member -> member.peer().equals(self) && member.access() == Access.FULL)) {
            throw new IOException(
                    "This node is an operator, and its network has other members. Move those first, remove this node with `network charter remove`, or use --force.");
        }
    }

    private static String ticket(Arguments a) throws IOException {
        if (a.has("--ticket-file") && a.has("TICKET")) {
            throw new UsageException("TICKET and --ticket-file are mutually exclusive.");
        }
        String file = a.option("--ticket-file", a.word(0, "").equals("-") ? "-" : "");
        String ticket = switch (file) {
            case "" -> a.word(0, "");
            case "-" -> a.firstLineOf(file);
            default -> a.textOf(file, MAX_TICKET_FILE);
        };
        if (ticket.isBlank()) {
            throw new UsageException("Missing ticket: give TICKET or --ticket-file.");
        }
        // Mail programs break long lines.
        return ticket.replaceAll("\\s", "");
    }
}
