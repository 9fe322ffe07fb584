package network.mycelium.component.provider.plan;

import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import network.mycelium.component.provider.framework.Wires;
import org.osgi.framework.Filter;
import org.osgi.framework.namespace.PackageNamespace;
import org.osgi.resource.Requirement;
import org.osgi.resource.Resource;

/// The installed bundles of features that Karaf, which resolves all features again at each change, may wire to new
/// bundles.
/// CXF, for one, supports Blueprint only if it is resolved with it, and has to share its JAX-RS API with a whiteboard.
///
/// @param displaced bundles with `dependency="true"` of which a new bundle has packages too
/// @param free their users, and the bundles with an optional import that a new bundle meets
record FeatureRefresh(Set<Resource> displaced, Set<Resource> free) {
    static final FeatureRefresh NONE = new FeatureRefresh(Set.of(), Set.of());

    /// @param solution in which the installed bundles keep their wires
    static FeatureRefresh of(Solution solution) {
        InstalledState now = solution.now();
        Set<Resource> added = solution.offered().keySet();
        Set<String> packages = new HashSet<>();
        added.forEach(bundle -> packages.addAll(Resources.exports(bundle)));
        Set<String> listed = FeatureClosures.members(now.bundles(), _ -> true);
        Set<String> required = FeatureClosures.members(now.bundles(), member -> !member.dependency());
        var refresh = new FeatureRefresh(new HashSet<>(), new HashSet<>());
        for (Resource bundle : now.bundles()) {
            if (!listed.contains(Resources.id(bundle))) {
                continue;
            }
            if (!required.contains(Resources.id(bundle))
                    && !Collections.disjoint(Resources.exports(bundle), packages)) {
                refresh.displaced.add(bundle);
                refresh.free.addAll(now.users(bundle));
            }
            if (bundle.getRequirements(PackageNamespace.PACKAGE_NAMESPACE).stream()
                    .filter(requirement -> Wires.isOptional(requirement) && !isMet(requirement, solution.graph()))
                    .anyMatch(optional -> added.stream()
                            .anyMatch(one -> !Resources.matching(optional, one).isEmpty()))) {
                refresh.free.add(bundle);
            }
        }
        return refresh;
    }

    private static boolean isMet(Requirement optional, DependencyGraph graph) {
        Resource bundle = optional.getResource();
        Filter filter = Resources.filter(optional);
        return !Resources.matching(optional, bundle).isEmpty()
                || graph.wires(bundle).stream()
                        .anyMatch(wire -> filter.matches(wire.getCapability().getAttributes()));
    }
}
