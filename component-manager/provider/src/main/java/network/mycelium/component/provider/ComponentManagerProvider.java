package network.mycelium.component.provider;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import network.mycelium.component.Change;
import network.mycelium.component.ComponentException;
import network.mycelium.component.ComponentException.Kind;
import network.mycelium.component.ComponentListener;
import network.mycelium.component.ComponentManager;
import network.mycelium.component.ComponentProgress;
import network.mycelium.component.ComponentStatus;
import network.mycelium.component.DirectedComponents;
import network.mycelium.component.Lease;
import network.mycelium.component.LoadPolicy;
import network.mycelium.component.Plan;
import network.mycelium.component.provider.event.Events;
import network.mycelium.component.provider.framework.InstalledBundles;
import network.mycelium.component.provider.framework.StartFailures;
import network.mycelium.component.provider.plan.Planner;
import network.mycelium.component.provider.readiness.Extenders;
import network.mycelium.component.provider.readiness.Readiness;
import network.mycelium.component.provider.state.Journal;
import network.mycelium.component.provider.state.NodeSet;
import network.mycelium.component.provider.state.NodeSet.ComponentRecord;
import network.mycelium.component.provider.state.NodeSet.ComponentSpec;
import network.mycelium.repository.BundleStore;
import network.mycelium.repository.RepositoryException;
import network.mycelium.repository.RepositoryIndex;
import network.mycelium.support.deadline.ProgressDeadline;
import org.osgi.annotation.bundle.Capability;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.BundleListener;
import org.osgi.framework.FrameworkUtil;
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

/// The component manager's service. It connects the parts, restores the components at boot, and delegates each call.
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

    private final BundleContext context;
    private final BundleStore store;
    private final StartFailures startFailures;
    private final Extenders extenders;
    private final Events events = new Events();
    private final Runtimes runtimes = new Runtimes(System::currentTimeMillis);
    private final Changes changes;
    private final ComponentRecovery care;
    private final Directed directed;
    private final BundledComponents bundled;
    private final Supervisor supervisor;
    private final BundleListener stopped = this::bundleChanged;
    private final Leases leases;
    private final Plans plans;
    private final ComponentRestart restarts;
    private final ComponentStatuses statuses;
    private volatile ManagerConfig config;

    private ServiceRegistration<?> registration;
    private ServiceRegistration<?> failuresRegistration;
    private ServiceRegistration<?> extendersRegistration;
    private ServiceRegistration<?> changeRegistration;

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    volatile List<ComponentProgress> progress = List.of();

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
                millis(now -> now.stop_grace_millis() < 0 ? now.stop_patience_millis() : now.stop_grace_millis()));
        this.startFailures = installed.failures();
        var readiness = new Readiness(context, installed);
        this.extenders = readiness.extenders();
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
        var veto = new OwnerVeto(state.getParent(), index);
        var planner = new Planner(new PermittedIndex(index, veto), store, installed);
        this.changes = new Changes(planner, runner, journal, runtimes, events);
        changes.policies().follow(veto);
        this.bundled = new BundledComponents(index, changes);
        store.retain("components", List.copyOf(changes.set().bundles().keySet()));
        bundled.upgradeAtBoot(installed, fetcher, Files.exists(state.resolve("network/genesis")));
        this.care = new ComponentRecovery(
                context, changes, runner, fetcher, installed, readiness, System::currentTimeMillis);
        this.directed = new Directed(context, configurations, changes, installed, fetcher, store);
        directed.holdBack();
        directed.leaveOut(veto);
        store.retain("components", List.copyOf(changes.set().bundles().keySet()));
        restore(runner);
        care.booted(ProgressDeadline.loadAdjusted(Duration.ofMillis(config.ready_timeout_millis())));
        this.supervisor = new Supervisor(care, () -> this.config, System::currentTimeMillis, Supervisor::heapHolds);
        var preparation = new Preparation(fetcher, installed);
        this.leases = new Leases(changes, preparation, supervisor::wake);
        this.plans = new Plans(changes, preparation);
        this.restarts =
                new ComponentRestart(changes, installed, readiness, millis(ManagerConfig::ready_timeout_millis));
        this.statuses = new ComponentStatuses(changes, care, () -> progress);
    }

    private Supplier<Duration> millis(ToLongFunction<ManagerConfig> setting) {
        return () -> Duration.ofMillis(setting.applyAsLong(config));
    }

    @Activate
    void activate(Map<String, Object> properties) {
        context.addBundleListener(stopped);
        bundled.activate(context);
        // SCR would register before the constructor restores the components. One that uses the manager would then wait
        // for that constructor, which waits for it.
        registration = context.registerService(
                new String[] {ComponentManager.class.getName(), DirectedComponents.class.getName()},
                this,
                FrameworkUtil.asDictionary(properties));
        failuresRegistration = context.registerService(StartFailures.class, startFailures, null);
        extendersRegistration = context.registerService(Extenders.class, extenders, null);
        changeRegistration = context.registerService(CurrentChange.class, changes.current(), null);
        events.add(_ -> supervisor.wake());
        supervisor.start();
    }

    /// Applies new settings without a restart, so leases stay.
    @Modified
    void modified(ManagerConfig changed, Map<String, Object> properties) {
        config = changed;
        registration.setProperties(FrameworkUtil.asDictionary(properties));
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
        changeRegistration.unregister();
        extendersRegistration.unregister();
        failuresRegistration.unregister();
        registration.unregister();
        context.removeBundleListener(stopped);
        leases.close();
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
        return leases.acquire(spec, holder);
    }

    @Override
    public CompletableFuture<Lease> acquireLater(String spec, String holder) {
        return leases.acquireLater(spec, holder);
    }

    @Override
    public Plan plan(Change change) throws ComponentException {
        return plan(change, Progress.NONE);
    }

    @Override
    public Plan plan(Change change, Progress progress) throws ComponentException {
        return plans.plan(change, progress);
    }

    @Override
    public void run(Plan plan, Progress progress) throws ComponentException {
        plans.run(plan, progress);
    }

    @Override
    public void restart(String spec, Progress progress) throws ComponentException {
        restarts.run(spec, progress);
    }

    @Override
    public List<ComponentStatus> components() {
        return statuses.components();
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
}
