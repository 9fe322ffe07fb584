package network.mycelium.mycorrhiza.provider.mesh.topology;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.ConnectionListener;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Libp2pException;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.PeerInfo;
import network.mycelium.mycorrhiza.core.card.CardCodec;
import network.mycelium.mycorrhiza.core.card.CardExchange;
import network.mycelium.mycorrhiza.core.card.CardExchange.Kind;
import network.mycelium.mycorrhiza.core.card.MeshMember;
import network.mycelium.mycorrhiza.core.card.MeshNetwork;
import network.mycelium.mycorrhiza.core.card.MeshProfile;
import network.mycelium.mycorrhiza.core.card.SignedCard;
import network.mycelium.support.gossip.AntiEntropy;
import network.mycelium.support.loop.ControlLoop;
import network.mycelium.wire.MessageCodec;
import network.mycelium.wire.RequestResponse;

/// Runs a [MeshMember] on a libp2p host. One lock guards the member, and no call waits for the network under it.
final class MeshDriver implements MeshNetwork, ConnectionListener {
    static final String PROTOCOL = "/mycelium/card/1";

    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(4);
    /// Changes that come close together share one pass.
    private static final Duration SPACING = Duration.ofMillis(100);

    private final Host host;
    private final Predicate<PeerId> isMember;
    private final Supplier<Set<PeerId>> alive;
    private final RequestResponse<CardExchange, CardExchange> rpc;
    private final AntiEntropy<PeerId, SignedCard> gossip;
    private final ControlLoop loop = ControlLoop.adaptive("mesh links", Duration.ofSeconds(1), this::pass);
    private final Set<Thread> calls = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean membersChanged = new AtomicBoolean(true);
    private final Object lock = new Object();
    private final MeshMember member;
    private List<AutoCloseable> registrations = List.of();
    private volatile boolean closed;

    MeshDriver(
            Host host,
            Envelopes envelopes,
            Predicate<PeerId> isMember,
            Supplier<Set<PeerId>> alive,
            MeshProfile profile) {
        this.host = host;
        this.isMember = isMember;
        this.alive = alive;
        var codec = new CardCodec(envelopes);
        var messages = new MessageCodec<>(
                CardCodec.MAX_MESSAGE, CardCodec::encode, bytes -> codec.decode(bytes, this::isWanted));
        rpc = new RequestResponse<>(PROTOCOL, TIMEOUT, messages, messages);
        gossip = new AntiEntropy<>(
                "mesh cards",
                new AntiEntropy.Limits(2L * CardCodec.PAGE, CardCodec.PAGE, 1),
                card -> (int) card.size(),
                (peer, cards) -> rpc.call(host, peer, CardExchange.of(Kind.PUSH, cards)));
        member = new MeshMember(profile, System.currentTimeMillis(), codec, this, new SplittableRandom(), now());
    }

    static long now() {
        return System.nanoTime() / 1_000_000;
    }

    void start() {
        readMembers();
        registrations = List.of(
                host.listen(this),
                host.handle(PROTOCOL, rpc.server(this::respond).limitStreamsPerPeer(8)));
        loop.start();
    }

    /// Withdraws the card, and ends all threads.
    void stop() throws Exception {
        loop.close();
        loop.join(STOP_TIMEOUT);
        synchronized (lock) {
            closed = true;
            member.withdraw(now());
        }
        for (AutoCloseable registration : registrations) {
            registration.close();
        }
        calls.forEach(Thread::interrupt);
        gossip.awaitPushes(Duration.ofSeconds(1));
        for (Thread call : calls) {
            call.join(STOP_TIMEOUT.toMillis());
        }
    }

    <T> T read(Function<MeshMember, T> query) {
        synchronized (lock) {
            return query.apply(member);
        }
    }

    /// Changes the member, unless it has stopped.
    void change(Consumer<MeshMember> action) {
        synchronized (lock) {
            if (!closed) {
                action.accept(member);
                wakeIfWanted();
            }
        }
    }

    private void wakeIfWanted() {
        if (member.wantsTick()) {
            loop.wakeSpaced(SPACING);
        }
    }

    void membersChanged() {
        membersChanged.set(true);
        loop.wakeSpaced(SPACING);
    }

    private void readMembers() {
        if (membersChanged.getAndSet(false)) {
            Set<PeerId> members = alive.get();
            synchronized (lock) {
                member.alive(members, now());
            }
        }
    }

    private Duration pass() {
        readMembers();
        return read(one -> closed ? ControlLoop.UNTIL_WOKEN : Duration.ofMillis(one.tick(now()) - now()));
    }

    private boolean isWanted(PeerId author, long version) {
        return read(one -> one.version(author)) < version && isMember.test(author);
    }

    private CardExchange respond(PeerId peer, CardExchange request) {
        if (!isMember.test(peer)) {
            throw new IllegalArgumentException("the caller is not a member");
        }
        synchronized (lock) {
            if (closed) {
                return CardExchange.of(request.kind(), List.of());
            }
            CardExchange response = member.respond(peer, request, now());
            wakeIfWanted();
            return response;
        }
    }

    /// Opens a link, and waits for the outcome.
    boolean link(PeerId peer) {
        read(one -> closed ? Optional.<CardExchange>empty() : one.linkRequest(peer))
                .ifPresent(request -> exchangeOrLog(peer, request));
        return read(MeshMember::neighbours).contains(peer);
    }

    /// Syncs with a member, and returns whether its card changed.
    boolean refresh(PeerId peer) throws IOException {
        long before = read(one -> one.version(peer));
        exchange(peer, read(MeshMember::syncRequest));
        return read(one -> one.version(peer)) > before;
    }

    private void exchangeOrLog(PeerId peer, CardExchange request) {
        try {
            exchange(peer, request);
        } catch (IOException e) {
            System.getLogger(MeshDriver.class.getName())
                    .log(Level.DEBUG, "the mesh request {0} to {1} failed: {2}", request.kind(), peer, e);
        }
    }

    private void exchange(PeerId peer, CardExchange request) throws IOException {
        Kind kind = request.kind();
        try {
            // The first request includes a dial and cold code, so a new link is measured by pings.
            Optional<Duration> pinged = kind == Kind.OPEN
                    ? Optional.of(Collections.min(List.of(host.ping(peer, TIMEOUT), host.ping(peer, TIMEOUT))))
                    : Optional.empty();
            long began = System.nanoTime();
            CardExchange response =
                    rpc.call(host, peer, pinged.map(request::withRoundTrip).orElse(request));
            Duration roundTrip = pinged.orElse(Duration.ofNanos(System.nanoTime() - began));
            change(one -> one.answered(peer, kind, response, roundTrip, now()));
        } catch (IOException | RuntimeException e) {
            boolean unsupported =
                    e instanceof Libp2pException refusal && refusal.kind() == Libp2pException.Kind.UNSUPPORTED;
            change(one -> one.failed(peer, kind, unsupported, now()));
            throw e;
        }
    }

    @Override
    public void call(PeerId peer, CardExchange request) {
        Thread call = Thread.ofVirtual().name("mesh request").unstarted(() -> {
            try {
                exchangeOrLog(peer, request);
            } finally {
                calls.remove(Thread.currentThread());
            }
        });
        calls.add(call);
        call.start();
    }

    @Override
    public void push(PeerId peer, List<SignedCard> cards) {
        gossip.push(peer, cards);
    }

    @Override
    public void tag(PeerId peer, int weight) {
        host.tag(peer, "mesh", weight);
    }

    @Override
    public Traffic traffic(PeerId peer) {
        return host.connection(peer)
                .map(one -> new Traffic(one.bytesIn(), one.bytesOut()))
                .orElse(new Traffic(0, 0));
    }

    @Override
    public Reach reach(PeerId peer) {
        return host.connection(peer)
                .flatMap(_ -> host.peer(peer))
                .map(info -> info.protocols().contains(PROTOCOL) ? Reach.MESH : Reach.NO_MESH)
                .orElse(Reach.NOT_CONNECTED);
    }

    @Override
    public void disconnected(Connection connection) {
        change(one -> one.disconnected(connection.peer(), now()));
    }

    @Override
    public void identified(PeerInfo peer) {
        if (peer.protocols().contains(PROTOCOL)) {
            change(one -> one.appeared(peer.id()));
        }
    }
}
