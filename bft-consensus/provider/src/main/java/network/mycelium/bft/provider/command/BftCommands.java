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
import java.util.stream.Collectors;
import network.mycelium.bft.core.ledger.Ledger;
import network.mycelium.bft.core.ledger.Ledger.Decided;
import network.mycelium.bft.core.ledger.Ledger.Open;
import network.mycelium.bft.core.ledger.Standings.Standing;
import network.mycelium.bft.core.simplex.Simplex;
import network.mycelium.bft.core.vote.Validators;
import network.mycelium.bft.provider.Consensus;
import network.mycelium.bft.provider.decision.RefusalLog;
import network.mycelium.bft.provider.epoch.Part;
import network.mycelium.bft.provider.replica.ValidatorActivity.State;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.StatementDescriber;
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
import network.mycelium.node.health.HealthCheck.Problem;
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
    volatile QuorumStatus quorum;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Statements statements;

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    volatile List<StatementDescriber> describers = List.of();

    @Activate
    public BftCommands(@Reference NetworkIdentity identity) {
        this.identity = identity;
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                        "bft",
                        List.of(
                                Command.of(
                                        "status", "", "Show this node's part in the consensus, and its problems", 0, 0),
                                Command.of(
                                        "validators",
                                        "",
                                        "List the validators, whether each votes, and its record",
                                        0,
                                        0),
                                Command.of("votes", "", "List the open votes with their content", 0, 0),
                                Command.of(
                                        "refused", "", "List refused and overtaken proposals, the latest first", 0, 0),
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
                                Command.of("decisions", "", "List the decisions, the latest first", 0, 0),
                                Command.of(
                                        "proof",
                                        "ID FILE",
                                        "Write a proof of a decision to a file, for `mycelium verify-proof`",
                                        2,
                                        2),
                                Command.of("evidence", "", "List proofs that a validator equivocated", 0, 0)))
                .allow(Access.READ_ONLY, "status", "validators", "votes", "refused", "decisions", "evidence")
                .usesKey("vote", "propose")
                .localOnly("propose", "proof")
                .answers("{problem, ...}", "status")
                .answers(
                        "[node, peer, heard:flag, score:number, agreed:integer, against:integer, absent:integer, "
                                + "state]",
                        "validators")
                .answers(
                        "[id, kind, key, number:integer, yes:texts, no:texts, needed:integer, proposed by, "
                                + "detail:texts]",
                        "votes")
                .answers("[id, kind, key, time:time?, proposed by, outcome, detail:texts]", "refused")
                .answers("[id, kind, key, state]", "decisions")
                .answers("[validator, peer, epoch, what]", "evidence");
    }

    @Override
    public Object run(String command, Arguments a, PrintStream out) throws Exception {
        QuorumStatus status = NetworkIdentity.needed(quorum);
        Consensus here = status.consensus();
        return switch (command) {
            case "status" -> status(status);
            case "validators" -> validators(status);
            case "votes" -> tables(here).open();
            case "refused" -> refused(here, a, out);
            case "vote" -> vote(here, a.word(0), a.word(1));
            case "propose" -> propose(a);
            case "decisions" -> decisions(here, a, out);
            case "proof" -> proof(here, a.word(0), a.path(1));
            case "evidence" -> evidence(here);
            default -> throw new IllegalArgumentException("There is no command " + command);
        };
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        QuorumStatus status = quorum;
        return kind.equals("ID") && status != null
                ? status.consensus().part().stream()
                        .flatMap(part -> command.equals("proof")
                                ? part.ledger().decided().stream().map(Decided::document)
                                : part.ledger().open().stream()
                                        .map(open -> open.statement().hash()))
                        .map(VoteTables::brief)
                        .toList()
                : List.of();
    }

    private static Part part(Consensus here) {
        return here.part()
                .orElseThrow(() -> new IllegalStateException("Nothing is decided here: %s.".formatted(here.why())));
    }

    private VoteTables tables(Consensus here) {
        return new VoteTables(here.votes(part(here)), this::name, describers);
    }

    private Object status(QuorumStatus quorum) throws Exception {
        Consensus here = quorum.consensus();
        Map<String, Object> values = new LinkedHashMap<>();
        Optional<Part> part = here.part();
        values.put("problem", here.hasValidators() ? here.why() : "");
        if (!here.hasValidators()) {
            values.put("this node", "idle: the charter names no validators");
        } else if (part.isPresent()) {
            Part now = part.get();
            Validators validators = now.validators();
            Map<Key, State> states = quorum.states(now);
            values.put(
                    "problem",
                    quorum.problems(now, states).stream().map(Problem::problem).collect(Collectors.joining("; ")));
            values.put("epoch", now.epoch().charter().substring(0, BRIEF));
            values.put("this node", now.votes() ? "votes" : now.isValidator() ? "lost its journal" : "looks on");
            values.put("validators", validators.size());
            values.put("needed", validators.quorum());
            values.put(
                    "silent",
                    states.keySet().stream()
                            .filter(key -> states.get(key) != State.VOTING)
                            .map(this::name)
                            .toList());
            if (now.validator().stopped().isEmpty()) {
                Simplex.Status status = now.validator().status().get(SECONDS, TimeUnit.SECONDS);
                values.put("view", status.view());
                values.put("leader", name(validators.keys().get(status.leader())));
                values.put("height", status.decided().height());
            }
            values.put("voted on", here.votes(now).ballots().size());
            values.put("fences", now.ledger().fences().size());
        }
        return Table.single(values);
    }

    private String name(Key key) {
        return identity.member(PeerId.parse(key.peer())).map(Member::name).orElseGet(key::peer);
    }

    private Object validators(QuorumStatus quorum) {
        Part part = part(quorum.consensus());
        Table table = Table.of("node", "peer", "heard", "score", "agreed", "against", "absent", "state");
        quorum.states(part).forEach((key, state) -> {
            Standing standing = part.ledger().standing(key);
            table.row(
                    name(key),
                    key.peer(),
                    state == State.VOTING,
                    standing.score() / 1000.0,
                    standing.agreed(),
                    standing.against(),
                    standing.absent(),
                    state.text());
        });
        return table;
    }

    private Object refused(Consensus here, Arguments a, PrintStream out) {
        RefusalLog refusals = here.refusals();
        if (refusals.dropped() > 0 && !a.has("--json")) {
            out.printf(
                    "%d older entries were dropped: this node keeps %d MiB of them.%n",
                    refusals.dropped(), RefusalLog.MAX_BYTES >> 20);
        }
        return tables(here).refused(refusals.all());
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

    private Object decisions(Consensus here, Arguments a, PrintStream out) {
        Table table = tables(here).decided();
        if (table.rows().size() >= Ledger.MAX_DECISIONS && !a.has("--json")) {
            out.printf(
                    "The validators keep the latest %d decisions; `network prove` proves older ones.%n",
                    Ledger.MAX_DECISIONS);
        }
        return table;
    }

    private Object proof(Consensus here, String id, Path file) throws Exception {
        Decided decided = one(part(here).ledger().decided(), Decided::document, id, "bft decisions");
        if (tables(here).unsigned().contains(decided.document())) {
            throw new IllegalStateException("This decision still lacks signatures; `bft decisions` shows its state.");
        }
        Register register = decided.register();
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
