package network.mycelium.spores.provider.client;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import network.mycelium.component.Director;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.Host;
import network.mycelium.spores.Coordination;
import network.mycelium.spores.CoordinationException;
import network.mycelium.spores.CoordinationException.Kind;
import network.mycelium.spores.KeyValue;
import network.mycelium.spores.Range;
import network.mycelium.spores.Transaction;
import network.mycelium.spores.Transaction.Outcome;
import network.mycelium.spores.Watch;
import network.mycelium.spores.core.store.Command.Advance;
import network.mycelium.spores.core.store.Election;
import network.mycelium.spores.core.store.Expiry;
import network.mycelium.spores.provider.access.CallerRights;
import network.mycelium.spores.provider.access.Standing;
import network.mycelium.spores.provider.client.Answer.Found;
import network.mycelium.spores.provider.client.Answer.Inspected;
import network.mycelium.spores.provider.client.Request.Inspect;
import network.mycelium.spores.provider.client.Request.Read;
import network.mycelium.spores.provider.client.Request.Transfer;
import network.mycelium.spores.provider.raft.PrimaryGroup;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/// The primary spore as all of this node's bundles use it. It also answers other nodes, where this one is a
/// member of the group.
@Component(
        service = {Coordination.class, GroupAdmin.class, GroupCoordination.class},
        immediate = true)
public final class GroupCoordination implements Coordination, GroupAdmin {
    private static final Duration SHORTEST = Duration.ofSeconds(1);
    private static final Duration LONGEST = Duration.ofDays(1);
    private static final Duration LONGEST_TTL = Duration.ofDays(36_525);

    /// For a call without a timeout of its own, while the group has a leader.
    private static final Duration SLOW_TIMEOUT = Duration.ofMinutes(1);

    /// Waits for as long as it is asked to, as does its shared session.
    private final Caller exact;

    private final SharedSession exactShared;
    private final Caller caller;
    private final SharedSession shared;
    private final ReadCache cache;
    private final Duration timeout;
    private final AutoCloseable offer;

    @Activate
    public GroupCoordination(
            @Reference Host host,
            @Reference PrimaryGroup primary,
            @Reference NetworkIdentity identity,
            @Reference Director director) {
        this(
                host,
                primary,
                new Server(
                        primary,
                        peer -> CallerRights.certified(identity, host.id(), peer),
                        identity::isCloned,
                        (peer, instance) -> identity.member(peer)
                                .map(member -> Standing.of(director, member, instance))
                                .orElse(Standing.EXCLUDED),
                        peer -> identity.member(peer)
                                .map(member -> member.keys().toList())
                                .orElse(List.of(peer))));
    }

    /// @param server answers others, and this node where it is a member
    GroupCoordination(Host host, PrimaryGroup primary, Server server) {
        this.exact = new Caller(host, primary, server);
        this.exactShared = new SharedSession(exact);
        this.caller = exact.failingFast();
        this.shared = new SharedSession(caller);
        this.cache = new ReadCache();
        this.timeout = SLOW_TIMEOUT;
        this.offer = host.handle(Server.PROTOCOL, server);
    }

    private GroupCoordination(GroupCoordination original, Duration timeout) {
        this.exact = original.exact;
        this.exactShared = original.exactShared;
        this.caller = exact;
        this.shared = exactShared;
        this.cache = original.cache;
        this.timeout = timeout;
        this.offer = original.offer;
    }

    @Deactivate
    void close() throws Exception {
        exact.close();
        offer.close();
    }

    Duration timeout() {
        return timeout;
    }

    @Override
    public GroupCoordination within(Duration other) {
        return new GroupCoordination(this, other);
    }

    @Override
    public View read(Range range, int limit) throws CoordinationException {
        View view =
                caller.ask(new Read(range, limit, false), timeout, Found.class).view();
        cache.put(range, limit, view, System.nanoTime());
        return view;
    }

    @Override
    public View readStale(Range range, int limit) throws CoordinationException {
        try {
            return caller.ask(new Read(range, limit, true), timeout, Found.class)
                    .view();
        } catch (CoordinationException e) {
            return cache.get(range, limit, System.nanoTime())
                    .filter(view -> e.kind() == Kind.UNAVAILABLE)
                    .orElseThrow(() -> e);
        }
    }

    @Override
    public Outcome commit(Transaction transaction) throws CoordinationException {
        return shared.commit(transaction, timeout);
    }

    @Override
    public Watch watch(Range range, long after) {
        return new RevisionWatch(caller, range, after, timeout);
    }

    @Override
    public GroupState state(Duration patience) throws CoordinationException {
        Duration half = patience.dividedBy(2);
        try {
            return caller.ask(new Inspect(true), half, Inspected.class).state();
        } catch (CoordinationException e) {
            if (e.kind() != Kind.UNAVAILABLE) {
                throw e;
            }
            return caller.ask(new Inspect(false), half, Inspected.class).state();
        }
    }

    @Override
    public Transaction.Operation expiry(String key, Duration timeToLive) throws CoordinationException {
        if (timeToLive.compareTo(SHORTEST) < 0 || timeToLive.compareTo(LONGEST_TTL) > 0) {
            throw new CoordinationException(Kind.INVALID, "a time to live is 1 s to 100 years, not " + timeToLive);
        }
        // A read waits for an election, which the state does not.
        caller.ask(new Read(Range.of(""), 0, false), timeout, Found.class);
        GroupState state = state(timeout);
        state.requireUpgraded("a time to live");
        return Expiry.of(key, Instant.ofEpochMilli(state.time()).plus(timeToLive));
    }

    @Override
    public Optional<KeyValue> holder(String name) throws CoordinationException {
        return new Pages(this, false).queue(new Election(name)).keys().stream().findFirst();
    }

    @Override
    public GroupState transfer(String to, Duration patience) throws CoordinationException {
        return caller.ask(new Transfer(to), patience, Inspected.class).state();
    }

    @Override
    public void advance(long revision, Duration patience) throws CoordinationException {
        caller.submit(new Advance(revision), patience);
    }

    @Override
    public RenewedSession open(Duration life) throws CoordinationException {
        if (life.compareTo(SHORTEST) < 0 || life.compareTo(LONGEST) > 0) {
            throw new CoordinationException(Kind.INVALID, "a session timeout must be 1 s to a day, not " + life);
        }
        Duration needed = leaseTime();
        return RenewedSession.start(
                this, Transactions.open(caller, life.compareTo(needed) < 0 ? needed : life, timeout));
    }

    @Override
    public Duration leaseTime() {
        return caller.delays().lease();
    }
}
