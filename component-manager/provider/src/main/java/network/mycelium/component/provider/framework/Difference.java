package network.mycelium.component.provider.framework;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import network.mycelium.component.provider.state.Link;
import network.mycelium.component.provider.state.NodeSet;
import org.osgi.framework.Bundle;
import org.osgi.framework.namespace.HostNamespace;
import org.osgi.framework.wiring.BundleRevision;

/// What must happen to the installed bundles for the framework to equal a set. Plans and changes both use it, so a
/// plan names what will happen.
///
/// @param remove in the order of their stop
/// @param rewire bundles that stay and must be refreshed, in the order of their start
public record Difference(List<Bundle> remove, List<Bundle> rewire) {

    /// @param from gives the order in which the bundles were started
    public static Difference between(InstalledBundles installed, NodeSet from, NodeSet to) {
        Map<String, Bundle> all = installed.all();
        all.values().removeIf(Difference::isExtension);
        Set<String> running = to.running();
        List<Bundle> remove = all.entrySet().stream()
                .filter(entry -> !running.contains(entry.getKey()))
                .map(Map.Entry::getValue)
                .toList();
        Set<Bundle> changed = new HashSet<>(remove);
        changed.addAll(new Reconfiguration(from, to).restarted(all));
        Map<String, Set<Link>> observed = Wires.observed(all.values());
        for (String digest : running) {
            Set<Link> wanted = to.links().get(digest);
            Set<Link> actual = observed.get(digest);
            if (wanted != null) {
                Set<Link> wires = wanted.stream().filter(l -> !l.isService()).collect(Collectors.toSet());
                if (actual != null && !actual.equals(wires)) {
                    changed.add(all.get(digest));
                }
                // A host takes a fragment only when it is resolved again.
                wires.stream()
                        .filter(link -> link.capability().startsWith(HostNamespace.HOST_NAMESPACE + "="))
                        .filter(link -> observed.containsKey(link.provider()))
                        .filter(link -> actual == null || !actual.contains(link))
                        .forEach(link -> changed.add(all.get(link.provider())));
            }
        }
        // Bundles that were installed by hand restart only with a bundle that stays.
        Set<Bundle> staying = dependents(installed, changed);
        staying.removeIf(bundle ->
                InstalledBundles.digest(bundle).filter(running::contains).isEmpty());
        Set<Bundle> rewire = dependents(installed, staying);
        rewire.removeIf(bundle -> remove.contains(bundle)
                || bundle.getState() == Bundle.UNINSTALLED
                || installed.isStopping(List.of(bundle)));
        return new Difference(inStartOrder(remove, from).reversed(), inStartOrder(rewire, to));
    }

    private static boolean isExtension(Bundle bundle) {
        BundleRevision revision = bundle.adapt(BundleRevision.class);
        return revision != null && Wires.isExtension(revision);
    }

    private static Set<Bundle> dependents(InstalledBundles installed, Set<Bundle> bundles) {
        return new HashSet<>(installed.wiring().getDependencyClosure(bundles));
    }

    private static List<Bundle> inStartOrder(Collection<Bundle> bundles, NodeSet set) {
        List<String> order = new ArrayList<>(set.running());
        return bundles.stream()
                .sorted(Comparator.comparingInt((Bundle bundle) -> InstalledBundles.digest(bundle)
                                .map(order::indexOf)
                                .orElse(order.size()))
                        .thenComparingLong(Bundle::getBundleId))
                .toList();
    }

    public boolean isEmpty() {
        return remove.isEmpty() && rewire.isEmpty();
    }
}
