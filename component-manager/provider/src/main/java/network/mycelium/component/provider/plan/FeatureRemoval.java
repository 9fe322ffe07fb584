package network.mycelium.component.provider.plan;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import network.mycelium.component.provider.state.NodeSet;
import network.mycelium.component.provider.state.NodeSet.ComponentRecord;
import network.mycelium.repository.FeatureManifest;
import network.mycelium.repository.RepositoryIndex;
import org.osgi.framework.VersionRange;
import org.osgi.framework.wiring.BundleRevision;
import org.osgi.resource.Resource;

/// The unload of a feature to whose bundles others are wired. A server among them would keep running without its
/// configuration, so their users move to other providers, as on Karaf.
record FeatureRemoval(InstalledState now, ComponentRecord component) {
    /// The wiring in which none of the feature's active bundles stays; else the present one.
    Solution solve(RepositoryIndex index) {
        Solution unchanged = Solution.unchanged(now);
        Set<BundleRevision> orphans = orphans(unchanged);
        if (orphans.stream().allMatch(Resources::isPassive)) {
            return unchanged;
        }
        var refresh = new FeatureRefresh(Set.copyOf(orphans), new HashSet<>());
        orphans.forEach(orphan -> refresh.free().addAll(now.users(orphan)));
        var goal = new Goal(
                "",
                new VersionRange("0"),
                Optional.of(component),
                now.bundle(component.root()).stream().toList(),
                Optional.empty(),
                List.of(),
                now.set().rejected().keySet());
        return new Solver(index, now, goal, _ -> {})
                .rewire(refresh)
                .filter(solution -> orphans(solution).stream().allMatch(Resources::isPassive))
                .orElse(unchanged);
    }

    NodeSet next(Solution solution) {
        Map<String, ComponentRecord> others = new HashMap<>(now.set().components());
        others.remove(component.key());
        return solution.set(now.set(), others);
    }

    List<String> warnings(Solution solution) {
        return orphans(solution).stream()
                .filter(orphan -> !Resources.isPassive(orphan))
                .map(orphan -> "%s keeps running without the configuration of its feature, because others need it"
                        .formatted(Resources.id(orphan)))
                .sorted()
                .toList();
    }

    /// The bundles that stay, although only the features that go list them.
    private Set<BundleRevision> orphans(Solution solution) {
        List<? extends Resource> own = component.bundles().stream()
                .flatMap(digest -> now.bundle(digest).stream())
                .toList();
        if (own.stream().noneMatch(FeatureManifest::isFeature)) {
            return Set.of();
        }
        NodeSet next = next(solution);
        List<BundleRevision> staying = next.running().stream()
                .flatMap(digest -> now.bundle(digest).stream())
                .toList();
        Set<String> dropped = FeatureClosures.members(own, _ -> true);
        dropped.removeAll(FeatureClosures.members(staying, _ -> true));
        next.components().values().forEach(other -> dropped.remove(next.id(other.root())));
        return staying.stream()
                .filter(bundle -> dropped.contains(Resources.id(bundle)))
                .collect(Collectors.toSet());
    }
}
