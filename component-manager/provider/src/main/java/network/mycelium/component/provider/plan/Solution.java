package network.mycelium.component.provider.plan;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.component.provider.framework.Wires;
import network.mycelium.component.provider.state.Link;
import network.mycelium.component.provider.state.NodeSet;
import network.mycelium.component.provider.state.NodeSet.ComponentRecord;
import network.mycelium.component.provider.state.NodeSet.Earlier;
import network.mycelium.repository.BundleRef;
import org.osgi.resource.Resource;
import org.osgi.resource.Wire;

/// The wiring after a change, and the set of the journal that follows from it.
///
/// @param offered the bundles that are not installed; only those that a component needs will be
record Solution(InstalledState now, DependencyGraph graph, Map<Resource, BundleRef> offered) {

    /// Nothing is installed or rewired.
    static Solution unchanged(InstalledState now) {
        return new Solution(now, now.graph(), Map.of());
    }

    /// Empty for a bundle of the core.
    Optional<String> digest(Resource bundle) {
        return Optional.ofNullable(offered.get(bundle)).map(BundleRef::sha256).or(() -> Wires.digest(bundle));
    }

    Optional<Resource> bundle(String digest) {
        return now.bundle(digest)
                .map(Resource.class::cast)
                .or(() -> offered.keySet().stream()
                        .filter(bundle -> offered.get(bundle).sha256().equals(digest))
                        .findFirst());
    }

    /// Whether an installed bundle gets other wires.
    boolean rewires(Resource bundle) {
        return !wireLinks(bundle).equals(unchanged(now).wireLinks(bundle));
    }

    List<String> closure(Resource root) {
        return digests(graph.closure(root));
    }

    private List<String> digests(Collection<Resource> bundles) {
        return bundles.stream().flatMap(bundle -> digest(bundle).stream()).toList();
    }

    private FeatureClosures closures(Collection<ComponentRecord> components) {
        return new FeatureClosures(
                graph,
                components.stream()
                        .filter(component -> !component.quarantined())
                        .flatMap(component -> bundle(component.root()).stream())
                        .toList());
    }

    /// The set in which these components run, each with the bundles that it needs.
    ///
    /// @param base has what the new set keeps for rollbacks
    NodeSet set(NodeSet base, Map<String, ComponentRecord> components) {
        var tidy = new Solution(now, closures(components.values()).withoutLeftovers(), offered);
        return tidy.exactSet(base, components);
    }

    private NodeSet exactSet(NodeSet base, Map<String, ComponentRecord> components) {
        FeatureClosures closures = closures(components.values());
        Map<String, ComponentRecord> all = new HashMap<>(components);
        all.replaceAll((key, one) -> one.quarantined() ? one : one.withBundles(of(one, closures)));
        Map<String, Set<Link>> links = new HashMap<>();
        all.values().stream()
                .flatMap(component -> component.bundles().stream())
                .distinct()
                .forEach(digest -> bundle(digest)
                        .filter(bundle -> offered.containsKey(bundle)
                                || Resources.isResolved(bundle)
                                || !graph.wires(bundle).isEmpty())
                        .ifPresent(bundle -> links.put(digest, links(bundle))));
        Map<String, BundleRef> known = new HashMap<>(base.bundles());
        offered.values().forEach(ref -> known.put(ref.sha256(), ref));
        return base.withLinks(links).next(all, known);
    }

    private List<String> of(ComponentRecord component, FeatureClosures closures) {
        Set<String> bundles = new LinkedHashSet<>();
        boolean isComplete = component.bundles().stream()
                .allMatch(d -> now.bundle(d).isPresent()
                        ? Resources.isResolved(now.bundle(d).get())
                                || !graph.wires(now.bundle(d).get()).isEmpty()
                        : bundle(d).isPresent());
        if (!isComplete) {
            // The wires do not show what it needs, so it needs what it did.
            bundles.addAll(component.bundles());
        }
        bundle(component.root()).ifPresent(root -> bundles.addAll(digests(closures.of(root))));
        return List.copyOf(bundles);
    }

    private Set<Link> wireLinks(Resource bundle) {
        Set<Link> links = links(bundle);
        links.removeIf(Link::isService);
        return links;
    }

    private Set<Link> links(Resource bundle) {
        Set<Link> links = new HashSet<>();
        for (Wire wire : graph.wires(bundle)) {
            if (!Wires.isDynamic(wire.getRequirement())) {
                digest(DependencyGraph.provider(wire))
                        .ifPresent(provider -> links.add(new Link(Wires.key(wire.getCapability()), provider)));
            }
        }
        for (Resource provider : graph.services(bundle).values()) {
            digest(provider).ifPresent(digest -> links.add(new Link(Link.SERVICE, digest)));
        }
        String self = digest(bundle).orElseThrow();
        links.removeIf(link -> link.provider().equals(self));
        return links;
    }

    /// What a rollback needs to get from the next set back to the present one.
    ///
    /// @param oldRoot the digest of the version that is replaced
    Earlier earlier(String oldRoot, Resource root, NodeSet next) {
        Set<String> consisted = new HashSet<>();
        now.bundle(oldRoot).ifPresent(old -> consisted.addAll(unchanged(now).closure(old)));
        Set<String> brought = new HashSet<>(closure(root));
        brought.removeAll(consisted);
        Map<String, Set<Link>> links = new HashMap<>();
        now.set().links().forEach((digest, before) -> {
            Set<Link> after = next.links().getOrDefault(digest, Set.of());
            boolean isWhole = consisted.contains(digest) || !next.links().containsKey(digest);
            Set<Link> restored = new HashSet<>(before);
            if (!isWhole) {
                restored.removeIf(link -> with(link, before).equals(with(link, after)));
            }
            after.stream()
                    .filter(link -> with(link, before).isEmpty())
                    .forEach(link -> restored.add(new Link(link.capability(), Link.NONE)));
            // An entry without links says that the bundle used the new providers before the update, and keeps them.
            if (isWhole || !restored.isEmpty() || before.stream().anyMatch(l -> brought.contains(l.provider()))) {
                links.put(digest, restored);
            }
        });
        return new Earlier(oldRoot, links);
    }

    /// The links for the same capability.
    private static Set<Link> with(Link link, Set<Link> links) {
        Set<Link> same = new HashSet<>(links);
        same.removeIf(other -> !other.capability().equals(link.capability()));
        return same;
    }
}
