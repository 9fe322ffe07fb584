package network.mycelium.component.provider.plan;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.mycelium.component.provider.framework.Wires;
import network.mycelium.component.provider.state.NodeSet.ComponentRecord;
import network.mycelium.repository.FeatureManifest;
import org.osgi.framework.wiring.BundleRevision;
import org.osgi.resource.Resource;

/// The installed bundles for which a change takes a newer version if an index offers one:
///
/// - those that only the updated component uses;
/// - plain libraries, which run side by side, so that their other users do not restart;
/// - an api, when a provider of its services is updated. Then its other users move too: see [Moves].
///
/// A bundle that is loaded as a component keeps its version.
final class Renewal {
    private final Set<Resource> roots;
    private final Set<Resource> own = new HashSet<>();
    private final Set<Resource> apis = new HashSet<>();
    private final Set<Resource> outdated = new HashSet<>();
    private final boolean replacesFeature;
    private final FeatureUpgrades upgrades;

    Renewal(InstalledState now, Goal goal, FeatureUpgrades upgrades) {
        this.upgrades = upgrades;
        Map<String, ComponentRecord> others = new HashMap<>(now.set().components());
        goal.replaced().ifPresent(old -> others.remove(old.key()));
        this.roots = now.roots(others.values());
        Set<Resource> old = goal.isLibrary()
                ? Set.copyOf(goal.outgoing())
                : now.roots(goal.replaced().stream().toList());
        Set<Resource> closure = now.graph().closure(old, resource -> !Resources.isCore(resource));
        Set<Resource> kept = now.graph().closure(roots, resource -> !old.contains(resource));
        this.replacesFeature = !upgrades.replaced().isEmpty()
                || (!goal.isLibrary() && old.stream().anyMatch(FeatureManifest::isFeature));
        if (replacesFeature) {
            List<Resource> before = new ArrayList<>(roots);
            List<Resource> going = new ArrayList<>(old);
            going.addAll(upgrades.replaced());
            before.addAll(going);
            var closures = new FeatureClosures(now.graph(), before);
            going.forEach(root -> closure.addAll(closures.of(root)));
            closure.removeIf(Resources::isCore);
            DependencyGraph rest =
                    now.graph().without(wire -> upgrades.replaced().contains(DependencyGraph.provider(wire)));
            // An optional import of another feature does not keep a bundle at its version.
            kept = new FeatureClosures(new FeatureClosures(rest, roots).withoutLeftovers(), roots).all();
        }
        own.addAll(closure);
        own.removeAll(kept);
        if (goal.earlier().isPresent()) {
            return;
        }
        Set<String> services = now.servicePackages();
        Set<String> provided = providedPackages();
        for (BundleRevision bundle : now.bundles()) {
            if (roots.contains(bundle)
                    || (!bundle.getCapabilities(Resources.COMPONENT).isEmpty()
                            && !(own.contains(bundle) && FeatureManifest.isFeature(bundle)))
                    || Wires.isExtension(bundle)) {
                continue;
            }
            Set<String> exports = Resources.exports(bundle);
            if (own.contains(bundle) || (Resources.isPassive(bundle) && Collections.disjoint(exports, services))) {
                outdated.add(bundle);
            } else if (Resources.isPassive(bundle)
                    && closure.contains(bundle)
                    && !Collections.disjoint(exports, provided)) {
                apis.add(bundle);
            }
        }
    }

    /// The installed roots of the components that the change does not replace.
    Set<Resource> roots() {
        return roots;
    }

    /// The bundles that only the updated component uses, with its root.
    Set<Resource> own() {
        return own;
    }

    FeatureUpgrades upgrades() {
        return upgrades;
    }

    /// Whether the change replaces a Karaf feature. Its new version lists its bundles, whatever ran before.
    boolean replacesFeature() {
        return replacesFeature;
    }

    /// The shared apis that come along with their provider.
    Set<Resource> apis() {
        return apis;
    }

    /// The packages of the services that the updated component provides.
    Set<String> providedPackages() {
        Set<String> packages = new HashSet<>();
        own.forEach(bundle -> packages.addAll(Resources.servicePackages(bundle)));
        return packages;
    }

    /// Keeps apis at their installed version.
    ///
    /// @return whether one of them would have come along
    boolean hold(Set<Resource> held) {
        return apis.removeAll(held);
    }

    /// Keeps the libraries that other components use at their installed version.
    void holdSharedLibraries() {
        outdated.retainAll(own);
    }

    boolean isRenewed(Resource bundle) {
        return outdated.contains(bundle) || apis.contains(bundle);
    }

    /// Whether a bundle of an index is preferred to the installed versions of its name.
    boolean prefers(Resource offered, List<BundleRevision> installed) {
        return !installed.isEmpty()
                && installed.stream().allMatch(old -> isRenewed(old) || Resources.isNewer(old, offered))
                && installed.stream().anyMatch(old -> Resources.isNewer(offered, old));
    }
}
