package network.mycelium.component.provider;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import network.mycelium.component.ComponentEvent.Type;
import network.mycelium.component.ComponentException;
import network.mycelium.component.ComponentException.Kind;
import network.mycelium.component.ComponentManager.Progress;
import network.mycelium.component.provider.event.Events;
import network.mycelium.component.provider.framework.ConfigHandover;
import network.mycelium.component.provider.framework.Difference;
import network.mycelium.component.provider.framework.InstalledBundles;
import network.mycelium.component.provider.framework.Reconfiguration;
import network.mycelium.component.provider.framework.ResolutionFailure;
import network.mycelium.component.provider.framework.ThreadLeaks;
import network.mycelium.component.provider.framework.Wires;
import network.mycelium.component.provider.framework.WorkDeadline;
import network.mycelium.component.provider.plan.Draft;
import network.mycelium.component.provider.plan.Planner;
import network.mycelium.component.provider.readiness.Readiness;
import network.mycelium.component.provider.state.Journal;
import network.mycelium.component.provider.state.NodeSet;
import network.mycelium.component.provider.state.NodeSet.ComponentRecord;
import network.mycelium.repository.BundleRef;
import network.mycelium.repository.BundleStore;
import network.mycelium.support.thread.Uninterruptible;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleException;

/// Carries out one draft. New bundles are verified, then started after the old ones have stopped, or beside them if the
/// draft says so. Their dependents are rewired. Only when all are ready does the journal take the new set. Until then
/// any failure restores the old set and its wiring.
///
/// Threading: one change at a time; the manager sees to it.
final class ChangeRunner {
    private static final Logger LOG = System.getLogger(ChangeRunner.class.getName());
    private final BundleContext context;
    private final BundleStore store;
    private final BundleFetcher fetcher;
    private final InstalledBundles installed;
    private final Readiness readiness;
    private final Journal journal;
    private final Events events;
    private final Supplier<Duration> readyTimeout;
    private final SetRestorer restorer;

    ChangeRunner(
            BundleContext context,
            BundleStore store,
            BundleFetcher fetcher,
            InstalledBundles installed,
            Readiness readiness,
            Journal journal,
            Events events,
            Supplier<Duration> readyTimeout) {
        this.context = context;
        this.store = store;
        this.fetcher = fetcher;
        this.installed = installed;
        this.readiness = readiness;
        this.journal = journal;
        this.events = events;
        this.readyTimeout = readyTimeout;
        this.restorer = new SetRestorer(store, fetcher, installed);
    }

    /// @return the set after the change
    NodeSet run(Draft draft, Progress progress) throws ComponentException {
        if (!journal.refusal().isEmpty()) {
            throw new ComponentException(Kind.STORAGE, journal.refusal());
        }
        Map<String, BundleStore.Content> bytes = fetcher.loadAll(draft.install(), progress);
        var attempt = new Attempt(draft, bytes, progress);
        try {
            return attempt.run();
        } catch (ComponentException e) {
            Draft again = draft.retryAfter(e).filter(_ -> !attempt.stoppedOld).orElseThrow(() -> e);
            progress.report("a port or lock is in use: stopping the old version first");
            return new Attempt(again, bytes, progress).run();
        }
    }

    /// Installs and starts whatever the set runs and the framework lacks.
    ///
    /// @param limit for fetching what turns out to be corrupt in the cache
    /// @return what went wrong
    List<String> restore(NodeSet set, Duration limit) {
        Map<String, Bundle> there = installed.all();
        Set<String> missing = new HashSet<>(set.running());
        missing.removeAll(there.keySet());
        return restorer.restore(set, Wires.observed(set, there.values()), missing, missing, limit);
    }

    /// One try at a draft: all of it, or nothing.
    private final class Attempt {
        private final Draft draft;
        private final Map<String, BundleStore.Content> bytes;
        private final Progress progress;
        private final Optional<StateTransfer> state;
        private final Set<String> wereInstalled;
        private final Set<String> wereStarted = new HashSet<>();
        /// The old bundles that were ready before they were stopped.
        private final List<String> wereReady = new ArrayList<>();

        private boolean stoppedOld;

        Attempt(Draft draft, Map<String, BundleStore.Content> bytes, Progress progress) {
            this.draft = draft;
            this.bytes = bytes;
            this.progress = progress;
            this.state = draft.replaced()
                    .flatMap(old -> draft.subject()
                            .filter(next -> !next.root().equals(old.root()))
                            .map(next -> new StateTransfer(context, installed, old, next, readyTimeout.get())));
            Map<String, Bundle> all = installed.all();
            this.wereInstalled = all.keySet();
            all.forEach((digest, bundle) -> {
                if (InstalledBundles.isStarted(bundle)) {
                    wereStarted.add(digest);
                }
            });
        }

        NodeSet run() throws ComponentException {
            NodeSet next = commit();
            // The journal counts now: a failure from here on leaves something behind and undoes nothing.
            try {
                store.retain("components", List.copyOf(next.bundles().keySet()));
                if (!draft.plan().changesNoBundle()) {
                    remove(difference().remove());
                }
            } catch (RuntimeException e) {
                LOG.log(Level.ERROR, "what " + draft.plan().component() + " no longer needs was not all removed", e);
            }
            return next;
        }

        private NodeSet commit() throws ComponentException {
            boolean committed = false;
            try {
                installed.hook().follow(draft.next());
                if (draft.replaceFirst()) {
                    replace();
                } else if (!draft.plan().changesNoBundle()) {
                    addBeside();
                }
                NodeSet next = Wires.observed(draft.next(), installed.all().values());
                journal.append(next);
                committed = true;
                return next;
            } catch (IOException e) {
                throw new ComponentException(
                        Kind.STORAGE,
                        "The change was undone, because the journal cannot be written: " + e.getMessage() + ".",
                        e);
            } finally {
                // Also when a bundle causes an unexpected error.
                if (!committed) {
                    undo();
                }
            }
        }

        private void addBeside() throws ComponentException {
            List<Bundle> added = install();
            try {
                if (!added.isEmpty()) {
                    start(added, added, added, ConfigHandover.NONE);
                }
            } catch (ComponentException e) {
                throw draft.besideOld(e);
            }
            if (state.isPresent()) {
                state.get().transfer();
            }
            if (!draft.plan().restart().isEmpty() || !difference().rewire().isEmpty()) {
                rewire(false);
            }
        }

        private void replace() throws ComponentException {
            if (state.isPresent()) {
                state.get().release();
            }
            rewire(true);
            if (state.isPresent()) {
                state.get().adopt();
            }
        }

        private Difference difference() {
            return Difference.between(installed, draft.before(), draft.next());
        }

        /// Stops the dependents and removes the old bundles, then starts the dependents with their new wires.
        private void rewire(boolean withNewBundles) throws ComponentException {
            stoppedOld = true;
            Difference difference = difference();
            // The framework restarts bundles that were installed by hand.
            List<Bundle> dependents = difference.rewire().stream()
                    .filter(bundle -> InstalledBundles.digest(bundle).isPresent())
                    .toList();
            List<Bundle> started = new ArrayList<>(dependents);
            started.removeIf(bundle -> !InstalledBundles.isStarted(bundle));
            // A dependent that was not ready before does not fail the change.
            Set<Bundle> awaited = new LinkedHashSet<>(started);
            awaited.addAll(new Reconfiguration(draft.before(), draft.next()).affected(installed.all()));
            awaited.removeIf(bundle -> !readiness.problem(List.of(bundle)).isEmpty());
            if (withNewBundles && readiness.problem(difference.remove()).isEmpty()) {
                difference
                        .remove()
                        .forEach(bundle ->
                                wereReady.add(InstalledBundles.digest(bundle).orElseThrow()));
            }
            List<Bundle> resolved = new ArrayList<>(dependents);
            for (Bundle bundle : dependents.reversed()) {
                progress.report("stopping " + Planner.id(bundle) + " to rewire it");
                report(List.of(installed.stop(bundle, progress::report)));
                if (installed.isStopping(List.of(bundle))) {
                    throw notRewired(Planner.id(bundle) + " did not stop in time");
                }
            }
            var handover = ConfigHandover.of(difference.remove(), draft.next());
            remove(handover.first());
            List<Bundle> added = withNewBundles ? install() : List.of();
            String problem = installed.rewire(difference.rewire());
            if (!problem.isEmpty()) {
                throw notRewired(problem);
            }
            List.of(resolved, started, awaited).forEach(bundles -> bundles.addAll(added));
            start(resolved, started, List.copyOf(awaited), handover);
        }

        private ComponentException notRewired(String problem) {
            return new ComponentException(
                    unlessNodeStops(Kind.NOT_READY),
                    "The change of %s was undone, because its dependents cannot be rewired: %s."
                            .formatted(draft.plan().component(), problem));
        }

        private List<Bundle> install() throws ComponentException {
            List<Bundle> added = new ArrayList<>();
            try {
                for (BundleRef ref : draft.install()) {
                    progress.report("installing " + ref.id());
                    added.add(installed.install(ref, bytes.get(ref.sha256())));
                }
                return added;
            } catch (BundleException e) {
                throw new ComponentException(
                        unlessNodeStops(Kind.REFUSED),
                        "The framework refused a bundle: " + InstalledBundles.words(e) + ".",
                        e);
            }
        }

        private void start(List<Bundle> resolved, List<Bundle> started, List<Bundle> awaited, ConfigHandover handover)
                throws ComponentException {
            if (!installed.resolve(resolved, progress::report)) {
                throw new ComponentException(
                        Kind.UNRESOLVABLE,
                        "%s cannot be loaded: %s."
                                .formatted(draft.plan().component(), ResolutionFailure.explain(installed, resolved)));
            }
            Duration timeout = readyTimeout.get();
            var ready = new WorkDeadline(timeout, progress::report);
            Map<String, Bundle> all = installed.all();
            List<Bundle> ordered = draft.next().running().stream()
                    .map(all::get)
                    .filter(Objects::nonNull)
                    .filter(started::contains)
                    .toList();
            handover.start(ordered, this::startOne, this::remove);
            try {
                String problem = readiness.await(awaited, ready);
                if (!problem.isEmpty()) {
                    readiness.extenders().recordFailures(awaited, installed.failures());
                    // A failed activation ends the wait early.
                    String within = ready.hasExpired() ? " within " + InstalledBundles.seconds(timeout) : "";
                    throw new ComponentException(
                            unlessNodeStops(Kind.NOT_READY),
                            "%s was not ready%s and was removed again: %s."
                                    .formatted(draft.plan().component(), within, problem));
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new ComponentException(Kind.NOT_READY, "Interrupted; the change was undone.", e);
            }
        }

        private void startOne(Bundle bundle) throws ComponentException {
            progress.report("starting " + Planner.id(bundle));
            try {
                installed.start(bundle, progress::report);
            } catch (BundleException e) {
                Throwable root = InstalledBundles.root(e);
                boolean isNew =
                        !wereInstalled.contains(InstalledBundles.digest(bundle).orElseThrow());
                throw new ComponentException(
                        unlessNodeStops(Kind.NOT_READY),
                        "%s did not start %s: %s."
                                .formatted(
                                        Planner.id(bundle),
                                        isNew
                                                ? "and was removed again"
                                                : "with its new wiring, and the change was undone",
                                        root == e || root instanceof TimeoutException
                                                ? e.getMessage()
                                                : root.toString()),
                        e);
            }
        }

        private void remove(List<Bundle> bundles) {
            if (bundles.isEmpty()) {
                return;
            }
            progress.report("removing "
                    + String.join(", ", bundles.stream().map(Planner::id).toList()));
            ThreadLeaks threads = installed.threadsOf(bundles);
            List<String> problems = new ArrayList<>(installed.remove(bundles, progress::report));
            // The threads of a bundle that still stops are no leak.
            List<String> leaked = installed.isStopping(bundles) ? List.of() : threads.find();
            if (!leaked.isEmpty()) {
                problems.add("threads still running: " + String.join(", ", leaked));
            }
            report(problems);
        }

        private void undo() {
            // An interrupt must not keep the old bundles from starting.
            Uninterruptible.cleanUp(() -> {
                report(restorer.restore(
                        draft.next(),
                        draft.before(),
                        wereInstalled,
                        stoppedOld ? wereStarted : Set.of(),
                        readyTimeout.get()));
                awaitOld();
                state.ifPresent(StateTransfer::undo);
            });
        }

        /// Extenders start their part of a bundle later, and the caller expects the old version to serve again.
        private void awaitOld() {
            List<Bundle> old = wereReady.stream()
                    .map(installed.all()::get)
                    .filter(Objects::nonNull)
                    .filter(InstalledBundles::isStarted)
                    .toList();
            try {
                String problem = old.isEmpty() ? "" : readiness.await(old, new WorkDeadline(readyTimeout.get()));
                if (!problem.isEmpty()) {
                    LOG.log(Level.WARNING, "the restored version is not ready: {0}", problem);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        private void report(List<String> problems) {
            String text = String.join(
                    "; ", problems.stream().filter(p -> !p.isEmpty()).toList());
            if (!text.isEmpty()) {
                events.tell(
                        Type.LEAKED,
                        draft.plan().component(),
                        draft.replaced()
                                .map(ComponentRecord::version)
                                .orElse(draft.plan().version()),
                        draft.plan().change().holder(),
                        text);
            }
        }
    }

    /// A failure while the node stops says nothing about the component, which is tried again after the next start.
    private Kind unlessNodeStops(Kind failure) {
        return readiness.nodeStops() ? Kind.UNAVAILABLE : failure;
    }
}
