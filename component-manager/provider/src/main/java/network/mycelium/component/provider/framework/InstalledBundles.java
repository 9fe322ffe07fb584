package network.mycelium.component.provider.framework;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.function.Supplier;
import network.mycelium.repository.BundleRef;
import network.mycelium.repository.BundleStore;
import network.mycelium.support.thread.Uninterruptible;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleException;
import org.osgi.framework.Constants;
import org.osgi.framework.FrameworkEvent;
import org.osgi.framework.startlevel.BundleStartLevel;
import org.osgi.framework.wiring.BundleRevision;
import org.osgi.framework.wiring.FrameworkWiring;
import org.osgi.resource.Resource;
import org.osgi.resource.Wiring;

/// The bundles of components in the framework, known by their digest, and what can be done to them. Everything
/// that runs foreign code has a [WorkDeadline]. A bundle that does not stop in time is no longer counted, and leaves
/// the
/// framework when it has stopped.
public final class InstalledBundles {
    private static final Logger LOG = System.getLogger(InstalledBundles.class.getName());
    private static final String LOCATION = "mycelium:";
    private static final Duration HALT_TIMEOUT = Duration.ofSeconds(5);

    private final BundleContext context;
    private final Supplier<Duration> startTimeout;
    private final Supplier<Duration> stopTimeout;
    private final SlowStops slow;
    private final WiringHook hook;
    private final StartThread starter = new StartThread();
    private final StartFailures failures = new StartFailures();
    private final HaltedComponents halted = new HaltedComponents();

    /// @param patience how long a bundle that runs once waits for the one before it, if that still stops
    public InstalledBundles(
            BundleContext context,
            Supplier<Duration> startTimeout,
            Supplier<Duration> stopTimeout,
            Supplier<Duration> patience) {
        this.context = context;
        this.startTimeout = startTimeout;
        this.stopTimeout = stopTimeout;
        this.slow = new SlowStops(context, patience, _ -> refresh());
        this.hook = new WiringHook(context);
        MovedTypeWeaver.watch(context);
    }

    public WiringHook hook() {
        return hook;
    }

    public StartFailures failures() {
        return failures;
    }

    /// What [#start] refuses to start.
    public HaltedComponents halted() {
        return halted;
    }

    /// Why a component may not run now: it is halted, or another one is whose bundle it needs.
    ///
    /// @param bundles the digests of all that it needs
    public Optional<String> whyHalted(String component, Collection<String> bundles) {
        return halted.why(component).or(() -> {
            Map<String, Bundle> there = halted.all().isEmpty() ? Map.of() : all();
            return bundles.stream()
                    .filter(there::containsKey)
                    .flatMap(digest -> halted.why(there.get(digest)).stream())
                    .findFirst();
        });
    }

    public static Optional<String> digest(Bundle bundle) {
        String location = bundle.getLocation();
        return location.startsWith(LOCATION)
                ? Optional.of(location.substring(LOCATION.length(), LOCATION.length() + 64))
                : Optional.empty();
    }

    /// Finds threads that some bundles leave behind. Call it before they are removed.
    public ThreadLeaks threadsOf(Collection<Bundle> going) {
        return new ThreadLeaks(
                going,
                Arrays.stream(context.getBundles())
                        .filter(bundle -> bundle.getBundleId() != Constants.SYSTEM_BUNDLE_ID && !going.contains(bundle))
                        .toList());
    }

    /// Bundles of components, by digest.
    public Map<String, Bundle> all() {
        Map<String, Bundle> all = new HashMap<>();
        for (Bundle bundle : context.getBundles()) {
            if (!slow.contains(bundle)) {
                digest(bundle).ifPresent(d -> all.put(d, bundle));
            }
        }
        return all;
    }

    /// Whether one of these bundles takes longer to stop than it may.
    public boolean isStopping(Collection<Bundle> bundles) {
        return bundles.stream().anyMatch(slow::contains);
    }

    /// Bundles that still run though they were to stop.
    public List<Bundle> stuck() {
        return Arrays.stream(context.getBundles())
                .filter(slow::contains)
                .filter(bundle -> (bundle.getState() & (Bundle.STARTING | Bundle.ACTIVE | Bundle.STOPPING)) != 0)
                .toList();
    }

    /// The revisions of all bundles, those of the core too, without those that still stop.
    public List<BundleRevision> present() {
        return Arrays.stream(context.getBundles())
                .filter(bundle -> !slow.contains(bundle))
                .map(bundle -> bundle.adapt(BundleRevision.class))
                .filter(Objects::nonNull)
                .toList();
    }

    public static Map<Resource, Wiring> wirings(Collection<BundleRevision> revisions) {
        Map<Resource, Wiring> wirings = new HashMap<>();
        for (BundleRevision revision : revisions) {
            if (revision.getWiring() != null) {
                wirings.put(revision, revision.getWiring());
            }
        }
        return wirings;
    }

    public static Throwable root(Throwable failure) {
        Throwable root = failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return root;
    }

    /// What failed, and the reason: the framework names the one, and gives the other as a cause.
    public static String words(Exception failure) {
        Throwable root = root(failure);
        String why = String.valueOf(root.getMessage());
        String what = String.valueOf(failure.getMessage());
        return root == failure || what.contains(why) ? what : what + ": " + why;
    }

    /// @param content ends in an exception if it is not what was verified: then the framework installs nothing
    public Bundle install(BundleRef ref, BundleStore.Content content) throws BundleException {
        String location = LOCATION + ref.sha256();
        Bundle taken = context.getBundle(location);
        // One with the same content that still stops holds the plain location.
        String free = taken == null ? location : location + "#" + System.nanoTime();
        Bundle bundle;
        try (var bytes = new WatchedStream(content.open())) {
            bundle = context.installBundle(free, bytes);
            if (!bytes.hasEnded()) {
                bundle.uninstall();
                throw new BundleException("the framework did not read " + ref.id() + " to its end");
            }
        } catch (IOException e) {
            throw new BundleException("the bytes of %s cannot be read: %s".formatted(ref.id(), e.getMessage()), e);
        }
        var startLevel = bundle.adapt(BundleStartLevel.class);
        if (startLevel.getStartLevel() != 1) {
            startLevel.setStartLevel(1);
        }
        return bundle;
    }

    /// Whether bundles cannot be resolved yet, as others of their names still stop.
    public boolean isAwaited(Collection<BundleRef> refs) {
        return slow.isAwaited(refs.stream().map(BundleRef::symbolicName).toList());
    }

    /// Waits until nothing still stops that keeps bundles from being resolved.
    ///
    /// @param report told what is waited for
    public void awaitStopped(Collection<BundleRef> refs, Consumer<String> report) throws InterruptedException {
        slow.await(refs.stream().map(BundleRef::symbolicName).toList(), report);
    }

    /// @param report told what is waited for, if others of their names still stop
    public boolean resolve(Collection<Bundle> bundles, Consumer<String> report) {
        try {
            slow.await(bundles.stream().map(Bundle::getSymbolicName).toList(), report);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return wiring().resolveBundles(bundles);
    }

    /// Why the last start of a bundle failed, or empty.
    public String startFailure(Bundle bundle) {
        return failures.reason(bundle);
    }

    public void start(Bundle bundle) throws BundleException {
        start(bundle, _ -> {});
    }

    /// @param report told what a slow start waits for
    public void start(Bundle bundle, Consumer<String> report) throws BundleException {
        if (staysResolved(bundle)) {
            return;
        }
        try {
            checkHalted(bundle);
            startLimited(bundle, report);
            // It may have been halted while it started.
            checkHalted(bundle);
            failures.clear(bundle);
        } catch (BundleException e) {
            failures.record(bundle, e);
            throw e;
        }
    }

    private void checkHalted(Bundle bundle) throws BundleException {
        Optional<String> why = halted.why(bundle);
        if (why.isPresent()) {
            halt(bundle);
            throw new BundleException(why.get());
        }
    }

    private void startLimited(Bundle bundle, Consumer<String> report) throws BundleException {
        var deadline =
                new WorkDeadline(startTimeout(), report).counting(() -> BundleTraits.serviceCount(List.of(bundle)));
        Supplier<Optional<String>> cancelled = () -> nodeStops() ? Optional.of("the node stops") : halted.why(bundle);
        starter.run(BundleTraits.id(bundle), deadline, cancelled, () -> {
            // Without its activation policy: a lazy bundle would count as ready though its activator has never run.
            bundle.start(Bundle.START_TRANSIENT);
            // Nobody may be waiting for it any more who would see to that.
            if (slow.contains(bundle) || halted.why(bundle).isPresent()) {
                bundle.stop(Bundle.STOP_TRANSIENT);
            }
            return null;
        });
    }

    public Duration startTimeout() {
        return startTimeout.get();
    }

    public boolean nodeStops() {
        return context.getBundle(Constants.SYSTEM_BUNDLE_ID).getState() == Bundle.STOPPING;
    }

    /// @return what went wrong, or empty; the bundle is stopped, or removed as soon as it is
    public String stop(Bundle bundle) {
        return stop(bundle, _ -> {});
    }

    /// @param report told what a slow stop waits for
    public String stop(Bundle bundle, Consumer<String> report) {
        return slow.stop(bundle, new WorkDeadline(stopTimeout.get(), report), ChronoUnit.FOREVER.getDuration());
    }

    /// Stops what may not run any more: each second that it takes longer, another one may run somewhere else. So
    /// progress does not extend this stop beyond five seconds.
    ///
    /// @return as [#stop]
    public String halt(Bundle bundle) {
        String problem = slow.stop(bundle, new WorkDeadline(stopTimeout.get()), HALT_TIMEOUT);
        slow.interrupt(bundle);
        return problem;
    }

    /// Stops and uninstalls, in the order given, and lets go of the class loaders that nobody uses.
    ///
    /// @return what went wrong, in words
    public List<String> remove(List<Bundle> bundles, Consumer<String> report) {
        return Uninterruptible.call("component-removal", () -> removeAll(bundles, report));
    }

    private List<String> removeAll(List<Bundle> bundles, Consumer<String> report) {
        if (!bundles.isEmpty()) {
            starter.retire();
        }
        List<String> problems = new ArrayList<>();
        for (Bundle bundle : bundles) {
            String problem = stop(bundle, report);
            if (!problem.isEmpty()) {
                problems.add(bundle.getSymbolicName() + ": " + problem);
            }
            if (slow.contains(bundle) || bundle.getState() == Bundle.UNINSTALLED) {
                continue;
            }
            try {
                bundle.uninstall();
            } catch (BundleException | IllegalStateException e) {
                problems.add(bundle.getSymbolicName() + ": " + e.getMessage());
            }
        }
        refresh();
        return problems;
    }

    /// Those of the removed bundles whose class loaders can go without touching anything that stays.
    public static List<Bundle> refreshable(Collection<Bundle> removed, FrameworkWiring wiring) {
        Set<Bundle> gone = new HashSet<>(removed);
        return removed.stream()
                .filter(b -> gone.containsAll(wiring.getDependencyClosure(List.of(b))))
                .toList();
    }

    /// Felix releases a bundle that nobody uses when it is uninstalled. Others are pending until their last user goes.
    private void refresh() {
        Set<Bundle> pending = new HashSet<>(wiring().getRemovalPendingBundles());
        pending.removeIf(b -> b.getState() != Bundle.UNINSTALLED);
        List<Bundle> free = refreshable(pending, wiring());
        if (!free.isEmpty() && !awaitRefresh(free)) {
            LOG.log(Level.WARNING, "the framework did not release {0} in time", free);
        }
    }

    /// Drops the wires of stopped bundles, so that they can be resolved again.
    ///
    /// @return what went wrong, or empty
    public String rewire(List<Bundle> bundles) {
        if (bundles.isEmpty()) {
            return "";
        }
        // A refresh would wait for such a bundle while it locks the whole framework.
        if (stuck().stream().anyMatch(wiring().getDependencyClosure(bundles)::contains)) {
            return "a bundle that uses them does not stop";
        }
        return Uninterruptible.call("component-rewiring", () -> {
            boolean done = awaitRefresh(bundles);
            refresh();
            return done ? "" : "the framework did not refresh them within " + seconds(stopTimeout.get());
        });
    }

    private boolean awaitRefresh(List<Bundle> bundles) {
        var done = new CountDownLatch(1);
        wiring().refreshBundles(bundles, event -> {
            if (event.getType() == FrameworkEvent.PACKAGES_REFRESHED) {
                done.countDown();
            }
        });
        try {
            return new WorkDeadline(stopTimeout.get()).await(() -> "still refreshing " + bundles, done::await);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /// Whether a bundle is active, or waits for its lazy activation.
    public static boolean isStarted(Bundle bundle) {
        return bundle.getState() == Bundle.ACTIVE || bundle.getState() == Bundle.STARTING;
    }

    public FrameworkWiring wiring() {
        return context.getBundle(Constants.SYSTEM_BUNDLE_ID).adapt(FrameworkWiring.class);
    }

    /// Whether a bundle is not to be started: a fragment, or one that features list only with `start="false"`.
    public boolean staysResolved(Bundle bundle) {
        return isFragment(bundle)
                || (bundle.getState() == Bundle.RESOLVED && new BundleTraits(bundle).isListedAsStopped(present()));
    }

    public static boolean isFragment(Bundle bundle) {
        BundleRevision revision = bundle.adapt(BundleRevision.class);
        return revision != null && (revision.getTypes() & BundleRevision.TYPE_FRAGMENT) != 0;
    }

    public static String seconds(Duration duration) {
        return duration.toMillis() / 1000.0 + " s";
    }
}
