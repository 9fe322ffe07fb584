package network.mycelium.mycorrhiza.provider.mesh.info;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.mycorrhiza.mesh.Destination;
import network.mycelium.mycorrhiza.mesh.Information;
import network.mycelium.mycorrhiza.mesh.NodeCard;
import network.mycelium.mycorrhiza.mesh.Packet;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandException;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.TerminalText;
import network.mycelium.node.command.ValueType;
import network.mycelium.support.json.Fields;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// The `info` commands.
@Component
public final class InfoCommands implements CommandGroup {
    private static final String TYPE = "The packet type, such as knowledge_discovery or threat_alert";

    private final NetworkIdentity identity;
    private final Envelopes envelopes;

    // Only while the node is in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile PacketComponent packets;

    @Activate
    public InfoCommands(@Reference NetworkIdentity identity, @Reference Envelopes envelopes) {
        this.identity = identity;
        this.envelopes = envelopes;
    }

    private InfoContext context() {
        return new InfoContext(NetworkIdentity.needed(packets).service, identity, envelopes);
    }

    @Override
    public CommandList commands() {
        List<Command> all = new ArrayList<>(packetCommands());
        all.addAll(new KnowledgeCommands(this::context).declare());
        all.addAll(new PollCommands(this::context).declare());
        return CommandList.of("info", all).topic("Packets");
    }

    private List<Command> packetCommands() {
        return List.of(
                SendOptions.declare(Command.named("send", "Sign and send a packet whose payload is in a file")
                                .argument("TYPE", TYPE)
                                .argument(
                                        "FILE",
                                        ValueType.PATH,
                                        "A JSON object of at most 16 KiB; - for the standard input"))
                        .example("knowledge_discovery finding.json --interest vision --ack")
                        .runs((a, out) -> send(a, out, payload(a))),
                SendOptions.declare(Command.named("publish", "Sign and send a packet whose payload is an argument")
                                .details("Unlike `info send`, this command is available to remote callers.")
                                .argument("TYPE", TYPE)
                                .argument("JSON", "A JSON object of at most 16 KiB"))
                        .example("threat_alert '{\"threat_type\":\"scan\"}' --priority urgent")
                        .runs((a, out) -> send(a, out, a.text("JSON"))),
                Command.named("follow", "Add interests to this node's card, and list them")
                        .argument("[INTEREST...]", "Names that senders give with --interest")
                        .usesKey()
                        .answers("{interests:texts}")
                        .example("vision")
                        .runs(this::follow),
                Command.named("unfollow", "Remove an interest from this node's card")
                        .argument("INTEREST", "A name that `info follow` added")
                        .usesKey()
                        .answers("{interests:texts}")
                        .example("vision")
                        .runs(this::unfollow),
                InfoContext.listing("list", "List the packets that this node received or sent, newest first")
                        .option("--type TYPE", "Show only this packet type")
                        .answers("[id, time:time, type, sender, to, priority, bytes:integer, problem]")
                        .runs(this::list),
                Command.named("get", "Show a packet and its payload")
                        .argument("ID", "The packet's ID, or its first digits")
                        .access(Access.READ_ONLY)
                        .answers(
                                "{id, type, sender, created:time, to, priority, hop_limit:integer, path:texts, payload,"
                                        + " ...}")
                        .example("3fa9c1d2")
                        .runs(this::get));
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        return switch (kind) {
            case "MEMBER", "--to" ->
                identity.members().stream().map(Member::name).toList();
            case "TYPE" ->
                List.of(
                        Information.KNOWLEDGE_DISCOVERY,
                        Information.CONSCIOUSNESS_SYNC,
                        Information.RESOURCE_DISCOVERY,
                        Information.THREAT_ALERT,
                        Information.TOPOLOGY_UPDATE);
            default -> List.of();
        };
    }

    private static String payload(Arguments a) throws IOException {

        // A file in UTF-16 with CRLF is larger than the payload that it holds.
        return a.textOf(a.text("FILE"), 64 * Information.MAX_PAYLOAD);
    }

    private Shown send(Arguments a, PrintStream out, String payload) throws InterruptedException, CommandException {
        InfoContext context = context();
        Information information = SendOptions.apply(a, Information.of(a.text("TYPE"), payload.strip()), identity);
        return SendOptions.result(context, context.service().send(information), information, a, out, Map.of());
    }

    private Shown follow(Arguments a) {
        PacketService service = context().service();
        List<Destination.Interest> valid =
                a.all("INTEREST").stream().map(Destination.Interest::new).toList();
        valid.forEach(interest -> service.follow(interest.name()));
        return interests(service);
    }

    private Shown unfollow(Arguments a) {
        PacketService service = context().service();
        if (!service.unfollow(a.text("INTEREST"))) {
            throw new IllegalArgumentException(
                    "`info follow` has not added \"%s\". Other interests are in the settings network.mycelium.mesh."
                            .formatted(a.text("INTEREST")));
        }
        return interests(service);
    }

    private Shown interests(PacketService service) {
        List<String> interests = service.view
                .graph()
                .card(envelopes.self())
                .map(NodeCard::interests)
                .orElse(List.of());
        return new Shown(
                interests.isEmpty()
                        ? "This node follows no interest."
                        : "This node follows " + String.join(", ", interests) + ".",
                Map.of("interests", interests));
    }

    private Shown list(Arguments a) {
        InfoContext context = context();
        int limit = a.number("--limit");
        Table table = Table.of("id", "time", "type", "sender", "to", "priority", "bytes", "problem");
        for (StoredPacket stored : context.service().store.newest(a.option("--type", ""), limit + 1)) {
            Information information = stored.signed().information();
            table.row(
                    stored.signed().id(),
                    stored.received().truncatedTo(ChronoUnit.SECONDS),
                    information.type(),
                    context.name(stored.signed().sender()),
                    receivers(context, information.destination()),
                    information.priority().text(),
                    information.payload().getBytes(StandardCharsets.UTF_8).length,
                    stored.problem());
        }
        return InfoContext.page(table, limit);
    }

    private static String receivers(InfoContext context, Destination destination) {
        return switch (destination) {
            case Destination.All _ -> "all";
            case Destination.Members named -> String.join(", ", context.names(named.members()));
            case Destination.Interest interest -> "interest " + interest.name();
            case Destination.Gradient gradient -> "gradient " + Fields.word(gradient.resource());
        };
    }

    private Shown get(Arguments a) {
        InfoContext context = context();
        StoredPacket stored = context.service().store.require(a.text("ID"));
        Packet packet = stored.packet();
        Information information = packet.information();
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("id", packet.id());
        values.put("type", information.type());
        values.put("sender", context.name(packet.sender()));
        values.put("created", packet.created());
        values.put("to", receivers(context, information.destination()));
        values.put("priority", information.priority().text());
        values.put("hop_limit", information.hopLimit());
        values.put("path", context.names(packet.path()));
        if (!information.rules().isEmpty()) {
            values.put("rules", information.rules());
        }
        if (!stored.problem().isEmpty()) {
            values.put("problem", stored.problem());
        }
        context.service()
                .delivery(packet.id())
                .filter(_ -> information.acknowledged())
                .ifPresent(report -> {
                    values.put("delivered", context.names(report.delivered()));
                    values.put("unreached", context.names(report.unreached()));
                });
        String text = Table.single(values).text() + "\n\n" + TerminalText.block(information.payload());
        values.put("payload", information.payload());
        return new Shown(text, values);
    }
}
