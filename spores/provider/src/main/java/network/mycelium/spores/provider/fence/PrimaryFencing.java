package network.mycelium.spores.provider.fence;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import network.mycelium.component.fence.FenceTerm;
import network.mycelium.component.fence.Fencing;
import network.mycelium.component.fence.FencingAuthority;
import network.mycelium.component.fence.FencingException;
import network.mycelium.component.fence.FencingException.Kind;
import network.mycelium.libp2p.Host;
import network.mycelium.spores.Coordination;
import network.mycelium.spores.CoordinationException;
import network.mycelium.spores.KeyValue;
import network.mycelium.spores.Range;
import network.mycelium.spores.Session;
import network.mycelium.spores.Transaction;
import network.mycelium.spores.Transaction.Condition.HasValue;
import network.mycelium.spores.Transaction.Condition.Unchanged;
import network.mycelium.spores.Transaction.Operation.Get;
import network.mycelium.spores.Transaction.Operation.Put;
import network.mycelium.spores.Transaction.Outcome;
import network.mycelium.spores.provider.client.GroupCoordination;
import network.mycelium.spores.provider.client.RenewedSession;
import network.mycelium.spores.provider.client.RenewedSession.Renewal;
import network.mycelium.spores.provider.group.PrimarySpore;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// Grants a network's fences by its primary spore.
///
/// - A fencing lease is a key that ends with its own session. The session lives for one term of the group's time, and
///   each renewal is a heartbeat. The key's first revision is the lease's number.
/// - Which epoch it is stands in a key, too. A greater one begins when the group does, when an operator forced another
/// group, and when a node comes that has seen a greater one. Nothing is granted in its first term.
/// - The term follows the measured delays. A lease gets another term when its key has moved to another session.
/// - Leases outlive this object by one term, so that a new version of the component can renew them.
@Component
public final class PrimaryFencing implements FencingAuthority {
    private static final String HELD = FenceKeys.HELD;
    private static final Range QUIET = Range.of(FenceKeys.QUIET);
    private static final Range EPOCH = Range.of(FenceKeys.EPOCH);
    private static final Logger LOG = System.getLogger(PrimaryFencing.class.getName());

    private final GroupCoordination store;
    private final String self;
    private final LongSupplier group;
    private final FenceTerm terms;
    private final Supplier<Duration> needed;
    /// Of the fences that this node holds, by their names.
    private final Map<String, HeldKey> held = new ConcurrentHashMap<>();
    private volatile long epoch = 1;

    // Asks this one in turn, so it may come and go.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Fencing fencing;

    @Activate
    public PrimaryFencing(
            @Reference Host host,
            @Reference GroupCoordination store,
            @Reference PrimarySpore spore,
            @Reference FenceTerm terms) {
        this(store, host.id().toString(), spore::epoch, terms, store::leaseTime);
    }

    /// @param self this node's peer id
    /// @param group epoch of the group that keeps the store
    /// @param needed see [GroupCoordination#leaseTime]
    PrimaryFencing(
            GroupCoordination store, String self, LongSupplier group, FenceTerm terms, Supplier<Duration> needed) {
        this.store = store;
        this.self = self;
        this.group = group;
        this.terms = terms;
        this.needed = needed;
    }

    /// A multiple of the configured term, so that it seldom changes. Half a term covers a fast group's delays.
    private Duration term() {
        long configured = terms.get().toMillis();
        long steps = Math.ceilDiv(needed.get().toMillis() + configured / 2, configured);
        return Duration.ofMillis(Math.min(steps * configured, terms.longest().toMillis()));
    }

    @Override
    public String name() {
        return PRIMARY;
    }

    @Override
    public long epoch() {
        return epoch;
    }

    /// What stands in the key of the epoch.
    ///
    /// @param epoch of the fences
    /// @param group of the group when that began
    /// @param modified revision of the key; 0 if it is not there
    private record Begun(long epoch, long group, long modified) {
        static Begun of(List<KeyValue> keys) {
            if (keys.isEmpty()) {
                return new Begun(0, 0, 0);
            }
            String[] words = keys.getFirst().text().split(" ");
            return new Begun(
                    Long.parseLong(words[0]),
                    Long.parseLong(words[1]),
                    keys.getFirst().modified());
        }
    }

    @Override
    public Grant acquire(String name) throws FencingException {
        try {
            Begun begun = begun();
            // Who waits for a fence looks often, and a look costs the group's disks nothing.
            List<KeyValue> holder = store.read(Range.of(HELD + name), 1).keys();
            if (!holder.isEmpty()) {
                throw heldBy(name, holder.getFirst());
            }
            Duration term = term();
            RenewedSession session = store.open(term);
            try {
                Outcome outcome = session.commit(Transaction.when(
                                new Unchanged(HELD + name, 0),
                                new Unchanged(QUIET.from(), 0),
                                new Unchanged(EPOCH.from(), begun.modified()))
                        .then(new Put(HELD + name, self.getBytes(UTF_8), true))
                        .otherwise(new Get(Range.of(HELD + name), 1), new Get(QUIET, 1)));
                if (!outcome.held()) {
                    throw refused(name, outcome);
                }
                if (!isSameSpan(begun.modified(), outcome.revision())) {
                    throw new FencingException(Kind.HELD, "The fencing tokens of this epoch are used up: try again.");
                }
                var grant = new Grant(name, begun.epoch(), number(outcome.revision()), term);
                hold(grant, session);
                return grant;
            } catch (CoordinationException | FencingException e) {
                session.close();
                throw e;
            }
        } catch (CoordinationException e) {
            throw unavailable(e);
        }
    }

    /// A grant has fewer bits than a revision. When the others change, a new epoch begins.
    private static long number(long revision) {
        return revision & Grant.MAX_NUMBER;
    }

    private static boolean isSameSpan(long revision, long other) {
        return revision - number(revision) == other - number(other);
    }

    private void hold(Grant grant, RenewedSession session) {
        HeldKey before = held.put(grant.name(), HeldKey.of(session, grant.name(), grant.number(), grant.term()));
        if (before != null) {
            before.close();
        }
    }

    private FencingException refused(String name, Outcome outcome) {
        List<KeyValue> holder = outcome.found().getFirst();
        if (!holder.isEmpty()) {
            return heldBy(name, holder.getFirst());
        }
        return new FencingException(
                Kind.HELD,
                ("Fencing leases are granted %d s after the primary spore started (%d s after it was forced), when all"
                                + " earlier leases have expired.")
                        .formatted(terms.get().toSeconds(), terms.longest().toSeconds()));
    }

    private static FencingException heldBy(String name, KeyValue holder) {
        return new FencingException(Kind.HELD, "%s is held by %s.".formatted(name, holder.text()));
    }

    private static FencingException unavailable(CoordinationException e) {
        return new FencingException(
                Kind.UNAVAILABLE, "The primary spore cannot grant a fencing lease: " + e.getMessage(), e);
    }

    /// Has a greater epoch begin where that is due.
    private Begun begun() throws CoordinationException {
        while (true) {
            Coordination.View view = store.read(EPOCH, 1);
            Begun now = Begun.of(view.keys());
            Fencing here = fencing;
            long seen = here == null ? 0 : here.epoch();
            if (now.modified() > 0
                    && now.group() >= group.getAsLong()
                    && now.epoch() >= seen
                    && isSameSpan(now.modified(), view.revision())) {
                epoch = now.epoch();
                return now;
            }
            begin(now, Math.max(now.epoch() + 1, seen));
        }
    }

    private void begin(Begun before, long next) throws CoordinationException {
        // A forced group may lack the keys of leases that the earlier group had lengthened.
        Duration term = group.getAsLong() > Math.max(1, before.group()) ? terms.longest() : terms.get();
        Session quiet = store.open(term);
        // Where nobody knows whether it began, the quiet time is kept all the same.
        boolean begins = true;
        try {
            begins = quiet.commit(Transaction.when(new Unchanged(EPOCH.from(), before.modified()))
                            .then(
                                    new Put(EPOCH.from(), (next + " " + group.getAsLong()).getBytes(UTF_8), false),
                                    new Put(QUIET.from(), self.getBytes(UTF_8), true)))
                    .held();
        } finally {
            if (begins) {
                closeAfter(term, quiet);
            } else {
                quiet.close();
            }
        }
        if (begins) {
            LOG.log(
                    Level.INFO,
                    "the primary spore grants fencing leases of epoch {0} in {1} s",
                    next,
                    term.toSeconds());
        }
    }

    /// If this node dies meanwhile, the session ends by itself, and no earlier.
    private static void closeAfter(Duration term, Session session) {
        Thread.ofVirtual().name("fence expiry").start(() -> {
            try {
                Thread.sleep(term);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            session.close();
        });
    }

    @Override
    public boolean renew(Grant grant) throws FencingException {
        Optional<Grant> renewed = renew(grant, grant.term());
        if (renewed.isPresent() && !renewed.get().term().equals(grant.term())) {
            throw new FencingException(Kind.UNAVAILABLE, "The primary spore cannot grant a whole term now.");
        }
        return renewed.isPresent();
    }

    @Override
    public Optional<Grant> extend(Grant grant) throws FencingException {
        return renew(grant, term());
    }

    private Optional<Grant> renew(Grant grant, Duration wanted) throws FencingException {
        Duration life = Collections.max(List.of(wanted, grant.term()));
        HeldKey mine = held.get(grant.name());
        Optional<Duration> left;
        try {
            left = mine == null || mine.number() != grant.number() ? Optional.empty() : renewSession(grant, mine);
            if (left.isEmpty() && mine != null && wasReplaced(grant, mine)) {
                return renew(grant, wanted);
            }
            if (left.isEmpty()) {
                Optional<HeldKey> resumed = rebind(grant, life, _ -> true);
                // A former session ends by itself; closing it now would only delay the response.
                resumed.ifPresent(key -> held.put(grant.name(), key));
                return resumed.map(_ -> new Grant(grant.name(), grant.epoch(), grant.number(), wanted));
            }
        } catch (CoordinationException e) {
            throw unavailable(e);
        }
        // On its own thread, because a slow group is what causes it, and the holder is waiting.
        if (mine.beginReplacing(life)) {
            Thread.ofVirtual().name("fence term").start(() -> replace(grant, mine, life));
        }
        Duration term = Collections.min(List.of(wanted, mine.termWithin(left.get(), terms.get())));
        return Optional.of(new Grant(grant.name(), grant.epoch(), grant.number(), term));
    }

    /// @return how long the session lives; empty if it has ended, or the key is not bound to it
    private Optional<Duration> renewSession(Grant grant, HeldKey mine) throws CoordinationException {
        Renewal renewal;
        try {
            renewal = mine.session().keepAlive(Range.of(HELD + grant.name()));
        } catch (CoordinationException e) {
            if (e.kind() != CoordinationException.Kind.SESSION_ENDED) {
                throw e;
            }
            held.remove(grant.name(), mine);
            return Optional.empty();
        }
        if (!isOf(grant, renewal.keys())
                || renewal.keys().getFirst().session() != mine.session().id()) {
            return Optional.empty();
        }
        mine.renewed();
        return Optional.of(renewal.left());
    }

    /// Whether [#replace] has moved the key. Moving it once more would take two writes, which a slow group delays.
    private boolean wasReplaced(Grant grant, HeldKey mine) throws FencingException {
        try {
            mine.awaitReplacing();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new FencingException(Kind.UNAVAILABLE, "The renewal of a fencing lease was interrupted.", e);
        }
        return !mine.equals(held.getOrDefault(grant.name(), mine));
    }

    private void replace(Grant grant, HeldKey mine, Duration life) {
        try {
            rebind(grant, life, session -> session == mine.session().id())
                    .filter(next -> !held.replace(grant.name(), mine, next))
                    // The lease was released meanwhile, or its key has moved again.
                    .ifPresent(HeldKey::close);
        } catch (CoordinationException e) {
            LOG.log(Level.DEBUG, "the term of {0} changes at a later renewal: {1}", grant.name(), e.getMessage());
        } finally {
            mine.endReplacing();
        }
    }

    private boolean isOf(Grant grant, List<KeyValue> key) {
        return !key.isEmpty()
                && number(key.getFirst().created()) == grant.number()
                && key.getFirst().text().equals(self);
    }

    /// Binds the key of a lease to a new session. The key keeps its first revision.
    ///
    /// @param from whether the key may be taken from the session with this id
    /// @return empty if the key is gone, or is not this lease's
    private Optional<HeldKey> rebind(Grant grant, Duration life, LongPredicate from) throws CoordinationException {
        String name = HELD + grant.name();
        List<KeyValue> key = store.read(Range.of(name), 1).keys();
        if (!isOf(grant, key) || !from.test(key.getFirst().session())) {
            return Optional.empty();
        }
        RenewedSession session = store.open(life);
        Outcome outcome;
        try {
            outcome = session.commit(Transaction.when(
                            new Unchanged(name, key.getFirst().modified()), new HasValue(name, self.getBytes(UTF_8)))
                    .then(new Put(name, self.getBytes(UTF_8), true)));
        } catch (CoordinationException e) {
            // The key may have moved. Closing the session now would free a lease on which its holder relies.
            closeAfter(life, session);
            throw e;
        }
        if (!outcome.held()) {
            session.close();
            return Optional.empty();
        }
        return Optional.of(HeldKey.of(session, grant.name(), grant.number(), life));
    }

    @Override
    public void release(Grant grant) {
        HeldKey mine = held.get(grant.name());
        if (mine != null && mine.number() == grant.number() && held.remove(grant.name(), mine)) {
            mine.close();
        }
    }
}
