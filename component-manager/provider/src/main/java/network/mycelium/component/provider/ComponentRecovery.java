package network.mycelium.component.provider;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import network.mycelium.component.Change;
import network.mycelium.component.ComponentException;
import network.mycelium.component.ComponentManager.Progress;
import network.mycelium.component.provider.framework.InstalledBundles;
import network.mycelium.component.provider.framework.WorkDeadline;
import network.mycelium.component.provider.readiness.Readiness;
import network.mycelium.component.provider.readiness.Verdict;
import network.mycelium.component.provider.state.NodeSet;
import network.mycelium.component.provider.state.NodeSet.ComponentRecord;
import network.mycelium.repository.BundleRef;
import network.mycelium.support.deadline.ProgressDeadline;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleException;

/// How components fare, and what can be done about it, in the framework.
final class ComponentRecovery implements Supervisor.Ward {
    private static final Logger LOG = System.getLogger(ComponentRecovery.class.getName());

    private final BundleContext context;
    private final Changes changes;
    private final ChangeRunner runner;
    private final BundleFetcher fetcher;
    private final InstalledBundles installed;
    private final Readiness readiness;
    private final LongSupplier clock;
    private final BundleDownloads downloads;
    /// Guarded by this.
    private Thread fetching;

    private boolean closed;

    /// The keys of restored components that have not been ready yet. They may lack a service until [#boot] expires.
    private final Set<String> booting = ConcurrentHashMap.newKeySet();

    private volatile ProgressDeadline boot;
    private volatile boolean restarting;

    /// @param clock milliseconds since the epoch
    ComponentRecovery(
            BundleContext context,
            Changes changes,
            ChangeRunner runner,
            BundleFetcher fetcher,
            InstalledBundles installed,
            Readiness readiness,
            LongSupplier clock) {
        this.context = context;
        this.changes = changes;
        this.runner = runner;
        this.fetcher = fetcher;
        this.installed = installed;
        this.readiness = readiness;
        this.clock = clock;
        this.downloads = new BundleDownloads(clock);
        readiness.open();
    }

    @Override
    public Changes changes() {
        return changes;
    }

    @Override
    public boolean isStopping() {
        return context.getBundle(0).getState() != Bundle.ACTIVE;
    }

    @Override
    public boolean isHalted(ComponentRecord component) {
        return whyHalted(component).isPresent();
    }

    private Optional<String> whyHalted(ComponentRecord component) {
        return installed.whyHalted(component.name(), component.bundles());
    }

    @Override
    public boolean isComplete(ComponentRecord component) {
        return installed.all().keySet().containsAll(component.bundles());
    }

    /// The components were just restored. The services that they need come a while later.
    void booted(ProgressDeadline deadline) {
        boot = deadline;
        booting.addAll(changes.set().components().keySet());
    }

    @Override
    public Verdict verdict(ComponentRecord component) {
        Verdict verdict = observe(component);
        if (verdict.isReady()) {
            booting.remove(component.key());
        }
        if (verdict.kind() != Verdict.Kind.UNSATISFIED || verdict.problem().startsWith(Readiness.NO_NETWORK)) {
            return verdict;
        }
        boolean early = booting.contains(component.key()) && !boot.expired();
        return early || isDownloading() ? starting(component, verdict) : verdict;
    }

    /// The verdict for those who do not hold the lock of the changes, and so may see bundles in the midst of one.
    Verdict status(ComponentRecord component) {
        boolean changing = restarting || changes.isChanging();
        Verdict verdict = verdict(component);
        boolean passing = (changing || restarting || changes.isChanging())
                && (verdict.kind() == Verdict.Kind.UNSATISFIED
                        || (verdict.kind() == Verdict.Kind.FAILED && isDown(component)))
                && !isHalted(component);
        return passing ? starting(component, verdict) : verdict;
    }

    /// A failure that was reported stands until the component is ready again.
    private Verdict starting(ComponentRecord component, Verdict verdict) {
        return changes.runtimes().of(component.key()).problem().isEmpty()
                ? new Verdict(Verdict.Kind.STARTING, verdict.problem())
                : verdict;
    }

    private boolean isDown(ComponentRecord component) {
        Map<String, Bundle> all = installed.all();
        return component.bundles().stream()
                .map(all::get)
                .anyMatch(bundle ->
                        bundle == null || (bundle.getState() != Bundle.ACTIVE && !installed.staysResolved(bundle)));
    }

    /// Whether any component waits for a download, and with it those that need its services.
    private boolean isDownloading() {
        Set<String> there = installed.all().keySet();
        return changes.set().running().stream()
                .anyMatch(digest -> !there.contains(digest) && absent(digest).kind() != Verdict.Kind.FAILED);
    }

    private Verdict absent(String digest) {
        NodeSet set = changes.set();
        BundleRef ref = set.bundles().get(digest);
        return downloads.verdict(digest, set.id(digest), ref == null || !fetcher.isMissing(List.of(ref)));
    }

    private Verdict observe(ComponentRecord component) {
        Optional<String> halted = whyHalted(component);
        if (halted.isPresent()) {
            return new Verdict(Verdict.Kind.FAILED, halted.get());
        }
        Map<String, Bundle> all = installed.all();
        List<Bundle> bundles = new ArrayList<>();
        for (String digest : component.bundles()) {
            Bundle bundle = all.get(digest);
            if (bundle == null) {
                return absent(digest);
            }
            bundles.add(bundle);
        }
        return readiness.status(bundles);
    }

    /// What keeps a component from being ready, or empty.
    String problem(ComponentRecord component) {
        Verdict verdict = verdict(component);
        return verdict.isReady() ? "" : verdict.problem();
    }

    /// On a thread of its own, for a source may be slow; one at a time.
    @Override
    public synchronized void fetchMissing() {
        if (!closed && (fetching == null || !fetching.isAlive())) {
            fetching = Thread.ofVirtual().name("component-fetch").start(this::fetchAll);
        }
    }

    synchronized void close() {
        closed = true;
        readiness.close();
        if (fetching != null) {
            fetching.interrupt();
        }
    }

    void fetchAll() {
        NodeSet set = changes.set();
        Set<String> there = installed.all().keySet();
        for (String digest : set.running()) {
            BundleRef ref = set.bundles().get(digest);
            if (ref != null && !there.contains(digest) && fetcher.isMissing(List.of(ref))) {
                downloads.begin(digest);
                try {
                    fetcher.fetchMissing(List.of(ref), Progress.NONE);
                } catch (ComponentException e) {
                    downloads.failed(digest, e.getMessage());
                    LOG.log(Level.WARNING, "not fetched: {0}", e.getMessage());
                }
            }
        }
    }

    @Override
    public String restart(ComponentRecord component, Duration timeout) {
        restarting = true;
        try {
            return restartNow(component, timeout);
        } finally {
            restarting = false;
        }
    }

    private String restartNow(ComponentRecord component, Duration timeout) {
        boolean wasComplete = isComplete(component);
        List<BundleRef> cached = changes.set().bundles().values().stream()
                .filter(ref -> !fetcher.isMissing(List.of(ref)))
                .toList();
        List<String> problems = new ArrayList<>(runner.restore(changes.set(), timeout));
        cached.forEach(ref -> downloads.end(ref.sha256()));
        if (!isComplete(component)) {
            return String.join("; ", problems);
        }
        Map<String, Bundle> all = installed.all();
        Set<Bundle> bundles = new HashSet<>();
        component.bundles().forEach(digest -> bundles.add(all.get(digest)));
        boolean allActive = bundles.stream().allMatch(b -> b.getState() == Bundle.ACTIVE || installed.staysResolved(b));
        var ready = new WorkDeadline(timeout);
        try {
            Bundle root = all.get(component.root());
            if (wasComplete && allActive && !readiness.restartFailed(bundles) && root != null) {
                installed.stop(root);
            }
            for (String digest : component.bundles()) {
                installed.start(all.get(digest));
            }
            problems.add(readiness.await(bundles, ready));
        } catch (BundleException | TimeoutException e) {
            problems.add(e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            problems.add("interrupted");
        }
        problems.removeIf(String::isEmpty);
        return String.join("; ", problems);
    }

    @Override
    public void unload(ComponentRecord component, String cause) throws ComponentException {
        var change = new Change(Change.Kind.UNLOAD, component.key(), cause, false);
        changes.carryOut(changes.draft(change), cause, Progress.NONE);
    }

    @Override
    public void giveUp(ComponentRecord component, String problem) throws ComponentException {
        if (!component.previousVersion().isEmpty()) {
            try {
                changes.takeBack(component, problem, clock.getAsLong());
                return;
            } catch (ComponentException e) {
                LOG.log(Level.WARNING, "{0} cannot be rolled back: {1}", component.key(), e.getMessage());
            }
        }
        changes.quarantine(component, problem, clock.getAsLong());
    }
}
