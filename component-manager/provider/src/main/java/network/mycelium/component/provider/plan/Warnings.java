package network.mycelium.component.provider.plan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import network.mycelium.component.provider.state.Link;
import network.mycelium.component.provider.state.NodeSet;
import network.mycelium.component.provider.state.NodeSet.ComponentRecord;
import network.mycelium.repository.BundleRef;
import network.mycelium.repository.FeatureManifest;
import network.mycelium.repository.RepositoryIndex;
import org.osgi.framework.Version;
import org.osgi.framework.wiring.BundleRevision;
import org.osgi.resource.Resource;

/// Says who still uses an old version after a change, and what to do about it.
final class Warnings {
    private Warnings() {}

    static List<String> of(Goal goal, Solver.Result result, NodeSet next) {
        Solution solution = result.solution();
        Set<Resource> chosen = solution.graph().closure(result.root());
        List<String> warnings = new ArrayList<>();
        // A feature names the versions that it wants.
        Set<String> listed = FeatureClosures.members(solution.now().bundles(), _ -> true);
        for (BundleRevision old : solution.now().bundles()) {
            String digest = solution.digest(old).orElseThrow();
            String users = users(next, digest);
            if (users.isEmpty()) {
                continue;
            }
            if (result.leaving().contains(old)) {
                warnings.add("%s is still used by %s, which cannot move to %s"
                        .formatted(Resources.id(old), users, successor(old, chosen, result.root())));
            } else if (FeatureManifest.isFeature(old)) {
                chosen.stream()
                        .filter(added -> Resources.haveOneName(added, old)
                                && solution.offered().containsKey(added))
                        .forEach(added -> warnings.add("%s runs beside version %s, which is still used by %s"
                                .formatted(Resources.id(added), Resources.version(old), users)));
            } else if (!listed.contains(Resources.id(old))
                    && chosen.stream().anyMatch(bundle -> Resources.isNewer(bundle, old))) {
                warnings.add("%s is still used by %s; `component update %s` moves its users to the newer version"
                        .formatted(Resources.id(old), users, Resources.name(old)));
            } else {
                passedOver(solution, chosen, old)
                        .ifPresent(newer -> warnings.add(
                                "%s is listed, but new bundles use %s, which they share with the running ones"
                                        .formatted(Resources.id(newer), Resources.id(old))));
            }
        }
        goal.earlierLinks().forEach((digest, links) -> {
            Set<Link> restored = next.links().get(digest);
            if (restored != null
                    && links.stream()
                            .anyMatch(
                                    l -> !l.isService() && !l.provider().equals(Link.NONE) && !restored.contains(l))) {
                warnings.add(next.id(digest) + " does not get all its earlier providers back: later changes conflict");
            }
        });
        return warnings;
    }

    /// The newer version of an installed bundle that a feature brings, if a new bundle could use that and does not.
    private static Optional<Resource> passedOver(Solution solution, Set<Resource> chosen, Resource old) {
        return chosen.stream()
                .filter(newer ->
                        Resources.isNewer(newer, old) && solution.offered().containsKey(newer))
                .filter(newer -> solution.offered().keySet().stream()
                        .flatMap(added -> solution.graph().wires(added).stream())
                        .filter(wire -> DependencyGraph.provider(wire) == old)
                        .anyMatch(wire -> !Resources.matching(wire.getRequirement(), newer)
                                .isEmpty()))
                .findFirst();
    }

    private static Version successor(Resource old, Set<Resource> chosen, Resource root) {
        return Resources.version(chosen.stream()
                .filter(bundle -> bundle != old && Resources.haveOneName(bundle, old))
                .findFirst()
                .orElse(root));
    }

    /// The components that need a bundle other than as their root.
    private static String users(NodeSet set, String digest) {
        return set.components().values().stream()
                .filter(c -> c.bundles().contains(digest) && !c.root().equals(digest))
                .map(ComponentRecord::key)
                .collect(Collectors.joining(", "));
    }

    /// The dependencies of a component of which an index offers a newer version.
    static List<String> outdated(RepositoryIndex index, NodeSet set, ComponentRecord component) {
        return component.bundles().stream()
                .filter(digest -> !digest.equals(component.root()))
                .flatMap(digest -> Optional.ofNullable(set.bundles().get(digest)).stream())
                .flatMap(used -> index.search(used.symbolicName()).stream()
                        .filter(ref -> ref.symbolicName().equals(used.symbolicName()))
                        .max(Comparator.comparing(Warnings::version))
                        .filter(newest -> version(newest).compareTo(version(used)) > 0)
                        .map(newest -> "%s uses %s, and %s is offered; `component update %s` moves its users"
                                .formatted(component.name(), used.id(), newest.version(), used.symbolicName()))
                        .stream())
                .toList();
    }

    private static Version version(BundleRef ref) {
        return Version.parseVersion(ref.version());
    }
}
