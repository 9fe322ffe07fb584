package network.mycelium.identity.provider.sealed;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.IdentityException.Kind;
import network.mycelium.identity.Member;
import network.mycelium.identity.SealedStatements;
import network.mycelium.identity.Statement;
import network.mycelium.identity.Statements;
import network.mycelium.identity.provider.sealed.SealedContent.Box;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;

/// What some members can read alone. Each reader fetches keys that it lacks before it needs them, so that many have
/// them. Thread-safe.
public final class SealedDocuments implements SealedStatements, AutoCloseable {
    static final List<String> KINDS = List.of(SECRET, CONFIG);
    private static final Logger LOG = System.getLogger(SealedDocuments.class.getName());
    private static final Duration FOREVER = Duration.ofDays(36_500);
    /// What was withdrawn is said no longer than this.
    private static final Duration FAREWELL = Duration.ofSeconds(1);
    /// After how long this node asks again for keys that it lacks.
    private static final Duration AGAIN = Duration.ofSeconds(20);

    private final Statements statements;
    private final ContentKeys keys;
    private final Supplier<List<Member>> members;
    private final PeerId self;
    private final Semaphore news = new Semaphore(1);
    private final Thread fetching;
    private AutoCloseable listening = () -> {};

    public SealedDocuments(Statements statements, ContentKeys keys, Supplier<List<Member>> members, PeerId self) {
        this.statements = statements;
        this.keys = keys;
        this.members = members;
        this.self = self;
        this.fetching = Thread.ofVirtual().name("sealed-keys").unstarted(this::fetch);
    }

    public void start() {
        listening = listen((kind, key) -> news.release());
        fetching.start();
    }

    private void fetch() {
        try {
            while (true) {
                if (news.tryAcquire(AGAIN.toMillis(), TimeUnit.MILLISECONDS)) {
                    news.drainPermits();
                }
                fetchAll();
            }
        } catch (InterruptedException e) {
            // The node leaves its network.
        }
    }

    private void fetchAll() {
        try {
            KINDS.stream().flatMap(kind -> of(kind).stream()).forEach(this::fetch);
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "fetching the keys of sealed statements failed, and is retried", e);
        }
    }

    private void fetch(Statement statement) {
        SealedContent content = content(statement).orElseThrow();
        if (keys.mayRead(content, self) && keys.find(statement, content).isEmpty()) {
            keys.ask(statement, content);
        }
    }

    /// Empty if it was withdrawn, or cannot be understood.
    static Optional<SealedContent> content(Statement statement) {
        if (statement.body().length == 0) {
            return Optional.empty();
        }
        try {
            return Optional.of(SealedContent.parse(statement.body()));
        } catch (IllegalArgumentException e) {
            LOG.log(Level.WARNING, "the {0} {1} is invalid: {2}", statement.kind(), statement.key(), e.getMessage());
            return Optional.empty();
        }
    }

    @Override
    public Statement publish(String kind, String key, byte[] content, Readers readers) throws IdentityException {
        check(kind);
        if (content.length > MAX_CONTENT) {
            throw new IdentityException(
                    Kind.INVALID,
                    "A %s has at most %d bytes; this one has %d.".formatted(kind, MAX_CONTENT, content.length));
        }
        byte[] secret = ContentCipher.newKey();
        var sealed = new SealedContent(readers, ContentCipher.encrypt(secret, content), List.of());
        List<Box> boxes = new ArrayList<>();
        for (PeerId reader : first(readers)) {
            boxes.add(keys.box(sealed, kind, key, reader, secret));
        }
        var whole = new SealedContent(readers, sealed.content(), boxes);
        return statements.publish(kind, key, whole.toBytes(), FOREVER);
    }

    /// This node, then operators, then the others: where there are more than a statement has room for, these give the
    /// key to the rest.
    private List<PeerId> first(Readers readers) {
        return members.get().stream()
                .filter(readers::admit)
                .sorted(Comparator.comparing((Member m) -> !m.peer().equals(self))
                        .thenComparing(m -> m.access() != Access.FULL)
                        .thenComparing(Member::peer))
                .limit(SealedContent.MAX_BOXES)
                .map(Member::peer)
                .toList();
    }

    private static void check(String kind) throws IdentityException {
        if (!KINDS.contains(kind)) {
            throw new IdentityException(Kind.INVALID, "A %s cannot be sealed.".formatted(kind));
        }
    }

    @Override
    public Statement withdraw(String kind, String key) throws IdentityException {
        check(kind);
        find(kind, key);
        return statements.publish(kind, key, new byte[0], FAREWELL);
    }

    @Override
    public List<Statement> of(String kind) {
        return statements.of(kind).stream()
                .filter(statement -> content(statement).isPresent())
                .toList();
    }

    private Statement find(String kind, String key) throws IdentityException {
        return statements
                .find(kind, key)
                .filter(statement -> content(statement).isPresent())
                .orElseThrow(() -> new IdentityException(
                        Kind.NOT_FOUND, "There is no %s %s in this network.".formatted(kind, key)));
    }

    @Override
    public byte[] read(String kind, String key) throws IdentityException {
        check(kind);
        Statement statement = find(kind, key);
        SealedContent content = content(statement).orElseThrow();
        Optional<byte[]> secret = keys.find(statement, content);
        if (secret.isEmpty()) {
            if (!keys.mayRead(content, self)) {
                throw new IdentityException(
                        Kind.DENIED, "This node is not a reader of the %s %s.".formatted(kind, key));
            }
            secret = keys.ask(statement, content);
        }
        try {
            return ContentCipher.decrypt(
                    secret.orElseThrow(() -> new IdentityException(
                            Kind.UNREACHABLE,
                            ("This node became a reader of the %s %s after it was published, and no other reader"
                                            + " has sent it the key yet. The node keeps retrying.")
                                    .formatted(kind, key))),
                    content.content());
        } catch (IllegalArgumentException e) {
            throw new IdentityException(
                    Kind.INVALID, "The %s %s cannot be read: %s.".formatted(kind, key, e.getMessage()), e);
        }
    }

    @Override
    public Readers readers(String kind, String key) throws IdentityException {
        return content(find(kind, key)).orElseThrow().readers();
    }

    @Override
    public List<Member> formerReaders(String kind, String key) throws IdentityException {
        SealedContent content = content(find(kind, key)).orElseThrow();
        return members.get().stream()
                .filter(member -> !content.readers().admit(member))
                .filter(member ->
                        member.keys().anyMatch(peer -> content.boxFor(peer).isPresent()))
                .toList();
    }

    @Override
    public AutoCloseable listen(BiConsumer<String, String> listener) {
        return statements.listen(statement -> {
            if (KINDS.contains(statement.kind())) {
                listener.accept(statement.kind(), statement.key());
            }
        });
    }

    @Override
    public void close() throws Exception {
        listening.close();
        fetching.interrupt();
    }
}
