package network.mycelium.bft.provider;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import network.mycelium.bft.core.ledger.Ledger;
import network.mycelium.bft.core.ledger.Operation;
import network.mycelium.bft.core.ledger.Operation.Propose;
import network.mycelium.bft.core.ledger.Operation.Vote;
import network.mycelium.bft.core.ledger.Outcome;
import network.mycelium.bft.core.ledger.Outcome.Code;
import network.mycelium.bft.provider.decision.EquivocationLog;
import network.mycelium.bft.provider.decision.EquivocationReporter;
import network.mycelium.bft.provider.decision.OpenVotes;
import network.mycelium.bft.provider.decision.RefusalLog;
import network.mycelium.bft.provider.decision.TrustThreshold;
import network.mycelium.bft.provider.decision.VotePolicy;
import network.mycelium.bft.provider.decision.VoteReports;
import network.mycelium.bft.provider.epoch.EpochLogs;
import network.mycelium.bft.provider.epoch.Part;
import network.mycelium.bft.provider.fence.ReplicatedLedger;
import network.mycelium.bft.provider.replica.EnvelopeSignatures;
import network.mycelium.bft.provider.request.Requests;
import network.mycelium.component.fence.FenceTerm;
import network.mycelium.identity.Charters;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.IdentityException.Kind;
import network.mycelium.identity.MemberDecisions;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Quorum;
import network.mycelium.identity.QuorumEngine;
import network.mycelium.identity.Statements;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Host;
import network.mycelium.node.status.StatusLine;
import network.mycelium.storage.Log;
import network.mycelium.storage.StoreAdmin;
import network.mycelium.storage.Stores;
import network.mycelium.trust.Trust;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.metatype.annotations.Designate;

/// This node's part in what its network's validators decide, while it belongs to one. Thread-safe.
@Component(
        service = {Consensus.class, ReplicatedLedger.class, QuorumEngine.class, StatusLine.class},
        configurationPid = BftConfig.PID)
@Designate(ocd = BftConfig.class)
public final class Consensus implements QuorumEngine, StatusLine, ReplicatedLedger {
    private final Charters charters;
    private final VotePolicy judge;
    private final EquivocationLog lies;
    private final RefusalLog refusals;
    private final Quorum quorum;
    private final EquivocationReporter reporter;
    private final VoteReports reports;
    private final boolean excludesLiars;
    private final Engine engine;
    private volatile OpenVotes lastVotes;

    // Not needed to decide anything.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Trust trust;

    @Activate
    public Consensus(
            BundleContext context,
            BftConfig config,
            @Reference Host host,
            @Reference Envelopes envelopes,
            @Reference NetworkIdentity identity,
            @Reference Quorum quorum,
            @Reference Charters charters,
            @Reference Statements statements,
            @Reference MemberDecisions decisions,
            @Reference FenceTerm term,
            @Reference Stores stores,
            @Reference StoreAdmin admin)
            throws IOException {
        this.charters = charters;
        this.quorum = quorum;
        this.refusals = new RefusalLog(stores.log("refusals", RefusalLog.OPTIONS));
        this.excludesLiars = config.exclude_liars();
        var signatures = new EnvelopeSignatures(envelopes);
        var members = new NetworkMembers(
                identity,
                charters,
                new TrustThreshold(host.id(), config.approve_trust(), () -> Optional.ofNullable(trust)));
        this.judge = new VotePolicy(members, signatures, excludesLiars, Arrays.asList(config.approve()));
        this.lies = new EquivocationLog(stores.log("lies", new Log.Options(4L << 20)));
        this.reporter =
                new EquivocationReporter(Key.of(host.id()), lies, identity, statements, decisions, Engine::millis);
        this.reports = new VoteReports(host.id());
        this.engine = new Engine(
                host,
                signatures,
                quorum,
                new EpochLogs(
                        stores,
                        admin,
                        context.getBundle().getSymbolicName(),
                        state(context).resolve("bft-votes"),
                        RestoreMark.read(state(context).resolve("restored"), host.id())),
                judge,
                lies,
                refusals,
                new Engine.Admitted(members::mayLookOn, members::mayAsk),
                term,
                this::duties);
    }

    private static Path state(BundleContext context) {
        return Path.of(context.getProperty("mycelium.home"), "state");
    }

    @Activate
    void activate() {
        engine.start();
    }

    private void duties(Part part, OpenVotes votes) {
        lastVotes = votes;
        if (part.votes() && excludesLiars && isQuorums(MemberDecisions.EXCLUSION)) {
            reporter.work(part.validators());
        }
        Trust here = trust;
        if (here != null) {
            reports.tell(part.ledger(), here);
        }
    }

    /// Whether the charter leaves a kind to the validators.
    private boolean isQuorums(String kind) {
        List<Charters.Rule> rules = charters.present().rules();
        return rules.stream()
                .filter(rule -> rule.kind().equals(kind))
                .findFirst()
                .or(() -> rules.stream().filter(rule -> rule.kind().equals("*")).findFirst())
                .filter(rule -> rule.operators() == 0)
                .isPresent();
    }

    /// This node's part in the present epoch, or in the one before until that has ended.
    public Optional<Part> part() {
        return engine.part();
    }

    @Override
    public Optional<Ledger> ledger() {
        return engine.part().map(Part::ledger);
    }

    /// Why this node does not participate or cannot continue; empty if it is healthy.
    @Override
    public String why() {
        return engine.why();
    }

    /// Whether the charter names validators.
    public boolean hasValidators() {
        return quorum.present().isPresent();
    }

    /// Whether a request of this node timed out, and nothing was decided since.
    public boolean isStalled() {
        return engine.isStalled();
    }

    public OpenVotes votes(Part part) {
        return new OpenVotes(part.ledger(), quorum);
    }

    public RefusalLog refusals() {
        return refusals;
    }

    public EquivocationLog lies() {
        return lies;
    }

    @Override
    public CompletableFuture<Outcome> submit(Operation operation) {
        return engine.submit(operation);
    }

    private Outcome ask(Operation operation) throws IdentityException {
        if (engine.part().isEmpty()) {
            throw new IdentityException(Kind.STATE, "Consensus is unavailable: %s.".formatted(engine.why()));
        }
        try {
            return submit(operation).get(Requests.TIMEOUT.toSeconds() + 1, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new IdentityException(
                    Kind.UNREACHABLE,
                    "The validators did not respond in time. The request may still succeed; see `bft status`.",
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IdentityException(Kind.STATE, "The thread was interrupted", e);
        }
    }

    @Override
    public void propose(byte[] document) throws IdentityException {
        Outcome outcome = ask(new Propose(document));
        if (outcome.code() != Code.DONE) {
            throw new IdentityException(
                    Kind.STATE,
                    switch (outcome.code()) {
                        case OUTRANKED ->
                            "The validators have accepted a newer statement on this subject. Check the"
                                    + " current state, then retry.";
                        case REFUSED -> "The validators have already rejected this statement.";
                        case FULL -> "Too many proposals are open. Retry when some are decided; see `bft votes`.";
                        default ->
                            "The validators did not open a vote (%s). Retry, and see `bft status` if it fails again."
                                    .formatted(outcome.code());
                    });
        }
    }

    @Override
    public void vote(String document, boolean yes) throws IdentityException {
        if (engine.part().filter(Part::votes).isEmpty()) {
            throw new IdentityException(
                    Kind.DENIED,
                    "This node cannot vote: it is not a validator, or it lost its journal. See `bft status`.");
        }
        OpenVotes votes = votes(engine.part().orElseThrow());
        Hash hash = votes.current(Hash.parse(document));
        // What is not open yet is voted on when it is.
        judge.hear(hash, yes);
        if (votes.ledger().open(hash).isPresent()) {
            ask(new Vote(hash, yes));
        }
    }

    /// By the engine's last look, for this is asked about each proposal in turn.
    private Hash current(String document) {
        OpenVotes votes = lastVotes;
        return votes == null ? Hash.parse(document) : votes.current(Hash.parse(document));
    }

    @Override
    public Optional<String> progress(String document) {
        return ledger().flatMap(ledger -> ledger.open(current(document))
                .map(open -> "voting: %d yes, %d no, %d needed"
                        .formatted(
                                open.yes().size(),
                                open.no().size(),
                                ledger.validators().quorum())));
    }

    @Override
    public boolean isRefused(String document) {
        return ledger().filter(ledger -> ledger.isRefused(current(document))).isPresent();
    }

    // What others see.

    @Override
    public String name() {
        return "bft";
    }

    @Override
    public Object value() {
        return engine.why().isEmpty()
                ? engine.part()
                        .map(part -> "%s among %d validators"
                                .formatted(
                                        part.votes() ? "votes" : "looks on",
                                        part.validators().size()))
                        .orElse("")
                : engine.why();
    }

    @Deactivate
    void deactivate() throws Exception {
        engine.close();
    }
}
