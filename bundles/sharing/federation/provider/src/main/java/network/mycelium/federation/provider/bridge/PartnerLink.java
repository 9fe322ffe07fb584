package network.mycelium.federation.provider.bridge;

import java.io.IOException;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import network.mycelium.federation.core.Agreement;
import network.mycelium.federation.core.BridgeEntry;
import network.mycelium.federation.core.Grant;
import network.mycelium.federation.core.Operation;
import network.mycelium.federation.core.ProvenAgreement;
import network.mycelium.federation.core.ServiceListing;
import network.mycelium.federation.provider.agreement.HomeNetwork;
import network.mycelium.federation.provider.agreement.PartnerStore;
import network.mycelium.federation.provider.stream.OperationHandler;
import network.mycelium.federation.provider.stream.RefusedException;
import network.mycelium.federation.provider.stream.Reply;
import network.mycelium.federation.provider.stream.UnavailableException;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Stream;
import network.mycelium.support.rate.TokenBucket;

/// One agreement on this bridge: the partner's newest half, the sessions with its bridges, and their streams.
/// Thread-safe.
final class PartnerLink {
    final String network;
    final StreamGuard guard;

    private final HomeNetwork home;
    private final InstantSource clock;
    private final PartnerStore store;
    private final BridgeMetrics metrics;
    private final Timing timing;
    private final Runnable changed;
    private final LinkAudit audit;
    private final List<Session> sessions = new CopyOnWriteArrayList<>();
    private final TokenBucket renewals = new TokenBucket(2, 50, TimeUnit.NANOSECONDS, System.nanoTime());

    // Written under this.
    private volatile Agreement own;
    private volatile Optional<ProvenAgreement> newest = Optional.empty();
    private volatile Optional<Reply> stop = Optional.of(new Reply(Reply.Code.UNAVAILABLE, "the bridge is starting"));
    private volatile Session.News news = new Session.News(new byte[0], List.of());

    // Guarded by this.
    private List<ServiceListing> imports = List.of();
    private Reply failure = new Reply(Reply.Code.UNAVAILABLE, "no bridge of the other network has connected");

    PartnerLink(
            HomeNetwork home,
            InstantSource clock,
            PartnerStore store,
            Map<Operation, OperationHandler> handlers,
            BridgeMetrics metrics,
            Timing timing,
            Runnable changed,
            Agreement own) {
        this.home = home;
        this.clock = clock;
        this.store = store;
        this.metrics = metrics;
        this.timing = timing;
        this.changed = changed;
        this.own = own;
        this.network = own.partner();
        this.guard = new StreamGuard(handlers, metrics, own.name());
        this.audit = new LinkAudit(home, own);
    }

    Agreement own() {
        return own;
    }

    /// Why this bridge does not serve the agreement, as the partner is told.
    Optional<Reply> stop() {
        return stop;
    }

    Session.News news() {
        return news;
    }

    void changed() {
        changed.run();
    }

    /// The partner's bridges: those of its newest proof, or before the first contact those of its offer or answer.
    List<BridgeEntry> bridges() {
        return newest.map(proven -> proven.agreement().own().bridges()).orElse(own.partnerBridges());
    }

    boolean knows(PeerId key) {
        return bridges().stream().anyMatch(bridge -> bridge.key().equals(key));
    }

    boolean uses(Connection connection) {
        return sessions.stream().anyMatch(session -> session.connection() == connection);
    }

    /// Healthy ones first, then by their round-trip time.
    List<Session> sessions() {
        record Ranked(Session session, boolean unhealthy, long roundTrip) {}
        return sessions.stream()
                .map(session -> new Ranked(session, !session.isHealthy(), session.roundTrip()))
                .sorted(Comparator.comparing(Ranked::unhealthy).thenComparingLong(Ranked::roundTrip))
                .map(Ranked::session)
                .toList();
    }

    /// What both halves allow now.
    Optional<Grant> grant() {
        return newest.filter(proven -> stop.isEmpty() && ending(proven).isEmpty())
                .map(proven -> new Grant(own, proven.agreement()));
    }

    private Optional<String> ending(ProvenAgreement proven) {
        if (proven.agreement().revoked()) {
            return Optional.of("the agreement is revoked");
        }
        return clock.instant().isBefore(proven.agreement().expires())
                ? Optional.empty()
                : Optional.of("the agreement is expired");
    }

    /// Applies this network's present state, and ends the sessions and streams that it no longer allows.
    ///
    /// @param proof of `half`; ignored if there is a reason to stop
    synchronized void update(Agreement half, Optional<Reply> reason, byte[] proof) {
        own = half;
        Optional<Reply> next = reason;
        try {
            newest =
                    store.newest(network).filter(proven -> proven.mismatch(half).isEmpty());
        } catch (IOException e) {
            next = reason.or(() -> Optional.of(Reply.of(e)));
        }
        if (reason.isEmpty() && !Arrays.equals(proof, news.proof())) {
            news = new Session.News(proof, news.services());
            sessions.forEach(Session::wake);
        }
        stop = next;
        enforce();
        for (Session session : sessions) {
            if (session.silence().compareTo(timing.dead()) > 0) {
                leave(session);
                session.connection().close();
            }
        }
    }

    private void enforce() {
        guard.apply(grant());
        Optional<Reply> ended = newest.flatMap(this::ending).map(why -> new Reply(Reply.Code.REFUSED, why));
        ended.ifPresent(reply -> failure = reply);
        for (Session session : sessions) {
            stop.or(() -> ended)
                    .or(() -> knows(session.peer())
                            ? Optional.empty()
                            : Optional.of(new Reply(Reply.Code.UNAVAILABLE, "the agreement does not list the bridge")))
                    .ifPresent(reason -> {
                        session.end(reason);
                        leave(session);
                    });
        }
    }

    /// Sets the services that the partner may see.
    synchronized void export(List<ServiceListing> services) {
        if (!services.equals(news.services())) {
            news = new Session.News(news.proof(), services);
            sessions.forEach(Session::wake);
        }
    }

    /// Adopts what another bridge of this network has verified, so that a proof that it refuses is refused here too.
    synchronized void learn(ProvenAgreement proven) {
        if (stop.isEmpty()
                && proven.mismatch(own).isEmpty()
                && newest.map(known -> known.rollbackFrom(proven).isPresent()).orElse(true)) {
            try {
                adopt(proven);
            } catch (IOException e) {
                audit.record("refusal", "from an own bridge: " + e.getMessage());
            }
        }
    }

    private void adopt(ProvenAgreement proven) throws IOException {
        Optional<ProvenAgreement> stored = store.newest(network);
        Optional<String> rollback = stored.flatMap(proven::rollbackFrom);
        if (rollback.isPresent()) {
            throw new UnavailableException(rollback.get());
        }
        if (!stored.equals(Optional.of(proven))) {
            store.put(network, proven);
            audit.record(
                    "proof",
                    "revision of %s under charter %d, level %s"
                            .formatted(
                                    proven.agreement().revised(),
                                    proven.charter(),
                                    proven.agreement().own().level().text()));
        }
        newest = Optional.of(proven);
        enforce();
        changed();
    }

    /// Checks the proof of a handshake, and registers its session.
    ///
    /// @param sent this bridge's proof in that handshake
    Session join(Stream stream, boolean outbound, byte[] sent, byte[] proof) throws IOException {
        check(stream.peer(), proof);
        var session = new Session(this, stream, outbound, sent, timing);
        synchronized (this) {
            requireServed(stream.peer());
            for (Session older : sessions) {
                if (older.peer().equals(stream.peer()) && older.outbound == outbound) {
                    leave(older);
                }
            }
            sessions.add(session);
            failure = new Reply(Reply.Code.UNAVAILABLE, "the other network's bridges do not respond");
        }
        changed();
        return session;
    }

    /// A session has brought a new proof.
    void renewed(Session session, byte[] proof) throws IOException {
        synchronized (this) {
            if (!renewals.tryTake(System.nanoTime())) {
                throw new UnavailableException("the other network sends too many proofs");
            }
        }
        check(session.peer(), proof);
    }

    private void check(PeerId peer, byte[] proof) throws IOException {
        boolean authentic = knows(peer);
        try {
            ProvenAgreement proven = ProofCheck.verify(home.identity(), own, proof);
            authentic = true;
            synchronized (this) {
                adopt(proven);
            }
        } catch (IOException e) {
            metrics.refusals.with("proof").add();
            if (!authentic) {
                // The same reply as without an agreement.
                throw new RefusedException(Handshake.UNKNOWN);
            }
            audit.record("refusal", "bridge %s: %s".formatted(peer, e.getMessage()));
            failed(peer, e);
            throw e;
        }
    }

    private void requireServed(PeerId peer) throws IOException {
        if (stop.isPresent()) {
            throw stop.get().failure();
        }
        Optional<String> ending = newest.flatMap(this::ending);
        if (ending.isPresent()) {
            throw new RefusedException(ending.get());
        }
        if (!knows(peer)) {
            throw new UnavailableException("the agreement does not list the bridge");
        }
    }

    /// Runs a session until it ends.
    void run(Session session) {
        try {
            session.run();
        } catch (IOException e) {
            if (sessions.contains(session)) {
                failed(session.peer(), e);
            }
        } finally {
            leave(session);
        }
    }

    void leave(Session session) {
        session.end(new Reply(Reply.Code.UNAVAILABLE, "the session was closed"));
        if (sessions.remove(session)) {
            guard.recheck();
            changed();
        }
    }

    /// Notes why a bridge of the partner has no session. A refusal outlasts errors of the network.
    synchronized void failed(PeerId peer, IOException why) {
        boolean answered = why instanceof RefusedException || why instanceof UnavailableException;
        if (knows(peer) && (answered || failure.code() != Reply.Code.REFUSED)) {
            failure = Reply.of(why);
            changed();
        }
    }

    /// Also records a change of the state in the audit log.
    synchronized LinkStatus status() {
        // A bridge that has just started lists nothing yet. Without a session, the imports keep their addresses.
        if (sessions.stream().anyMatch(Session::isReady)) {
            imports = ServiceListing.merged(sessions.stream()
                    .flatMap(
                            session -> session.services().stream().map(listing -> listing.readyIf(session.isHealthy())))
                    .toList());
        }
        LinkStatus status;
        if (stop.isPresent()) {
            status = status(LinkStatus.State.DISCONNECTED, stop.get().reason());
        } else if (sessions.stream().anyMatch(Session::isHealthy)) {
            status = status(LinkStatus.State.CONNECTED, "");
        } else if (failure.code() == Reply.Code.REFUSED) {
            imports = List.of();
            status = status(LinkStatus.State.REFUSED, "in the other network, " + failure.reason());
        } else {
            status = status(LinkStatus.State.DISCONNECTED, failure.reason());
        }
        boolean explained = stop.isPresent() || status.state() == LinkStatus.State.REFUSED;
        audit.record(
                "bridge", explained ? status.problem() : status.state().name().toLowerCase(Locale.ROOT));
        return status;
    }

    private LinkStatus status(LinkStatus.State state, String problem) {
        return new LinkStatus(network, state, newest, problem, imports);
    }
}
