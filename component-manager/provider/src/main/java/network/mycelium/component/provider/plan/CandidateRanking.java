package network.mycelium.component.provider.plan;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import network.mycelium.component.provider.framework.Wires;
import network.mycelium.component.provider.state.Link;
import network.mycelium.repository.FeatureManifest;
import network.mycelium.repository.RepositoryIndex;
import org.osgi.framework.Version;
import org.osgi.framework.namespace.PackageNamespace;
import org.osgi.framework.wiring.BundleRevision;
import org.osgi.resource.Capability;
import org.osgi.resource.Requirement;
import org.osgi.resource.Resource;

/// Tells the resolver which providers to prefer. An installed bundle keeps its providers unless it moves. A rollback
/// takes the earlier ones. A new bundle takes the core, then what is installed or its [Renewal], then the newest.
final class CandidateRanking implements RepositoryIndex.Ranking {
    private final InstalledState now;
    private final Goal goal;
    private final Renewal renewal;
    private final Set<Resource> flexible;
    private final FeatureRefresh refresh;
    private final Optional<Moves> moves;
    private final Set<String> installed = new HashSet<>();
    /// The bundles of a rollback: digests by name and version.
    private final Map<String, String> earlier = new HashMap<>();

    /// @param flexible the installed bundles that may take any provider; the others have only those meant for them
    /// @param moves empty until the root is chosen
    CandidateRanking(
            InstalledState now,
            Goal goal,
            Renewal renewal,
            Set<Resource> flexible,
            FeatureRefresh refresh,
            Optional<Moves> moves) {
        this.refresh = refresh;
        this.now = now;
        this.goal = goal;
        this.renewal = renewal;
        this.flexible = flexible;
        this.moves = moves;
        now.present().forEach(bundle -> installed.add(Resources.id(bundle)));
        goal.earlier()
                .ifPresent(e -> e.bundles().forEach(d -> earlier.put(now.set().id(d), d)));
    }

    @Override
    public List<Capability> rank(Requirement requirement, List<Capability> candidates) {
        List<Capability> ranked = ranked(requirement, candidates);
        if (ranked.isEmpty() || !Resources.isFragment(ranked.getFirst().getResource())) {
            return ranked;
        }
        // The resolver attaches the highest version of a fragment that it sees, whatever the order.
        Resource fragment = ranked.getFirst().getResource();
        return filter(ranked, c -> !Resources.isNewer(c.getResource(), fragment));
    }

    @Override
    public boolean isCore(Resource present) {
        return Resources.isCore(present);
    }

    @Override
    public boolean isReplaceable(Resource present) {
        return renewal.own().contains(present)
                || goal.cached().contains(present)
                || refresh.displaced().contains(present);
    }

    @Override
    public boolean hasServiceInterface(Resource present) {
        return !Collections.disjoint(Resources.exports(present), now.servicePackages());
    }

    private List<Capability> ranked(Requirement requirement, List<Capability> candidates) {
        Resource requirer = requirement.getResource();
        List<Capability> all = new ArrayList<>(candidates);
        // There are never two copies of one version.
        all.removeIf(c -> !isInstalled(c) && installed.contains(Resources.id(c.getResource())));
        if (Resources.name(requirer).isEmpty()) {
            all.sort(rootOrder());
            return all;
        }
        if (!(requirer instanceof BundleRevision)) {
            all.removeIf(c -> isUnfit(requirement, c));
        }
        all.sort(order(requirement));
        if (!Wires.isWired(requirement)) {
            return services(requirer, all);
        }
        List<Capability> ranked = links(requirer, all)
                .map(links -> linked(requirement, all, links))
                .orElse(all);
        return Wires.isHost(requirement) ? hosts(ranked) : ranked;
    }

    private boolean isUnfit(Requirement requirement, Capability candidate) {
        Resource requirer = requirement.getResource();
        Resource provider = candidate.getResource();
        boolean isOwnPackage = requirement.getNamespace().equals(PackageNamespace.PACKAGE_NAMESPACE)
                && provider != requirer
                && Resources.haveOneName(provider, requirer)
                && !Resources.isCore(provider)
                && !Resources.matching(requirement, requirer).isEmpty();
        return isOwnPackage || (isLeaving(provider) && (Wires.isOptional(requirement) || !Wires.isWired(requirement)));
    }

    private boolean isLeaving(Resource bundle) {
        return moves.map(m -> m.leaving().contains(bundle))
                .orElseGet(() -> goal.outgoing().contains(bundle));
    }

    private boolean isChosen(Resource bundle) {
        return moves.filter(m -> m.chosen().contains(bundle)).isPresent();
    }

    private static boolean isInstalled(Capability capability) {
        return capability.getResource() instanceof BundleRevision;
    }

    /// A load takes what is installed. An update of a library takes the version that most of its users accept.
    private Comparator<Capability> rootOrder() {
        return first(c -> goal.isLoad() && isInstalled(c))
                .thenComparingLong(c -> goal.isLibrary() ? -acceptance(c.getResource()) : 0)
                .thenComparing(newest())
                // Earlier releases imported less of a feature, under another symbolic name.
                .thenComparing(first(c -> FeatureManifest.isFeature(c.getResource())));
    }

    private long acceptance(Resource root) {
        return goal.outgoing().stream()
                .filter(old -> goal.supersedes(root, old))
                .flatMap(old -> now.users(old).stream().filter(user -> now.accepts(user, old, root)))
                .count();
    }

    private Comparator<Capability> order(Requirement requirement) {
        Resource requirer = requirement.getResource();
        return first(c -> Resources.isCore(c.getResource()) && !Wires.isHost(requirement))
                .thenComparing(first(c -> c.getResource() == requirer && !Wires.isWired(requirement)))
                .thenComparing(first(c -> !isLeaving(c.getResource())))
                .thenComparing(first(c -> earlier.containsKey(Resources.id(c.getResource()))))
                // A published library is preferred to its copy in Karaf's base.
                .thenComparing(first(c -> !FeatureManifest.isBase(c.getResource())))
                .thenComparing(first(c -> renewal.roots().contains(c.getResource())))
                .thenComparing(wantsLowest(requirement) ? sharedOrLowest() : (_, _) -> 0)
                .thenComparing(first(c -> isInstalled(c) || isRenewal(requirement, c.getResource())))
                .thenComparing(first(c -> c.getResource() == requirer))
                .thenComparing(first(c -> isChosen(c.getResource())))
                .thenComparing(newest());
    }

    private static boolean wantsLowest(Requirement requirement) {
        return requirement.getDirectives().containsKey(FeatureManifest.LOWEST);
    }

    private Comparator<Capability> sharedOrLowest() {
        return first(c -> isInstalled(c) && !renewal.own().contains(c.getResource()))
                .thenComparing(CandidateRanking::version);
    }

    private static Version version(Capability capability) {
        return capability.getAttributes().get("version") instanceof Version version ? version : Version.emptyVersion;
    }

    /// A fragment is meant for the host that others use, not for a newer one beside it.
    private boolean isRenewal(Requirement requirement, Resource offered) {
        List<BundleRevision> versions = now.named(Resources.name(offered));
        return renewal.prefers(offered, versions)
                && (!Wires.isHost(requirement) || renewal.own().containsAll(versions));
    }

    private static Comparator<Capability> first(Predicate<Capability> test) {
        return Comparator.comparing(c -> !test.test(c));
    }

    /// By the version of the capability; an api that changed without one has a newer bundle version.
    private static Comparator<Capability> newest() {
        return Comparator.comparing(CandidateRanking::version)
                .thenComparing(c -> Resources.version(c.getResource()))
                .reversed();
    }

    /// The links that decide a requirement with these candidates; empty for a new bundle.
    private Optional<Set<Link>> links(Resource requirer, List<Capability> candidates) {
        Optional<Set<Link>> before = earlierLinks(requirer);
        if (!(requirer instanceof BundleRevision)) {
            return before;
        }
        return before.filter(links -> candidates.stream()
                        .map(Wires::key)
                        .anyMatch(key ->
                                links.stream().anyMatch(l -> l.capability().equals(key))))
                .or(() -> Wires.digest(requirer).map(now.set().links()::get));
    }

    private Optional<Set<Link>> earlierLinks(Resource bundle) {
        return Wires.digest(bundle)
                .or(() -> Optional.ofNullable(earlier.get(Resources.id(bundle))))
                .map(goal.earlierLinks()::get);
    }

    private boolean isLinked(Set<Link> links, String key, Capability candidate) {
        String id = Resources.id(candidate.getResource());
        return links.stream()
                .anyMatch(link -> link.capability().equals(key)
                        && now.set().id(link.provider()).equals(id));
    }

    private List<Capability> linked(Requirement requirement, List<Capability> all, Set<Link> links) {
        Resource requirer = requirement.getResource();
        // Bundles that a rollback installs again give way only if the installed ones may.
        boolean strict = requirer instanceof BundleRevision ? !flexible.contains(requirer) : flexible.isEmpty();
        // The bundles of an updated feature are wired to what its new version lists.
        boolean follows = refresh.free().contains(requirer)
                || (renewal.replacesFeature()
                        && renewal.own().contains(requirer)
                        && goal.earlier().isEmpty());
        strict &= !follows;
        List<Capability> current = filter(all, c -> isLinked(links, Wires.key(c), c));
        if (current.isEmpty()) {
            current = filter(all, c -> c.getResource() == requirer || Resources.isCore(c.getResource()));
            boolean isFree = Wires.isOptional(requirement) ? follows : !strict;
            return isFree ? concat(current, all) : current;
        }
        List<Resource> providers = current.stream().map(Capability::getResource).toList();
        List<Capability> moved = filter(
                all,
                c -> moves.isPresent()
                        && providers.stream().anyMatch(from -> moves.get().leads(requirer, from, c.getResource())));
        List<Capability> renewed = filter(
                all,
                c -> providers.stream()
                        .anyMatch(from -> renewal.upgrades().leads(from, c.getResource())
                                || (!wantsLowest(requirement) && renews(requirer, from, c.getResource()))));
        if (strict) {
            return moved.isEmpty() ? concat(renewed, current) : moved;
        }
        return concat(concat(moved, renewed), concat(current, all));
    }

    /// The component's own bundles take newer versions. While the root is chosen, so do the users of its apis.
    private boolean renews(Resource requirer, Resource from, Resource to) {
        boolean follows = renewal.own().contains(requirer) && !isLeaving(requirer)
                ? moves.isEmpty() || isChosen(to)
                : moves.isEmpty() && renewal.apis().contains(from);
        return follows && renewal.isRenewed(from) && Resources.isNewer(to, from);
    }

    /// An installed consumer keeps its providers or takes their successors: it brings nothing new onto the node.
    private List<Capability> services(Resource consumer, List<Capability> all) {
        Set<Link> before = earlierLinks(consumer).orElse(Set.of());
        List<Capability> restored = filter(all, c -> isLinked(before, Link.SERVICE, c));
        if (!(consumer instanceof BundleRevision)) {
            return concat(restored, all);
        }
        List<Resource> current = List.copyOf(now.graph().services(consumer).values());
        List<Capability> kept = filter(all, c -> current.contains(c.getResource()));
        if (kept.isEmpty()) {
            return restored;
        }
        List<Capability> renewed =
                filter(all, c -> current.stream().anyMatch(from -> renews(consumer, from, c.getResource())));
        List<Capability> others = filter(all, c -> isChosen(c.getResource()) || isInstalled(c));
        return concat(
                concat(restored, renewed),
                concat(filter(kept, c -> !isLeaving(c.getResource())), concat(others, kept)));
    }

    /// A fragment gets one host, and never one of the core: attaching restarts the host.
    private static List<Capability> hosts(List<Capability> ranked) {
        return ranked.stream()
                .filter(c -> !Resources.isCore(c.getResource()))
                .limit(1)
                .toList();
    }

    private static List<Capability> filter(List<Capability> all, Predicate<Capability> test) {
        return all.stream().filter(test).toList();
    }

    /// Candidates are compared by identity: two bundles can declare equal capabilities.
    private static List<Capability> concat(List<Capability> first, List<Capability> then) {
        return Stream.concat(
                        first.stream(), then.stream().filter(c -> first.stream().noneMatch(one -> one == c)))
                .toList();
    }
}
