package network.mycelium.component.director;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import network.mycelium.component.Change;
import network.mycelium.component.ComponentException;
import network.mycelium.component.ComponentException.Kind;
import network.mycelium.component.ComponentManager;
import network.mycelium.component.ComponentStatus;
import network.mycelium.component.Director.Running;
import network.mycelium.component.Lease;
import network.mycelium.component.director.Assignment.Mode;
import network.mycelium.component.director.member.NodeState;
import network.mycelium.component.director.statement.Texts;
import network.mycelium.component.director.statement.Versions;
import network.mycelium.repository.RepositoryIndex.Source;
import network.mycelium.support.rate.Backoff;

/// Brings this node to what is wanted: a lease for each component that should run here, none for the others.
/// What fails is tried again, later each time, and at once when other indexes are there, for a directive may
/// come sooner than the index that it needs; it keeps nothing from the others. One thread at a time,
/// except for [#running], [#starting] and [#load].
final class Reconciler {
    private static final Logger LOG = System.getLogger(Reconciler.class.getName());
    private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(1));

    /// Told when what is wanted does not work here.
    interface Failed {
        void failed(Assignment wanted, String why);
    }

    /// A load or an update that has not ended.
    ///
    /// @param isRetry whether the same has failed before
    record Load(String component, long begunNanos, boolean isRetry) {}

    private record Held(Assignment wanted, Lease lease) {}

    /// @param isFinal not tried again before something else is wanted
    private record Failure(
            Assignment wanted,
            String problem,
            long againAtNanos,
            Duration pause,
            List<Source> indexes,
            boolean isFinal) {
        boolean isOf(Assignment other) {
            return wanted.spec().equals(other.spec()) && wanted.number() == other.number();
        }
    }

    private final ComponentManager manager;
    /// By component. They end with this node, and are taken again from the directives when it boots.
    private final Map<String, Held> leases = new TreeMap<>();
    private final Map<String, Failure> failures = new ConcurrentSkipListMap<>();
    /// What was reached, by component.
    private final Map<String, Assignment> reached = new HashMap<>();

    private final Supplier<List<Source>> indexes;
    private final Failed listener;
    private final Runnable ended;
    private final LongSupplier nanos;
    private volatile Optional<Load> load = Optional.empty();
    private volatile Map<String, String> starting = Map.of();

    /// The components as they were last listed, until this class changes any. Listing them asks every bundle.
    private List<ComponentStatus> listed;

    /// @param indexes those that this node resolves against
    /// @param listener told whenever this node fails at what is wanted
    /// @param ended called when a load or an update has ended, well or not
    Reconciler(
            ComponentManager manager,
            Supplier<List<Source>> indexes,
            Failed listener,
            Runnable ended,
            LongSupplier nanos) {
        this.ended = ended;
        this.manager = manager;
        this.indexes = indexes;
        this.listener = listener;
        this.nanos = nanos;
    }

    /// @param elsewhere components that are spoken of and not to run here
    /// @param isCurrent whether this is still wanted; nothing more is begun once it is not
    void reconcile(List<Assignment> wanted, Set<String> elsewhere, BooleanSupplier isCurrent) {
        keep(wanted, elsewhere);
        Predicate<String> isUnwanted =
                name -> wanted.stream().noneMatch(w -> w.component().equals(name) && w.mode() != Mode.KEEP);
        failures.keySet().removeIf(isUnwanted);
        reached.keySet().removeIf(isUnwanted);
        for (Assignment one : wanted) {
            try {
                if (one.mode() != Mode.KEEP && isCurrent.getAsBoolean()) {
                    run(one);
                }
            } catch (RuntimeException e) {
                LOG.log(Level.WARNING, "applying the directive for " + one.spec() + " failed unexpectedly", e);
                fail(one, e.toString());
            } finally {
                endLoad();
            }
        }
    }

    private void beginLoad(Assignment wanted) {
        Failure failure = failures.get(wanted.component());
        load = Optional.of(new Load(wanted.component(), nanos.getAsLong(), failure != null && failure.isOf(wanted)));
    }

    private void endLoad() {
        if (load.isPresent()) {
            load = Optional.empty();
            ended.run();
        }
    }

    Optional<Load> load() {
        return load;
    }

    /// Gives up what should not run here any more, and begins nothing.
    void keep(List<Assignment> wanted, Set<String> elsewhere) {
        listed = null;
        for (String held : List.copyOf(leases.keySet())) {
            Optional<Assignment> still =
                    wanted.stream().filter(w -> w.component().equals(held)).findFirst();
            if (still.isEmpty()) {
                LOG.log(Level.INFO, "{0} is no longer directed to run here", held);
                release(held);
                unloadUnheld(c -> c.name().equals(held));
            } else if (still.get().mode() == Mode.ON_DEMAND) {
                LOG.log(Level.INFO, "{0} runs here for as long as somebody needs it", held);
                release(held);
            }
        }
        wanted.stream().filter(w -> w.mode() == Mode.KEEP).forEach(this::keepLoaded);
        // What ran when this node died came back with it, and may have been directed away meanwhile.
        unloadUnheld(c -> elsewhere.contains(c.name()));
    }

    /// Else what came back with the node would be unloaded for want of a holder before it is known who needs
    /// it.
    private void keepLoaded(Assignment wanted) {
        List<ComponentStatus> loaded = loaded(wanted.component());
        if (leases.containsKey(wanted.component()) || loaded.size() != 1) {
            return;
        }
        try {
            String spec = wanted.component() + "@" + loaded.getFirst().version();
            leases.put(wanted.component(), new Held(wanted, change().acquire(spec, wanted.holder())));
        } catch (ComponentException | RuntimeException e) {
            LOG.log(Level.INFO, "{0} is not kept: {1}", wanted.component(), e.getMessage());
        }
    }

    private void run(Assignment wanted) {
        Failure failure = failures.get(wanted.component());
        if (failure != null
                && failure.isOf(wanted)
                && (failure.isFinal
                        || nanos.getAsLong() - failure.againAtNanos < 0 && failure.indexes.equals(indexes.get()))) {
            return;
        }
        if (wasTakenBack(wanted) || wasUnloaded(wanted)) {
            return;
        }
        try {
            replaceOther(wanted);
            hold(wanted);
            unloadUnheld(c -> c.name().equals(wanted.component()) && !isAllowed(wanted, c));
            failures.remove(wanted.component());
            if (loaded(wanted.component()).stream().anyMatch(c -> isAllowed(wanted, c))) {
                reached.put(wanted.component(), wanted);
            }
        } catch (ComponentException e) {
            fail(wanted, e.getMessage());
            if (!mayCome(e.kind())) {
                listener.failed(wanted, shortened(e.getMessage()));
            }
        }
        checkHealth(wanted);
    }

    /// What only is not here yet may come; what does not work will not.
    private static boolean mayCome(Kind kind) {
        return switch (kind) {
            case NOT_FOUND, UNRESOLVABLE, UNAVAILABLE, HELD, STALE, STORAGE -> true;
            default -> false;
        };
    }

    private void fail(Assignment wanted, String problem) {
        Failure before = failures.get(wanted.component());
        boolean again = before != null && before.isOf(wanted);
        Duration pause = BACKOFF.next(again ? before.pause : Duration.ZERO);
        long at = nanos.getAsLong() + pause.toNanos();
        failures.put(wanted.component(), new Failure(wanted, problem, at, pause, indexes.get(), false));
        LOG.log(Level.WARNING, "{0} is directed to run here and does not: {1}", wanted.spec(), problem);
    }

    /// It was what is wanted, and is not any more: who looks after components went back to the version
    /// before, as did an operator. To update it again would only have the two undo each other for ever.
    private boolean wasTakenBack(Assignment wanted) {
        Assignment before = reached.get(wanted.component());
        List<ComponentStatus> loaded = loaded(wanted.component());
        boolean same = before != null && before.spec().equals(wanted.spec()) && before.number() == wanted.number();
        if (!same || loaded.isEmpty() || loaded.stream().anyMatch(c -> isAllowed(wanted, c))) {
            return false;
        }
        String why = loaded.getFirst().rejected().stream()
                .filter(one -> Versions.parse(wanted.versions()).includes(one.version()))
                .max(Comparator.comparingLong(ComponentStatus.Rejected::since))
                .map(one -> ": " + one.problem().replaceFirst("\\.$", ""))
                .orElse("; `component history %s` shows why".formatted(wanted.component()));
        String problem = "it was rolled back to %s here%s. It is not retried until the directive changes"
                .formatted(loaded.getFirst().version(), why);
        failures.put(wanted.component(), new Failure(wanted, problem, 0, BACKOFF.max(), indexes.get(), true));
        LOG.log(Level.WARNING, "{0}: {1}", wanted.spec(), problem);
        listener.failed(wanted, shortened(problem));
        return true;
    }

    /// A forced unload overrides the lease, and is respected. Reports then have to name it.
    private boolean wasUnloaded(Assignment wanted) {
        Held held = leases.get(wanted.component());
        if (held == null
                || !held.wanted.equals(wanted)
                || !wanted.equals(reached.get(wanted.component()))
                || !loaded(wanted.component()).isEmpty()) {
            return false;
        }
        String problem = "it was unloaded here; `component load %s` loads it again".formatted(wanted.component());
        failures.put(
                wanted.component(),
                new Failure(wanted, problem, nanos.getAsLong(), Duration.ZERO, indexes.get(), false));
        return true;
    }

    /// The one version that runs, if it is not allowed, hands over to one that is. What only others hold
    /// stays beside.
    private void replaceOther(Assignment wanted) throws ComponentException {
        List<ComponentStatus> loaded = loaded(wanted.component());
        boolean ours = leases.containsKey(wanted.component()) || wanted.mode() == Mode.ON_DEMAND;
        boolean isOther = loaded.size() == 1
                && !isAllowed(wanted, loaded.getFirst())
                && (ours || loaded.getFirst().holders().isEmpty());
        if (isOther || (loaded.isEmpty() && wanted.mode() == Mode.RUN && isUsedInOtherVersion(wanted))) {
            beginLoad(wanted);
            change().run(
                            manager.plan(new Change(
                                    Change.Kind.UPDATE, wanted.spec(), wanted.holder(), false, wanted.order())),
                            ComponentManager.Progress.NONE);
            LOG.log(Level.INFO, "updated to {0} as directed", wanted.spec());
        }
    }

    /// Whether it is a library that components use in a version that is not allowed. An update moves them.
    private boolean isUsedInOtherVersion(Assignment wanted) {
        String prefix = wanted.component() + " ";
        return components().stream()
                .flatMap(component -> component.bundles().stream())
                .filter(bundle -> bundle.startsWith(prefix))
                .anyMatch(bundle -> !Versions.parse(wanted.versions()).includes(bundle.substring(prefix.length())));
    }

    /// By a lease in the name of what wants it now.
    private void hold(Assignment wanted) throws ComponentException {
        Held held = leases.get(wanted.component());
        if (wanted.mode() == Mode.ON_DEMAND || (held != null && held.wanted.equals(wanted))) {
            return;
        }
        beginLoad(wanted);
        Lease lease = change().acquire(wanted.spec(), wanted.holder());
        leases.put(wanted.component(), new Held(wanted, lease));
        if (held == null) {
            LOG.log(Level.INFO, "{0} runs here as directed", wanted.spec());
        } else {
            listed = null;
            held.lease.close();
        }
    }

    /// It came up, and may have failed since. An operator's stop says nothing about the version.
    private void checkHealth(Assignment wanted) {
        loaded(wanted.component()).stream()
                .filter(c -> isAllowed(wanted, c) && c.state() != ComponentStatus.State.ACTIVE)
                .filter(c -> c.state() != ComponentStatus.State.STOPPED && c.state() != ComponentStatus.State.STARTING)
                .forEach(c -> listener.failed(wanted, shortened(c.state() + ": " + c.problem())));
    }

    private List<ComponentStatus> loaded(String component) {
        return components().stream().filter(c -> c.name().equals(component)).toList();
    }

    private static boolean isAllowed(Assignment wanted, ComponentStatus component) {
        return Versions.parse(wanted.versions()).includes(component.version());
    }

    private List<ComponentStatus> components() {
        if (listed == null) {
            listed = manager.components();
        }
        return listed;
    }

    private ComponentManager change() {
        listed = null;
        return manager;
    }

    private void release(String component) {
        listed = null;
        leases.remove(component).lease.close();
    }

    /// At once: nobody who lingers is waited for, as the network has decided.
    private void unloadUnheld(Predicate<ComponentStatus> which) {
        for (ComponentStatus c : components()) {
            if (!c.holders().isEmpty() || !which.test(c)) {
                continue;
            }
            try {
                var unload = new Change(Change.Kind.UNLOAD, c.name() + "@" + c.version(), "network", false);
                change().run(manager.plan(unload), ComponentManager.Progress.NONE);
            } catch (ComponentException e) {
                LOG.log(Level.INFO, "{0} {1} stays: {2}", c.name(), c.version(), e.getMessage());
            }
        }
    }

    /// What runs, and what should and does not.
    List<Running> running() {
        List<Running> all = new ArrayList<>();
        Map<String, String> versions = new HashMap<>();
        for (ComponentStatus c : manager.components()) {
            if (c.state() == ComponentStatus.State.STARTING) {
                versions.put(c.name(), c.version());
                all.add(new Running(c.name(), "", NodeState.STARTING, c.problem()));
                continue;
            }
            // Reports have no state STOPPED; the problem says who stopped it.
            String state = c.state() == ComponentStatus.State.STOPPED
                    ? NodeState.FAILED
                    : c.state().name();
            all.add(new Running(c.name(), c.version(), state, c.problem()));
        }
        failures.forEach((component, failure) ->
                all.add(new Running(component, "", NodeState.MISSING, shortened(failure.problem))));
        starting = versions;
        return all;
    }

    /// The versions of the loaded components that were not ready yet at the last call of [#running], by name.
    Map<String, String> starting() {
        return starting;
    }

    private static String shortened(String problem) {
        return Texts.reason(problem, NodeState.MAX_REASON);
    }

    void releaseAll() {
        List.copyOf(leases.keySet()).forEach(this::release);
    }
}
