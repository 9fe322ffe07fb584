package network.mycelium.ipfs.replication.keep;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import network.mycelium.ipfs.replication.keep.QuotaUsage.Charge;
import network.mycelium.ipfs.replication.list.Held;
import network.mycelium.ipfs.replication.list.OwnPages;
import network.mycelium.ipfs.replication.list.Pages;
import network.mycelium.ipfs.replication.list.Root;
import network.mycelium.ipfs.replication.list.Space;
import network.mycelium.ipfs.replication.members.ClusterView;
import network.mycelium.ipfs.replication.placement.Placement.Holding;
import network.mycelium.ipfs.replication.placement.StorageClass;
import network.mycelium.ipfs.replication.talk.SharedList;
import network.mycelium.ipfs.replication.wire.Answer.Outcome;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.storage.StorageException;

/// Accepts replicas within this node's quota and each owner's share of it, and releases unpinned ones. Thread-safe.
///
/// | who wants it | may take of the quota |
/// |---|---|
/// | an operator | all |
/// | a member of standard access | half |
/// | of limited access | a tenth |
/// | others | nothing |
public final class ReplicaStore implements AutoCloseable {
    private static final Logger LOG = System.getLogger(ReplicaStore.class.getName());
    /// Replicas that are fetched at once, and that may wait for it.
    private static final int FETCHES = 4;
    private static final int MAX_COMING = 4096;
    /// Ticks in a row at which nobody wants a replica, until it goes.
    private static final int UNWANTED = 2;
    /// Failed fetches of a root after which this node declines it once, so that the steward asks another.
    private static final int MAX_FAILURES = 3;

    private final LocalReplicas local;
    private final SharedList list;
    private final ClusterView surroundings;
    private final Runnable changed;
    private final long quota;
    private final Reads reads = new Reads();
    private final QuotaUsage kept = new QuotaUsage();
    private final QuotaUsage coming = new QuotaUsage();
    private final Map<Cid, Integer> unwanted = new HashMap<>();
    private final Map<Cid, Integer> failures = new ConcurrentHashMap<>();
    private final Semaphore fetches = new Semaphore(FETCHES);
    private final ExecutorService workers = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("replica ", 0).factory());

    /// @param quota bytes that replicas for others may take
    /// @param changed called when this node has something new to tell
    public ReplicaStore(LocalReplicas local, SharedList list, ClusterView surroundings, long quota, Runnable changed) {
        this.local = local;
        this.list = list;
        this.surroundings = surroundings;
        this.quota = quota;
        this.changed = changed;
    }

    /// Finds the replicas that are here. Call it once, before anything else.
    public void open() {
        local.forEach((root, owner) -> kept.put(root, new Charge(owner, bytes(root))));
    }

    private long bytes(Cid cid) {
        long told = list.ask(pages -> pages.root(cid)).bytes();
        if (told > 0) {
            return told;
        }
        try {
            return local.bytes(cid);
        } catch (IOException e) {
            LOG.log(Level.WARNING, "The replica {0} counts as empty: {1}", cid, e.getMessage());
            return 0;
        }
    }

    /// Lists the pins of this node's users that are not listed yet.
    public void adopt(StorageClass storage) {
        local.forEachPinned(root -> list.own((OwnPages own) -> own.hasPin(root)) || adopt(root, storage));
    }

    /// Lists one pin as a new one, which undoes an earlier removal. A root that is listed already keeps its class.
    ///
    /// @return false if no more can be wanted
    public boolean adopt(Cid root, StorageClass storage) {
        try {
            long bytes = local.bytes(root);
            list.tell(own -> own.pin(
                    root,
                    own.wanted(root)
                            .map(old -> old.isInherited() ? old.storage().orHigher(storage) : old.storage())
                            .orElse(storage),
                    bytes));
            look(root);
            return true;
        } catch (IOException e) {
            LOG.log(Level.WARNING, "The pin {0} has no replicas: {1}", root, e.getMessage());
            return true;
        } catch (IllegalStateException e) {
            LOG.log(Level.WARNING, "Not all pins have replicas: {0}", e.getMessage());
            return false;
        }
    }

    /// A block was read on this node, or by others from it. Only roots count.
    public void read(Cid block) {
        if (local.holding(block).isPresent()) {
            reads.count(block);
        }
    }

    public long taken() {
        return kept.total() + coming.total();
    }

    public long quota() {
        return quota;
    }

    /// Compares what this node tells with what it has. Call it once a tick.
    ///
    /// @param load the CPU load, from 0 to 1
    public void tick(double load) {
        List<Root> roots = list.ask(Pages::roots);
        Map<Cid, Integer> holders = new HashMap<>();
        roots.forEach(root -> holders.put(root.cid(), root.held().size()));
        failures.keySet().retainAll(holders.keySet());
        reads.tick(root -> holders.getOrDefault(root, 1));
        roots.forEach(root -> look(root.cid()));
        Map<Cid, Charge> here = kept.all();
        unwanted.keySet().retainAll(here.keySet());
        here.forEach((root, charge) -> {
            if (local.holding(root).filter(held -> held == Holding.HELD).isPresent()) {
                releaseUnwanted(root, charge);
            } else {
                kept.remove(root);
                look(root);
            }
        });
        Space space = Space.of(quota, taken(), load);
        list.tell(own -> own.space(space));
    }

    /// Has the list say whether a root is here.
    public void look(Cid root) {
        Optional<Holding> holding = local.holding(root);
        if (holding.isPresent()) {
            list.tell(own -> own.hold(root, new Held(reads.level(root), holding.get() == Holding.PINNED)));
        } else if (list.own((OwnPages own) -> own.drop(root))) {
            try {
                list.changePins(pins -> pins.unpinOwn(root));
            } catch (IllegalStateException e) {
                LOG.log(Level.WARNING, "{0} stays pinned on other nodes: {1}", root, e.getMessage());
            }
        }
    }

    /// Whether this node has a root, or is fetching it.
    public boolean stores(Cid root) {
        return coming.of(root).isPresent() || local.holding(root).isPresent();
    }

    private void releaseUnwanted(Cid root, Charge charge) {
        boolean gone = list.pins(pins -> pins.isUnpinned(root, charge.owner()));
        if (!gone) {
            unwanted.remove(root);
        } else if (unwanted.merge(root, 1, Integer::sum) >= UNWANTED) {
            drop(root);
        }
    }

    void drop(Cid root) {
        try {
            local.drop(root);
            kept.remove(root);
            look(root);
        } catch (StorageException e) {
            LOG.log(Level.WARNING, "The replica {0} could not be removed: {1}", root, e.getMessage());
        }
    }

    /// Takes a replica on, if it can.
    public Outcome keep(Cid cid) {
        if (local.holding(cid).isPresent()) {
            look(cid);
            return Outcome.DONE;
        }
        Root root = list.ask(pages -> pages.root(cid));
        if (root.wanted().isEmpty()) {
            return Outcome.UNKNOWN;
        }
        if (!surroundings.rule(cid).allows(list.self())
                || !surroundings.rights(list.self()).mayRead()) {
            return Outcome.DENIED;
        }
        synchronized (this) {
            if (coming.of(cid).isPresent() || coming.count() >= MAX_COMING) {
                return Outcome.LATER;
            }
            if (failures.remove(cid, MAX_FAILURES)) {
                return Outcome.NO_ROOM;
            }
            Optional<PeerId> owner = root.wanted().keySet().stream()
                    .filter(peer -> hasRoom(peer, root.bytes()))
                    .findFirst();
            if (owner.isEmpty() || !list.own((OwnPages own) -> own.hasPlace(cid))) {
                return Outcome.NO_ROOM;
            }
            coming.put(cid, new Charge(owner.get(), root.bytes()));
        }
        try {
            workers.execute(() -> fetch(cid));
        } catch (RejectedExecutionException e) {
            // This node is closing.
            coming.remove(cid);
            return Outcome.NO_ROOM;
        }
        return Outcome.LATER;
    }

    private boolean hasRoom(PeerId owner, long bytes) {
        double share = switch (surroundings.rights(owner).access()) {
            case FULL -> 1;
            case STANDARD -> 0.5;
            case LIMITED -> 0.1;
            case READ_ONLY, RESTRICTED -> 0;
        };
        long his = kept.of(owner) + coming.of(owner);
        return bytes <= quota - taken() && bytes <= (long) (quota * share) - his;
    }

    private void fetch(Cid root) {
        Charge charge = coming.of(root).orElseThrow();
        boolean allowed = false;
        try {
            fetches.acquire();
            allowed = true;
            local.fetch(root, charge.owner(), charge.bytes(), sources(root));
            failures.remove(root);
            kept.put(root, charge);
            look(root);
        } catch (IOException e) {
            failures.merge(root, 1, Integer::sum);
            LOG.log(Level.INFO, "The replica of {0} is not stored here yet: {1}", root, e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            if (allowed) {
                fetches.release();
            }
            coming.remove(root);
            changed.run();
        }
    }

    /// The live holders of replicas, so that the origin's uplink is spared; the origin if there are none.
    private Set<PeerId> sources(Cid root) {
        Map<PeerId, Held> held =
                new HashMap<>(list.ask(pages -> pages.root(root)).held());
        held.keySet().retainAll(surroundings.living().keySet());
        held.remove(list.self());
        if (!held.values().stream().allMatch(Held::pinned)) {
            held.values().removeIf(Held::pinned);
        }
        return held.keySet();
    }

    /// How many replicas this node keeps for others.
    public int replicas() {
        return kept.count();
    }

    /// What is being fetched is given up; what is here stays.
    @Override
    public void close() {
        workers.shutdownNow();
        workers.close();
    }
}
