package network.mycelium.component.provider.readiness;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import network.mycelium.component.provider.framework.BundleTraits;
import network.mycelium.component.provider.framework.DsComponent;
import network.mycelium.component.provider.framework.DsComponent.State;
import network.mycelium.component.provider.framework.InstalledBundles;
import network.mycelium.component.provider.framework.OperatorStops;
import network.mycelium.component.provider.framework.WorkDeadline;
import network.mycelium.component.provider.readiness.Verdict.Kind;
import network.mycelium.support.deadline.ProgressDeadline;
import org.osgi.framework.AllServiceListener;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.BundleListener;
import org.osgi.framework.ServiceListener;
import org.osgi.framework.SynchronousBundleListener;
import org.osgi.service.component.ComponentConstants;

/// Whether bundles are ready: they are active, their DS components run (see [DsRules]), so does what [Extenders] start
/// for them, and their Felix health checks pass. A bundle that declares `mycelium.component` must also register the
/// services of its `osgi.service` capabilities; for others these are no guarantee (OSGi Compendium 135.4). Thread-safe.
public final class Readiness {
    /// Begins the problem of bundles that wait because of that.
    public static final String NO_NETWORK = "this node is in no network";

    /// Health checks and failed activations announce no change, so they are polled this often.
    private static final Duration POLL = Duration.ofMillis(100);

    /// How long a failed activation may take to heal: SCR tries again when a service or a configuration arrives.
    private static final Duration FAILURE_GRACE = Duration.ofSeconds(1);

    /// How long [#status] trusts that DS components run. Asking SCR is slow, and the status is read many times a
    /// second.
    private static final Duration STATUS_AGE = Duration.ofSeconds(1);

    /// The same while no service changes. A DS component rarely fails without a change of a service.
    private static final Duration QUIET_STATUS_AGE = Duration.ofSeconds(10);

    /// Services and DS components that a problem names; more are counted.
    private static final int MAX_NAMED = 3;

    private record Snapshot(DsRules rules, long nanos) {}

    private final BundleContext context;
    private final InstalledBundles installed;
    private final LongSupplier nanos;
    private final DsRuntime runtime;
    private final FelixHealthChecks checks;
    private final Extenders extenders;
    private final OperatorStops stops = new OperatorStops();
    private final SynchronousBundleListener listener = this::bundleChanged;
    /// Only those in which all is well.
    private final Map<List<Bundle>, Snapshot> recent = new ConcurrentHashMap<>();

    private final AllServiceListener services = _ -> serviceChanged();
    private volatile long quietSince;

    public Readiness(BundleContext context, InstalledBundles installed) {
        this(context, installed, System::nanoTime);
    }

    /// @param nanos a clock, as [System#nanoTime]
    public Readiness(BundleContext context, InstalledBundles installed, LongSupplier nanos) {
        this.context = context;
        this.installed = installed;
        this.nanos = nanos;
        this.runtime = new DsRuntime(context);
        this.checks = new FelixHealthChecks(context, installed::startTimeout);
        this.extenders = new Extenders(context, installed::startTimeout);
    }

    public Extenders extenders() {
        return extenders;
    }

    /// Must be called for [#status] to be right.
    public void open() {
        serviceChanged();
        context.addBundleListener(listener);
        context.addServiceListener(services);
        extenders.open();
    }

    public void close() {
        extenders.close();
        context.removeServiceListener(services);
        context.removeBundleListener(listener);
    }

    private void serviceChanged() {
        quietSince = nanos.getAsLong();
    }

    private void bundleChanged(BundleEvent event) {
        stops.bundleChanged(event);
        extenders.bundleChanged(event);
        // Also keeps uninstalled bundles from staying in memory.
        recent.clear();
    }

    /// Waits until bundles that were just started are ready, and activates their delayed components once.
    ///
    /// @param deadline if it was created before the start, the threads of the bundles count as their work
    /// @return why they are not ready, or empty
    public String await(Collection<Bundle> bundles, WorkDeadline deadline) throws InterruptedException {
        var wait = new ReadyWait(bundles, deadline);
        ServiceListener arrivals = event -> wait.changed.release();
        BundleListener states = event -> wait.changed.release();
        context.addServiceListener(arrivals);
        context.addBundleListener(states);
        try {
            deadline.counting(() -> BundleTraits.serviceCount(bundles) + wait.creations)
                    .await(() -> "waiting, because " + wait.problem, wait);
        } finally {
            context.removeServiceListener(arrivals);
            context.removeBundleListener(states);
        }
        return wait.problem.isEmpty() ? probe(bundles, wait.rules, deadline) : wait.problem;
    }

    /// Ends when the bundles are ready, or will not become so.
    private final class ReadyWait implements ProgressDeadline.Wait {
        private final Collection<Bundle> bundles;
        private final WorkDeadline deadline;
        private final Semaphore changed = new Semaphore(0);
        private DsRules rules;
        private String problem = "";
        /// Rises while an extender is at work. Its threads are older than the deadline, so their CPU time is not seen.
        private long creations;

        /// On the clock of the deadline; negative while no activation has failed.
        private long failingSince = -1;

        ReadyWait(Collection<Bundle> bundles, WorkDeadline deadline) {
            this.bundles = bundles;
            this.deadline = deadline;
        }

        @Override
        public boolean await(long step, TimeUnit unit) throws InterruptedException {
            long begun = System.nanoTime();
            rules = rules(bundles);
            problem = startProblem(bundles, rules);
            if (problem.isEmpty() || hasFailed() || noNetwork(rules).isPresent()) {
                return true;
            }
            if (nodeStops()) {
                // What it waits for is going, too; and the node has little time for that.
                problem += "; the node stops";
                return true;
            }
            // Asking SCR is slow. On a small node it must leave most of the CPU to the bundles.
            TimeUnit.NANOSECONDS.sleep(Math.min(unit.toNanos(step), 3 * (System.nanoTime() - begun)));
            if (changed.tryAcquire(Math.min(unit.toNanos(step), POLL.toNanos()), TimeUnit.NANOSECONDS)) {
                changed.drainPermits();
            }
            return false;
        }

        private boolean hasFailed() {
            long now = deadline.now();
            List<ExtenderFinding> findings = extenders.blocking(bundles);
            creations += findings.stream().anyMatch(ExtenderFinding::isUnderWay) ? 1 : 0;
            boolean failing = !failed(rules).isEmpty() || findings.stream().anyMatch(ExtenderFinding::isFinal);
            failingSince = !failing ? -1 : failingSince < 0 ? now : failingSince;
            return failingSince >= 0 && now - failingSince >= FAILURE_GRACE.toNanos();
        }
    }

    /// Also what counts only at the start, because later it cannot be told from a reconfiguration that is under way.
    private String startProblem(Collection<Bundle> bundles, DsRules rules) {
        Verdict verdict = verdict(bundles, rules);
        if (!verdict.isReady()) {
            return verdict.problem();
        }
        List<String> problems = new ArrayList<>();
        for (Bundle bundle : bundles) {
            String header = new BundleTraits(bundle).header(ComponentConstants.SERVICE_COMPONENT);
            if (header != null
                    && !header.isBlank()
                    && !header.contains("*")
                    && !installed.staysResolved(bundle)
                    && !rules.worksInPart(bundle)
                    && rules.all().stream().noneMatch(one -> one.bundle().equals(bundle))) {
                problems.add("%s has no valid DS component in %s; see `node log`"
                        .formatted(BundleTraits.id(bundle), header));
            }
        }
        rules.all().stream()
                .filter(one -> one.state() == State.SATISFIED && one.description().immediate && rules.isAwaited(one))
                .forEach(one -> problems.add(problem(one) + "; see `node log`"));
        return String.join("; ", problems);
    }

    private String probe(Collection<Bundle> bundles, DsRules rules, WorkDeadline deadline) throws InterruptedException {
        List<DsComponent> silent;
        try {
            silent = runtime.probe(rules.toProbe(), () -> deadline.next(installed.startTimeout()));
        } catch (TimeoutException e) {
            return e.getMessage();
        }
        if (silent.isEmpty()) {
            return "";
        }
        DsRules after = rules(bundles);
        Verdict verdict = verdict(bundles, after);
        if (!verdict.isReady()) {
            return verdict.problem();
        }
        // One that has a reason by now is an optional part.
        return silent.stream()
                .filter(one -> after.toProbe().stream().anyMatch(other -> other.id() == one.id()))
                .map(one -> "%s: DS component %s gave no service when it was activated; see `node log`"
                        .formatted(BundleTraits.id(one.bundle()), one.name()))
                .collect(Collectors.joining("; "));
    }

    public boolean nodeStops() {
        return installed.nodeStops();
    }

    /// What keeps the bundles from being ready now, or empty.
    public String problem(Collection<Bundle> bundles) {
        Verdict verdict = verdict(bundles, rules(bundles));
        return verdict.isReady() ? "" : verdict.problem();
    }

    /// Whether the bundles are ready. A DS component that fails may show a second late, or ten if no service changes.
    public Verdict status(List<Bundle> bundles) {
        long now = nanos.getAsLong();
        recent.values().removeIf(snapshot -> {
            // SCR may still have been reacting to a change just before the snapshot.
            boolean quiet = snapshot.nanos() - quietSince > STATUS_AGE.toNanos();
            return now - snapshot.nanos() > (quiet ? QUIET_STATUS_AGE : STATUS_AGE).toNanos();
        });
        Snapshot snapshot = recent.get(bundles);
        if (snapshot != null) {
            Verdict verdict = verdict(bundles, snapshot.rules());
            if (verdict.isReady()) {
                return verdict;
            }
        }
        DsRules rules = rules(bundles);
        Verdict verdict = verdict(bundles, rules);
        if (verdict.isReady() && verdict.problem().isEmpty() && !rules.all().isEmpty()) {
            recent.put(List.copyOf(bundles), new Snapshot(rules, now));
        }
        return verdict;
    }

    /// Has SCR activate again the DS components that failed, and stops the bundles for which an extender failed.
    ///
    /// @return whether there were any
    public boolean restartFailed(Collection<Bundle> bundles) throws InterruptedException, TimeoutException {
        List<DsComponent> failed = failed(rules(bundles));
        for (DsComponent component : failed) {
            runtime.restart(component, installed.startTimeout());
        }
        List<Bundle> broken = bundles.stream().filter(extenders::hasFailed).toList();
        broken.forEach(installed::stop);
        return !failed.isEmpty() || !broken.isEmpty();
    }

    private static List<DsComponent> failed(DsRules rules) {
        return rules.blocking().stream()
                .filter(one -> one.state() == State.FAILED_ACTIVATION)
                .toList();
    }

    private DsRules rules(Collection<Bundle> bundles) {
        return new DsRules(runtime.components(bundles));
    }

    private Verdict verdict(Collection<Bundle> bundles, DsRules rules) {
        List<Verdict> problems = new ArrayList<>();
        List<DsComponent> blocking = rules.blocking();
        for (Bundle bundle : bundles) {
            if (stops.contains(bundle)) {
                problems.add(new Verdict(
                        Kind.STOPPED,
                        "%s was stopped by an operator; `felix:start %d` starts it"
                                .formatted(BundleTraits.id(bundle), bundle.getBundleId())));
            } else if (blocking.stream().noneMatch(one -> one.bundle().equals(bundle))) {
                String problem = problem(bundle, rules);
                if (!problem.isEmpty()) {
                    problems.add(new Verdict(Kind.FAILED, BundleTraits.id(bundle) + " " + problem));
                } else {
                    checks.verdict(bundle).ifPresent(problems::add);
                    extenders.blocking(bundle).stream()
                            .limit(MAX_NAMED)
                            .forEach(one -> problems.add(one.verdict(bundle)));
                }
            }
        }
        List<DsComponent> causes = rules.causes();
        Optional<String> noNetwork = noNetwork(rules);
        if (noNetwork.isPresent()) {
            problems.addFirst(new Verdict(Kind.UNSATISFIED, noNetwork.get()));
            causes = failed(rules);
        }
        causes.stream().limit(MAX_NAMED).forEach(one -> problems.add(new Verdict(kind(one), problem(one))));
        if (problems.isEmpty()) {
            Set<String> pids = rules.awaitedConfigurations();
            return new Verdict(Kind.READY, pids.isEmpty() ? "" : "waits for configuration " + String.join(", ", pids));
        }
        return new Verdict(
                problems.stream()
                        .map(Verdict::kind)
                        .max(Comparator.naturalOrder())
                        .orElseThrow(),
                problems.stream().map(Verdict::problem).collect(Collectors.joining("; "))
                        + (causes.size() > MAX_NAMED ? "; and %d more".formatted(causes.size() - MAX_NAMED) : ""));
    }

    /// One sentence for all DS components that wait because the node is in no network.
    private Optional<String> noNetwork(DsRules rules) {
        List<DsComponent> waiting = rules.blocking().stream()
                .filter(one -> one.state() == State.UNSATISFIED_REFERENCE)
                .toList();
        return waiting.stream()
                .flatMap(one -> one.missingOfNetwork().stream())
                .findFirst()
                .filter(any -> Files.notExists(Path.of(context.getProperty("mycelium.home"), "state/network/genesis")))
                .map(service -> NO_NETWORK + "; run `network init` or `network join` first"
                        + " (%d DS components wait for services such as %s)".formatted(waiting.size(), service));
    }

    private static Kind kind(DsComponent component) {
        if (component.state() == State.UNSATISFIED_REFERENCE) {
            return Kind.UNSATISFIED;
        }
        return component.isConfigured() ? Kind.MISCONFIGURED : Kind.FAILED;
    }

    private static String problem(DsComponent component) {
        return "%s: DS component %s %s"
                .formatted(BundleTraits.id(component.bundle()), component.name(), component.condition());
    }

    private String problem(Bundle bundle, DsRules rules) {
        if (installed.staysResolved(bundle)) {
            return bundle.getState() == Bundle.RESOLVED ? "" : "is not attached to its host";
        }
        var traits = new BundleTraits(bundle);
        if (bundle.getState() != Bundle.ACTIVE) {
            String why = installed.startFailure(bundle);
            return why.isEmpty() ? "is not active" : "did not start: " + why;
        }
        Set<String> missing = traits.isForeign() ? Set.of() : traits.unregisteredServices(rules.all());
        if (!missing.isEmpty()) {
            return "has not registered its service " + named(missing);
        }
        return "";
    }

    private static String named(Set<String> services) {
        String first = services.stream().sorted().limit(MAX_NAMED).collect(Collectors.joining(", "));
        return services.size() <= MAX_NAMED ? first : "%s and %d more".formatted(first, services.size() - MAX_NAMED);
    }
}
