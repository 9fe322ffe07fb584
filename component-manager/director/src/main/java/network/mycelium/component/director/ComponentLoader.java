package network.mycelium.component.director;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import network.mycelium.component.ComponentManager;
import network.mycelium.component.DirectedComponents;
import network.mycelium.component.Director.Running;
import network.mycelium.component.director.member.NodeState;
import network.mycelium.repository.RepositoryIndex.Source;
import network.mycelium.support.loop.ControlLoop;

/// Runs the [Reconciler] on a thread of its own. A download or a start can take minutes, during which the director
/// continues to place replicas and to report. Thread-safe.
final class ComponentLoader {
    /// Faster changes are not reported, because each report makes every member reconcile.
    static final Duration SLOW = Duration.ofSeconds(1);
    /// A component that failed is reported with its cause, unless a retry lasts this long.
    static final Duration SLOW_RETRY = Duration.ofSeconds(10);
    /// How long [#close] waits for a running change.
    private static final Duration CLOSE = Duration.ofSeconds(5);

    /// @param wanted the most important first
    /// @param elsewhere components that are directed, and not to this node
    /// @param maintained whether the node is in maintenance, so that nothing is loaded or updated
    /// @param settled whether the network has been heard, so that bundled components may be upgraded
    record Goal(List<Assignment> wanted, Set<String> elsewhere, boolean maintained, boolean settled) {
        static final Goal NONE = new Goal(List.of(), Set.of(), false, false);
    }

    private final Reconciler reconciler;
    private final DirectedComponents components;
    private final HeapGuard heap;
    private final Runnable changed;
    private final LongSupplier nanos;
    private final ControlLoop loop = ControlLoop.adaptive("director loads", DirectorLoop.ACTIVE, this::step);
    /// Held while the reconciler works.
    private final ReentrantLock working = new ReentrantLock();

    private final Map<Assignment, String> failures = new ConcurrentHashMap<>();
    private volatile Goal goal = Goal.NONE;
    private volatile Optional<Goal> reached = Optional.empty();
    private volatile long begunNanos;

    /// @param changed called when a load has ended or a goal is reached; must not block
    ComponentLoader(
            ComponentManager manager,
            DirectedComponents components,
            Supplier<List<Source>> indexes,
            HeapGuard heap,
            Runnable changed,
            LongSupplier nanos) {
        this.reconciler = new Reconciler(manager, indexes, failures::putIfAbsent, changed, nanos);
        this.components = components;
        this.heap = heap;
        this.changed = changed;
        this.nanos = nanos;
    }

    void start() {
        loop.start();
    }

    /// Reconciles once more, towards this goal. Does not wait.
    void request(Goal next) {
        goal = next;
        loop.wake();
    }

    /// Whether every change for this goal was tried, and none for another goal since.
    boolean hasReached(Goal wanted) {
        return reached.equals(Optional.of(wanted));
    }

    /// Hands over what has failed since the last call, on the caller's thread.
    void takeFailures(Reconciler.Failed listener) {
        for (Assignment tried : List.copyOf(failures.keySet())) {
            listener.failed(tried, failures.remove(tried));
        }
    }

    private Duration step() {
        begunNanos = nanos.getAsLong();
        working.lock();
        try {
            if (!loop.isClosed()) {
                pursue(goal);
            }
        } catch (OutOfMemoryError e) {
            // The version that fills the heap must be rolled back.
            heap.exhausted();
            throw e;
        } finally {
            if (loop.isClosed()) {
                reconciler.releaseAll();
            }
            working.unlock();
        }
        return ControlLoop.UNTIL_WOKEN;
    }

    private void pursue(Goal now) {
        BooleanSupplier isCurrent = () -> !loop.isClosed() && now.equals(goal);
        reached = reached.filter(now::equals);
        if (now.maintained()) {
            reconciler.keep(now.wanted(), now.elsewhere());
        } else {
            reconciler.reconcile(now.wanted(), now.elsewhere(), isCurrent);
        }
        if (!isCurrent.getAsBoolean()) {
            return;
        }
        if (reached.isEmpty()) {
            reached = Optional.of(now);
            changed.run();
        }
        if (now.settled() && !now.maintained()) {
            components.upgradeBundled(component -> Assignment.versions(now.wanted(), component));
        }
    }

    /// What runs, what is being loaded or waits for its turn, and what should run and does not.
    List<Running> running() {
        List<Running> all = new ArrayList<>(reconciler.running());
        if (!working.isLocked() || !hasLasted(begunNanos, SLOW)) {
            return all;
        }
        Optional<Reconciler.Load> load = reconciler.load();
        load.filter(one -> !one.isRetry() || hasLasted(one.begunNanos(), SLOW_RETRY))
                .ifPresent(one -> {
                    all.removeIf(said -> said.component().equals(one.component())
                            && !List.of(NodeState.ACTIVE, NodeState.STARTING).contains(said.state()));
                    addStarting(all, one.component(), "it is being downloaded or started");
                });
        String ahead = load.map(one -> "the load of " + one.component()).orElse("another change on this node");
        Goal now = goal;
        now.wanted().stream()
                .filter(one -> !now.maintained() && one.mode() == Assignment.Mode.RUN)
                .forEach(one -> addStarting(all, one.component(), "it waits for " + ahead));
        return all;
    }

    /// See [Reconciler#starting].
    Map<String, String> starting() {
        return reconciler.starting();
    }

    private boolean hasLasted(long sinceNanos, Duration time) {
        return nanos.getAsLong() - sinceNanos >= time.toNanos();
    }

    private static void addStarting(List<Running> all, String component, String detail) {
        if (all.stream().noneMatch(one -> one.component().equals(component))) {
            all.add(new Running(component, "", NodeState.STARTING, detail));
        }
    }

    /// Releases all leases. If a slow change is running, that happens when it ends, so that the node can stop.
    void close() throws InterruptedException {
        loop.close();
        if (working.tryLock(CLOSE.toMillis(), TimeUnit.MILLISECONDS)) {
            try {
                reconciler.releaseAll();
            } finally {
                working.unlock();
            }
        }
    }
}
