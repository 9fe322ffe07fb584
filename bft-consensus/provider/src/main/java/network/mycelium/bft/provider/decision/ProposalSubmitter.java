package network.mycelium.bft.provider.decision;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import network.mycelium.bft.core.ledger.Event;
import network.mycelium.bft.core.ledger.Event.Accepted;
import network.mycelium.bft.core.ledger.Ledger;
import network.mycelium.bft.core.ledger.Ledger.Open;
import network.mycelium.bft.core.ledger.Operation;
import network.mycelium.bft.core.ledger.Operation.Propose;
import network.mycelium.bft.core.ledger.Operation.Vote;
import network.mycelium.bft.core.ledger.Outcome;
import network.mycelium.bft.core.ledger.Outcome.Code;
import network.mycelium.bft.core.vote.Validators;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.Quorum;
import network.mycelium.identity.core.document.Document;
import network.mycelium.identity.core.document.StatementDocument;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.core.wire.Key;

/// Takes statements from the network to the ledger and back, on a validator's node. It looks at what there is, so that
/// nothing depends on what it saw before a crash.
///
/// Threading: [#work] comes from one thread at a time; [#changed] from any.
public final class ProposalSubmitter {
    /// So long each validator leaves it to the one before it to propose something.
    private static final long TURN_MILLIS = 2_000;
    /// A statement to which this node objects gets a no after that: the node may not know the newest charter yet.
    static final Duration DOUBT = Duration.ofSeconds(5);

    private static final int MAX_DONE = 10_000;
    private static final Set<Code> HOPELESS = Set.of(Code.INVALID, Code.OUTRANKED, Code.REFUSED);
    private static final Logger LOG = System.getLogger(ProposalSubmitter.class.getName());

    private final Key self;
    private final Quorum quorum;
    private final VotePolicy judge;
    private final Function<Operation, CompletableFuture<Outcome>> requests;
    private final LongSupplier millis;
    private final ConcurrentLinkedQueue<Document<StatementDocument>> accepted = new ConcurrentLinkedQueue<>();
    /// To be signed still, by hash.
    private final Map<Hash, Document<StatementDocument>> unsigned = new LinkedHashMap<>();
    /// Since when something is seen that is to be done, and what was asked for already.
    private final Map<Object, Long> seen = new HashMap<>();

    /// What was signed, and what the validators did not want: nothing more is to be done about it.
    private final Set<Hash> done = Collections.synchronizedSet(Collections.newSetFromMap(new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Hash, Boolean> eldest) {
            return size() > MAX_DONE;
        }
    }));

    private Set<Object> current = new HashSet<>();
    private Hash epoch;

    /// @param requests asks the validators for something
    /// @param millis a clock that only grows
    public ProposalSubmitter(
            Key self,
            Quorum quorum,
            VotePolicy judge,
            Function<Operation, CompletableFuture<Outcome>> requests,
            LongSupplier millis) {
        this.self = self;
        this.quorum = quorum;
        this.judge = judge;
        this.requests = requests;
        this.millis = millis;
    }

    /// Hears what the last blocks decided.
    public void changed(List<Event> events) {
        for (Event event : events) {
            if (event instanceof Accepted(Document<StatementDocument> statement)) {
                accepted.add(statement);
            }
        }
    }

    /// Does all that this validator is to do now.
    ///
    /// @param epochs the validators that there were
    public void work(OpenVotes votes, Collection<Validators> epochs) {
        Ledger ledger = votes.ledger();
        current = new HashSet<>();
        epoch = ledger.validators().epoch();
        for (Document<StatementDocument> statement : votes.waiting()) {
            Optional<Document<StatementDocument>> successor = votes.successor(statement.hash());
            if (!isAccepted(statement, ledger)) {
                propose(statement, ledger);
            } else if (successor.isPresent()) {
                // The charter changed between the decision and the last signature.
                propose(successor.get(), ledger);
            } else if (!done.contains(statement.hash())) {
                unsigned.putIfAbsent(statement.hash(), statement);
            }
        }
        for (Open one : votes.all()) {
            Optional<Document<StatementDocument>> successor =
                    votes.successor(one.statement().hash());
            if (successor.isEmpty()) {
                vote(one, word(one, votes, epochs));
            } else if (ledger.isRefused(successor.get().hash())
                    || done.contains(successor.get().hash())) {
                vote(one, Optional.of(false));
            } else {
                propose(successor.get(), ledger);
            }
        }
        sign(ledger);
        seen.keySet().retainAll(current);
    }

    private static boolean isAccepted(Document<StatementDocument> statement, Ledger ledger) {
        return ledger.accepted(statement.content().register()).equals(Optional.of(statement.hash()));
    }

    /// Whether something has been there for so long.
    private boolean isOlder(Object what, long time) {
        current.add(what);
        return millis.getAsLong() - seen.computeIfAbsent(what, key -> millis.getAsLong()) >= time;
    }

    /// Asks for something now, and again if it is not there in a while, or when other validators decide.
    private void ask(Operation operation, Object what, Consumer<Outcome> then) {
        record Asked(Hash epoch, Object what) {}
        var asked = new Asked(epoch, what);
        boolean isNew = !seen.containsKey(asked);
        if (isOlder(asked, Duration.ofSeconds(30).toMillis())) {
            seen.put(asked, millis.getAsLong());
            isNew = true;
        }
        if (isNew) {
            // One that is not answered is asked for again.
            var _ = requests.apply(operation).thenAccept(then);
        }
    }

    /// Unless it is open or ended already.
    private void propose(Document<StatementDocument> statement, Ledger ledger) {
        record Proposal(Hash document) {}
        if (done.contains(statement.hash()) || ledger.open(statement.hash()).isPresent()) {
            return;
        }
        Validators validators = ledger.validators();
        int turn =
                Math.floorMod(validators.indexOf(self) - (int) statement.hash().a(), validators.size());
        if (isOlder(new Proposal(statement.hash()), turn * TURN_MILLIS)) {
            ask(new Propose(statement.bytes(), true), new Proposal(statement.hash()), outcome -> {
                if (HOPELESS.contains(outcome.code())) {
                    done.add(statement.hash());
                }
            });
        }
    }

    private void vote(Open open, Optional<Boolean> word) {
        if (word.isPresent() && !word.equals(said(open))) {
            var vote = new Vote(open.statement().hash(), word.get());
            ask(vote, vote, outcome -> {});
        }
    }

    private Optional<Boolean> said(Open open) {
        return open.yes().contains(self)
                ? Optional.of(true)
                : open.no().contains(self) ? Optional.of(false) : Optional.empty();
    }

    /// Its people's word goes first, then the vote that it gave before a restart, then what it can tell by itself.
    private Optional<Boolean> opinion(Open open, OpenVotes votes, Collection<Validators> epochs) {
        Hash document = open.statement().hash();
        List<Key> signers = votes.signers(document);
        return judge.heard(document)
                .or(() -> said(open))
                .or(() -> inherited(open, votes, epochs))
                .or(() -> judge.judge(open, signers.stream().map(Key::peer).toList(), epochs))
                .or(() -> Optional.of(true).filter(yes -> signers.contains(self)));
    }

    /// The opinion on the same content under an earlier charter.
    private Optional<Boolean> inherited(Open open, OpenVotes votes, Collection<Validators> epochs) {
        Optional<Hash> decided =
                votes.ledger().accepted(open.statement().content().register());
        return votes.originals(open.statement().hash()).stream()
                .flatMap(original -> decided.equals(Optional.of(original))
                        ? Stream.of(true)
                        : votes.ledger().open(original).flatMap(old -> opinion(old, votes, epochs)).stream())
                // A no goes before a yes.
                .min(Comparator.naturalOrder());
    }

    /// This validator's word; empty while it has none. What its node objects to it never wants.
    private Optional<Boolean> word(Open open, OpenVotes votes, Collection<Validators> epochs) {
        record Doubt(Hash document) {}
        try {
            if (quorum.objections(open.statement().bytes()).isEmpty()) {
                return opinion(open, votes, epochs);
            }
        } catch (IdentityException e) {
            LOG.log(Level.DEBUG, "an open proposal is not a valid statement on this node: {0}", e.getMessage());
        }
        return isOlder(new Doubt(open.statement().hash()), DOUBT.toMillis()) ? Optional.of(false) : Optional.empty();
    }

    private void sign(Ledger ledger) {
        for (Document<StatementDocument> next; (next = accepted.poll()) != null; ) {
            unsigned.put(next.hash(), next);
        }
        unsigned.values().removeIf(statement -> !isAccepted(statement, ledger) || sign(statement));
    }

    /// @return whether nothing is left to do about it
    private boolean sign(Document<StatementDocument> statement) {
        try {
            quorum.sign(statement.bytes());
            done.add(statement.hash());
            return true;
        } catch (IdentityException e) {
            if (isOlder(statement.hash(), DOUBT.toMillis())) {
                LOG.log(
                        Level.WARNING,
                        "{0} was decided, and this validator does not sign it: {1}",
                        statement.content().register(),
                        e.getMessage());
                done.add(statement.hash());
                return true;
            }
            return false;
        }
    }
}
