package network.mycelium.component.provider;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import network.mycelium.component.Change;
import network.mycelium.component.ComponentEvent.Type;
import network.mycelium.component.ComponentException;
import network.mycelium.component.ComponentException.Kind;
import network.mycelium.component.ComponentListener;
import network.mycelium.component.ComponentManager;
import network.mycelium.component.ComponentStatus;
import network.mycelium.component.ComponentStatus.State;
import network.mycelium.component.DirectedComponents;
import network.mycelium.component.Lease;
import network.mycelium.component.LoadPolicy;
import network.mycelium.component.Plan;
import network.mycelium.component.provider.event.Events;
import network.mycelium.component.provider.framework.InstalledBundles;
import network.mycelium.component.provider.framework.Readiness;
import network.mycelium.component.provider.framework.Verdict;
import network.mycelium.component.provider.plan.Draft;
import network.mycelium.component.provider.plan.Planner;
import network.mycelium.component.provider.state.Journal;
import network.mycelium.component.provider.state.NodeSet;
import network.mycelium.component.provider.state.NodeSet.ComponentRecord;
import network.mycelium.component.provider.state.NodeSet.ComponentSpec;
import network.mycelium.component.provider.state.NodeSet.Rejected;
import network.mycelium.repository.BundleStore;
import network.mycelium.repository.RepositoryException;
import network.mycelium.repository.RepositoryIndex;
import org.osgi.annotation.bundle.Capability;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.BundleListener;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.cm.ConfigurationAdmin;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.metatype.annotations.Designate;

/// The manager: makes leases, plans and changes of it what [Changes] does one at a time, and has [Supervisor] look
/// after what runs.
@Component(
        service = {},
        immediate = true,
        configurationPid = ManagerConfig.PID)
@Capability(
        namespace = "osgi.service",
        attribute = "objectClass:List<String>=\"network.mycelium.component.ComponentManager,"
                + "network.mycelium.component.DirectedComponents\"")
@Designate(ocd = ManagerConfig.class)
public final class ComponentManagerProvider implements ComponentManager, DirectedComponents {
    private static final Logger LOG = System.getLogger(ComponentManagerProvider.class.getName());

    /// How often something else may change while a lease is prepared, before it waits with all else stopped.
    private static final int FREE_TRIES = 3;

    private final BundleContext context;
    private final BundleStore store;
    private final Preparation preparation;
    private final Events events = new Events();
    private final Runtimes runtimes = new Runtimes(System::currentTimeMillis);
    private final Changes changes;
    private final ComponentRecovery care;
    private final Directed directed;
    private final BundledComponents bundled;
    private final Supervisor supervisor;
    private final BundleListener stopped = this::bundleChanged;
    /// Waits for leases in place of those who may not.
    private final ExecutorService asked = Executors.newVirtualThreadPerTaskExecutor();
    private volatile ManagerConfig config;
    /// The last plan made, so that running it does not work it out again. An unload is: leases may have come
    /// since.
    private volatile Draft lastDraft;

    private ServiceRegistration<?> registration;

    @Activate
    public ComponentManagerProvider(
            BundleContext context,
            ManagerConfig config,
            @Reference RepositoryIndex index,
            @Reference BundleStore store,
            @Reference ConfigurationAdmin configurations) {
        this.context = context;
        this.store = store;
        this.config = config;
        var fetcher = new BundleFetcher(store, millis(ManagerConfig::fetch_timeout_millis));
        var installed = new InstalledBundles(
                context,
                millis(ManagerConfig::start_timeout_millis),
                millis(ManagerConfig::stop_timeout_millis),
                millis(ManagerConfig::stop_patience_millis));
        this.preparation = new Preparation(fetcher, installed);
        var readiness = new Readiness(context, installed);
        Path state = Path.of(context.getProperty("mycelium.home"), "state");
        var journal = Journal.open(state.resolve("components.journal"));
        var runner = new ChangeRunner(
                context,
                store,
                fetcher,
                installed,
                readiness,
                journal,
                events,
                millis(ManagerConfig::ready_timeout_millis));
        this.changes = new Changes(new Planner(index, store, installed), runner, journal, runtimes, events);
        this.bundled = new BundledComponents(index, changes);
        store.retain("components", List.copyOf(changes.set().bundles().keySet()));
        bundled.upgradeAtBoot(installed, fetcher, Files.exists(state.resolve("network/genesis")));
        this.care = new ComponentRecovery(
                context, changes, runner, fetcher, installed, readiness, System::currentTimeMillis);
        this.directed = new Directed(context, configurations, changes, installed, fetcher, store);
        directed.holdBack();
        store.retain("components", List.copyOf(changes.set().bundles().keySet()));
        restore(runner);
        this.supervisor = new Supervisor(care, () -> this.config, System::currentTimeMillis, Supervisor::heapHolds);
    }

    private Supplier<Duration> millis(ToLongFunction<ManagerConfig> setting) {
        return () -> Duration.ofMillis(setting.applyAsLong(config));
    }

    @Activate
    void activate() {
        context.addBundleListener(stopped);
        bundled.activate(context);
        // SCR would register before the constructor restores the components. One that uses the manager would then wait
        // for that constructor, which waits for it.
        registration = context.registerService(
                new String[] {ComponentManager.class.getName(), DirectedComponents.class.getName()}, this, null);
        supervisor.start();
    }

    /// Settings change while all goes on: who holds a lease keeps it.
    @Modified
    void modified(ManagerConfig changed) {
        config = changed;
        supervisor.wake();
    }

    private void bundleChanged(BundleEvent event) {
        if (event.getType() == BundleEvent.STOPPED
                && InstalledBundles.digest(event.getBundle()).isPresent()) {
            supervisor.check();
        }
    }

    /// What ran before runs again, from the cache, with no network.
    private void restore(ChangeRunner runner) {
        NodeSet set = changes.set();
        if (set.components().isEmpty()) {
            return;
        }
        List<String> problems = runner.restore(set, Duration.ofMillis(config.ready_timeout_millis()));
        problems.forEach(p -> LOG.log(Level.WARNING, "not restored: {0}", p));
        set.components().values().forEach(c -> runtimes.of(c.key()).touch());
        LOG.log(
                Level.INFO,
                "restored {0} components of generation {1}",
                set.components().size(),
                set.generation());
    }

    @Deactivate
    void deactivate() {
        registration.unregister();
        context.removeBundleListener(stopped);
        asked.shutdownNow();
        bundled.deactivate();
        supervisor.close();
        care.close();
        directed.close();
        try {
            // Not removed one by one: the framework stops them, and the journal brings them back.
            changes.close();
        } catch (IOException e) {
            LOG.log(Level.WARNING, "the journal did not close", e);
        }
        events.close();
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void addListener(ComponentListener listener) {
        events.add(listener);
    }

    void removeListener(ComponentListener listener) {
        events.remove(listener);
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void addPolicy(LoadPolicy policy) {
        changes.policies().add(policy);
    }

    void removePolicy(LoadPolicy policy) {
        changes.policies().remove(policy);
    }

    @Override
    public Lease acquire(String spec, String holder) throws ComponentException {
        var change = new Change(Change.Kind.LOAD, spec, "", false);
        Draft draft = null;
        for (int tries = 0; ; tries++) {
            changes.lock().lock();
            try {
                if (draft == null || draft.plan().generation() != changes.set().generation()) {
                    draft = changes.draft(change);
                }
                if (tries == FREE_TRIES || preparation.isDone(draft)) {
                    return lease(draft, holder);
                }
            } finally {
                changes.lock().unlock();
            }
            preparation.await(draft, Progress.NONE).close();
        }
    }

    @Override
    public CompletableFuture<Lease> acquireLater(String spec, String holder) {
        var later = new CompletableFuture<Lease>();
        asked.execute(() -> {
            try {
                Lease lease = later.isDone() ? null : acquire(spec, holder);
                if (lease != null && !later.complete(lease)) {
                    lease.close();
                }
            } catch (ComponentException | RuntimeException e) {
                later.completeExceptionally(e);
            }
        });
        return later;
    }

    private Lease lease(Draft draft, String holder) throws ComponentException {
        String key = draft.subject().orElseThrow().key();
        if (!draft.plan().changesNoBundle() || !changes.set().components().containsKey(key)) {
            changes.carryOut(draft, holder, Progress.NONE);
        }
        ComponentRecord component = changes.set().components().get(key);
        var lease = new HeldLease(runtimes.of(key), component, holder);
        runtimes.of(key).add(lease);
        events.tell(Type.HELD, component.name(), component.version(), holder, "");
        return lease;
    }

    @Override
    public Plan plan(Change change) throws ComponentException {
        changes.lock().lock();
        try {
            Draft draft = changes.draft(change);
            lastDraft = draft;
            return draft.plan();
        } finally {
            changes.lock().unlock();
        }
    }

    @Override
    public void run(Plan plan, Progress progress) throws ComponentException {
        Draft draft;
        changes.lock().lock();
        try {
            if (plan.generation() != changes.set().generation()) {
                throw new ComponentException(
                        Kind.STALE,
                        "Something else changed since this was planned (%d is now %d). Plan again."
                                .formatted(plan.generation(), changes.set().generation()));
            }
            draft = draft(plan);
            if (preparation.isDone(draft)) {
                changes.carryOut(draft, plan.change().holder(), progress);
                return;
            }
        } finally {
            changes.lock().unlock();
        }
        // Others may go on meanwhile.
        try (var held = preparation.await(draft, progress)) {
            changes.lock().lock();
            try {
                changes.carryOut(draft(plan), plan.change().holder(), progress);
            } finally {
                changes.lock().unlock();
            }
        }
    }

    /// The plan as it is to be carried out now. Under the lock.
    private Draft draft(Plan plan) throws ComponentException {
        Draft shown = lastDraft;
        boolean current = shown != null
                && shown.plan() == plan
                && plan.generation() == changes.set().generation()
                && plan.change().kind() != Change.Kind.UNLOAD;
        Draft draft = current ? shown : changes.draft(plan.change());
        if (!draft.plan().install().equals(plan.install())
                || !draft.plan().stop().equals(plan.stop())
                || !draft.plan().restart().equals(plan.restart())) {
            throw new ComponentException(
                    Kind.STALE, "The indexes, or what runs, changed since this was planned. Plan again.");
        }
        return draft;
    }

    @Override
    public List<ComponentStatus> components() {
        NodeSet current = changes.set();
        return current.components().values().stream()
                .map(c -> status(c, current))
                .toList();
    }

    private ComponentStatus status(ComponentRecord c, NodeSet current) {
        ComponentRuntime runtime = runtimes.of(c.key());
        List<String> holders = new ArrayList<>(c.wishes());
        holders.addAll(runtime.holders());
        Verdict verdict = care.verdict(c);
        String problem = c.quarantined()
                ? Optional.ofNullable(current.rejected().get(c.root()))
                        .map(Rejected::problem)
                        .orElse("")
                : verdict.problem();
        return new ComponentStatus(
                c.name(),
                c.version(),
                c.quarantined() ? State.QUARANTINED : verdict.state(),
                problem,
                holders,
                current.components().values().stream()
                        .filter(o -> !o.key().equals(c.key()) && o.bundles().contains(c.root()))
                        .map(ComponentRecord::key)
                        .toList(),
                c.bundles().stream().map(current::id).toList(),
                c.previousVersion(),
                c.pinned(),
                runtime.restarts(),
                holders.isEmpty() ? runtime.idleSince() : 0,
                current.rejected().values().stream()
                        .filter(r -> r.component().equals(c.name()))
                        .map(r -> new ComponentStatus.Rejected(r.version(), r.sha256(), r.problem(), r.atMillis()))
                        .toList());
    }

    @Override
    public void pin(String component, boolean pinned) throws ComponentException {
        changes.lock().lock();
        try {
            NodeSet set = changes.set();
            ComponentRecord record = set.matching(ComponentSpec.parse(component)).stream()
                    .findFirst()
                    .orElseThrow(() ->
                            new ComponentException(Kind.NOT_FOUND, "No component %s is loaded.".formatted(component)));
            for (String digest : record.bundles()) {
                store.pin(digest, pinned);
            }
            changes.replace(set.replace(record.withPinned(pinned)));
        } catch (RepositoryException e) {
            throw new ComponentException(Kind.STORAGE, e.getMessage(), e);
        } finally {
            changes.lock().unlock();
        }
    }

    @Override
    public void hold(List<Terms> all) throws ComponentException {
        directed.hold(all);
    }

    @Override
    public void upgradeBundled(Function<String, Optional<String>> versions) {
        bundled.upgrade(versions);
    }

    @Override
    public List<Terms> held() {
        return directed.held();
    }

    @Override
    public Map<String, List<String>> problems() {
        return directed.problems();
    }

    @Override
    public Map<String, String> qualified(String spec, Map<String, String> settings) throws ComponentException {
        return directed.qualified(spec, settings);
    }

    @Override
    public void halt(String component, String why) {
        directed.halt(component, why);
    }

    @Override
    public boolean hasStopped(String component) {
        return directed.hasStopped(component);
    }

    @Override
    public Map<String, String> halted() {
        return directed.halted();
    }

    @Override
    public void allow(String component) {
        directed.allow(component);
        supervisor.check();
    }

    private final class HeldLease implements Lease {
        private final ComponentRuntime runtime;
        private final String component;
        private final String version;
        private final String holder;
        private boolean closed;

        HeldLease(ComponentRuntime runtime, ComponentRecord component, String holder) {
            this.runtime = runtime;
            this.component = component.name();
            this.version = component.version();
            this.holder = holder;
        }

        @Override
        public String component() {
            return component;
        }

        @Override
        public String version() {
            return version;
        }

        @Override
        public String holder() {
            return holder;
        }

        @Override
        public synchronized void close() {
            if (!closed) {
                closed = true;
                runtime.remove(this);
                events.tell(Type.RELEASED, component, version, holder, "");
                supervisor.wake();
            }
        }
    }
}
