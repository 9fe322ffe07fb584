package network.mycelium.identity.provider.documents;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.Member;
import network.mycelium.identity.MemberStatus;
import network.mycelium.identity.Statement;
import network.mycelium.identity.core.document.Document;
import network.mycelium.identity.core.document.Genesis;
import network.mycelium.identity.core.document.Item;
import network.mycelium.identity.core.document.Register;
import network.mycelium.identity.core.state.Alarm;
import network.mycelium.identity.core.state.Holding;
import network.mycelium.identity.core.state.Pin;
import network.mycelium.identity.core.store.Compactor;
import network.mycelium.identity.core.store.DocumentStore;
import network.mycelium.identity.core.store.Outcome;
import network.mycelium.identity.core.verify.Sender;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.identity.provider.keys.NodeSigner;
import network.mycelium.identity.provider.view.CharterView;
import network.mycelium.identity.provider.view.MemberCache;
import network.mycelium.identity.provider.view.MemberView;
import network.mycelium.identity.provider.view.Rejection;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Topic;

/// The documents of a network on this node: what holds is worked out by a [DocumentStore], and what it keeps lies
/// in a [DocumentArchive], spreads on a topic and is told to listeners. Thread-safe.
public final class NetworkDocuments {
    private static final Logger LOG = System.getLogger(NetworkDocuments.class.getName());
    /// How long one peer's documents are waited for while their signatures are checked.
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    /// Longer documents are not told by gossip: the next comparison brings them.
    private static final int MAX_GOSSIP = 512 << 10;

    private static final String DOCUMENTS = "documents";
    private static final String CHARTER = "charter";

    private final Document<Genesis> genesis;
    private final InstantSource clock;
    private final DocumentArchive archive;
    private final NetworkState state;
    /// Guarded by this, as are the files, `shown`, `members`, `memberCache`, `credentials` and `viewClock`.
    private final DocumentStore store;

    private final ShownStatements shown;
    private final ShownMembers members = new ShownMembers();
    private final MemberCache memberCache = new MemberCache();
    private final MemberCredentials credentials;
    private final ViewClock viewClock;
    private final List<Alarm> raised = new ArrayList<>();
    private final Announcements announcements = new Announcements();
    private volatile Consumer<PeerId> forger = peer -> {};
    private volatile Topic topic;
    private final AtomicLong arrivals = new AtomicLong();

    /// @param clocks of the members that are connected, in milliseconds
    public NetworkDocuments(
            Document<Genesis> genesis,
            Path directory,
            NodeSigner signer,
            InstantSource clock,
            Supplier<Collection<Long>> clocks)
            throws IOException {
        this.genesis = genesis;
        this.clock = clock;
        this.viewClock = new ViewClock(clock, clocks);
        this.state = new NetworkState(directory.resolve(CHARTER));
        var fallen = new FallenStatements(directory.resolve("fallen"));
        this.store = new DocumentStore(genesis, signer.check());
        state.pin().ifPresent(store::pin);
        store.onceForgotten(state.onceForgotten());
        this.archive = new DocumentArchive(directory.resolve(DOCUMENTS), store, clock);
        archive.load();
        this.shown = new ShownStatements(store, archive, fallen, clock);
        this.credentials = new MemberCredentials(store, state, NodeSigner.peer(signer.key()));
    }

    /// Why this node is not a member, if its documents show that.
    public synchronized Optional<Rejection> rejection() {
        return shown.isWaiting() ? Optional.empty() : credentials.rejection(now());
    }

    /// Asks what a signer may compact now.
    public synchronized <T> T compactor(Key signer, Function<Compactor, T> question) {
        return question.apply(store.compactor(signer, now()));
    }

    /// Writes the documents of a node that begins.
    ///
    /// @param now in milliseconds
    public static void keep(Path directory, List<byte[]> items, Optional<Pin> pin, long now) throws IOException {
        DocumentArchive.write(directory.resolve(DOCUMENTS), items, now);
        if (pin.isPresent()) {
            new NetworkState(directory.resolve(CHARTER)).pin(pin.get());
        }
    }

    public Document<Genesis> genesis() {
        return genesis;
    }

    /// Reads what holds.
    public synchronized <T> T read(Function<Holding, T> question) {
        return question.apply(store.holding());
    }

    /// Reads what is shown now.
    public synchronized <T> T view(Function<MemberView, T> question) {
        return question.apply(new MemberView(store.holding(), now(), memberCache));
    }

    /// All members, expired ones too; see [ShownMembers].
    public synchronized List<MemberStatus> statuses() {
        return members.of(view(MemberView::statuses), shown.isWaiting());
    }

    /// All members, revoked ones too, without those whose certificates expired.
    public List<Member> certified() {
        return MemberView.unexpired(statuses());
    }

    /// The member that has or had this key.
    public synchronized Optional<Member> member(PeerId peer) {
        return shown.isWaiting()
                ? certified().stream()
                        .filter(one -> one.keys().anyMatch(peer::equals))
                        .findFirst()
                : view(view -> view.member(peer));
    }

    /// Reads or uses the store itself; nothing is kept of what the question changes there.
    public synchronized <T> T store(Function<DocumentStore, T> question) {
        return question.apply(store);
    }

    private long now() {
        return viewClock.now(store.holding());
    }

    /// @param disconnect called with a peer that sent too many invalid signatures
    void onForgery(Consumer<PeerId> disconnect) {
        forger = disconnect;
    }

    /// Publishes on this topic what this node signs or imports from now on.
    void publishOn(Topic on) {
        topic = on;
    }

    /// Takes a document of somebody else's.
    public Outcome take(byte[] item, Sender from) {
        Outcome outcome;
        List<Statement> changes = List.of();
        synchronized (this) {
            outcome = store.offer(item, from, clock.millis());
            if (outcome instanceof Outcome.Kept kept) {
                archive.keep(List.of(kept.document()));
                shown.noteCharter(kept.charters());
                changes = shown.changes();
            }
        }
        if (outcome instanceof Outcome.Kept) {
            arrivals.incrementAndGet();
            tell(changes);
        }
        return outcome;
    }

    /// Takes many, in the order in which they can be judged; waits while their signatures are more than may be
    /// checked at once.
    ///
    /// @param from this node itself, or a peer by its id
    /// @return how many were new
    /// @throws IOException if the peer, which is disconnected then, sent too many bad signatures
    public int takeAll(Collection<byte[]> items, Sender from) throws IOException {
        long until = System.nanoTime() + TIMEOUT.toNanos();
        List<Hash> news = new ArrayList<>();
        List<Statement> changes;
        try {
            for (byte[] item : items) {
                while (true) {
                    Outcome outcome;
                    synchronized (this) {
                        outcome = store.offer(item, from, clock.millis());
                        if (outcome instanceof Outcome.Kept kept) {
                            news.add(kept.document());
                            shown.noteCharter(kept.charters());
                        }
                    }
                    if (outcome instanceof Outcome.Disconnect bad) {
                        forger.accept(PeerId.parse(from.peer()));
                        throw new IOException(bad.why());
                    }
                    if (!(outcome instanceof Outcome.Wait wait) || System.nanoTime() > until) {
                        break;
                    }
                    LockSupport.parkNanos(Duration.ofMillis(wait.milliseconds()).toNanos());
                }
            }
        } finally {
            synchronized (this) {
                archive.keep(news);
                changes = shown.changes();
            }
            if (!news.isEmpty()) {
                arrivals.incrementAndGet();
                tell(changes);
            }
        }
        return news.size();
    }

    /// Takes what was exported on another node, and tells the others of it.
    ///
    /// @throws IdentityException INVALID if it is nothing exported, or is refused
    public List<Item> takeExported(byte[] exported) throws IdentityException {
        List<Item> items = ExportedDocuments.items(exported);
        for (Item item : items) {
            byte[] bytes = item.toBytes();
            Outcome outcome = take(bytes, Sender.member("a file"));
            if (outcome instanceof Outcome.Refused(String why)) {
                throw new IdentityException(
                        IdentityException.Kind.INVALID, "The exported document is refused: %s.".formatted(why));
            }
            publish(outcome);
        }
        return items;
    }

    /// When this node got a document.
    public synchronized Instant arrived(Hash document) {
        return archive.arrived(document);
    }

    /// The statements of a kind that are shown now.
    public synchronized List<Statement> of(String kind) {
        return shown.of(kind, now());
    }

    public synchronized Optional<Statement> find(Register register) {
        return shown.find(register, now());
    }

    /// Who is certainly no member: while a list is missing nobody's certificate is judged.
    public synchronized boolean isFormer(PeerId peer) {
        return !shown.isWaiting() && !new MemberView(store.holding(), now()).isMember(peer);
    }

    private void tell(List<Statement> changes) {
        raiseAlarms();
        announcements.tell(changes);
    }

    private synchronized void raiseAlarms() {
        List<Alarm> now = store.holding().alarms();
        now.stream()
                .filter(alarm -> !raised.contains(alarm))
                .forEach(alarm -> LOG.log(Level.WARNING, "the network''s charter: {0}", CharterView.alarm(alarm)));
        raised.clear();
        raised.addAll(now);
    }

    /// Takes what this node signed itself, which lies on the disk already, and tells it.
    public Outcome say(byte[] item) {
        Outcome outcome = take(item, Sender.DISK);
        publish(outcome);
        return outcome;
    }

    /// Not under the lock: gossip has one of its own, under which it asks the validator.
    private void publish(Outcome outcome) {
        Topic on = topic;
        if (on != null && outcome instanceof Outcome.Kept kept) {
            store(known -> known.item(kept.document()))
                    .filter(whole -> whole.length <= MAX_GOSSIP)
                    .ifPresent(on::publish);
        }
    }

    public Announcements announcements() {
        return announcements;
    }

    /// Statements that a charter made fall, the last first.
    public synchronized List<FallenStatements.Fallen> fallen() {
        return shown.fallen();
    }

    public synchronized Set<Hash> digests() {
        return store.digests();
    }

    /// One hash over all documents that are held: two nodes that have the same hold the same.
    public Hash digest() {
        return Hash.sha256(digests().stream().sorted().map(Hash::bytes).toArray(byte[][]::new));
    }

    public synchronized List<byte[]> items(Collection<Hash> digests, int limit) {
        return store.items(digests, limit);
    }

    public synchronized Pin tip() {
        return store.tip();
    }

    public synchronized List<Hash> path() {
        return store.path();
    }

    public synchronized List<byte[]> pathAfter(List<Hash> theirs, int limit) {
        return store.pathAfter(theirs, limit);
    }

    /// Whatever proves to somebody who knows the charters that this peer is a member.
    public synchronized List<byte[]> credentials(PeerId peer) {
        return credentials.of(peer, now());
    }

    /// What is in effect about a member: its certificate with renewals and rotations, its revocation, its exclusion.
    public synchronized List<byte[]> verdictOn(String id) {
        return credentials.verdictOn(id);
    }

    /// What this node shows to prove its membership. Once it is revoked, that is the revocation.
    public synchronized List<byte[]> ownCredentials() {
        return credentials.own(now());
    }

    public synchronized List<byte[]> everything() {
        return store.everything();
    }

    /// When a recovery code was last shown to this node, or when the network began.
    public synchronized Instant codeChecked() {
        return Instant.ofEpochMilli(
                Math.max(state.codeChecked(), genesis.content().created()));
    }

    public synchronized void codeChecked(Instant now) throws IOException {
        state.codeChecked(now.toEpochMilli());
    }

    public void pin(Pin pin) throws IOException {
        List<Statement> changes;
        synchronized (this) {
            state.pin(pin);
            store.pin(pin);
            shown.noteCharter(true);
            changes = shown.changes();
        }
        tell(changes);
    }

    /// Grows whenever new documents were stored.
    public long arrivals() {
        return arrivals.get();
    }

    /// Called now and then.
    ///
    /// @param ran since the last call
    public void tick(Duration ran) throws IOException {
        List<Statement> changes;
        synchronized (this) {
            credentials.noteOwnId();
            store.forget(now());
            state.onceForgotten(store.onceForgotten());
            List<Pin> path = new ArrayList<>();
            store.holding()
                    .path()
                    .forEach(charter -> path.add(new Pin(charter.content().version(), charter.hash())));
            state.follow(path, ran).ifPresent(store::pin);
            changes = shown.changes();
        }
        tell(changes);
    }
}
