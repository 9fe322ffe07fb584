package network.mycelium.component.provider.plan;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.component.provider.framework.Wires;
import network.mycelium.repository.FeatureManifest;
import network.mycelium.repository.FeatureManifest.Member;
import org.osgi.resource.Requirement;
import org.osgi.resource.Resource;
import org.osgi.resource.Wire;

/// The bundles of each component. Besides what its root needs, a Karaf feature has two kinds of parts to which no wire
/// leads: the conditionals whose conditions are met, and the features with `dependency="true"` whose bundles it uses.
final class FeatureClosures {
    private final DependencyGraph graph;
    private final Map<Resource, Set<Resource>> closures = new LinkedHashMap<>();

    /// @param roots of all components
    FeatureClosures(DependencyGraph graph, Collection<? extends Resource> roots) {
        this.graph = graph;
        roots.forEach(root -> closures.put(root, graph.closure(root)));
        List<Resource> parts = graph.available().stream()
                .filter(FeatureManifest::isFeature)
                .sorted(Comparator.comparing(Resources::version).reversed())
                .toList();
        boolean grown = !parts.isEmpty();
        while (grown) {
            grown = false;
            for (Set<Resource> closure : closures.values()) {
                for (Resource part : parts) {
                    if (belongs(part, closure)) {
                        grown |= closure.addAll(graph.closure(part));
                    }
                }
            }
        }
    }

    private boolean belongs(Resource part, Set<Resource> closure) {
        if (features(closure).anyMatch(feature -> Resources.haveOneName(feature, part))) {
            return false;
        }
        return FeatureManifest.isConditional(part) ? isMet(part, closure) : isUsed(part, closure);
    }

    private boolean isMet(Resource conditional, Set<Resource> closure) {
        if (owner(conditional, closure).isEmpty()) {
            return false;
        }
        Set<Resource> running = all();
        graph.available().stream().filter(Resources::isCore).forEach(running::add);
        return FeatureManifest.requirements(conditional, FeatureManifest.CONDITION).stream()
                .allMatch(condition -> running.stream().anyMatch(provider -> meets(provider, condition)));
    }

    private static Optional<Resource> owner(Resource conditional, Collection<Resource> bundles) {
        Object owner = conditional
                .getCapabilities(FeatureManifest.CONDITIONAL)
                .getFirst()
                .getAttributes()
                .get(FeatureManifest.CONDITIONAL);
        return features(bundles)
                .filter(feature -> feature.getCapabilities(FeatureManifest.FEATURE).stream()
                        .anyMatch(name -> owner.equals(name.getAttributes().get(FeatureManifest.FEATURE))))
                .findFirst();
    }

    private boolean isUsed(Resource feature, Set<Resource> closure) {
        if (features(closure)
                .flatMap(user -> FeatureManifest.requirements(user, FeatureManifest.DEPENDENCY).stream())
                .noneMatch(dependency -> meets(feature, dependency))) {
            return false;
        }
        Set<Resource> whole = graph.closure(feature);
        Set<String> brought = members(whole, member -> !member.dependency());
        features(whole).map(Resources::id).forEach(brought::add);
        brought.removeAll(members(closure, member -> !member.dependency()));
        features(closure).map(Resources::id).forEach(brought::remove);
        return closure.stream().map(Resources::id).anyMatch(brought::contains);
    }

    private static boolean meets(Resource provider, Requirement requirement) {
        return !Resources.matching(requirement, provider).isEmpty();
    }

    private static Stream<Resource> features(Collection<? extends Resource> bundles) {
        return bundles.stream().filter(FeatureManifest::isFeature).map(Resource.class::cast);
    }

    /// The ids of the bundles that the features among some bundles list.
    static Set<String> members(Collection<? extends Resource> bundles, Predicate<Member> which) {
        return features(bundles)
                .flatMap(feature -> FeatureManifest.members(feature).stream())
                .filter(which)
                .map(Member::id)
                .collect(Collectors.toCollection(HashSet::new));
    }

    /// The bundles of all components.
    Set<Resource> all() {
        Set<Resource> all = new LinkedHashSet<>();
        closures.values().forEach(all::addAll);
        return all;
    }

    /// The bundles of one component in the order of their start: each after what it needs, and those of features by
    /// prerequisites and start levels. Within a level, a feature's bundles follow those of its nested features and
    /// their conditionals, so that an application stops before the services that it uses.
    List<Resource> of(Resource root) {
        List<Resource> bundles = new ArrayList<>(closures.get(root));
        Map<Resource, Integer> stages = new HashMap<>();
        features(bundles).forEach(feature -> stage(feature, 0, stages, new HashSet<>()));
        if (stages.isEmpty()) {
            return bundles;
        }
        bundles.remove(root);
        bundles.add(root);
        Map<String, Position> positions = new HashMap<>();
        stages.forEach((feature, stage) -> {
            positions.put(Resources.id(feature), Position.LAST);
            int turn = bundles.indexOf(
                    FeatureManifest.isConditional(feature)
                            ? owner(feature, bundles).orElse(feature)
                            : feature);
            for (Member member : FeatureManifest.members(feature)) {
                positions.merge(member.id(), new Position(stage, member.startLevel(), turn), Position::earliest);
            }
        });
        positions.put(Resources.id(root), Position.LAST);
        // What no feature lists comes first: the base, and the bundles with the configurations.
        bundles.sort(
                Comparator.comparing(b -> positions.getOrDefault(Resources.id(b), Position.FIRST), Position.ORDER));
        return bundles;
    }

    /// @param stage the higher, the earlier
    /// @param turn of the feature that lists the bundle
    private record Position(int stage, long level, int turn) {
        static final Position FIRST = new Position(Integer.MAX_VALUE, 0, 0);
        static final Position LAST = new Position(-1, 0, 0);
        static final Comparator<Position> ORDER = Comparator.comparingInt(Position::stage)
                .reversed()
                .thenComparingLong(Position::level)
                .thenComparingInt(Position::turn);

        Position earliest(Position other) {
            return new Position(Math.max(stage, other.stage), Math.min(level, other.level), Math.min(turn, other.turn));
        }
    }

    /// The stage of a feature is the greatest number of prerequisites on a path that leads to it.
    private void stage(Resource feature, int stage, Map<Resource, Integer> stages, Set<Resource> path) {
        if (stages.getOrDefault(feature, -1) >= stage || !path.add(feature)) {
            return;
        }
        stages.put(feature, stage);
        for (Wire wire : graph.wires(feature)) {
            if (wire.getCapability().getNamespace().equals(FeatureManifest.FEATURE)) {
                boolean isPrerequisite =
                        wire.getRequirement().getDirectives().containsKey(FeatureManifest.PREREQUISITE);
                stage(DependencyGraph.provider(wire), isPrerequisite ? stage + 1 : stage, stages, path);
            }
        }
        path.remove(feature);
    }

    /// The graph in which the bundles of features no longer have optional wires to the bundles of features that go.
    /// Karaf refreshes them in that case; with these wires, such bundles would stay for ever.
    DependencyGraph withoutLeftovers() {
        Set<String> listed = members(all(), _ -> true);
        Set<String> orphans = members(graph.available(), _ -> true);
        orphans.removeAll(listed);
        if (orphans.isEmpty()) {
            return graph;
        }
        Predicate<Wire> isLoose =
                wire -> (Wires.isOptional(wire.getRequirement()) || Wires.isDynamic(wire.getRequirement()))
                        && (listed.contains(Resources.id(wire.getRequirement().getResource()))
                                || FeatureManifest.isBase(wire.getRequirement().getResource()))
                        && orphans.contains(Resources.id(DependencyGraph.provider(wire)));
        Set<Resource> needed = new FeatureClosures(graph.without(isLoose), closures.keySet()).all();
        return graph.without(isLoose.and(wire -> !needed.contains(DependencyGraph.provider(wire))));
    }
}
