package network.mycelium.component.provider.plan;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import network.mycelium.component.provider.framework.InstalledBundles;
import network.mycelium.component.provider.framework.Wires;
import network.mycelium.repository.FeatureManifest;
import network.mycelium.repository.RepositoryIndex;
import network.mycelium.repository.RepositoryIndex.Ranking;
import network.mycelium.repository.RepositoryIndex.Resolution;
import network.mycelium.repository.RepositoryIndex.Unresolvable;
import org.osgi.resource.Capability;
import org.osgi.resource.Requirement;
import org.osgi.resource.Resource;
import org.osgi.resource.Wire;
import org.osgi.resource.Wiring;

/// Finds the wiring after a load, an update or a rollback.
///
/// It first resolves the new root alone, then again with the bundles that must [move][Moves] to it. All other bundles
/// keep their wires. Only if that has no solution may the resolver rewire any bundle of a component.
final class Solver {
    private static final Logger LOG = System.getLogger(Solver.class.getName());
    /// How many searches of one change may reach the resolver's limit.
    private static final int MAX_ABANDONED = 2;

    /// @param leaving the bundles that were to be replaced
    /// @param moving the bundles that were to be rewired
    record Result(
            Resource root, Solution solution, Set<Resource> leaving, Set<Resource> moving, List<String> warnings) {}

    private final RepositoryIndex index;
    private final InstalledState now;
    private final Goal goal;
    private final Renewal renewal;
    /// The installed bundles that the resolver takes as unresolved. They restart only if their wires change.
    private final Set<Resource> open = new LinkedHashSet<>();

    private FeatureRefresh refresh = FeatureRefresh.NONE;
    private final Consumer<String> progress;
    private Optional<Unresolvable> abandoned = Optional.empty();
    private int abandonments;

    Solver(RepositoryIndex index, InstalledState now, Goal goal, Consumer<String> progress) {
        this(index, now, goal, progress, FeatureUpgrades.NONE);
    }

    private Solver(
            RepositoryIndex index, InstalledState now, Goal goal, Consumer<String> progress, FeatureUpgrades upgrades) {
        this.progress = progress;
        this.index = index;
        this.now = now;
        this.goal = goal;
        this.renewal = new Renewal(now, goal, upgrades);
    }

    Result solve() throws Unresolvable {
        Result result = refreshed();
        FeatureUpgrades upgrades = goal.earlier().isEmpty() && !goal.isLibrary()
                ? FeatureUpgrades.of(result.solution(), renewal)
                : FeatureUpgrades.NONE;
        if (upgrades.replaced().isEmpty()) {
            return result;
        }
        try {
            Result upgraded = new Solver(index, now, goal, progress, upgrades).refreshed();
            Solution solution = upgraded.solution();
            return upgrades.isComplete(solution, running(solution, upgraded.root())) ? upgraded : result;
        } catch (Unresolvable e) {
            LOG.log(Level.DEBUG, "the installed features stay beside their newer versions: {0}", e.getMessage());
            return result;
        }
    }

    /// The wiring of the remaining components, if the users of some bundles take other providers where they can.
    Optional<Solution> rewire(FeatureRefresh away) {
        refresh = away;
        renewal.hold(Set.copyOf(renewal.apis()));
        renewal.holdSharedLibraries();
        open(renewal.own());
        open(away.displaced());
        List<String> requirements = renewal.roots().stream()
                .filter(root -> open.contains(root) && Resources.isResolved(root))
                .map(Solver::exactly)
                .toList();
        try {
            var ranking = new CandidateRanking(now, goal, renewal, Set.of(), refresh, Optional.empty());
            return requirements.isEmpty()
                    ? Optional.empty()
                    : Optional.of(solution(resolve(requirements, ranking), away.displaced()));
        } catch (Unresolvable e) {
            LOG.log(Level.DEBUG, "the bundles keep their providers: {0}", e.getMessage());
            return Optional.empty();
        }
    }

    private Result refreshed() throws Unresolvable {
        Result result = search();
        if (FeatureManifest.isFeature(result.root()) && goal.earlier().isEmpty()) {
            refresh = FeatureRefresh.of(result.solution());
        }
        if (refresh.free().isEmpty()) {
            return result;
        }
        open(refresh.free());
        return attempt(Set.of()).orElse(result);
    }

    private Result search() throws Unresolvable {
        open(renewal.own());
        open(goal.outgoing());
        renewal.apis().forEach(api -> open(now.users(api)));
        goal.earlierLinks().keySet().forEach(d -> open(now.bundle(d).stream().toList()));
        try {
            return solve(Set.of());
        } catch (Unresolvable e) {
            if (now.bundles().isEmpty()) {
                throw e;
            }
        }
        // A newer library is not worth restarting other components for.
        renewal.holdSharedLibraries();
        Optional<Result> result = attempt(Set.of());
        return result.isPresent() ? result.get() : rewiringOthers();
    }

    /// Lets the resolver rewire any bundle, then takes that freedom back from each that does not need it.
    private Result rewiringOthers() throws Unresolvable {
        open(now.bundles());
        Set<Resource> flexible = new HashSet<>(now.bundles());
        Result best = solve(flexible);
        for (Resource bundle : now.bundles()) {
            flexible.remove(bundle);
            if (best.solution().rewires(bundle)) {
                Optional<Result> better = attempt(flexible);
                best = better.orElse(best);
                if (better.isEmpty()) {
                    flexible.add(bundle);
                }
            } else if (best.moving().contains(bundle)) {
                flexible.add(bundle);
            }
        }
        return best;
    }

    private Optional<Result> attempt(Set<Resource> flexible) {
        try {
            return Optional.of(solve(flexible));
        } catch (Unresolvable e) {
            LOG.log(Level.DEBUG, "no solution with {0} flexible bundles: {1}", flexible.size(), e.getMessage());
            return Optional.empty();
        }
    }

    private boolean open(Collection<? extends Resource> bundles) {
        return !bundles.isEmpty() && open.addAll(now.withDependents(bundles));
    }

    /// @param flexible the installed bundles that may take any provider
    private Result solve(Set<Resource> flexible) throws Unresolvable {
        while (true) {
            Resolution alone = resolve(
                    List.of(goal.requirement()),
                    new CandidateRanking(now, goal, renewal, flexible, refresh, Optional.empty()));
            Resource root = alone.roots().getFirst();
            Set<Resource> leaving = new HashSet<>(goal.outgoing());
            leaving.removeIf(old -> !goal.supersedes(root, old));
            Solution solution = solution(alone, leaving);
            var moves = new Moves(now, goal, renewal, root, solution.graph());
            if (!renewal.hold(moves.split())) {
                open(moves.bundles());
                return open.isEmpty() && moves.leaving().isEmpty()
                        ? new Result(root, solution, leaving, Set.of(), alone.warnings())
                        : withDependents(root, moves, flexible);
            }
        }
    }

    private Result withDependents(Resource root, Moves moves, Set<Resource> flexible) throws Unresolvable {
        var ranking = new CandidateRanking(now, goal, renewal, flexible, refresh, Optional.of(moves));
        Set<Resource> required = new LinkedHashSet<>(renewal.roots());
        required.removeIf(bundle -> !open.contains(bundle) || !Resources.isResolved(bundle));
        while (true) {
            List<String> requirements = new ArrayList<>(List.of(exactly(root)));
            required.forEach(bundle -> requirements.add(exactly(bundle)));
            Resolution resolution = resolve(requirements, ranking);
            Resource chosen = resolution.roots().getFirst();
            Solution solution = solution(resolution, moves.leaving());
            Set<Resource> running = running(solution, chosen);
            // Bundles that stay for a consumer which the resolver did not see.
            List<Resource> overlooked = running.stream()
                    .filter(bundle -> open.contains(bundle) && Resources.isResolved(bundle))
                    .filter(bundle -> !resolution.wires().containsKey(bundle))
                    .toList();
            if (!required.addAll(overlooked)) {
                check(solution, running);
                return new Result(chosen, solution, moves.leaving(), moving(moves), resolution.warnings());
            }
        }
    }

    /// The bundles of all components after the change.
    private Set<Resource> running(Solution solution, Resource root) {
        Set<Resource> roots = new LinkedHashSet<>(renewal.roots());
        if (!goal.isLibrary()) {
            roots.add(root);
        }
        Set<Resource> running =
                new FeatureClosures(new FeatureClosures(solution.graph(), roots).withoutLeftovers(), roots).all();
        running.removeIf(Resources::isCore);
        return running;
    }

    private Set<Resource> moving(Moves moves) {
        Set<Resource> moving = new HashSet<>(moves.bundles());
        goal.earlierLinks().keySet().forEach(digest -> now.bundle(digest).ifPresent(moving::add));
        return moving;
    }

    private static String exactly(Resource bundle) {
        return exactly(Resources.name(bundle), Resources.version(bundle).toString());
    }

    /// A requirement for one version of a bundle.
    static String exactly(String name, String version) {
        return "%1$s;filter:=\"(&(%1$s=%2$s)(version=%3$s))\"".formatted(Resources.IDENTITY, name, version);
    }

    private void check(Solution solution, Set<Resource> running) throws Unresolvable {
        for (Resource bundle : running) {
            if (solution.offered().containsKey(bundle)) {
                checkSingleton(solution, running, bundle);
                continue;
            }
            for (var service : now.graph().services(bundle).entrySet()) {
                if (!solution.graph().services(bundle).containsKey(service.getKey())) {
                    throw new Unresolvable("%s would no longer share the class space of %s, whose service it needs"
                            .formatted(Resources.id(bundle), Resources.id(service.getValue())));
                }
            }
        }
    }

    private void checkSingleton(Solution solution, Set<Resource> running, Resource added) throws Unresolvable {
        for (Resource old : now.named(Resources.name(added))) {
            if (running.contains(old) && Resources.isSingleton(old) && Resources.isSingleton(added)) {
                List<String> users = running.stream()
                        .filter(user -> renewal.roots().contains(user)
                                && solution.graph().closure(user).contains(old))
                        .map(Resources::id)
                        .toList();
                throw new Unresolvable(
                        "%s is a singleton and cannot run beside %s, which is needed by %s. Update or unload that first"
                                .formatted(Resources.id(added), Resources.id(old), String.join(", ", users)));
            }
        }
    }

    /// A fragment attaches only to an unresolved host, so the hosts that it asks for are opened on the way.
    private Resolution resolve(List<String> requirements, Ranking ranking) throws Unresolvable {
        if (abandoned.isPresent()) {
            throw abandoned.get();
        }
        Set<String> avoid = new HashSet<>(goal.avoid());
        avoid.addAll(now.digests());
        List<Resource> present = new ArrayList<>(now.present());
        present.addAll(goal.cached());
        while (true) {
            Set<Resource> hosts = new HashSet<>();
            var watched = new HostWatcher(ranking, hosts);
            Map<Resource, Wiring> wirings = InstalledBundles.wirings(now.present());
            wirings.keySet().removeAll(open);
            try {
                Resolution resolution = index.resolve(
                        new RepositoryIndex.Request(requirements, present, wirings, avoid, watched), progress);
                if (!open(hosts)) {
                    return resolution;
                }
            } catch (Unresolvable e) {
                if (e.isAbandoned() && ++abandonments == MAX_ABANDONED) {
                    abandoned = Optional.of(e);
                }
                if (e.isAbandoned() || !open(hosts)) {
                    throw e;
                }
            }
        }
    }

    /// Collects the hosts that fragments ask for.
    private record HostWatcher(Ranking ranking, Set<Resource> hosts) implements Ranking {
        @Override
        public List<Capability> rank(Requirement requirement, List<Capability> candidates) {
            List<Capability> ranked = ranking.rank(requirement, candidates);
            if (Wires.isHost(requirement)) {
                ranked.forEach(host -> hosts.add(host.getResource()));
            }
            return ranked;
        }

        @Override
        public boolean isCore(Resource present) {
            return ranking.isCore(present);
        }

        @Override
        public boolean isReplaceable(Resource present) {
            return ranking.isReplaceable(present);
        }

        @Override
        public boolean hasServiceInterface(Resource present) {
            return ranking.hasServiceInterface(present);
        }
    }

    private Solution solution(Resolution resolution, Set<Resource> leaving) {
        Set<Resource> available = new LinkedHashSet<>(now.present());
        available.addAll(resolution.install().keySet());
        var graph = new DependencyGraph(available, resolution.wires(), leaving, consumer -> {
            List<Wire> wires = resolution.wires().get(consumer);
            return wires == null
                    ? now.providers(consumer)
                    : wires.stream()
                            .filter(wire -> !Wires.isWired(wire.getRequirement()))
                            .map(DependencyGraph::provider)
                            .toList();
        });
        return new Solution(now, graph, resolution.install());
    }
}
