package network.mycelium.nat;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Table;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// `p2p reach` and `p2p nat`.
@Component
public final class NatCommands implements CommandGroup {
    private final NatNode node;

    @Activate
    public NatCommands(@Reference NatService service) {
        this(service.node());
    }

    NatCommands(NatNode node) {
        this.node = node;
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                "p2p",
                Command.named("reach", "Show whether each member is direct, punched, relayed or unreachable")
                        .details("This dials the members that are alive and not connected, for at most 8 seconds. It"
                                + " omits those that it had no time to dial.")
                        .argument("[MEMBER]", "A member's name or peer ID. Default: all other members")
                        .option("--no-dial", "Dial nobody, and omit the members that are alive and not connected")
                        .access(Access.READ_ONLY)
                        .answers("[member, reach, address?, reason]")
                        .example("birch")
                        .runs(this::reach),
                Command.named("nat", "Show whether this node is reachable, its relays, and what it relays")
                        .access(Access.READ_ONLY)
                        .answers("{reachability, behind nat:flag, public address?, relays:texts, is relay:flag,"
                                + " reservations:integer, circuits:integer, relayed bytes:integer}")
                        .runs(_ -> status()));
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        return kind.equals("MEMBER") ? node.members().names().values() : List.of();
    }

    private Table reach(Arguments arguments) throws InterruptedException {
        var report = new ReachReport(node);
        List<PeerId> peers = report.select(arguments.word(0, ""));
        if (!arguments.has("--no-dial")) {
            report.dial(peers);
        }
        Table table = Table.of("member", "reach", "address", "reason");
        // The reason names the relay, so the address omits its peer id.
        report.rows(peers)
                .forEach(row -> table.row(
                        row.member(), row.reach().text(), row.address().map(NatCommands::endpoint), row.reason()));
        return table;
    }

    private static String endpoint(Multiaddr address) {
        return address.toString().replaceFirst("/p2p/.*", "");
    }

    private Table status() {
        List<Multiaddr> translated = node.reachability().translated();
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("reachability", node.reachability().verdict().text());
        values.put("behind nat", !translated.isEmpty());
        values.put(
                "public address",
                node.reachability()
                        .address()
                        .or(() -> translated.stream().findFirst())
                        .map(Multiaddr::toString));
        values.put(
                "relays",
                node.reservations().held().stream()
                        .map(new ReachReport(node)::name)
                        .sorted()
                        .toList());
        values.put("is relay", node.isRelay());
        values.put("reservations", node.relay().reservations());
        values.put("circuits", node.relay().circuits());
        values.put("relayed bytes", node.relay().bytes());
        return Table.single(values);
    }
}
