package network.mycelium.ipfs.replication;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import java.util.function.Predicate;
import network.mycelium.ipfs.exchange.Exchange;
import network.mycelium.ipfs.replication.keep.LocalReplicas;
import network.mycelium.ipfs.replication.keep.ReplicaEviction;
import network.mycelium.ipfs.replication.keep.ReplicaStore;
import network.mycelium.ipfs.replication.list.Pages;
import network.mycelium.ipfs.replication.list.PinLedger;
import network.mycelium.ipfs.replication.list.Root;
import network.mycelium.ipfs.replication.list.Space;
import network.mycelium.ipfs.replication.members.ClusterView;
import network.mycelium.ipfs.replication.members.ClusterView.Rights;
import network.mycelium.ipfs.replication.placement.Candidate;
import network.mycelium.ipfs.replication.placement.Layout;
import network.mycelium.ipfs.replication.placement.Losses;
import network.mycelium.ipfs.replication.placement.StorageClass;
import network.mycelium.ipfs.replication.placement.Strategy;
import network.mycelium.ipfs.replication.placement.Threat;
import network.mycelium.ipfs.replication.talk.Gossip;
import network.mycelium.ipfs.replication.talk.ReplicationRpc;
import network.mycelium.ipfs.replication.talk.SharedList;
import network.mycelium.ipfs.replication.wire.Answer.Outcome;
import network.mycelium.ipfs.replication.wire.Request;
import network.mycelium.ipfs.store.BlockStore;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.command.Access;
import network.mycelium.storage.Log;

/// Maintains the required number of replicas of pinned content. Thread-safe.
///
/// Each member signs which roots it wants to be kept and which it keeps; all members have all of that. For each root
/// the first of the living members in its rendezvous order is the steward: it asks others to fetch what is missing,
/// by its own view of whom to trust. Looked after every 30 seconds, and at once when a member is given up.
public final class Replication implements AutoCloseable {
    private static final Logger LOG = System.getLogger(Replication.class.getName());

    /// How it is done.
    ///
    /// @param quota bytes that replicas for others may take here
    /// @param layout which nodes are preferred
    /// @param threat how threatened the network is at least
    /// @param tick between two looks at everything
    /// @param load this node's CPU load, from 0 to 1
    /// @param pins the class of what users of this node pin; if it has none, others keep only what [#keep] is told
    public record Settings(
            long quota,
            Strategy strategy,
            Layout layout,
            Threat threat,
            Duration tick,
            DoubleSupplier load,
            Optional<StorageClass> pins) {}

    /// Between two comparisons of the list, in nanoseconds.
    private static final long COMPARE = TimeUnit.SECONDS.toNanos(10);
    /// A node that just started hears others before it tells something, but does not wait longer for them.
    private static final long INTRODUCTION = TimeUnit.SECONDS.toNanos(5);

    private static final long PAUSE = TimeUnit.MILLISECONDS.toNanos(50);

    private final Settings settings;
    private final PeerId self;
    private final SharedList list;
    private final LocalReplicas local;
    private final StorageMembers storageMembers;
    private final ClusterView surroundings;
    private final ReplicaStore keeper;
    private final Exchange exchange;
    private final ReplicaEviction eviction;
    private final ReplicationController controller;
    private final ReplicationRpc rpc;
    private final Gossip gossip;
    private final Signal signal = new Signal();
    private final Confirmation confirmation;
    private final Losses losses = new Losses();
    private final NewPins newPins = new NewPins();
    /// Who is being asked for something.
    private final Set<PeerId> asking = ConcurrentHashMap.newKeySet();

    private final Thread worker = Thread.ofVirtual().name("replication").unstarted(this::run);
    private volatile AutoCloseable presence = () -> {};
    private volatile boolean running = true;
    private volatile boolean introduced;
    private volatile Threat threat;
    /// The departed members that the worker has dealt with.
    private Set<PeerId> departed = Set.of();

    /// Offers its protocol from now on; does nothing by itself before [#start()].
    ///
    /// @param log for the list alone
    public Replication(
            Host host,
            Envelopes envelopes,
            Log log,
            BlockStore store,
            Exchange exchange,
            ClusterView surroundings,
            Settings settings) {
        this.settings = settings;
        this.exchange = exchange;
        this.threat = settings.threat;
        this.surroundings = surroundings;
        this.self = host.id();
        this.list = new SharedList(envelopes, log, peer -> budget(surroundings.rights(peer)), surroundings);
        this.local = new LocalReplicas(store, exchange);
        this.storageMembers = new StorageMembers(host, list, surroundings);
        this.keeper = new ReplicaStore(local, list, surroundings, settings.quota, signal::raise);
        this.controller = new ReplicationController(self, settings.strategy, settings.layout, surroundings::rule);
        this.rpc = new ReplicationRpc(host, (peer, request) -> responder().apply(peer, request));
        this.gossip = new Gossip(list, rpc, storageMembers::partners);
        this.eviction = new ReplicaEviction(local, keeper, list, surroundings, gossip, signal::raise);
        this.confirmation = new Confirmation(list, gossip, storageMembers, surroundings, signal);
    }

    private Responder responder() {
        return new Responder(list, gossip, storageMembers, surroundings, keeper, eviction, signal::raise);
    }

    private static long budget(Rights rights) {
        if (!rights.takesPart()) {
            return 0;
        }
        return rights.access().compareTo(Access.STANDARD) >= 0 ? 8 << 20 : 512 << 10;
    }

    public Replication start() {
        presence = surroundings.listen(signal::raise);
        exchange.reads(keeper::read);
        eviction.start();
        worker.start();
        return this;
    }

    private void run() {
        keeper.open();
        long began = System.nanoTime();
        long compared = began - COMPARE;
        long ticked = began - settings.tick.toNanos();
        while (running) {
            long count = signal.count();
            long now = System.nanoTime();
            try {
                if (now - compared >= (introduced ? COMPARE : COMPARE / 20)) {
                    compared = now;
                    compare();
                }
                introduced |= now - began > INTRODUCTION;
                if (now - ticked >= settings.tick.toNanos()) {
                    ticked = now;
                    tick();
                }
                if (introduced) {
                    // Before the next tick: older nodes drop the replicas of a revoked member within a minute.
                    if (!departed.containsAll(list.pins(PinLedger::departed))) {
                        inherit();
                    }
                    gossip.publish();
                    repair();
                }
                // However much happens, nine tenths of the time are left for others. A round that took long
                // because the process was paused must not stop replication for nine times as long.
                TimeUnit.NANOSECONDS.sleep(Math.clamp(9 * (System.nanoTime() - now), PAUSE, COMPARE));
                signal.await(count, Duration.ofSeconds(1));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            } catch (RuntimeException e) {
                // One round that fails must not end all others.
                LOG.log(Level.ERROR, "Replica reconciliation failed", e);
            }
        }
    }

    private void tick() {
        keeper.tick(settings.load.getAsDouble());
        settings.pins.ifPresent(keeper::adopt);
        if (introduced) {
            inherit();
            list.forgetDeparted(keeper::stores);
        }
        controller.tick();
        threat = settings.threat.or(losses.tick(surroundings.living().keySet()));
    }

    private void inherit() {
        departed = list.pins(PinLedger::departed);
        list.changePins(pins -> pins.settle(keeper::stores));
        gossip.publish();
    }

    private void compare() {
        List<PeerId> partners = new ArrayList<>(storageMembers.partners());
        if (partners.isEmpty()) {
            return;
        }
        Collections.shuffle(partners);
        PeerId with = partners.getFirst();
        Thread.ofVirtual().name("comparing replicas").start(() -> {
            try {
                gossip.compare(with);
                introduced = true;
                signal.raise();
            } catch (IOException e) {
                LOG.log(Level.DEBUG, "Syncing the replica list with {0} failed: {1}", with, e.getMessage());
            }
        });
    }

    private List<Candidate> members() {
        return storageMembers.candidates().stream()
                .filter(member -> member.peer().equals(self) || gossip.answers(member.peer()))
                .toList();
    }

    private void repair() {
        var all = list.ask(Pages::roots);
        newPins.observe(
                all.stream()
                        .filter(root -> !root.wanted().isEmpty())
                        .map(Root::cid)
                        .toList(),
                System.nanoTime());
        ReplicationController.Plan plan = controller.plan(all, members(), threat);
        plan.keep().forEach((peer, roots) -> {
            if (peer.equals(self)) {
                roots.forEach(root -> controller.answered(self, root, keeper.keep(root)));
            } else {
                ask(peer, roots, true);
            }
        });
        plan.leave().forEach((peer, roots) -> {
            if (peer.equals(self)) {
                roots.forEach(eviction::consider);
            } else {
                ask(peer, roots, false);
            }
        });
    }

    /// Asks in the background, one thing after the other of each.
    private void ask(PeerId peer, List<Cid> all, boolean keep) {
        if (!asking.add(peer)) {
            return;
        }
        List<Cid> roots = List.copyOf(all.subList(0, Math.min(Request.MAX_ROOTS, all.size())));
        Thread.ofVirtual().name("asking " + peer.brief()).start(() -> {
            try {
                List<Outcome> outcomes = gossip.ask(peer, keep ? new Request.Keep(roots) : new Request.Leave(roots))
                        .outcomes();
                for (int i = 0; keep && i < Math.min(roots.size(), outcomes.size()); i++) {
                    controller.answered(peer, roots.get(i), outcomes.get(i));
                }
            } catch (IOException e) {
                LOG.log(
                        Level.INFO,
                        "The request to {0} about {1} replicas failed: {2}",
                        peer,
                        roots.size(),
                        e.getMessage());
            } finally {
                asking.remove(peer);
            }
        });
    }

    /// Has the network keep a root that is pinned here.
    ///
    /// @param patience the timeout for responses from other members
    /// @throws IOException if it is not here, this node wants too much already, or others did not do what the level
    ///     asks for in time: the message says who. It is kept all the same then, and looked after
    public void keep(Cid root, StorageClass storage, Consistency level, Duration patience) throws IOException {
        long bytes = local.bytes(root);
        try {
            list.tell(own -> own.pin(root, storage, bytes));
        } catch (IllegalStateException e) {
            throw new IOException(e.getMessage(), e);
        }
        keeper.look(root);
        signal.raise();
        if (level != Consistency.EVENTUAL) {
            confirmation.await(root, level, patience, () -> introduced);
        }
    }

    /// A user of this node pinned something: others keep it too, if the settings say so, until it is unpinned.
    public void pinned(Cid root) {
        settings.pins.ifPresent(storage -> {
            keeper.adopt(root, storage);
            signal.raise();
        });
    }

    /// Removes this member's pin from the list, also if this node has lost the content or had another key then.
    ///
    /// @return whether it had one
    public boolean unpin(Cid root) throws IOException {
        boolean listed = change(pins -> pins.unpinOwn(root));
        keeper.look(root);
        return listed;
    }

    /// Removes the pins of all members on a root. Requires an operator's node.
    public void unpinAll(Cid root) throws IOException {
        change(pins -> {
            pins.unpinAll(root);
            return true;
        });
    }

    /// Removes all pins that a revoked member made under these keys. Requires an operator's node.
    public void unpinRevoked(List<PeerId> keys) throws IOException {
        change(pins -> {
            pins.unpinRevoked(keys);
            return true;
        });
    }

    /// The change is on the disk when this returns.
    private boolean change(Predicate<PinLedger> change) throws IOException {
        confirmation.awaitIntroduction(() -> introduced, Duration.ofNanos(INTRODUCTION * 4));
        try {
            boolean changed = list.pins(change::test);
            gossip.publish();
            signal.raise();
            return changed;
        } catch (IllegalStateException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private Explainer explainer() {
        return new Explainer(list, surroundings, members(), controller, threat);
    }

    public Overview overview() {
        return explainer().overview(keeper);
    }

    /// All pins of the network.
    public List<PinStatus> pins() {
        return explainer().pins();
    }

    /// Whether a pin has not had the time to get its replicas yet.
    public boolean isNew(Cid root, long bytes) {
        return newPins.contains(root, bytes, System.nanoTime());
    }

    /// Whether this node has compared its list with another one, or has waited for that, and takes part itself.
    public boolean isSettled() {
        return introduced && members().stream().anyMatch(member -> member.peer().equals(self));
    }

    /// Whether this node will take part, but does not yet.
    public boolean isStarting() {
        return !isSettled() && surroundings.rights(self).takesPart();
    }

    /// Where the replicas of a root are, and why there.
    public Explanation why(Cid root) {
        return explainer().explain(root);
    }

    /// Tells others that this node's replicas do not count from now on, and ends. What is here stays here.
    @Override
    public void close() throws Exception {
        running = false;
        worker.interrupt();
        exchange.reads(cid -> {});
        presence.close();
        eviction.close();
        keeper.close();
        Map<PeerId, Space> spaces = list.ask(Pages::spaces);
        if (spaces.containsKey(self)) {
            list.tell(own -> own.space(spaces.get(self).close()));
            confirmation.eviction();
        }
        rpc.close();
    }
}
