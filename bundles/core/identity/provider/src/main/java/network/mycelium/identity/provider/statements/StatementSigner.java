package network.mycelium.identity.provider.statements;

import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.IdentityException.Kind;
import network.mycelium.identity.QuorumEngine;
import network.mycelium.identity.Statement;
import network.mycelium.identity.core.document.Compaction;
import network.mycelium.identity.core.document.Document;
import network.mycelium.identity.core.document.Item;
import network.mycelium.identity.core.document.Register;
import network.mycelium.identity.core.document.Signature;
import network.mycelium.identity.core.document.Signed;
import network.mycelium.identity.core.document.StatementDocument;
import network.mycelium.identity.core.member.Renewal;
import network.mycelium.identity.core.state.Held;
import network.mycelium.identity.core.store.Compactor;
import network.mycelium.identity.core.store.Outcome;
import network.mycelium.identity.core.wire.SigningInput;
import network.mycelium.identity.provider.audit.AuditLog;
import network.mycelium.identity.provider.documents.NetworkDocuments;
import network.mycelium.identity.provider.documents.OwnDocuments;
import network.mycelium.identity.provider.keys.NodeSigner;
import network.mycelium.identity.provider.statements.StatementDrafts.Draft;
import network.mycelium.identity.provider.view.MemberView;

/// Signs this node's statements and compactions, or puts a statement to the validators' vote. Thread-safe.
public final class StatementSigner {
    private static final int MAX_VOTED = 256;

    private final NetworkDocuments documents;
    private final OwnDocuments own;
    private final NodeSigner signer;
    private final SigningPolicy policy;
    private final FirstSync sync;
    private final InstantSource clock;
    private final AuditLog audit;
    private final Supplier<QuorumEngine> engines;
    private final StatementDrafts drafts;
    private final StatementCompaction compaction;
    /// What this node put to the validators' vote. The store's proposals do not include it. Guarded by itself.
    private final Map<Register, StatementDocument> voted = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Register, StatementDocument> eldest) {
            return size() > MAX_VOTED;
        }
    };

    /// Held from drafting a statement until it is signed, so that two threads never take the same sequence number.
    private final Object signing = new Object();

    /// @param engines supplies null while this node has no consensus engine
    public StatementSigner(
            NetworkDocuments documents,
            OwnDocuments own,
            NodeSigner signer,
            SigningPolicy policy,
            FirstSync sync,
            InstantSource clock,
            AuditLog audit,
            Supplier<QuorumEngine> engines,
            StatementCompaction.Peers peers) {
        this.documents = documents;
        this.own = own;
        this.signer = signer;
        this.policy = policy;
        this.sync = sync;
        this.clock = clock;
        this.audit = audit;
        this.engines = engines;
        this.drafts = new StatementDrafts(documents, policy, clock);
        this.compaction = new StatementCompaction(documents, own, signer, clock, peers);
    }

    /// Compacts all that was removed.
    public List<StatementCompaction.Result> compact(boolean force) throws IdentityException {
        sync.await();
        if (!policy.isValidator()) {
            policy.checkMaySign(Compaction.KIND);
        }
        synchronized (signing) {
            List<StatementCompaction.Result> results = compaction.compact(force);
            audit.append(clock.instant(), "compact", force ? "forced" : "");
            List<String> left = documents.compactor(signer.key(), Compactor::leftToValidators);
            if (!left.isEmpty()) {
                throw new IdentityException(
                        Kind.STATE,
                        "Not all kinds are compacted: validators decide %s. Run `network compact` on a validator."
                                .formatted(String.join(", ", left)));
            }
            return results;
        }
    }

    /// Takes part in the compactions that need several signers. Called after documents changed.
    public void compactTogether() throws IdentityException {
        if (sync.isDone()) {
            synchronized (signing) {
                compaction.changed();
            }
        }
    }

    /// @param action for the audit log; empty if the caller writes the entry
    public Statement publish(Register register, byte[] body, Duration life, String action) throws IdentityException {
        return publish(register, body, life, action, now -> true);
    }

    /// @param condition must accept the statement that is in effect for the register
    Statement publish(
            Register register, byte[] body, Duration life, String action, Predicate<Optional<Statement>> condition)
            throws IdentityException {
        // Renewals rank by their end, so a forgotten sequence does no harm; and expired members cannot sync.
        if (!register.kind().equals(Renewal.KIND)) {
            sync.await();
        }
        Draft draft;
        QuorumEngine engine = engines.get();
        synchronized (signing) {
            if (sync.isDone()) {
                compaction.makeRoom(register, body.length + StatementDocument.MAX_SIZE - StatementDocument.MAX_BODY);
            }
            draft = drafts.draft(register, body, life, condition);
            StatementDocument statement = draft.document().content();
            policy.checkOnce(statement);
            boolean asks = engine != null && policy.needsQuorum(statement.kind()) && !policy.maySign(statement.kind());
            if (!asks) {
                policy.checkMaySign(statement.kind());
            }
            if (!draft.objections().isEmpty()) {
                throw SigningPolicy.refused(register, draft.objections());
            }
            if (!asks) {
                drafts.requireRoom(statement, signer.key());
                return sign(draft.document(), action);
            }
        }
        return propose(engine, draft.document(), action);
    }

    /// Runs without the lock, because a vote can be slow and other threads must be able to sign.
    private Statement propose(QuorumEngine engine, Document<StatementDocument> document, String action)
            throws IdentityException {
        StatementDocument statement = document.content();
        engine.propose(document.bytes());
        synchronized (voted) {
            voted.put(statement.register(), statement);
        }
        record(action, statement);
        return MemberView.statement(new Held(document, Set.of(), Set.of(), Set.of()));
    }

    /// The last statement of this register that this node put to the vote, or null.
    StatementDocument voted(Register register) {
        synchronized (voted) {
            return voted.get(register);
        }
    }

    Document<StatementDocument> draft(Register register, byte[] body, Duration life) throws IdentityException {
        sync.await();
        Draft draft = drafts.draft(register, body, life, now -> true);
        policy.checkOnce(draft.document().content());
        return draft.document();
    }

    /// Signs what the validators decided, as one of them.
    Statement signDecided(Document<StatementDocument> document) throws IdentityException {
        sync.await();
        Register register = document.content().register();
        if (!policy.needsQuorum(register.kind()) || !policy.isValidator()) {
            throw new IdentityException(
                    Kind.DENIED, "This node is not a validator for %s (`network charter`).".formatted(register));
        }
        List<String> objections = policy.objections(document);
        if (!objections.isEmpty()) {
            throw SigningPolicy.refused(register, objections);
        }
        return sign(document, "decide");
    }

    Statement sign(Document<StatementDocument> document, String action) throws IdentityException {
        synchronized (signing) {
            compaction.check(document);
            return say(document.bytes(), List.of(signer.sign(SigningInput.STATEMENT, document.hash())), action);
        }
    }

    /// Stores the statement with this node's own documents, adds it to the store and publishes it.
    private Statement say(byte[] bytes, List<Signature> signatures, String action) throws IdentityException {
        byte[] item = new Item.OfStatement(Signed.of(bytes, signatures)).toBytes();
        Document<StatementDocument> document = Document.statement(bytes);
        StatementDocument statement = document.content();
        // Renewals are repeated automatically, and would displace revocations from that file.
        if (!statement.kind().equals(Renewal.KIND)) {
            keepOwn(item);
        }
        var outcome = documents.say(item);
        StatementStanding standing = documents.read(holding -> StatementStanding.of(holding, document));
        // Another operator's concurrent statement may outrank this one. That is not a failure.
        if (standing.held().isEmpty() && !standing.outranked() && !(outcome instanceof Outcome.Kept)) {
            throw new IdentityException(
                    Kind.DENIED,
                    "This node cannot publish to the network %s: %s was not accepted (%s)."
                            .formatted(policy.networkName(), statement.register(), outcome));
        }
        if (standing.held().isPresent() && !standing.holds() && standing.needed() == 1) {
            throw new IdentityException(
                    Kind.STATE,
                    "Quota reached, so %s is not in effect. See `network quota`, and run `network compact`."
                            .formatted(statement.register()));
        }
        if (!action.isEmpty()) {
            record(action, statement);
        }
        return MemberView.statement(
                standing.held().orElseGet(() -> new Held(document, Set.of(signer.key()), Set.of(), Set.of())));
    }

    private void record(String action, StatementDocument statement) throws IdentityException {
        try {
            audit.append(
                    clock.instant(),
                    action,
                    "%s/%s, number %d"
                            .formatted(statement.kind(), statement.register().key(), statement.sequence()));
        } catch (IdentityException e) {
            throw new IdentityException(
                    e.kind(),
                    "%s was published, but the audit log has no entry for it: %s"
                            .formatted(statement.register(), e.getMessage()),
                    e);
        }
    }

    private void keepOwn(byte[] item) throws IdentityException {
        try {
            synchronized (own) {
                own.add(item, clock.millis());
            }
        } catch (IOException e) {
            throw new IdentityException(
                    Kind.STORAGE, "The statement cannot be stored: %s".formatted(e.getMessage()), e);
        }
    }
}
