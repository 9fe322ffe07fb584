package network.mycelium.launcher.isolation;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.wiring.BundleRequirement;
import org.osgi.framework.wiring.BundleRevision;
import org.osgi.framework.wiring.BundleWire;
import org.osgi.framework.wiring.BundleWiring;

/// Tells the node's own bundles from foreign ones. Its own are the core, the bundles written for Mycelium, and the
/// libraries that only those use. Thread-safe.
final class OwnBundles {
    private static final String COMPONENT = "mycelium.component";
    private static final String PRODUCT = "network.mycelium.";
    /// The bundles that an import generates for a feature may declare a component, but what they require is foreign.
    private static final List<String> FEATURE =
            List.of("feature.", "karaf.feature.", "karaf.conditional.", "karaf.config.");

    private final BundleContext context;
    private final List<Bundle> core;
    private final long lastOfCore;
    /// Replaced by an empty one at each change, so that a result computed meanwhile is not kept.
    private volatile AtomicReference<Set<Bundle>> libraries = new AtomicReference<>();

    /// @param context the system bundle's; the bundles installed so far are the core
    OwnBundles(BundleContext context) {
        this.context = context;
        this.core = List.of(context.getBundles());
        long last = 0;
        for (Bundle bundle : core) {
            last = Math.max(last, bundle.getBundleId());
        }
        this.lastOfCore = last;
    }

    /// Call it when a bundle is installed, resolved or removed.
    void changed() {
        libraries = new AtomicReference<>();
    }

    boolean isCore(Bundle bundle) {
        return bundle.getBundleId() <= lastOfCore;
    }

    boolean contains(Bundle bundle) {
        return isCore(bundle) || isNative(bundle) || libraries().contains(bundle);
    }

    /// Whether a hook of one bundle may affect another. One of the node's own asks for that by depending on it.
    boolean reaches(Bundle hookOwner, Bundle target) {
        return !isCore(target)
                && (!contains(target)
                        || target.equals(hookOwner)
                        || isNative(hookOwner)
                        || providers(target).contains(hookOwner));
    }

    /// Whether a PID is named after the core or a bundle written for Mycelium.
    boolean ownsPid(String pid) {
        return pid.startsWith(PRODUCT)
                || Stream.concat(core.stream(), loaded().stream().filter(OwnBundles::isNative))
                        .anyMatch(bundle -> (pid + ".").startsWith(bundle.getSymbolicName() + "."));
    }

    /// The bundles beyond the core.
    List<Bundle> loaded() {
        return Stream.of(context.getBundles()).filter(b -> !isCore(b)).toList();
    }

    static boolean isFeature(Bundle bundle) {
        return FEATURE.stream().anyMatch(String.valueOf(bundle.getSymbolicName())::startsWith);
    }

    /// Whether it was written for Mycelium.
    static boolean isNative(Bundle bundle) {
        String name = String.valueOf(bundle.getSymbolicName());
        return name.startsWith(PRODUCT) || (!isFeature(bundle) && declaresComponent(bundle));
    }

    private static boolean declaresComponent(Bundle bundle) {
        BundleRevision revision = bundle.adapt(BundleRevision.class);
        return revision != null && !revision.getDeclaredCapabilities(COMPONENT).isEmpty();
    }

    private Set<Bundle> libraries() {
        AtomicReference<Set<Bundle>> cache = libraries;
        Set<Bundle> found = cache.get();
        if (found == null) {
            found = findLibraries(loaded());
            cache.set(found);
        }
        return found;
    }

    private Set<Bundle> findLibraries(List<Bundle> loaded) {
        Set<Bundle> used = usedBy(loaded.stream().filter(OwnBundles::isNative).toList(), loaded);
        if (!used.isEmpty()) {
            // Matching the requirements of a large feature at each installation would be slow: only wires count.
            used.removeAll(usedBy(
                    loaded.stream()
                            .filter(bundle -> !isNative(bundle) && !used.contains(bundle))
                            .toList(),
                    List.of()));
        }
        return used;
    }

    /// The third-party bundles that some bundles need, directly or not.
    ///
    /// @param candidates for the requirements of bundles that are not resolved yet
    private Set<Bundle> usedBy(Collection<Bundle> users, List<Bundle> candidates) {
        Set<Bundle> used = new HashSet<>();
        var open = new ArrayDeque<>(users);
        while (!open.isEmpty()) {
            Bundle user = open.remove();
            for (Bundle provider : user.getState() == Bundle.INSTALLED ? matching(user, candidates) : providers(user)) {
                if (!isCore(provider) && !isNative(provider) && used.add(provider)) {
                    open.add(provider);
                }
            }
        }
        return used;
    }

    /// Without dynamic imports, which a weaving hook adds itself.
    private static List<Bundle> providers(Bundle bundle) {
        BundleWiring wiring = bundle.adapt(BundleWiring.class);
        List<BundleWire> wires = wiring == null ? null : wiring.getRequiredWires(null);
        return wires == null
                ? List.of()
                : wires.stream()
                        .filter(wire -> !"dynamic".equals(resolution(wire.getRequirement())))
                        .map(wire -> wire.getProvider().getBundle())
                        .toList();
    }

    private static List<Bundle> matching(Bundle user, List<Bundle> candidates) {
        BundleRevision revision = user.adapt(BundleRevision.class);
        List<BundleRequirement> mandatory = revision == null
                ? List.of()
                : revision.getDeclaredRequirements(null).stream()
                        .filter(requirement -> Constants.RESOLUTION_MANDATORY.equals(resolution(requirement)))
                        .toList();
        return candidates.stream()
                .filter(candidate -> mandatory.stream().anyMatch(requirement -> meets(candidate, requirement)))
                .toList();
    }

    private static boolean meets(Bundle bundle, BundleRequirement requirement) {
        BundleRevision revision = bundle.adapt(BundleRevision.class);
        return revision != null
                && revision.getDeclaredCapabilities(requirement.getNamespace()).stream()
                        .anyMatch(requirement::matches);
    }

    private static String resolution(BundleRequirement requirement) {
        return requirement.getDirectives().getOrDefault(Constants.RESOLUTION_DIRECTIVE, Constants.RESOLUTION_MANDATORY);
    }
}
