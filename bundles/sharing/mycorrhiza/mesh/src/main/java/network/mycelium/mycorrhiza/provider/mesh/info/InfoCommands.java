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
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.mycorrhiza.core.poll.Poll;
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
import network.mycelium.node.command.Suggestions;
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
    private static final List<String> SENT_TYPES = List.of(
            Information.KNOWLEDGE_DISCOVERY,
            Information.CONSCIOUSNESS_SYNC,
            Information.RESOURCE_DISCOVERY,
            Information.THREAT_ALERT,
            Information.TOPOLOGY_UPDATE);

    private final NetworkIdentity identity;
    private final Envelopes envelopes;
    private final Supplier<PacketService> services;

    // Only while the node is in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile PacketComponent packets;

    @Activate
    public InfoCommands(@Reference NetworkIdentity identity, @Reference Envelopes envelopes) {
        this.identity = identity;
        this.envelopes = envelopes;
        this.services = () -> NetworkIdentity.needed(packets).service;
    }

    InfoCommands(NetworkIdentity identity, Envelopes envelopes, PacketService service) {
        this.identity = identity;
        this.envelopes = envelopes;
        this.services = () -> service;
    }

    private InfoContext context() {
        return new InfoContext(services.get(), identity, envelopes);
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
                SendOptions.declare(Command.named(
                                        "send", "Sign and send a packet whose payload is in a file (experimental)")
                                .argument("TYPE", TYPE)
                                .argument(
                                        "FILE",
                                        ValueType.PATH,
                                        "A JSON object of at most 16 KiB; - for the standard input"))
                        .example("knowledge_discovery finding.json --interest vision --ack")
                        .runs((a, out) -> send(a, out, payload(a))),
                SendOptions.declare(Command.named(
                                        "publish", "Sign and send a packet whose payload is an argument (experimental)")
                                .details("Unlike `info send`, this command is available to remote callers.")
                                .argument("TYPE", TYPE)
                                .argument("JSON", "A JSON object of at most 16 KiB"))
                        .example("threat_alert '{\"threat_type\":\"scan\"}' --priority urgent")
                        .runs((a, out) -> send(a, out, a.text("JSON"))),
                Command.named("follow", "Add interests to this node's card, and list them (experimental)")
                        .argument("[INTEREST...]", "Names that senders give with --interest")
                        .usesKey()
                        .answers("{interests:texts}")
                        .example("vision")
                        .runs(this::follow),
                Command.named("unfollow", "Remove an interest from this node's card (experimental)")
                        .argument("INTEREST", "A name that `info follow` added")
                        .usesKey()
                        .answers("{interests:texts}")
                        .example("vision")
                        .runs(this::unfollow),
                InfoContext.listing(
                                "list", "List the packets that this node received or sent, newest first (experimental)")
                        .option("--type TYPE", "Show only this packet type")
                        .answers("[id, time:time, type, sender, to, priority, bytes:integer, problem]")
                        .runs(this::list),
                Command.named("get", "Show a packet and its payload (experimental)")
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
            case "TYPE" -> SENT_TYPES;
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
        String hint = typeHint(context.service(), information.type());
        return SendOptions.result(context, context.service().send(information), information, a, out, Map.of(), hint);
    }

    /// An unknown type is no error, because a bundle on another node may handle it.
    ///
    /// @return empty if this node knows the type
    private static String typeHint(PacketService service, String type) {
        List<String> known = Stream.concat(service.inbox.types(), Stream.of(Information.RESOURCE_OFFER, Poll.TYPE))
                .toList();
        if (known.contains(type)) {
            return "";
        }
        String nearest = Suggestions.didYouMean(type, known);
        return "This node does not know the type %s.%s"
                .formatted(
                        TerminalText.line(type),
                        nearest.isEmpty() ? " The built-in types are " + String.join(", ", SENT_TYPES) + "." : nearest);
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
        String type = a.option("--type", "");
        for (StoredPacket stored : context.service().store.newest(type, limit + 1)) {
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
        String hint = type.isEmpty() || !table.rows().isEmpty() ? "" : typeHint(context.service(), type);
        return hint.isEmpty() ? InfoContext.page(table, limit) : new Shown(table.text() + "\n" + hint, table);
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
