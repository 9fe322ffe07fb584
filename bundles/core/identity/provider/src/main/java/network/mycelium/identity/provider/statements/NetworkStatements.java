package network.mycelium.identity.provider.statements;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.IdentityException.Kind;
import network.mycelium.identity.QuorumEngine;
import network.mycelium.identity.Statement;
import network.mycelium.identity.Statements;
import network.mycelium.identity.core.document.Compaction;
import network.mycelium.identity.core.document.Document;
import network.mycelium.identity.core.document.Item;
import network.mycelium.identity.core.document.Register;
import network.mycelium.identity.core.document.Signed;
import network.mycelium.identity.core.document.StatementDocument;
import network.mycelium.identity.core.member.MemberBody;
import network.mycelium.identity.core.member.Renewal;
import network.mycelium.identity.core.state.Held;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.identity.provider.documents.ExportedDocuments;
import network.mycelium.identity.provider.documents.FallenStatements;
import network.mycelium.identity.provider.documents.NetworkDocuments;
import network.mycelium.identity.provider.view.MemberView;
import network.mycelium.libp2p.PeerId;

/// The [Statements] service: reads, publishes, approves and exports statements. Thread-safe.
public final class NetworkStatements implements Statements {
    private final NetworkDocuments documents;
    private final StatementSigner signer;
    private final SigningPolicy policy;
    private final FirstSync sync;
    private final Key self;
    private final InstantSource clock;
    private final Supplier<QuorumEngine> engines;

    /// @param engines supplies null while this node has no consensus engine
    public NetworkStatements(
            NetworkDocuments documents,
            StatementSigner signer,
            SigningPolicy policy,
            FirstSync sync,
            Key self,
            InstantSource clock,
            Supplier<QuorumEngine> engines) {
        this.documents = documents;
        this.signer = signer;
        this.policy = policy;
        this.sync = sync;
        this.self = self;
        this.clock = clock;
        this.engines = engines;
    }

    @Override
    public Statement publish(String kind, String key, byte[] body, Duration life) throws IdentityException {
        return signer.publish(said(kind, key), body, life, "say");
    }

    private static Register said(String kind, String key) throws IdentityException {
        if (kind.equals(MemberBody.KIND) || kind.equals(Renewal.KIND)) {
            throw new IdentityException(
                    Kind.INVALID, "Certificates are issued by `network invite` and `network readmit`.");
        }
        return new Register(kind, key);
    }

    @Override
    public Statement publish(String kind, String key, byte[] body, Duration life, Optional<Statement> read)
            throws IdentityException {
        return signer.publish(
                said(kind, key),
                body,
                life,
                "say",
                now -> now.isPresent() ? read.filter(now.get()::isSame).isPresent() : read.isEmpty());
    }

    @Override
    public Statement approve(String kind, String key) throws IdentityException {
        return approve(kind, key, "");
    }

    @Override
    public Statement approve(String kind, String key, String id) throws IdentityException {
        sync.await();
        var register = new Register(kind, key);
        QuorumEngine engine = engines.get();
        if (engine != null && policy.needsQuorum(kind)) {
            return vote(engine, register, id);
        }
        List<Held> waiting = documents.read(holding -> holding.proposals().stream()
                .filter(p -> p.statement().register().equals(register))
                .filter(p -> p.document().hash().toString().startsWith(id))
                .filter(p -> !p.operators().contains(self) && !p.validators().contains(self))
                .sorted(Comparator.comparing((Held p) -> p.document().hash()).reversed())
                .toList());
        if (waiting.isEmpty()) {
            throw new IdentityException(
                    Kind.NOT_FOUND,
                    ("No proposal for the %s %s awaits this node's approval; `network proposals` lists the"
                                    + " proposals.")
                            .formatted(kind, key));
        }
        policy.checkMaySign(kind);
        // A proposal that no honest node signs, such as one with the highest sequence number, must not block others.
        List<String> objections = List.of();
        for (Held proposal : waiting) {
            objections = policy.objections(proposal.document());
            if (objections.isEmpty()) {
                return signer.sign(proposal.document(), "approve");
            }
        }
        throw SigningPolicy.refused(register, objections);
    }

    /// Where validators vote in one order, nobody signs before that is over.
    private Statement vote(QuorumEngine engine, Register register, String id) throws IdentityException {
        Held proposal = unfinished().held().stream()
                .filter(p -> p.statement().register().equals(register))
                .filter(p -> p.document().hash().toString().startsWith(id))
                .max(Comparator.comparing((Held p) -> p.document().hash()))
                .orElseThrow(() -> new IdentityException(
                        Kind.NOT_FOUND,
                        "No proposal for the %s awaits the validators; `bft votes` lists the votes."
                                .formatted(register)));
        engine.vote(proposal.document().hash().toString(), true);
        return MemberView.statement(proposal);
    }

    @Override
    public boolean waits(String kind, String key) {
        var register = new Register(kind, key);
        StatementDocument asked = signer.voted(register);
        boolean isAsked = asked != null
                && !unfinished().isRefused(Document.statement(asked.toBytes()))
                && documents.read(holding -> holding.holds(register)
                        .filter(held -> held.statement().charter() > asked.charter()
                                || held.statement().charter() == asked.charter()
                                        && held.statement().sequence() >= asked.sequence())
                        .isEmpty());
        return isAsked || Statements.super.waits(kind, key);
    }

    @Override
    public String told(String kind, String key) {
        return engines.get() != null && policy.needsQuorum(kind)
                ? "Put to the vote of the validators; `bft votes` shows how it stands."
                : Statements.super.told(kind, key);
    }

    @Override
    public byte[] prove(String kind, String key) throws IdentityException {
        var register = new Register(kind, key);
        return documents
                .store(store -> StatementProof.of(store, register))
                .orElseThrow(() -> new IdentityException(
                        Kind.NOT_FOUND, "No statement is in effect for the %s.".formatted(register)))
                .toBytes();
    }

    /// Endorses another operator's statement, whether it is in effect or invalidated. This node signs the same
    /// document if its signature counts there. Otherwise it publishes the content again.
    ///
    /// @throws IdentityException NOT_FOUND if no such thing was said
    @Override
    public Statement endorse(String kind, String key) throws IdentityException {
        sync.await();
        var register = new Register(kind, key);
        Document<StatementDocument> said = documents
                .read(holding -> holding.holds(register).map(Held::document))
                .or(() -> documents.fallen().stream()
                        .map(FallenStatements.Fallen::document)
                        .filter(document -> document.content().register().equals(register))
                        .findFirst())
                .orElseThrow(() -> new IdentityException(
                        Kind.NOT_FOUND,
                        ("No statement for the %s %s is in effect or invalidated; `network fallen` lists the"
                                        + " invalidated ones.")
                                .formatted(kind, key)));
        StatementDocument statement = said.content();
        policy.checkMaySign(kind);
        boolean counts = documents.read(holding -> holding.charter()
                        .operator(self)
                        .filter(operator -> operator.since() <= statement.charter())
                        .isPresent()
                && holding.charter().floor() <= statement.charter()
                && statement.charter() < holding.path().size()
                && holding.path().get(statement.charter()).hash().equals(statement.charterHash()));
        if (counts && !documents.compactor(self, compactor -> compactor.voids(said))) {
            return signer.sign(said, "endorse");
        }
        Duration life = statement.expires() == 0
                ? StatementDrafts.FOREVER.multipliedBy(2)
                : Duration.between(clock.instant(), Instant.ofEpochMilli(statement.expires()));
        return signer.publish(register, statement.body(), life, "endorse");
    }

    @Override
    public List<Statement> of(String kind) {
        return documents.of(kind);
    }

    @Override
    public Optional<Statement> find(String kind, String key) {
        return documents.find(new Register(kind, key));
    }

    @Override
    public List<Statement> proposals() {
        return unfinished().held().stream().map(MemberView::statement).toList();
    }

    @Override
    public List<Proposal> pending() {
        return unfinished().describe(self, policy::objections);
    }

    private PendingProposals unfinished() {
        return new PendingProposals(documents, Optional.ofNullable(engines.get()));
    }

    @Override
    public List<Statement> fallen() {
        return documents.fallen().stream()
                .map(f -> MemberView.statement(new Held(f.document(), Set.copyOf(f.signers()), Set.of(), Set.of())))
                .toList();
    }

    @Override
    public List<Statement> signedBy(PeerId signer) {
        List<Statement> all = new ArrayList<>(documents.read(
                holding -> holding.all().stream().map(MemberView::statement).toList()));
        all.addAll(fallen());
        all.removeIf(statement ->
                !statement.signers().contains(signer) || statement.kind().equals(Compaction.KIND));
        return all;
    }

    @Override
    public byte[] export(String kind, String key) throws IdentityException {
        var register = new Register(kind, key);
        List<byte[]> items = documents.read(holding -> Stream.concat(
                        holding.holds(register).stream(),
                        holding.proposals().stream()
                                .filter(held -> held.statement().register().equals(register)))
                .limit(ExportedDocuments.MAX_ITEMS)
                .map(held -> held.document().hash())
                .map(hash -> documents.store(store -> store.item(hash)).orElseThrow())
                .toList());
        if (items.isEmpty()) {
            throw new IdentityException(
                    Kind.NOT_FOUND, "No statement is in effect or proposed for the %s %s.".formatted(kind, key));
        }
        return ExportedDocuments.file(items);
    }

    @Override
    public List<Statement> take(byte[] exported) throws IdentityException {
        List<Statement> all = new ArrayList<>();
        for (Item item : documents.takeExported(exported)) {
            if (item instanceof Item.OfStatement(Signed signed)) {
                Document<StatementDocument> document = Document.statement(signed.document());
                documents
                        .read(holding ->
                                StatementStanding.find(holding, document).map(MemberView::statement))
                        .ifPresent(all::add);
            }
        }
        return all;
    }

    @Override
    public AutoCloseable listen(Consumer<Statement> listener) {
        return documents.announcements().listen(listener);
    }
}
