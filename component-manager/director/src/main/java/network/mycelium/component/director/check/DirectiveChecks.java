package network.mycelium.component.director.check;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import network.mycelium.component.ComponentEvent;
import network.mycelium.component.ComponentListener;
import network.mycelium.component.ComponentProgress;
import network.mycelium.component.Directive;
import network.mycelium.component.Lifecycle;
import network.mycelium.component.director.statement.Check;
import network.mycelium.component.director.statement.Versions;
import network.mycelium.support.deadline.ProgressDeadline;
import network.mycelium.support.loop.ControlLoop;
import org.osgi.framework.BundleContext;

/// Runs the checks of the directed components on this node, and reports them as the components' progress. While a
/// version is on trial in a rollout, it also checks that the node can still be managed. Thread-safe.
///
/// A check begins when the manager first asks about the version, which it does once the bundles are ready.
public final class DirectiveChecks implements ComponentProgress, ComponentListener, AutoCloseable {
    private static final String MANAGEMENT = "";
    private static final int MANAGEMENT_GRACE_SECONDS = 15;

    /// @param check its text, or [#MANAGEMENT]
    private record Key(String component, String version, String check, int graceSeconds) {}

    private record Running(CheckWatch watch, ControlLoop loop) {}

    private record Wanted(Directive directive, boolean onTrial) {}

    private final LocalNode node;
    private final Runnable changed;

    /// By component. Guarded by this, as are the running checks.
    private final Map<String, Wanted> wanted = new HashMap<>();

    private final Map<Key, Running> running = new HashMap<>();

    /// @param changed called when the result of a check has changed; must not block
    public DirectiveChecks(LocalNode node, Runnable changed) {
        this.node = node;
        this.changed = changed;
    }

    /// @return unregisters it
    public AutoCloseable register(BundleContext context) {
        String[] services = {ComponentProgress.class.getName(), ComponentListener.class.getName()};
        return context.registerService(services, this, null)::unregister;
    }

    /// @param directives those whose versions this node runs now, or is about to
    public synchronized void follow(Collection<Directive> directives, Predicate<Directive> isOnTrial) {
        wanted.clear();
        directives.forEach(one -> wanted.put(one.component(), new Wanted(one, isOnTrial.test(one))));
        end(key -> !keys(key.component(), key.version()).contains(key));
    }

    private List<Key> keys(String component, String version) {
        Wanted one = wanted.get(component);
        List<Key> keys = new ArrayList<>();
        if (one != null) {
            Lifecycle lifecycle = one.directive().lifecycle();
            lifecycle.checks().forEach(check -> keys.add(new Key(component, version, check, lifecycle.graceSeconds())));
            if (one.onTrial()) {
                keys.add(new Key(component, version, MANAGEMENT, MANAGEMENT_GRACE_SECONDS));
            }
        }
        return keys.isEmpty() || Versions.parse(one.directive().versions()).includes(version) ? keys : List.of();
    }

    @Override
    public synchronized Optional<Pending> pending(String component, String version) {
        List<Pending> all = new ArrayList<>();
        keys(component, version)
                .forEach(key -> running.computeIfAbsent(key, this::begin)
                        .watch()
                        .pending()
                        .ifPresent(all::add));
        // A failed component rolls the network back. A check must not do that long after this node's window.
        return all.stream()
                .max(Comparator.comparing(Pending::failed))
                .map(worst -> isPastWindow(wanted.get(component)) ? new Pending(false, worst.detail()) : worst);
    }

    private static boolean isPastWindow(Wanted one) {
        return one.directive().rollout().isPresent() && !one.onTrial();
    }

    private Running begin(Key key) {
        var grace = ProgressDeadline.loadAdjusted(Duration.ofSeconds(key.graceSeconds()));
        CheckWatch watch = key.check().equals(MANAGEMENT)
                ? new CheckWatch("the check that this node can still be managed", management(key), grace, changed)
                : new CheckWatch(
                        "the check " + key.check(),
                        () -> Check.parse(key.check()).failure(node::commandFailure),
                        grace,
                        changed);
        ControlLoop loop = ControlLoop.adaptive("check of " + key.component(), CheckWatch.PERIOD, watch::pass);
        // The framework's monitors and loaded code may block it.
        return new Running(watch, loop.on(Thread.ofPlatform().daemon()).start());
    }

    /// Planning a rollback can take long, so it is not repeated once it has succeeded.
    private Callable<Optional<String>> management(Key key) {
        var planned = new AtomicBoolean();
        return () -> {
            Optional<String> failure = node.controlFailure();
            if (failure.isEmpty() && !planned.get()) {
                failure = node.rollbackFailure(key.component() + "@" + key.version());
                planned.set(failure.isEmpty());
            }
            return failure;
        };
    }

    /// A component that starts again gets its grace period again.
    @Override
    public synchronized void changed(ComponentEvent event) {
        Predicate<Key> isOfIt = key -> key.component().equals(event.component());
        switch (event.type()) {
            case UNLOADED, QUARANTINED, FAILED, RESTARTED ->
                end(isOfIt.and(key -> key.version().equals(event.version())));
            case UPDATED, ROLLED_BACK -> end(isOfIt.and(key -> !key.version().equals(event.version())));
            default -> {}
        }
    }

    /// Without an interrupt, which could close a file that a command has open.
    private void end(Predicate<Key> which) {
        List.copyOf(running.keySet()).stream()
                .filter(which)
                .forEach(key -> running.remove(key).loop().close());
    }

    @Override
    public void close() {
        follow(List.of(), _ -> false);
    }
}
