package network.mycelium.mycorrhiza.provider.mesh.info;

import java.io.PrintStream;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.mycorrhiza.market.Price;
import network.mycelium.mycorrhiza.mesh.DeliveryReport;
import network.mycelium.mycorrhiza.mesh.Destination;
import network.mycelium.mycorrhiza.mesh.Information;
import network.mycelium.mycorrhiza.mesh.PacketPriority;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.CommandBuilder;
import network.mycelium.node.command.CommandException;
import network.mycelium.node.command.Json;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.UsageException;
import network.mycelium.node.command.ValueType;

/// The options and the result that all commands which send a packet share.
final class SendOptions {
    static final String ANSWER = "{id, acknowledged:flag, delivered:texts, unreached:texts, retries:integer, ...}";

    private SendOptions() {}

    static CommandBuilder declare(CommandBuilder command) {
        return command.option("--to MEMBER...", "Send to these members, by name or peer ID. Default: to all")
                .option("--interest NAME", "Send to the members with this interest or specialization")
                .option(
                        "--gradient RESOURCE",
                        ValueType.keyword(Destination.Quantity.class),
                        "Send to a nearby member that has this resource free")
                .option("--minimum N", ValueType.decimal(0.001, 1e12).orElse(1), "With --gradient: CPUs, GPUs or MiB")
                .option("--prefer NAME", "With --gradient: prefer members with this specialization")
                .option("--max-price PRICE", ValueType.decimal(0, 1000), "With --gradient: require an offer this cheap")
                .option(
                        "--priority LEVEL",
                        ValueType.keyword(PacketPriority.class).orElse("normal"),
                        "The queue on each link")
                .option(
                        "--hops|--ttl N",
                        ValueType.integer(1, Information.MAX_HOP_LIMIT).orElse(Information.DEFAULT_HOP_LIMIT),
                        "The most links that the packet crosses")
                .option(
                        "--lifetime DURATION",
                        ValueType.duration(ChronoUnit.SECONDS)
                                .between("1s", "1h")
                                .orElse("5m"),
                        "How long the packet may wait in queues")
                .option("--rule KEY=VALUE...", ValueType.KEY_VALUE, "A signed value for the handlers")
                .option("--ack", "Wait for acknowledgements, retry three times, and fail if a member is not reached")
                .usesKey()
                .answers(ANSWER);
    }

    static Information apply(Arguments a, Information information, NetworkIdentity identity) {
        return new Information(
                information.type(),
                information.payload(),
                destination(a, identity),
                a.get("--priority", PacketPriority.class),
                a.number("--hops"),
                a.duration("--lifetime"),
                a.has("--ack"),
                a.pairs("--rule"));
    }

    private static Destination destination(Arguments a, NetworkIdentity identity) {
        if (Stream.of("--to", "--interest", "--gradient").filter(a::has).count() > 1) {
            throw new UsageException("Give only one of --to, --interest and --gradient.");
        }
        if (a.has("--gradient")) {
            return new Destination.Gradient(
                    a.get("--gradient", Destination.Quantity.class),
                    a.decimal("--minimum"),
                    a.option("--prefer", ""),
                    a.has("--max-price") ? Optional.of(Price.of(a.decimal("--max-price"))) : Optional.empty());
        }
        if (Stream.of("--minimum", "--prefer", "--max-price").anyMatch(a::has)) {
            throw new UsageException("--minimum, --prefer and --max-price require --gradient.");
        }
        if (a.has("--to")) {
            return new Destination.Members(a.all("--to").stream()
                    .flatMap(names -> Arrays.stream(names.split(",", -1)))
                    .map(name -> identity.named(name).peer())
                    .toList());
        }
        return a.has("--interest") ? new Destination.Interest(a.text("--interest")) : Destination.ALL;
    }

    /// Describes a sent packet, after its acknowledgements if it has any.
    ///
    /// @param more further fields of the result
    /// @param note a last line for people, or empty
    /// @throws CommandException if a member was not reached; the result is printed before
    static Shown result(
            InfoContext context,
            String id,
            Information sent,
            Arguments a,
            PrintStream out,
            Map<String, ?> more,
            String note)
            throws InterruptedException, CommandException {
        DeliveryReport report = context.service().awaitDelivery(id);
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("id", id);
        data.put("acknowledged", sent.acknowledged());
        data.put("delivered", context.names(report.delivered()));
        data.put("unreached", context.names(report.unreached()));
        data.put("retries", report.retries());
        data.putAll(more);
        String head = "Sent %s.".formatted(id);
        String tail = note.isEmpty() ? "" : "\n" + note;
        if (!sent.acknowledged()) {
            boolean unheard = sent.destination() instanceof Destination.Interest interest
                    && context.service().view.graph().map().nodes().stream().noneMatch(interest::matches);
            return new Shown(head + (unheard ? " No member has this interest." : "") + tail, data);
        }
        int delivered = report.delivered().size();
        int expected = delivered + report.unreached().size();
        String counts = "Delivered to %d of %d".formatted(delivered, expected);
        if (report.complete() || (expected == 0 && sent.destination() instanceof Destination.All)) {
            return new Shown("%s\n%s.%s".formatted(head, counts, tail), data);
        }
        out.println(a.has("--json") ? Json.write(data) : head + tail);
        throw new CommandException(
                1,
                expected == 0
                        ? "Delivered to no member: none matches. See `topology map`."
                        : "%s; %s did not answer."
                                .formatted(counts, String.join(", ", context.names(report.unreached()))));
    }
}
