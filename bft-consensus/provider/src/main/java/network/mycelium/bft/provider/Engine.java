package network.mycelium.bft.provider;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import network.mycelium.bft.core.ledger.Event;
import network.mycelium.bft.core.ledger.Ledger;
import network.mycelium.bft.core.ledger.Operation;
import network.mycelium.bft.core.ledger.Operation.End;
import network.mycelium.bft.core.ledger.Outcome;
import network.mycelium.bft.core.ledger.Request;
import network.mycelium.bft.core.vote.Evidence;
import network.mycelium.bft.core.vote.Signatures;
import network.mycelium.bft.core.vote.Validators;
import network.mycelium.bft.provider.decision.EquivocationLog;
import network.mycelium.bft.provider.decision.OpenVotes;
import network.mycelium.bft.provider.decision.ProposalSubmitter;
import network.mycelium.bft.provider.decision.RefusalLog;
import network.mycelium.bft.provider.decision.VotePolicy;
import network.mycelium.bft.provider.epoch.EpochKeeper;
import network.mycelium.bft.provider.epoch.EpochLogs;
import network.mycelium.bft.provider.epoch.Part;
import network.mycelium.bft.provider.fence.LapseWatch;
import network.mycelium.bft.provider.request.RequestExchange;
import network.mycelium.bft.provider.request.Requests;
import network.mycelium.component.fence.FenceTerm;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.Quorum;
import network.mycelium.identity.core.document.Document;
import network.mycelium.identity.core.document.StatementDocument;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.support.loop.ControlLoop;

/// Does what a node has to do for the consensus: a thread looks after it once a second, and whenever something changes.
/// Thread-safe.
final class Engine implements EpochKeeper.Listener, AutoCloseable {
    private static final Duration PERIOD = Duration.ofSeconds(1);
    /// Of a node that looks on and waits for an answer.
    private static final Duration HURRY = Duration.ofMillis(50);

    private static final long END_AGAIN_NANOS = TimeUnit.SECONDS.toNanos(10);

    /// Who may do what, by their peer ids.
    record Admitted(Predicate<PeerId> mayLookOn, Predicate<PeerId> mayAsk) {}

    private final Key self;
    private final Quorum quorum;
    private final EpochKeeper keeper;
    private final Requests requests;
    private final RequestExchange exchange;
    private final ProposalSubmitter submitter;
    private final EquivocationLog lies;
    private final RefusalLog refusals;
    private final LapseWatch lapses;
    private final BiConsumer<Part, OpenVotes> duties;
    private final ControlLoop loop = ControlLoop.adaptive("consensus", PERIOD, this::pass);
    private long repeated = System.nanoTime();
    private long asksToEnd = System.nanoTime() - END_AGAIN_NANOS;

    /// @param duties what else is to be done each time
    Engine(
            Host host,
            Signatures signatures,
            Quorum quorum,
            EpochLogs logs,
            VotePolicy judge,
            EquivocationLog lies,
            RefusalLog refusals,
            Admitted admitted,
            FenceTerm term,
            BiConsumer<Part, OpenVotes> duties) {
        this.self = Key.of(host.id());
        this.quorum = quorum;
        this.lies = lies;
        this.refusals = refusals;
        this.duties = duties;
        this.requests = new Requests(self, signatures, Engine::micros, this::send);
        this.submitter = new ProposalSubmitter(self, quorum, judge, requests::submit, Engine::millis);
        this.lapses = new LapseWatch(requests::submit, term, System::nanoTime);
        this.keeper = new EpochKeeper(host, quorum, logs, signatures, admitted.mayLookOn(), this);
        this.exchange = new RequestExchange(host, keeper::part, signatures, admitted.mayAsk());
    }

    private static long micros() {
        return TimeUnit.MILLISECONDS.toMicros(System.currentTimeMillis());
    }

    static long millis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    Engine start() {
        loop.start();
        return this;
    }

    private void send(Hash epoch, Request request) {
        exchange.send(epoch, request);
    }

    private Duration pass() {
        keeper.look();
        keeper.part().ifPresent(this::work);
        boolean hurries = requests.isWaiting()
                && keeper.part().filter(part -> !part.isValidator()).isPresent();
        return hurries ? HURRY : PERIOD;
    }

    private void work(Part part) {
        if (System.nanoTime() - repeated >= PERIOD.toNanos()) {
            repeated = System.nanoTime();
            requests.repeat();
        }
        if (requests.isWaiting()) {
            exchange.hurry();
        }
        Ledger ledger = part.ledger();
        var votes = new OpenVotes(ledger, quorum);
        if (part.votes() && !ledger.ended()) {
            submitter.work(votes, EpochKeeper.validators(quorum.epochs()));
            lapses.look(ledger);
            keeper.awaited().ifPresent(next -> end(ledger, next));
        }
        duties.accept(part, votes);
        refusals.flush(votes, this::objections, Instant.now());
    }

    private List<String> objections(Document<StatementDocument> statement) {
        try {
            return quorum.objections(statement.bytes());
        } catch (IdentityException e) {
            return List.of(e.getMessage());
        }
    }

    private void end(Ledger ledger, Hash next) {
        if (!ledger.asksToEnd(self, next) && System.nanoTime() - asksToEnd >= END_AGAIN_NANOS) {
            asksToEnd = System.nanoTime();
            var _ = requests.submit(new End(next));
        }
    }

    /// Something may be to be done.
    void wake() {
        loop.wake();
    }

    @Override
    public void changed(Ledger ledger, List<Event> events) {
        requests.changed(ledger, events);
        submitter.changed(events);
        refusals.changed(events);
        wake();
    }

    @Override
    public void accused(Validators validators, Evidence evidence) {
        if (lies.add(validators, evidence)) {
            wake();
        }
    }

    Optional<Part> part() {
        return keeper.part();
    }

    boolean isStalled() {
        return requests.isStalled();
    }

    String why() {
        return keeper.why();
    }

    CompletableFuture<Outcome> submit(Operation operation) {
        CompletableFuture<Outcome> answer = requests.submit(operation);
        wake();
        return answer;
    }

    @Override
    public void close() throws Exception {
        loop.cancel();
        loop.join();
        exchange.close();
        keeper.close();
    }
}
