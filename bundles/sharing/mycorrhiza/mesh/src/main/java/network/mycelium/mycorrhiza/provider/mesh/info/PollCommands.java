package network.mycelium.mycorrhiza.provider.mesh.info;

import java.io.IOException;
import java.io.PrintStream;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.packet.PacketCodec;
import network.mycelium.mycorrhiza.core.packet.SignedPacket;
import network.mycelium.mycorrhiza.core.poll.Poll;
import network.mycelium.mycorrhiza.core.poll.Tally;
import network.mycelium.mycorrhiza.core.poll.Vote;
import network.mycelium.mycorrhiza.core.poll.VoterRole;
import network.mycelium.mycorrhiza.mesh.Information;
import network.mycelium.mycorrhiza.mesh.NodeCard;
import network.mycelium.mycorrhiza.mesh.Packet;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandException;
import network.mycelium.node.command.Json;
import network.mycelium.node.command.JsonText;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.ValueType;
import network.mycelium.support.json.Fields;

/// The `info` commands for advisory polls.
final class PollCommands {
    private static final String POLL = "The poll's ID, or its first digits";
    private static final String TALLY = "{id, question, options:records, turnout:number, quorum:flag, winner:text?,"
            + " ballots:records, disqualified:texts, digest, ...}";
    private static final int MAX_AUDIT = 16 << 20;

    private final Supplier<InfoContext> contexts;

    PollCommands(Supplier<InfoContext> contexts) {
        this.contexts = contexts;
    }

    List<Command> declare() {
        return List.of(
                Command.named("poll", "Start an advisory poll among the members that run the mesh (experimental)")
                        .topic("Polls")
                        .details("The result binds nobody. Each member votes with `info vote`.")
                        .argument("QUESTION", "The question")
                        .option("--option ANSWER...", "A possible answer. Default: yes and no")
                        .option(
                                "--for DURATION",
                                ValueType.duration(ChronoUnit.SECONDS)
                                        .between("1s", "30d")
                                        .orElse("1d"),
                                "How long the poll is open")
                        .option(
                                "--layers N",
                                ValueType.integer(1, Poll.MAX_LAYERS).orElse(3),
                                "Rounds of equal length; a member can change its vote in each")
                        .option("--quorum PERCENT", ValueType.integer(0, 100).orElse(67), "The weight that has to vote")
                        .option(
                                "--concerns ROLE",
                                ValueType.keyword(VoterRole.class).orElse("hypha"),
                                "The role that the weights are relative to")
                        .usesKey()
                        .answers(SendOptions.ANSWER)
                        .example("'Upgrade on Friday?' --for 2h")
                        .runs(this::open),
                InfoContext.listing("polls", "List the polls, newest first (experimental)")
                        .topic("Polls")
                        .answers("[id, author, state, turnout:number, winner:text?, question]")
                        .runs(this::list),
                Command.named("vote", "Cast this node's vote in the open layer of a poll (experimental)")
                        .topic("Polls")
                        .argument("POLL", POLL)
                        .argument("ANSWER", "One of the poll's options")
                        .usesKey()
                        .answers(SendOptions.ANSWER)
                        .example("3fa9c1d2 yes")
                        .runs(this::vote),
                Command.named("tally", "Show the result of a poll, and each vote (experimental)")
                        .topic("Polls")
                        .argument("POLL", POLL)
                        .access(Access.READ_ONLY)
                        .answers(TALLY)
                        .example("3fa9c1d2")
                        .runs(this::tally),
                Command.named("audit", "Print a poll and its signed votes, for `info recount` (experimental)")
                        .topic("Polls")
                        .argument("POLL", POLL)
                        .access(Access.READ_ONLY)
                        .answers("{network, poll, votes:texts}")
                        .example("3fa9c1d2")
                        .runs(this::audit),
                Command.named("recount", "Verify the output of `info audit`, and repeat the tally (experimental)")
                        .topic("Polls")
                        .argument("FILE", ValueType.PATH, "The output of `info audit`; - for the standard input")
                        .answers(TALLY)
                        .example("audit.json")
                        .runs(this::recount));
    }

    /// The members on the map that may send packets.
    private static Map<PeerId, VoterRole> voters(InfoContext context) {
        Map<PeerId, VoterRole> voters = new TreeMap<>();
        for (NodeCard card : context.service().view.graph().map().nodes()) {
            context.identity()
                    .member(card.node())
                    .filter(_ -> context.service().router.takesPart(card.node()))
                    .ifPresent(member -> voters.put(card.node(), VoterRole.of(member.roles())));
        }
        return voters;
    }

    private Shown open(Arguments a, PrintStream out) throws InterruptedException, CommandException {
        InfoContext context = contexts.get();
        var poll = new Poll(
                a.text("QUESTION"),
                a.has("--option") ? a.all("--option") : List.of("yes", "no"),
                a.number("--layers"),
                a.duration("--for"),
                a.number("--quorum"),
                a.get("--concerns", VoterRole.class),
                voters(context));
        Information information = poll.toInformation();
        String id = context.service().send(information);
        String next = "The poll's ID is %2$s.\nVote with `info vote %1$s ANSWER`, and count with `info tally %1$s`."
                .formatted(id.substring(0, InfoContext.SHORT_ID), id);
        return SendOptions.result(context, id, information, a, out, Map.of(), next);
    }

    private Shown vote(Arguments a, PrintStream out) throws InterruptedException, CommandException {
        InfoContext context = contexts.get();
        PacketService service = context.service();
        Vote vote = service.polls.vote(service.store.require(a.text("POLL")), a.text("ANSWER"));
        Information information = vote.toInformation();
        return SendOptions.result(
                context, service.send(information), information, a, out, Map.of("layer", vote.layer()), "");
    }

    private static Tally count(PacketService service, StoredPacket opened) {
        List<Packet> votes =
                service.polls.votes(opened).stream().map(StoredPacket::packet).toList();
        return Tally.of(opened.signed().id(), Poll.of(opened.signed().information()), votes);
    }

    private static String state(StoredPacket opened) {
        Poll poll = Poll.of(opened.signed().information());
        OptionalInt layer = Polls.layer(opened, poll);
        return layer.isEmpty() ? "closed" : "layer %d of %d".formatted(layer.getAsInt(), poll.layers());
    }

    private Shown list(Arguments a) {
        InfoContext context = contexts.get();
        int limit = a.number("--limit");
        Table table = Table.of("id", "author", "state", "turnout", "winner", "question");
        for (StoredPacket opened : context.service().store.newest(Poll.TYPE, limit + 1)) {
            if (opened.problem().isEmpty()) {
                Tally tally = count(context.service(), opened);
                table.row(
                        opened.signed().id(),
                        context.name(opened.signed().sender()),
                        state(opened),
                        rounded(tally.turnout()),
                        tally.winner(),
                        Poll.of(opened.signed().information()).question());
            }
        }
        return InfoContext.page(table, limit);
    }

    private Shown tally(Arguments a) {
        InfoContext context = contexts.get();
        StoredPacket opened = context.service().store.require(a.text("POLL"));
        return show(context, opened.signed(), count(context.service(), opened), state(opened));
    }

    private Shown audit(Arguments a) {
        PacketService service = contexts.get().service();
        StoredPacket opened = service.store.require(a.text("POLL"));
        Map<String, Object> audit = new LinkedHashMap<>();
        audit.put("network", service.network);
        audit.put("poll", opened.signed().base64());
        audit.put(
                "votes",
                service.polls.votes(opened).stream()
                        .map(vote -> vote.signed().base64())
                        .toList());
        return new Shown(Json.write(audit), audit);
    }

    private Shown recount(Arguments a) throws IOException {
        InfoContext context = contexts.get();
        String text = a.textOf(a.text("FILE"), MAX_AUDIT);
        try {
            Fields audit = Fields.lenient(JsonText.parse(text) instanceof Map<?, ?> map ? map : Map.of());
            if (!audit.has("poll")) {
                throw audit.fault("poll", "this field is required");
            }
            var codec = new PacketCodec(context.envelopes(), audit.text("network", ""));
            SignedPacket opened = codec.open(audit.text("poll", ""));
            List<Packet> votes = audit.texts("votes", Integer.MAX_VALUE).stream()
                    .map(vote -> codec.open(vote).toPacket(List.of()))
                    .toList();
            return show(context, opened, Tally.of(opened.id(), Poll.of(opened.information()), votes), "recounted");
        } catch (IllegalArgumentException e) {
            throw new IOException("%s is not a valid audit: %s".formatted(a.text("FILE"), e.getMessage()), e);
        }
    }

    private static Shown show(InfoContext context, SignedPacket opened, Tally tally, String state) {
        Poll poll = Poll.of(opened.information());
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("id", opened.id());
        values.put("question", poll.question());
        values.put("state", state);
        values.put("turnout", rounded(tally.turnout()));
        values.put("quorum", tally.quorum());
        values.put("winner", tally.winner());
        values.put("disqualified", context.names(tally.disqualified()));
        values.put("differences", context.names(differences(context, poll)));
        values.put("digest", tally.digest());
        Table options = Table.of("option", "share");
        tally.shares().forEach((option, share) -> options.row(option, rounded(share)));
        Table ballots = Table.of("voter", "layer", "option", "weight");
        tally.ballots().forEach(one -> ballots.row(context.name(one.voter()), one.layer(), one.option(), one.weight()));
        String text = String.join("\n\n", Table.single(values).text(), options.text(), ballots.text());
        values.put("options", options);
        values.put("ballots", ballots);
        return new Shown(text, values);
    }

    /// The author chose the list of voters. These are the members that it omits or misstates, as this node sees them.
    private static List<PeerId> differences(InfoContext context, Poll poll) {
        Stream<PeerId> omitted =
                voters(context).keySet().stream().filter(peer -> !poll.voters().containsKey(peer));
        Stream<PeerId> misstated = poll.voters().keySet().stream()
                .filter(peer -> context.identity()
                        .member(peer)
                        .filter(member ->
                                VoterRole.of(member.roles()) == poll.voters().get(peer))
                        .isEmpty());
        return Stream.concat(omitted, misstated).toList();
    }

    private static double rounded(double share) {
        return Math.round(share * 1000) / 1000.0;
    }
}
