package network.mycelium.component.provider.framework;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleException;
import org.osgi.framework.hooks.resolver.ResolverHook;
import org.osgi.framework.hooks.resolver.ResolverHookFactory;
import org.osgi.framework.namespace.IdentityNamespace;
import org.osgi.framework.wiring.BundleCapability;
import org.osgi.framework.wiring.BundleRequirement;
import org.osgi.framework.wiring.BundleRevision;

/// Stops bundles, and tracks those that exceed the stop timeout. Each of these leaves the framework as soon as it has
/// stopped. A successor that cannot overlap with it waits for the grace period, and then runs beside it. Thread-safe.
final class SlowStops {
    private static final Logger LOG = System.getLogger(SlowStops.class.getName());

    private final BundleContext context;
    private final Consumer<Bundle> removed;
    /// From when a bundle was given up. A longer stop hangs, and may end if it is interrupted.
    private final Supplier<Duration> patience;
    private final Map<Long, Stop> all = new ConcurrentHashMap<>();
    /// Guarded by this.
    private boolean hooked;

    /// @param stopping is interrupted after the grace period
    private record Stop(Bundle bundle, Thread stopping, Thread removal, long givenUp) {
        private Duration age() {
            return Duration.ofNanos(System.nanoTime() - givenUp);
        }

        private boolean isInTheWayOf(String name) {
            return name.equals(bundle.getSymbolicName()) && !mayOverlap(bundle);
        }
    }

    /// @param removed told of each bundle that has left the framework
    SlowStops(BundleContext context, Supplier<Duration> patience, Consumer<Bundle> removed) {
        this.context = context;
        this.patience = patience;
        this.removed = removed;
    }

    boolean contains(Bundle bundle) {
        return all.containsKey(bundle.getBundleId());
    }

    /// @param limit ends the wait even if the stop makes progress
    /// @return what went wrong, or empty
    String stop(Bundle bundle, WorkDeadline deadline, Duration limit) {
        if (InstalledBundles.isFragment(bundle) || bundle.getState() == Bundle.UNINSTALLED) {
            return "";
        }
        var task = new FutureTask<Void>(() -> {
            bundle.stop(Bundle.STOP_TRANSIENT);
            return null;
        });
        // Not interrupted when its time is over: that would end half-way what only takes longer.
        Thread thread = Thread.ofPlatform()
                .daemon()
                .name("stop " + bundle.getSymbolicName())
                .start(task);
        long begun = System.nanoTime();
        try {
            boolean ended = deadline.of(thread)
                    .counting(() -> BundleTraits.serviceCount(List.of(bundle)))
                    .await(() -> "still stopping " + name(bundle), (step, unit) -> {
                        Duration left = limit.minusNanos(System.nanoTime() - begun);
                        Duration next = Duration.of(step, unit.toChronoUnit());
                        return thread.join(left.compareTo(next) < 0 ? left : next) || left.compareTo(next) < 0;
                    });
            if (task.isDone()) {
                task.get();
                return "";
            }
            String problem = "it did not stop within " + InstalledBundles.seconds(ended ? limit : deadline.timeout());
            LOG.log(Level.WARNING, name(bundle) + ": " + problem, deadline.stack(problem));
            add(bundle, thread);
            return problem + "; it is removed as soon as it has";
        } catch (InterruptedException e) {
            thread.interrupt();
            Thread.currentThread().interrupt();
            return "interrupted while it was stopped";
        } catch (ExecutionException e) {
            // The framework has stopped it all the same (OSGi Core 4.4.7).
            return "its activator failed to stop: " + e.getCause();
        }
    }

    /// Nobody waits any more for this bundle to stop.
    ///
    /// @param stopping the thread that stops it
    private synchronized void add(Bundle bundle, Thread stopping) {
        if (!hooked) {
            hooked = true;
            context.registerService(ResolverHookFactory.class, triggers -> new Beside(), null);
        }
        Thread removal = Thread.ofPlatform()
                .daemon()
                .name("removal " + bundle.getSymbolicName())
                .unstarted(() -> remove(bundle));
        if (all.putIfAbsent(bundle.getBundleId(), new Stop(bundle, stopping, removal, System.nanoTime())) == null) {
            removal.start();
        }
    }

    /// Has a bundle end its stop soon if it can, perhaps half-way.
    void interrupt(Bundle bundle) {
        Stop stop = all.get(bundle.getBundleId());
        if (stop != null) {
            stop.stopping().interrupt();
        }
    }

    private void remove(Bundle bundle) {
        Stop stop = all.get(bundle.getBundleId());
        try {
            if (!stop.stopping().join(patience.get())) {
                LOG.log(Level.WARNING, "{0} does not stop, and is interrupted", name(bundle));
                stop.stopping().interrupt();
            }
            // Waits until the bundle has stopped, or has started and can be stopped.
            bundle.uninstall();
            LOG.log(Level.INFO, "{0} has stopped, and is removed", name(bundle));
        } catch (BundleException | IllegalStateException e) {
            LOG.log(Level.WARNING, "{0} is not removed before the node restarts: {1}", name(bundle), e.getMessage());
            return;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return;
        }
        removed.accept(bundle);
        all.remove(bundle.getBundleId());
    }

    /// Whether a bundle of one of these names has to wait for another one that still stops.
    boolean isAwaited(Collection<String> names) {
        return names.stream().anyMatch(name -> inTheWay(name).isPresent());
    }

    private Optional<Stop> inTheWay(String name) {
        return all.values().stream()
                .filter(stop -> stop.isInTheWayOf(name)
                        && stop.removal().getState() != Thread.State.TERMINATED
                        && stop.age().compareTo(patience.get()) < 0)
                .findFirst();
    }

    /// Waits for those that still stop and are in the way of these names.
    ///
    /// @param report told what is waited for
    void await(List<String> names, Consumer<String> report) throws InterruptedException {
        for (String name : names) {
            for (Optional<Stop> next = inTheWay(name); next.isPresent(); next = inTheWay(name)) {
                Stop stop = next.get();
                long left = Math.max(1, patience.get().minus(stop.age()).toNanos());
                String what = "waiting for %s, which still stops; it has %d s more, then the new one starts beside it"
                        .formatted(name(stop.bundle()), TimeUnit.NANOSECONDS.toSeconds(left) + 1);
                LOG.log(Level.INFO, what);
                report.accept(what);
                stop.removal().join(Duration.ofNanos(left));
            }
        }
    }

    private static String name(Bundle bundle) {
        return bundle.getSymbolicName() + " " + bundle.getVersion();
    }

    private static boolean mayOverlap(Bundle bundle) {
        BundleRevision revision = bundle.adapt(BundleRevision.class);
        return revision != null
                && Overlap.isDeclaredBy(revision)
                && revision.getDeclaredCapabilities(IdentityNamespace.IDENTITY_NAMESPACE).stream()
                        .noneMatch(identity -> "true"
                                .equals(identity.getDirectives()
                                        .get(IdentityNamespace.CAPABILITY_SINGLETON_DIRECTIVE)));
    }

    /// Has the framework resolve others as if what will not stop were gone.
    private final class Beside implements ResolverHook {
        @Override
        public void filterSingletonCollisions(BundleCapability one, Collection<BundleCapability> others) {
            others.removeIf(other -> contains(other.getRevision().getBundle())
                    || contains(one.getRevision().getBundle()));
        }

        @Override
        public void filterResolvable(Collection<BundleRevision> candidates) {
            // Any installed bundle may be resolved.
        }

        @Override
        public void filterMatches(BundleRequirement requirement, Collection<BundleCapability> candidates) {
            candidates.removeIf(candidate -> contains(candidate.getRevision().getBundle())
                    && !contains(requirement.getRevision().getBundle()));
        }

        @Override
        public void end() {
            // Nothing was kept for it.
        }
    }
}
