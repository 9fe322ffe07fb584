package network.mycelium.identity.provider.compat;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.IdentityException.Kind;
import network.mycelium.identity.core.store.DocumentStore;
import network.mycelium.identity.provider.keys.NodeSigner;
import network.mycelium.identity.provider.membership.MembershipProof;
import network.mycelium.libp2p.Admission;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Libp2pException;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Stream;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.support.loop.ControlLoop;

/// A node whose network is still of format 1. It admits no connection, and asks the old members for a [Succession].
/// On the founder, [#create] signs one. Thread-safe.
public final class PendingUpgrade implements Admission, HealthCheck, AutoCloseable {
    private static final Logger LOG = System.getLogger(PendingUpgrade.class.getName());

    private static final Duration PERIOD = Duration.ofSeconds(3);
    private static final int ASKED_PER_PERIOD = 4;
    private static final int ASKED_AT_ONCE = 32;

    /// The owner of the directory.
    public interface Owner {
        /// Replaces the files, closes the [PendingUpgrade] and starts the membership, all under the owner's lock.
        ///
        /// @throws IdentityException STATE if the node has left the network or upgraded it meanwhile
        void upgrade(PendingUpgrade pending, Replacement replacement) throws IOException, IdentityException;
    }

    /// Replaces the files of format 1.
    public interface Replacement {
        void run() throws IOException, IdentityException;
    }

    /// A new network that is signed, and not yet in effect.
    ///
    /// @param codes its recovery codes
    /// @param leftOut what it lacks of the old one
    /// @param unreached members that could not be asked what they know
    public record Plan(DocumentStore store, List<String> codes, List<String> leftOut, List<String> unreached) {}

    private final Host host;
    private final Envelopes envelopes;
    private final InstantSource clock;
    private final Map<PeerId, List<Multiaddr>> hints;
    private final Owner owner;
    private final Format1Files files;

    /// Guarded by itself.
    private final Format1Book book;

    /// Strangers are asked one at a time, because a response may be large.
    private final Semaphore strangers = new Semaphore(1);

    private final InboundStreams inbound = new InboundStreams();
    private final Set<PeerId> answered = ConcurrentHashMap.newKeySet();
    private final List<AutoCloseable> handlers = new ArrayList<>();
    private final ControlLoop loop = ControlLoop.every("network-upgrade", PERIOD, this::poll);
    private volatile UpgradeMessage successor;
    private volatile String refusal = "";
    private volatile Optional<String> failure = Optional.empty();

    /// @param hints addresses besides those that the host knows
    public PendingUpgrade(
            Path directory,
            Host host,
            Envelopes envelopes,
            InstantSource clock,
            Map<PeerId, List<Multiaddr>> hints,
            Owner owner)
            throws IOException {
        this.host = host;
        this.envelopes = envelopes;
        this.clock = clock;
        this.hints = hints;
        this.owner = owner;
        this.files = new Format1Files(directory, envelopes);
        this.book = files.read();
    }

    /// The caller registers this as the host's [Admission].
    public void start() {
        handlers.add(host.handle(UpgradeMessage.PROTOCOL, inbound.finishing(this::answer)));
        // A member that has upgraded dials with this protocol, and waits for a greeting meanwhile.
        handlers.add(host.handle(MembershipProof.PROTOCOL, inbound.finishing(stream -> ask(stream.connection()))));
        LOG.log(
                Level.WARNING,
                "the network {0} is of format 1: {1}",
                book.genesis().name(),
                remedy());
        loop.start();
    }

    private <T> T read(Function<Format1Book, T> question) {
        synchronized (book) {
            return question.apply(book);
        }
    }

    /// @param all false for rotations alone: a revoked operator could date any other statement back
    private void learn(UpgradeMessage message, boolean all) {
        List<Format1Statement> statements = files.verified(message.statements()).stream()
                .filter(statement -> all || statement.is(Format1Statement.ROTATION))
                .toList();
        synchronized (book) {
            book.learn(statements);
        }
    }

    public boolean isFounder() {
        return read(Format1Book::founder).equals(envelopes.self());
    }

    @Override
    public Set<String> protocols() {
        return Set.of(UpgradeMessage.PROTOCOL, MembershipProof.PROTOCOL);
    }

    @Override
    public void admit(Connection connection) throws IOException {
        if (connection.outbound()) {
            ask(connection);
        } else {
            inbound.await(connection);
        }
        throw new Libp2pException(
                Libp2pException.Kind.REFUSED, "This node's network is of format 1; `node health` says what to do");
    }

    /// Gives the founder what this node knows, so that the new network misses no revocation or directive.
    private void answer(Stream stream) throws IOException {
        UpgradeMessage.serve(stream, request -> {
            learn(request, false);
            return UpgradeMessage.of(
                    read(known -> known.founder().equals(stream.peer()) ? known.holding() : List.of()));
        });
    }

    private void ask(Connection connection) throws IOException {
        PeerId peer = connection.peer();
        boolean isMember = others().contains(peer);
        if (successor != null || (!isMember && !strangers.tryAcquire())) {
            return;
        }
        try {
            UpgradeMessage response = UpgradeMessage.of(
                            isMember && isFounder() ? read(Format1Book::founderCredentials) : List.of())
                    .send(connection);
            take(response, peer, isMember);
        } finally {
            if (!isMember) {
                strangers.release();
            }
        }
    }

    private void take(UpgradeMessage response, PeerId from, boolean isMember) {
        String problem = response.refused();
        // A stranger may be the founder under a new key, which a few statements prove.
        if (isMember || response.statements().stream().mapToLong(s -> s.length).sum() <= UpgradeMessage.MAX_REQUEST) {
            learn(response, isMember && isFounder());
        }
        if (response.succession().length > 0) {
            try {
                successor = Succession.verify(response, book, read(Format1Book::founder), envelopes, clock);
                loop.wake();
            } catch (IdentityException e) {
                problem = e.getMessage();
            }
        }
        if (isMember) {
            answered.add(from);
            if (!problem.isEmpty()) {
                refusal = "%s answered: %s".formatted(name(from), problem);
            }
        }
    }

    private List<PeerId> others() {
        return read(known -> known.members().stream()
                .filter(peer -> !known.isRevoked(peer) && !peer.equals(envelopes.self()))
                .toList());
    }

    private String name(PeerId peer) {
        return read(known ->
                known.certificate(peer).map(c -> c.certificate().name()).orElse(peer.toString()));
    }

    private List<Multiaddr> addresses(PeerId peer) {
        Set<Multiaddr> addresses = new LinkedHashSet<>();
        for (PeerId key : read(known -> known.keys(peer))) {
            host.peer(key).ifPresent(info -> addresses.addAll(info.addresses()));
            addresses.addAll(hints.getOrDefault(key, List.of()));
        }
        return List.copyOf(addresses);
    }

    private void dial(PeerId peer, List<Multiaddr> addresses) {
        try {
            host.connect(peer, addresses);
        } catch (IOException e) {
            // Also after a response: the admission refuses every connection.
            LOG.log(Level.DEBUG, "{0}: {1}", peer, e.getMessage());
        }
    }

    private void dialAll(List<PeerId> peers) {
        try (var dials =
                Executors.newFixedThreadPool(ASKED_AT_ONCE, Thread.ofVirtual().factory())) {
            peers.forEach(peer -> dials.execute(() -> dial(peer, addresses(peer))));
        }
    }

    private void poll() {
        try {
            if (!follow()) {
                List<PeerId> some = new ArrayList<>(others());
                some.removeIf(peer -> addresses(peer).isEmpty());
                Collections.shuffle(some);
                // The founder needs the members' statements only once, and asks for them in askAll.
                dialAll(some.subList(0, isFounder() ? 0 : Math.min(some.size(), ASKED_PER_PERIOD)));
            }
        } catch (IOException | IdentityException | RuntimeException e) {
            if (!loop.isClosed()) {
                LOG.log(failure.isEmpty() ? Level.WARNING : Level.DEBUG, "the upgrade failed, and is retried", e);
                failure = Optional.of(e.toString());
            }
        }
    }

    /// Asks every member, and any further addresses, now.
    ///
    /// @return whether one had a succession, which this node has followed then
    public boolean askAll(List<Multiaddr> more) throws IOException, IdentityException {
        more.forEach(address -> dial(address.peer().orElseThrow(), List.of(address.withoutPeer())));
        dialAll(others());
        return follow();
    }

    private synchronized boolean follow() throws IOException, IdentityException {
        UpgradeMessage next = successor;
        if (next != null && !loop.isClosed()) {
            commit(next);
        }
        return next != null;
    }

    /// Signs a new network on the founder. Nothing changes yet.
    public Plan plan() throws IdentityException {
        if (!isFounder()) {
            throw new IdentityException(
                    Kind.DENIED,
                    "No member that this node reached has upgraded the network%s: %s."
                            .formatted(refusal.isEmpty() ? "" : " (" + refusal + ")", remedy()));
        }
        FirstCharter charter = read(known -> new FirstCharter(known, new NodeSigner(envelopes), clock.millis()));
        List<String> leftOut = new ArrayList<>(charter.leftOut());
        leftOut.addAll(files.damage());
        List<String> unreached = others().stream()
                .filter(peer -> !answered.contains(peer))
                .map(this::name)
                .sorted()
                .toList();
        return new Plan(charter.sign(), charter.codes(), leftOut, unreached);
    }

    /// Puts a plan into effect.
    public synchronized void create(Plan plan) throws IOException, IdentityException {
        commit(read(known -> Succession.sign(known, plan.store(), envelopes)));
    }

    private void commit(UpgradeMessage next) throws IOException, IdentityException {
        owner.upgrade(this, () -> {
            synchronized (book) {
                files.replace(book, next, clock.instant());
            }
        });
    }

    @Override
    public String name() {
        return "network format";
    }

    @Override
    public Finding look() {
        String problem = "the network %s is of format 1, so this node admits no peer and follows no directive%s"
                .formatted(book.genesis().name(), refusal.isEmpty() ? "" : "; " + refusal);
        return new Finding("format 1", List.of(new Problem(problem, remedy())));
    }

    private String remedy() {
        if (failure.isPresent()) {
            return "remove the cause of this failure, and the node retries: " + failure.get();
        }
        if (isFounder()) {
            return "run `network upgrade --recovery-file FILE` on this node, the founder";
        }
        if (read(known -> known.isRevoked(envelopes.self())) || !refusal.isEmpty()) {
            return "if this node was revoked or is unknown to the founder, run `network leave` and join with a new ticket";
        }
        return "run `network upgrade` on the founder (%s), and this node follows; if that is done, run `network upgrade ADDRESS` here with a member's address"
                .formatted(name(read(Format1Book::founder)));
    }

    @Override
    public void close() {
        loop.close();
        for (AutoCloseable handler : handlers) {
            try {
                handler.close();
            } catch (Exception e) {
                LOG.log(Level.WARNING, "a handler of the upgrade was not removed", e);
            }
        }
    }
}
