package network.mycelium.component.provider.plan;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.component.provider.framework.Wires;
import org.osgi.framework.wiring.BundleRevision;
import org.osgi.resource.Resource;

/// The installed bundles that must be rewired once the new root and its dependencies are chosen: the users of the
/// replaced root, singleton or bundle of a feature, and the bundles that share a service interface with the component.
///
/// A bundle whose version ranges exclude the new provider stays. Then so do the providers of the same api, because
/// services cannot cross class spaces.
final class Moves {
    private final InstalledState now;
    private final Goal goal;
    private final DependencyGraph after;
    private final Set<Resource> own;
    private final Set<Resource> chosen;
    private final Set<String> services;
    private final Set<String> provided;
    /// For each bundle that moves, the new providers by the old ones.
    private final Map<Resource, Map<Resource, Resource>> moves = new HashMap<>();
    private final Set<Resource> leaving = new HashSet<>();
    private final Set<Resource> split = new HashSet<>();

    /// @param after has the wires of the root and of all that it needs
    Moves(InstalledState now, Goal goal, Renewal renewal, Resource root, DependencyGraph after) {
        this.now = now;
        this.goal = goal;
        this.after = after;
        this.own = renewal.own();
        this.chosen = after.closure(root);
        Set<Resource> members = new HashSet<>(chosen);
        members.removeIf(b -> b instanceof BundleRevision && b != root && !own.contains(b));
        this.provided = new HashSet<>();
        members.forEach(member -> provided.addAll(Resources.servicePackages(member)));
        provided.addAll(renewal.providedPackages());
        this.services = now.servicePackages();
        services.addAll(provided);
        Set<String> dropped = renewal.replacesFeature() ? dropped() : Set.of();
        for (BundleRevision old : now.bundles()) {
            Optional<Resource> next = goal.supersedes(root, old)
                    ? Optional.of(root)
                    : chosen.stream()
                            .filter(newer -> renewal.upgrades().leads(old, newer))
                            .findFirst()
                            .or(() -> successor(old, dropped));
            if (next.isPresent()) {
                leaving.add(old);
                move(old, next.get(), now.users(old));
            }
        }
        for (String name : services) {
            Set<Resource> from = sources(now.graph(), own, name);
            List<Resource> to = after.inStartOrder(sources(after, members, name));
            to.forEach(from::remove);
            from.removeIf(api -> leaving.contains(api) || !(provided.contains(name) || isPassive(api)));
            if (!to.isEmpty()) {
                from.forEach(api -> move(api, to.getLast(), importers(api, name)));
            }
        }
    }

    /// The bundles that only the old version of a feature lists.
    private Set<String> dropped() {
        List<Resource> staying = new ArrayList<>(now.bundles());
        staying.removeAll(own);
        staying.addAll(chosen);
        Set<String> dropped = FeatureClosures.members(own, _ -> true);
        dropped.removeAll(FeatureClosures.members(staying, _ -> true));
        return dropped;
    }

    private Optional<Resource> successor(Resource old, Set<String> dropped) {
        return chosen.stream()
                .filter(next -> !(next instanceof BundleRevision) && Resources.haveOneName(next, old))
                .filter(next -> (Resources.isSingleton(next) && Resources.isSingleton(old))
                        || (dropped.contains(Resources.id(old)) && !chosen.contains(old)))
                .findFirst();
    }

    private static boolean isPassive(Resource api) {
        return api instanceof BundleRevision revision && Resources.isPassive(revision);
    }

    private static Set<Resource> sources(DependencyGraph graph, Set<Resource> bundles, String name) {
        Set<Resource> sources = new HashSet<>();
        bundles.forEach(bundle -> graph.source(bundle, name).ifPresent(sources::add));
        sources.removeIf(Resources::isCore);
        return sources;
    }

    private List<BundleRevision> importers(Resource api, String name) {
        return now.users(api).stream()
                .filter(user -> now.graph().source(user, name).orElse(null) == api)
                .toList();
    }

    private void move(Resource from, Resource to, List<BundleRevision> users) {
        List<Resource> moving = new ArrayList<>(users);
        moving.removeIf(user -> !now.accepts(user, from, to) || goal.outgoing().contains(user));
        for (String name : Resources.exports(from)) {
            List<BundleRevision> importers = services.contains(name) ? importers(from, name) : List.of();
            if (importers.stream().anyMatch(user -> !now.accepts(user, from, to) && !isReplaced(user))) {
                split.add(from);
                moving.removeIf(user -> importers.contains(user)
                        && (!provided.contains(name)
                                || Resources.servicePackages(user).contains(name)));
            }
        }
        // A host takes one version of a fragment.
        List<Resource> candidates = List.copyOf(moving);
        moving.removeIf(user -> Resources.isFragment(user)
                && (candidates.stream().anyMatch(other -> Resources.isNewer(other, user))
                        || now.users(to).stream()
                                .anyMatch(other -> other != user && Resources.haveOneName(other, user))));
        // A rollback knows the links of the bundles that were there before the update.
        moving.removeIf(
                user -> goal.earlierLinks().containsKey(Wires.digest(user).orElseThrow()));
        moving.forEach(user -> moves.computeIfAbsent(user, u -> new HashMap<>()).put(from, to));
    }

    /// Whether the new root brings another version of a bundle in its place.
    private boolean isReplaced(Resource bundle) {
        return goal.outgoing().contains(bundle) || (own.contains(bundle) && !chosen.contains(bundle));
    }

    /// The new root and all that it needs.
    Set<Resource> chosen() {
        return chosen;
    }

    /// The bundles that move.
    Set<Resource> bundles() {
        return moves.keySet();
    }

    /// The bundles that the change removes, unless a bundle that cannot move needs them.
    Set<Resource> leaving() {
        return leaving;
    }

    /// The apis that some of their users cannot leave.
    Set<Resource> split() {
        return split;
    }

    /// Whether a bundle moves from one provider to another. It follows its new provider to that one's dependencies.
    boolean leads(Resource user, Resource from, Resource to) {
        Map<Resource, Resource> targets = moves.getOrDefault(user, Map.of());
        return targets.containsKey(from)
                ? targets.get(from) == to
                : Resources.haveOneName(from, to)
                        && targets.values().stream()
                                .flatMap(target -> after.wires(target).stream())
                                .anyMatch(wire -> DependencyGraph.provider(wire) == to);
    }
}
