package network.mycelium.bft.provider.command;

import static network.mycelium.node.command.ValueType.PATH;
import static network.mycelium.node.command.ValueType.keyword;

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
import network.mycelium.node.command.CommandBuilder;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Table;
import network.mycelium.node.health.HealthCheck.Problem;
import network.mycelium.node.text.TextFile;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// `bft:` commands on validators, votes and decisions.
@Component
public final class BftCommands implements CommandGroup {
    private static final int BRIEF = 12;
    private static final int LEAST_PREFIX = 4;
    private static final int TIMEOUT_SECONDS = 30;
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
                query("status", "Show this node's role in consensus, and its problems", "Validators")
                        .answers("{problem, ...}")
                        .runs(_ -> status(NetworkIdentity.needed(quorum))),
                query("validators", "List the validators with their state and voting record", "Validators")
                        .answers("[node, peer, heard:flag, score:number, agreed:integer, against:integer, "
                                + "absent:integer, state]")
                        .runs(_ -> validators(NetworkIdentity.needed(quorum))),
                query("evidence", "List proofs that a validator equivocated", "Validators")
                        .answers("[validator, peer, epoch, what]")
                        .runs(_ -> evidence(consensus())),
                query("votes", "List the open proposals with their votes", "Proposals")
                        .answers("[id, kind, key, number:integer, yes:texts, no:texts, needed:integer, "
                                + "proposed by, detail:texts]")
                        .runs(_ -> tables(consensus()).open()),
                query("refused", "List rejected and superseded proposals, newest first", "Proposals")
                        .answers("[id, kind, key, time:time?, proposed by, outcome, detail:texts]")
                        .runs((a, out) -> refused(consensus(), a, out)),
                Command.named("vote", "Cast this validator's vote on a proposal")
                        .topic("Proposals")
                        .details("A later vote replaces an earlier one.")
                        .argument("VOTE", keyword("yes", "no"), "The vote")
                        .argument("ID", "At least four digits of an ID from `bft votes`")
                        .usesKey()
                        .example("yes 3fa9")
                        .runs(a -> vote(consensus(), a.is("VOTE", "yes"), a.text("ID"))),
                Command.named("propose", "Submit a statement for the validators to vote on")
                        .topic("Proposals")
                        .argument("KIND", "The statement's kind")
                        .argument("KEY", "The statement's key within its kind")
                        .argument("FILE", PATH, "File with its content, or - for standard input")
                        .usesKey()
                        .example("note budget budget.txt")
                        .runs(this::propose),
                query("decisions", "List the decisions, newest first", "Decisions")
                        .answers("[id, kind, key, state]")
                        .runs((a, out) -> decisions(consensus(), a, out)),
                Command.named("proof", "Write the proof of a decision to a file")
                        .topic("Decisions")
                        .details("`mycelium verify-proof` checks it without a node.")
                        .argument("ID", "At least four digits of an ID from `bft decisions`")
                        .argument("FILE", PATH, "The file to write")
                        .example("3fa9 decision.proof")
                        .runs(a -> proof(consensus(), a.text("ID"), a.file("FILE"))));
    }

    private static CommandBuilder query(String name, String summary, String topic) {
        return Command.named(name, summary).topic(topic).access(Access.READ_ONLY);
    }

    private Consensus consensus() {
        return NetworkIdentity.needed(quorum).consensus();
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
                .orElseThrow(() -> new IllegalStateException("Consensus is unavailable: %s.".formatted(here.why())));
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
                Simplex.Status status = now.validator().status().get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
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

    private static Object vote(Consensus here, boolean yes, String id) throws Exception {
        Open open = one(part(here).ledger().open(), one -> one.statement().hash(), id, "bft votes");
        here.vote(open.statement().hash().toString(), yes);
        return "Voted.";
    }

    /// Finds the one item whose ID has this prefix.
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
                    "%d IDs match %s: expected a unique prefix of at least %d digits. See `%s`."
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
        said.publish(a.text("KIND"), a.text("KEY"), a.contentOf(a.text("FILE"), TextFile.DEFAULT_LIMIT), LIFE);
        return said.told(a.text("KIND"), a.text("KEY"));
    }

    private Object evidence(Consensus here) {
        Table table = Table.of("validator", "peer", "epoch", "what");
        here.lies()
                .all()
                .forEach(proven -> table.row(
                        name(proven.validator()),
                        proven.validator().peer(),
                        proven.lie().epoch().toString().substring(0, BRIEF),
                        proven.lie().text()));
        return table;
    }
}
