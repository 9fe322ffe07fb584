package network.mycelium.component.provider.framework;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import network.mycelium.support.deadline.LoadAdjustedClock;
import network.mycelium.support.thread.Uninterruptible;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleReference;
import org.osgi.framework.wiring.BundleWiring;

/// Finds threads that a removed bundle left running: by their class loaders, and by private packages of the
/// bundle on their stacks.
public final class ThreadLeaks {
    private static final Logger LOG = System.getLogger(ThreadLeaks.class.getName());
    /// Threads that were told to end have so long to do so, in nanoseconds, and are looked at so often.
    private static final long GRACE = TimeUnit.SECONDS.toNanos(2);

    private static final long PAUSE = TimeUnit.MILLISECONDS.toNanos(50);

    private final Set<Bundle> bundles;
    private final Collection<Bundle> staying;
    private final Set<String> packages = new HashSet<>();

    /// Call before the bundles are removed: afterwards their packages are no longer known.
    ///
    /// @param staying other bundles: where they have a package too, a stack cannot tell whose it is
    ThreadLeaks(Collection<Bundle> bundles, Collection<Bundle> staying) {
        this.bundles = new HashSet<>(bundles);
        this.staying = staying;
        bundles.forEach(bundle -> packages.addAll(packages(bundle)));
    }

    private static Set<String> packages(Bundle bundle) {
        BundleWiring wiring = bundle.adapt(BundleWiring.class);
        return wiring == null
                ? Set.of()
                : wiring
                        .listResources(
                                "/", "*.class", BundleWiring.LISTRESOURCES_RECURSE | BundleWiring.LISTRESOURCES_LOCAL)
                        .stream()
                        .map(file -> packageOf(file.replace('/', '.').substring(0, file.length() - ".class".length())))
                        .collect(Collectors.toSet());
    }

    private static String packageOf(String className) {
        return className.substring(0, Math.max(0, className.lastIndexOf('.')));
    }

    /// Names of the threads that are still there, and do not end in a moment.
    public List<String> find() {
        return Uninterruptible.call("thread leaks", this::search);
    }

    private List<String> search() {
        List<String> found = look();
        if (!found.isEmpty()) {
            staying.forEach(bundle -> packages.removeAll(packages(bundle)));
            found = look();
        }
        var clock = new LoadAdjustedClock();
        while (!found.isEmpty() && clock.getAsLong() < GRACE) {
            LockSupport.parkNanos(this, PAUSE);
            found = look();
        }
        return found;
    }

    private List<String> look() {
        List<String> found = new ArrayList<>(virtual());
        for (var entry : Thread.getAllStackTraces().entrySet()) {
            Thread thread = entry.getKey();
            boolean isLeft = belongs(thread.getContextClassLoader())
                    || belongs(thread.getClass().getClassLoader())
                    || privateClass(entry.getValue()).isPresent();
            if (isLeft && thread != Thread.currentThread()) {
                found.add(thread.getName());
            }
        }
        found.sort(null);
        return found;
    }

    private List<String> virtual() {
        List<String> found = new ArrayList<>();
        try {
            for (Thread thread : packages.isEmpty() ? List.<Thread>of() : VirtualThreads.all()) {
                privateClass(thread.getStackTrace())
                        .map(name -> thread.getName().isEmpty() ? "one of " + name : thread.getName())
                        .ifPresent(found::add);
            }
        } catch (ReflectiveOperationException e) {
            LOG.log(Level.WARNING, "leaked virtual threads cannot be detected: {0}", e.toString());
        }
        return found;
    }

    private boolean belongs(ClassLoader loader) {
        return loader instanceof BundleReference reference && bundles.contains(reference.getBundle());
    }

    private Optional<String> privateClass(StackTraceElement[] stack) {
        return Arrays.stream(stack)
                .map(StackTraceElement::getClassName)
                .filter(name -> packages.contains(packageOf(name)))
                .findFirst();
    }
}
