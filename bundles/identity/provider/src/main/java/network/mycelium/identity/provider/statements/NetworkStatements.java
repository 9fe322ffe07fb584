package network.mycelium.identity.provider.statements;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.IdentityException.Kind;
import network.mycelium.identity.QuorumEngine;
import network.mycelium.identity.Statements;
import network.mycelium.identity.core.document.Compaction;
import network.mycelium.identity.core.document.Document;
import network.mycelium.identity.core.document.Item;
import network.mycelium.identity.core.document.Register;
import network.mycelium.identity.core.document.Signature;
import network.mycelium.identity.core.document.Signed;
import network.mycelium.identity.core.document.Statement;
import network.mycelium.identity.core.member.Member;
import network.mycelium.identity.core.member.Renewal;
import network.mycelium.identity.core.signer.SignerChecks;
import network.mycelium.identity.core.state.Held;
import network.mycelium.identity.core.state.Holding;
import network.mycelium.identity.core.state.Limits;
import network.mycelium.identity.core.store.Compactor;
import network.mycelium.identity.core.store.Outcome;
import network.mycelium.identity.core.verify.Sender;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.core.wire.SigningInput;
import network.mycelium.identity.provider.audit.AuditLog;
import network.mycelium.identity.provider.documents.ExportedDocuments;
import network.mycelium.identity.provider.documents.FallenStatements;
import network.mycelium.identity.provider.documents.NetworkDocuments;
import network.mycelium.identity.provider.documents.OwnDocuments;
import network.mycelium.identity.provider.documents.SignerFile;
import network.mycelium.identity.provider.keys.NodeSigner;
import network.mycelium.identity.provider.view.MemberView;
import network.mycelium.libp2p.PeerId;

/// What this node says to its network, and what it refuses to say. Safe from any thread.
public final class NetworkStatements implements Statements {
    /// A longer life is one without an end.
    private static final Duration FOREVER = Duration.ofDays(50 * 365);
    /// How long somebody who speaks waits for the first comparison after a start.
    private static final Duration UNTIL_COMPARED = Duration.ofSeconds(10);

    private static final int MAX_VOTED = 256;

    private final NetworkDocuments documents;
    private final OwnDocuments own;
    private final NodeSigner signer;
    private final SignerFile memory;
    private final InstantSource clock;
    private final AuditLog audit;
    private final Supplier<QuorumEngine> engines;
    private final StatementCompaction compaction;
    /// What this node put to the validators' vote, which no list of proposals has.
    private final Map<Register, Statement> voted = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Register, Statement> eldest) {
            return size() > MAX_VOTED;
        }
    };

    /// Held from the draft of a statement until it is signed: so two threads of this node never take the same number.
    private final Object speaking = new Object();

    /// The last charter that was seen to hold; guarded by this.
    private Hash tip;

    /// Open once this node has compared what it knows with another one, or is told that there is none.
    private final CountDownLatch compared = new CountDownLatch(1);

    /// @param engines gives null while nothing on this node has the validators vote
    public NetworkStatements(
            NetworkDocuments documents,
            OwnDocuments own,
            NodeSigner signer,
            SignerFile memory,
            InstantSource clock,
            AuditLog audit,
            Supplier<QuorumEngine> engines,
            StatementCompaction.Peers peers) {
        this.documents = documents;
        this.own = own;
        this.signer = signer;
        this.memory = memory;
        this.clock = clock;
        this.audit = audit;
        this.engines = engines;
        this.compaction = new StatementCompaction(documents, own, signer, clock, peers);
        this.tip = documents.tip().charter();
        // The other copy of what this node said, should that be damaged; twice, for some wait for a later charter.
        for (int i = 0; i < 2; i++) {
            own.items().forEach(item -> documents.take(item, Sender.DISK));
        }
        documents.announcements().watch(this::offerAgain);
        if (documents.read(this::isAlone)) {
            compared.countDown();
        }
    }

    private boolean isAlone(Holding holding) {
        return holding.operators().stream().allMatch(o -> o.key().equals(signer.key()))
                && holding.members().stream()
                        .allMatch(m -> m.key().filter(signer.key()::equals).isPresent());
    }

    /// Where a charter was undone, others have forgotten what its statements outranked: a revocation, perhaps.
    private synchronized void offerAgain() {
        List<Hash> path = documents.path();
        boolean undone = !path.contains(tip);
        tip = path.getLast();
        if (undone) {
            List<byte[]> items;
            synchronized (own) {
                items = own.items();
            }
            items.forEach(documents::say);
        }
    }

    public void compared() {
        compared.countDown();
    }

    public boolean hasCompared() {
        return compared.getCount() == 0;
    }

    /// Compacts all that was removed.
    public List<StatementCompaction.Result> compact(boolean force) throws IdentityException {
        awaitCompared();
        if (!documents.read(this::isValidator)) {
            checkMaySay(Compaction.KIND);
        }
        synchronized (speaking) {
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
        if (hasCompared()) {
            synchronized (speaking) {
                compaction.changed();
            }
        }
    }

    /// A restored backup has forgotten attempts and sequences, and would be outranked by what it said before.
    public void awaitCompared() throws IdentityException {
        awaitCompared(UNTIL_COMPARED);
    }

    public void awaitCompared(Duration patience) throws IdentityException {
        try {
            if (!compared.await(patience.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new IdentityException(
                        Kind.STATE,
                        "This node has not compared its state with another member since it started, so it refuses"
                                + " changes. Connect it to a member, or run `network alone` if all others are gone.");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IdentityException(Kind.STATE, "The thread was interrupted", e);
        }
    }

    @Override
    public network.mycelium.identity.Statement publish(String kind, String key, byte[] body, Duration life)
            throws IdentityException {
        return publish(said(kind, key), body, life, "say");
    }

    private static Register said(String kind, String key) throws IdentityException {
        if (kind.equals(Member.KIND) || kind.equals(Renewal.KIND)) {
            throw new IdentityException(
                    Kind.INVALID, "Certificates are made by `network invite` and `network readmit`.");
        }
        return new Register(kind, key);
    }

    @Override
    public network.mycelium.identity.Statement publish(
            String kind, String key, byte[] body, Duration life, Optional<network.mycelium.identity.Statement> read)
            throws IdentityException {
        return publish(
                said(kind, key),
                body,
                life,
                "say",
                now -> now.isPresent() ? read.filter(now.get()::isSame).isPresent() : read.isEmpty());
    }

    /// @param action for the record; empty if whoever calls puts it on record
    public network.mycelium.identity.Statement publish(Register register, byte[] body, Duration life, String action)
            throws IdentityException {
        return publish(register, body, life, action, now -> true);
    }

    /// @param condition of what holds about it
    private network.mycelium.identity.Statement publish(
            Register register,
            byte[] body,
            Duration life,
            String action,
            Predicate<Optional<network.mycelium.identity.Statement>> condition)
            throws IdentityException {
        // Renewals rank by their end, so a forgotten sequence does no harm; and expired members cannot sync.
        if (!register.kind().equals(Renewal.KIND)) {
            awaitCompared();
        }
        Draft draft;
        QuorumEngine engine = engines.get();
        synchronized (speaking) {
            if (hasCompared()) {
                compaction.makeRoom(register, body.length + Statement.MAX_SIZE - Statement.MAX_BODY);
            }
            draft = drafted(register, body, life, condition);
            Statement statement = draft.document().content();
            checkOnce(statement);
            boolean asks = engine != null && isQuorums(statement.kind()) && !maySay(statement.kind());
            if (!asks) {
                checkMaySay(statement.kind());
            }
            if (!draft.objections().isEmpty()) {
                throw refused(register, draft.objections());
            }
            if (!asks) {
                return sign(draft.document(), action);
            }
        }
        return propose(engine, draft.document(), action);
    }

    /// Validators may take their time; others of this node speak meanwhile.
    private network.mycelium.identity.Statement propose(
            QuorumEngine engine, Document<Statement> document, String action) throws IdentityException {
        Statement statement = document.content();
        engine.propose(document.bytes());
        synchronized (voted) {
            voted.put(statement.register(), statement);
        }
        record(action, statement);
        return MemberView.statement(new Held(document, Set.of(), Set.of(), Set.of()));
    }

    /// What this node would say, and why it may not sign it.
    private record Draft(Document<Statement> document, List<String> objections) {}

    /// Drafted and checked in one moment: in the next one others may have spoken.
    private Draft drafted(
            Register register,
            byte[] body,
            Duration life,
            Predicate<Optional<network.mycelium.identity.Statement>> condition)
            throws IdentityException {
        Instant now = clock.instant();
        try {
            Draft draft = checked(checks -> {
                if (!condition.test(documents.find(register))) {
                    return null;
                }
                long sequence = checks.sequence(register, generation(register, body));
                Document<Statement> document = documents.read(holding -> Document.statement(Statement.of(
                                holding.network(),
                                register,
                                holding.charter().version(),
                                holding.tip().hash(),
                                sequence,
                                now.toEpochMilli(),
                                expires(now, life),
                                body)
                        .toBytes()));
                return new Draft(document, checks.statement(document));
            });
            if (draft == null) {
                throw new IdentityException(
                        Kind.CHANGED, "The %s was changed meanwhile: look at it again.".formatted(register));
            }
            return draft;
        } catch (IllegalArgumentException e) {
            throw new IdentityException(Kind.INVALID, "That cannot be said: %s.".formatted(e.getMessage()), e);
        }
    }

    Document<Statement> draft(Register register, byte[] body, Duration life) throws IdentityException {
        awaitCompared();
        Draft draft = drafted(register, body, life, now -> true);
        checkOnce(draft.document().content());
        return draft.document();
    }

    /// Signs what the validators decided, as one of them.
    network.mycelium.identity.Statement signDecided(Document<Statement> document) throws IdentityException {
        awaitCompared();
        Register register = document.content().register();
        if (!isQuorums(register.kind()) || !documents.read(this::isValidator)) {
            throw new IdentityException(
                    Kind.DENIED,
                    "This node is no validator that decides about %s (`network charter`).".formatted(register));
        }
        List<String> objections = checked(checks -> checks.statement(document));
        if (!objections.isEmpty()) {
            throw refused(register, objections);
        }
        return sign(document, "decide");
    }

    private boolean isQuorums(String kind) {
        return documents.read(holding -> holding.charter().rule(kind).quorum());
    }

    private boolean isValidator(Holding holding) {
        return holding.charter().validators().contains(signer.key());
    }

    private static IdentityException refused(Register register, List<String> why) {
        return new IdentityException(
                Kind.STATE, "This node does not sign %s: %s.".formatted(register, String.join("; ", why)));
    }

    /// Asks what an honest signer may sign, by what this node knows at one moment.
    public <T> T checked(Function<SignerChecks, T> question) {
        return documents.store(store -> {
            synchronized (memory) {
                return question.apply(new SignerChecks(store, memory.memory(), signer.key()));
            }
        });
    }

    private static long expires(Instant now, Duration life) {
        return life.compareTo(FOREVER) > 0 ? 0 : now.plus(life).toEpochMilli();
    }

    private static int generation(Register register, byte[] body) {
        return switch (register.kind()) {
            case Member.KIND -> Member.parse(register.key(), body).generation();
            case Renewal.KIND -> Renewal.parse(body).generation();
            default -> 0;
        };
    }

    private boolean maySay(String kind) {
        return documents.read(holding ->
                holding.isOperator(signer.key()) || holding.charter().rule(kind).quorum() && isValidator(holding));
    }

    private void checkMaySay(String kind) throws IdentityException {
        if (!maySay(kind)) {
            throw new IdentityException(
                    Kind.DENIED,
                    "This node may not say that to the network %s: it is none of its operators (`network charter`)."
                            .formatted(name()));
        }
    }

    private void checkOnce(Statement statement) throws IdentityException {
        boolean once = documents.read(
                holding -> holding.charter().rule(statement.kind()).once());
        if (once && (statement.expires() == 0 || statement.expires() > clock.millis() + Limits.ONCE_LIFETIME)) {
            throw new IdentityException(
                    Kind.INVALID, "What is said once, as %s, ends within 30 days.".formatted(statement.register()));
        }
    }

    private String name() {
        return documents.genesis().content().name();
    }

    /// Keeps it apart, takes it, tells it.
    private network.mycelium.identity.Statement say(byte[] bytes, List<Signature> signatures, String action)
            throws IdentityException {
        byte[] item = new Item.OfStatement(Signed.of(bytes, signatures)).toBytes();
        Document<Statement> document = Document.statement(bytes);
        Statement statement = document.content();
        // A machine says it again by itself; revocations would lose their places to it.
        if (!statement.kind().equals(Renewal.KIND)) {
            keepOwn(item);
        }
        var outcome = documents.say(item);
        Standing standing = documents.read(holding -> Standing.of(holding, document));
        // Another operator may have said something about the same in the same moment: that holds, and this was said.
        if (standing.held().isEmpty() && !standing.outranked() && !(outcome instanceof Outcome.Kept)) {
            throw new IdentityException(
                    Kind.DENIED,
                    "This node cannot say that to the network %s: %s is not kept (%s)."
                            .formatted(name(), statement.register(), outcome));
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

    /// How a statement stands in one moment, for others may speak in the next.
    ///
    /// @param held empty if it neither holds nor waits for signatures
    /// @param outranked whether another one about the same holds that is no older
    /// @param needed how many signatures its kind takes
    private record Standing(Optional<Held> held, boolean holds, boolean outranked, int needed) {
        static Standing of(Holding holding, Document<Statement> document) {
            Statement statement = document.content();
            boolean holds = NetworkStatements.holds(holding, document);
            return new Standing(
                    find(holding, document),
                    holds,
                    !holds
                            && holding.holds(statement.register())
                                    .filter(other -> other.statement().sequence() >= statement.sequence())
                                    .isPresent(),
                    holding.charter().needed(statement.kind()));
        }
    }

    private void record(String action, Statement statement) throws IdentityException {
        try {
            audit.append(
                    clock.instant(),
                    action,
                    "%s/%s, number %d"
                            .formatted(statement.kind(), statement.register().key(), statement.sequence()));
        } catch (IdentityException e) {
            throw new IdentityException(
                    e.kind(),
                    "%s was said, but not put on record: %s".formatted(statement.register(), e.getMessage()),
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
                    Kind.STORAGE, "What this node says cannot be kept: %s".formatted(e.getMessage()), e);
        }
    }

    private static boolean holds(Holding holding, Document<Statement> document) {
        return holding.holds(document.content().register())
                .filter(held -> held.document().equals(document))
                .isPresent();
    }

    private static Optional<Held> find(Holding holding, Document<Statement> document) {
        return holding.holds(document.content().register())
                .filter(held -> held.document().equals(document))
                .or(() -> holding.proposals().stream()
                        .filter(held -> held.document().equals(document))
                        .findFirst());
    }

    @Override
    public network.mycelium.identity.Statement approve(String kind, String key) throws IdentityException {
        return approve(kind, key, "");
    }

    @Override
    public network.mycelium.identity.Statement approve(String kind, String key, String id) throws IdentityException {
        awaitCompared();
        var register = new Register(kind, key);
        QuorumEngine engine = engines.get();
        if (engine != null && isQuorums(kind)) {
            return vote(engine, register, id);
        }
        List<Held> waiting = documents.read(holding -> holding.proposals().stream()
                .filter(p -> p.statement().register().equals(register))
                .filter(p -> p.document().hash().toString().startsWith(id))
                .filter(p ->
                        !p.operators().contains(signer.key()) && !p.validators().contains(signer.key()))
                .sorted(Comparator.comparing((Held p) -> p.document().hash()).reversed())
                .toList());
        if (waiting.isEmpty()) {
            throw new IdentityException(
                    Kind.NOT_FOUND,
                    "Nothing about the %s %s waits for this node's approval; `network proposals` shows what waits."
                            .formatted(kind, key));
        }
        checkMaySay(kind);
        // Whoever proposes what no honest node signs, as the last sequence of all, does not stand in the others' way.
        List<String> objections = List.of();
        for (Held proposal : waiting) {
            objections = checked(checks -> checks.statement(proposal.document()));
            if (objections.isEmpty()) {
                return sign(proposal.document(), "approve");
            }
        }
        throw refused(register, objections);
    }

    /// Where validators vote in one order, nobody signs before that is over.
    private network.mycelium.identity.Statement vote(QuorumEngine engine, Register register, String id)
            throws IdentityException {
        Held proposal = unfinished().held().stream()
                .filter(p -> p.statement().register().equals(register))
                .filter(p -> p.document().hash().toString().startsWith(id))
                .max(Comparator.comparing((Held p) -> p.document().hash()))
                .orElseThrow(() -> new IdentityException(
                        Kind.NOT_FOUND,
                        "Nothing about the %s waits for validators here; `bft votes` shows what is voted on."
                                .formatted(register)));
        engine.vote(proposal.document().hash().toString(), true);
        return MemberView.statement(proposal);
    }

    @Override
    public boolean waits(String kind, String key) {
        var register = new Register(kind, key);
        Statement asked;
        synchronized (voted) {
            asked = voted.get(register);
        }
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
        return engines.get() != null && isQuorums(kind)
                ? "Put to the vote of the validators; `bft votes` shows how it stands."
                : Statements.super.told(kind, key);
    }

    @Override
    public byte[] prove(String kind, String key) throws IdentityException {
        var register = new Register(kind, key);
        return documents
                .store(store -> StatementProof.of(store, register))
                .orElseThrow(
                        () -> new IdentityException(Kind.NOT_FOUND, "Nothing holds about the %s.".formatted(register)))
                .toBytes();
    }

    private network.mycelium.identity.Statement sign(Document<Statement> document, String action)
            throws IdentityException {
        synchronized (speaking) {
            compaction.check(document);
            return say(document.bytes(), List.of(signer.sign(SigningInput.STATEMENT, document.hash())), action);
        }
    }

    /// Stands by what another operator said, whether it holds or fell: this node signs the same document where its
    /// signature counts there, else it says the same anew.
    ///
    /// @throws IdentityException NOT_FOUND if no such thing was said
    @Override
    public network.mycelium.identity.Statement endorse(String kind, String key) throws IdentityException {
        awaitCompared();
        var register = new Register(kind, key);
        Document<Statement> said = documents
                .read(holding -> holding.holds(register).map(Held::document))
                .or(() -> documents.fallen().stream()
                        .map(FallenStatements.Fallen::document)
                        .filter(document -> document.content().register().equals(register))
                        .findFirst())
                .orElseThrow(() -> new IdentityException(
                        Kind.NOT_FOUND,
                        "Neither holds the %s %s nor did it fall; `network fallen` shows what did."
                                .formatted(kind, key)));
        Statement statement = said.content();
        checkMaySay(kind);
        boolean counts = documents.read(holding -> holding.charter()
                        .operator(signer.key())
                        .filter(operator -> operator.since() <= statement.charter())
                        .isPresent()
                && holding.charter().floor() <= statement.charter()
                && statement.charter() < holding.path().size()
                && holding.path().get(statement.charter()).hash().equals(statement.charterHash()));
        if (counts && !documents.compactor(signer.key(), compactor -> compactor.voids(said))) {
            return sign(said, "endorse");
        }
        Duration life = statement.expires() == 0
                ? FOREVER.multipliedBy(2)
                : Duration.between(clock.instant(), Instant.ofEpochMilli(statement.expires()));
        return publish(register, statement.body(), life, "endorse");
    }

    @Override
    public List<network.mycelium.identity.Statement> of(String kind) {
        return documents.of(kind);
    }

    @Override
    public Optional<network.mycelium.identity.Statement> find(String kind, String key) {
        return documents.find(new Register(kind, key));
    }

    @Override
    public List<network.mycelium.identity.Statement> proposals() {
        return unfinished().held().stream().map(MemberView::statement).toList();
    }

    @Override
    public List<Proposal> pending() {
        return unfinished().describe(signer.key(), document -> checked(checks -> checks.statement(document)));
    }

    private PendingProposals unfinished() {
        return new PendingProposals(documents, Optional.ofNullable(engines.get()));
    }

    @Override
    public List<network.mycelium.identity.Statement> fallen() {
        return documents.fallen().stream()
                .map(f -> MemberView.statement(new Held(
                        f.document(), java.util.Set.copyOf(f.signers()), java.util.Set.of(), java.util.Set.of())))
                .toList();
    }

    @Override
    public List<network.mycelium.identity.Statement> signedBy(PeerId signer) {
        List<network.mycelium.identity.Statement> all = new ArrayList<>(documents.read(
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
            throw new IdentityException(Kind.NOT_FOUND, "Nothing holds or waits about the %s %s.".formatted(kind, key));
        }
        return ExportedDocuments.file(items);
    }

    @Override
    public List<network.mycelium.identity.Statement> take(byte[] exported) throws IdentityException {
        List<network.mycelium.identity.Statement> all = new ArrayList<>();
        for (Item item : documents.takeExported(exported)) {
            if (item instanceof Item.OfStatement(Signed signed)) {
                Document<Statement> document = Document.statement(signed.document());
                documents
                        .read(holding -> find(holding, document).map(MemberView::statement))
                        .ifPresent(all::add);
            }
        }
        return all;
    }

    @Override
    public AutoCloseable listen(Consumer<network.mycelium.identity.Statement> listener) {
        return documents.announcements().listen(listener);
    }
}
