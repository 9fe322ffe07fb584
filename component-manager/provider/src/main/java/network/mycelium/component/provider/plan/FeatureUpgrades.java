package network.mycelium.component.provider.plan;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import network.mycelium.repository.FeatureManifest;
import org.osgi.resource.Resource;

/// The nested features that a change replaces for all their users. Karaf runs one version of a feature, unless
/// another feature names the older one.
///
/// @param successors the name and version of the newer feature, by the installed one
record FeatureUpgrades(Map<Resource, String> successors) {
    static final FeatureUpgrades NONE = new FeatureUpgrades(Map.of());

    /// @param solution in which the installed features stay
    static FeatureUpgrades of(Solution solution, Renewal renewal) {
        InstalledState now = solution.now();
        Map<Resource, Resource> upgrades = new HashMap<>();
        for (Resource next : solution.offered().keySet()) {
            if (FeatureManifest.isFeature(next) && !FeatureManifest.isConditional(next)) {
                now.named(Resources.name(next)).stream()
                        .filter(old -> Resources.isNewer(next, old))
                        .filter(old ->
                                !renewal.own().contains(old) && !renewal.roots().contains(old))
                        .forEach(old -> upgrades.put(old, next));
            }
        }
        // A feature that stays may in turn name older versions.
        boolean shrunk = true;
        while (shrunk) {
            Set<Resource> leaving = Set.copyOf(upgrades.keySet());
            shrunk = upgrades.entrySet()
                    .removeIf(upgrade -> now.users(upgrade.getKey()).stream()
                            .filter(user ->
                                    !leaving.contains(user) && !renewal.own().contains(user))
                            .anyMatch(user -> !now.accepts(user, upgrade.getKey(), upgrade.getValue())));
        }
        Map<Resource, String> successors = new HashMap<>();
        upgrades.forEach((old, next) -> successors.put(old, Resources.id(next)));
        return new FeatureUpgrades(successors);
    }

    Set<Resource> replaced() {
        return successors.keySet();
    }

    boolean leads(Resource from, Resource to) {
        return Resources.id(to).equals(successors.get(from));
    }

    /// Whether the replaced features are gone whole. A bundle that cannot move would be left with a part of one.
    boolean isComplete(Solution solution, Set<Resource> running) {
        Set<String> dropped = FeatureClosures.members(replaced(), member -> !member.dependency());
        dropped.removeAll(FeatureClosures.members(running, _ -> true));
        return solution.now().bundles().stream()
                .filter(running::contains)
                .noneMatch(old -> successors.containsKey(old) || dropped.contains(Resources.id(old)));
    }
}
