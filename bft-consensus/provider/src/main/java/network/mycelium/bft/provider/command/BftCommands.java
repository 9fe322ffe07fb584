package network.mycelium.bft.provider.command;

import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import network.mycelium.bft.core.ledger.Ledger.Decided;
import network.mycelium.bft.core.ledger.Ledger.Open;
import network.mycelium.bft.core.ledger.Standings.Standing;
import network.mycelium.bft.core.simplex.Simplex;
import network.mycelium.bft.core.vote.Validators;
import network.mycelium.bft.provider.Consensus;
import network.mycelium.bft.provider.epoch.Part;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Presence;
import network.mycelium.identity.Statements;
import network.mycelium.identity.core.document.Register;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.UsageException;
import network.mycelium.node.text.TextFile;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// `bft:` what the validators decide, and how they do.
@Component
public final class BftCommands implements CommandGroup {
    private static final int BRIEF = 12;
    private static final int LEAST_PREFIX = 4;
    private static final int SECONDS = 5;
    private static final Duration LIFE = Duration.ofDays(365);

    private final NetworkIdentity identity;

    // Only while the node is in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Consensus consensus;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Statements statements;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Presence presence;

    @Activate
    public BftCommands(@Reference NetworkIdentity identity) {
        this.identity = identity;
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                        "bft",
                        List.of(
                                Command.of("status", "", "What this node does in the consensus, and how it goes", 0, 0),
                                Command.of("validators", "", "Who decides, who is heard, and how each voted", 0, 0),
                                Command.of("votes", "", "What is voted on", 0, 0),
                                Command.of(
                                        "vote",
                                        "yes|no ID",
                                        "Vote in this validator's name; the last word counts",
                                        2,
                                        2),
                                Command.of(
                                        "propose",
                                        "KIND KEY FILE",
                                        "Put a statement to the vote, its content from a file",
                                        3,
                                        3),
                                Command.of("decisions", "", "What was decided, the latest first", 0, 0),
                                Command.of(
                                        "proof",
                                        "ID FILE",
                                        "Write a proof of a decision to a file, for `mycelium verify-proof`",
                                        2,
                                        2),
                                Command.of("evidence", "", "Proofs that a validator lied", 0, 0)))
                .allow(Access.READ_ONLY, "status", "validators", "votes", "decisions", "evidence")
                .usesKey("vote", "propose")
                .localOnly("propose", "proof")
                .answers("{problem, ...}", "status")
                .answers(
                        "[node, peer, heard:flag, score:number, agreed:integer, against:integer, absent:integer]",
                        "validators")
                .answers("[id, kind, key, number:integer, yes:texts, no:texts, needed:integer, proposed by]", "votes")
                .answers("[id, kind, key]", "decisions")
                .answers("[validator, peer, epoch, what]", "evidence");
    }

    @Override
    public Object run(String command, Arguments a, PrintStream out) throws Exception {
        Consensus here = NetworkIdentity.needed(consensus);
        return switch (command) {
            case "status" -> status(here);
            case "validators" -> validators(part(here));
            case "votes" -> votes(part(here));
            case "vote" -> vote(here, a.word(0), a.word(1));
            case "propose" -> propose(a);
            case "decisions" -> decisions(part(here));
            case "proof" -> proof(part(here), a.word(0), a.path(1));
            case "evidence" -> evidence(here);
            default -> throw new IllegalArgumentException("There is no command " + command);
        };
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        Consensus here = consensus;
        return kind.equals("ID") && here != null
                ? here.part().stream()
                        .flatMap(part -> command.equals("proof")
                                ? part.ledger().decided().stream().map(Decided::document)
                                : part.ledger().open().stream()
                                        .map(open -> open.statement().hash()))
                        .map(BftCommands::brief)
                        .toList()
                : List.of();
    }

    private static Part part(Consensus here) {
        return here.part()
                .orElseThrow(() -> new IllegalStateException("Nothing is decided here: %s.".formatted(here.why())));
    }

    private static String brief(Hash document) {
        return document.toString().substring(0, BRIEF);
    }

    private Object status(Consensus here) throws Exception {
        Map<String, Object> values = new LinkedHashMap<>();
        Optional<Part> part = here.part();
        values.put("problem", here.why());
        if (part.isPresent()) {
            Part now = part.get();
            Simplex.Status status = now.validator().status().get(SECONDS, TimeUnit.SECONDS);
            Validators validators = now.validators();
            values.put("epoch", now.epoch().charter().substring(0, BRIEF));
            values.put("this node", now.votes() ? "votes" : now.isValidator() ? "lost its journal" : "looks on");
            values.put("validators", validators.size());
            values.put("needed", validators.quorum());
            values.put("silent", silent(validators));
            values.put("view", status.view());
            values.put("leader", name(validators.keys().get(status.leader())));
            values.put("height", status.decided().height());
            values.put("voted on", now.ledger().open().size());
            values.put("fences", now.ledger().fences().size());
        }
        return Table.single(values);
    }

    private List<String> silent(Validators validators) {
        return validators.keys().stream()
                .filter(key -> !isHeard(key))
                .map(this::name)
                .toList();
    }

    private boolean isHeard(Key key) {
        Presence present = presence;
        return present != null && present.state(PeerId.parse(key.peer())) == Presence.State.ALIVE;
    }

    private String name(Key key) {
        return identity.member(PeerId.parse(key.peer())).map(Member::name).orElseGet(key::peer);
    }

    private Object validators(Part part) {
        Table table = Table.of("node", "peer", "heard", "score", "agreed", "against", "absent");
        for (Key key : part.validators().keys()) {
            Standing standing = part.ledger().standing(key);
            table.row(
                    name(key),
                    key.peer(),
                    isHeard(key),
                    standing.score() / 1000.0,
                    standing.agreed(),
                    standing.against(),
                    standing.absent());
        }
        return table;
    }

    private Object votes(Part part) {
        Table table = Table.of("id", "kind", "key", "number", "yes", "no", "needed", "proposed by");
        for (Open open : part.ledger().open()) {
            var statement = open.statement().content();
            table.row(
                    brief(open.statement().hash()),
                    statement.kind(),
                    statement.register().key(),
                    statement.sequence(),
                    open.yes().stream().map(this::name).sorted().toList(),
                    open.no().stream().map(this::name).sorted().toList(),
                    part.validators().quorum(),
                    (open.relayed() ? "passed on by " : "") + name(open.author()));
        }
        return table;
    }

    private static Object vote(Consensus here, String word, String id) throws Exception {
        if (!word.equals("yes") && !word.equals("no")) {
            throw new UsageException("A vote is yes or no, not %s: bft vote yes|no ID".formatted(word));
        }
        Open open = one(part(here).ledger().open(), one -> one.statement().hash(), id, "bft votes");
        here.vote(open.statement().hash().toString(), word.equals("yes"));
        return "Voted.";
    }

    /// What has an id that begins so.
    ///
    /// @param list the command that shows all
    private static <T> T one(List<T> all, Function<T, Hash> document, String id, String list) {
        String begin = id.toLowerCase(Locale.ROOT);
        List<T> found = begin.length() < LEAST_PREFIX
                ? List.of()
                : all.stream()
                        .filter(one -> document.apply(one).toString().startsWith(begin))
                        .toList();
        if (found.size() != 1) {
            throw new IllegalArgumentException(
                    "%d ids begin with %s, of which %d digits at least are needed; `%s` shows them."
                            .formatted(found.size(), id, LEAST_PREFIX, list));
        }
        return found.getFirst();
    }

    private static Object decisions(Part part) {
        Table table = Table.of("id", "kind", "key");
        part.ledger()
                .decided()
                .forEach(one -> table.row(
                        brief(one.document()),
                        one.register().kind(),
                        one.register().key()));
        return table;
    }

    private Object proof(Part part, String id, Path file) throws Exception {
        Register register = one(part.ledger().decided(), Decided::document, id, "bft decisions")
                .register();
        Files.write(file, NetworkIdentity.needed(statements).prove(register.kind(), register.key()));
        return "Written to %s; `mycelium verify-proof` checks it anywhere.".formatted(file);
    }

    private Object propose(Arguments a) throws Exception {
        Statements said = NetworkIdentity.needed(statements);
        said.publish(a.word(0), a.word(1), a.contentOf(a.word(2), TextFile.DEFAULT_LIMIT), LIFE);
        return said.told(a.word(0), a.word(1));
    }

    private Object evidence(Consensus here) {
        Table table = Table.of("validator", "peer", "epoch", "what");
        here.lies()
                .all()
                .forEach(proven -> table.row(
                        name(proven.liar()),
                        proven.liar().peer(),
                        proven.lie().epoch().toString().substring(0, BRIEF),
                        proven.lie().text()));
        return table;
    }
}
