package network.mycelium.component.provider.plan;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import network.mycelium.component.provider.framework.InstalledBundles;
import network.mycelium.component.provider.state.Link;
import network.mycelium.component.provider.state.NodeSet;
import network.mycelium.component.provider.state.NodeSet.ComponentRecord;
import network.mycelium.component.provider.state.NodeSet.Earlier;
import network.mycelium.repository.BundleRef;
import network.mycelium.repository.RepositoryIndex;
import network.mycelium.repository.RepositoryIndex.Resolution;
import network.mycelium.repository.RepositoryIndex.Unresolvable;
import org.osgi.framework.wiring.BundleRevision;
import org.osgi.resource.Resource;

/// Plans the set in which bundles of another distribution are replaced with those of the installed one. It runs before
/// any component is installed, so the old bundles never start on the new core. It changes nothing.
public final class DistributionUpgrade {
    private final NodeSet set;
    private final Map<String, BundleRef> successors;
    private final Map<String, BundleRef> known;
    private final Map<String, Resource> resources = new HashMap<>();
    private final Resolution resolution;
    private final DependencyGraph graph;

    /// @param successors the distribution's bundles, by the digests that they replace
    /// @param core the installed bundles
    public DistributionUpgrade(
            NodeSet set, Map<String, BundleRef> successors, RepositoryIndex index, List<BundleRevision> core)
            throws Unresolvable {
        this.set = set;
        this.successors = successors;
        this.known = new HashMap<>(set.bundles());
        index.bundled().forEach(ref -> known.put(ref.sha256(), ref));
        Set<String> foreign = digests(index.search(""));
        foreign.removeAll(digests(index.bundled()));
        List<String> requirements = successors.values().stream()
                .map(ref -> Solver.exactly(ref.symbolicName(), ref.version()))
                .distinct()
                .sorted()
                .toList();
        this.resolution =
                index.resolve(new RepositoryIndex.Request(requirements, core, InstalledBundles.wirings(core), foreign));
        resolution.install().forEach((resource, ref) -> resources.put(ref.sha256(), resource));
        for (BundleRef successor : successors.values()) {
            if (!resources.containsKey(successor.sha256())) {
                throw new Unresolvable(successor.id() + " is already part of the core");
            }
        }
        List<Resource> available = new ArrayList<>(core);
        available.addAll(resolution.install().keySet());
        this.graph = new DependencyGraph(available, resolution.wires(), Set.of());
    }

    private static Set<String> digests(Collection<BundleRef> refs) {
        return refs.stream().map(BundleRef::sha256).collect(Collectors.toCollection(HashSet::new));
    }

    /// The next generation. A new bundle has no stored wires, so the framework chooses them.
    public NodeSet next() {
        Map<String, ComponentRecord> components = new HashMap<>();
        for (ComponentRecord old : set.components().values()) {
            ComponentRecord upgraded = upgraded(old);
            components.merge(upgraded.key(), upgraded, DistributionUpgrade::withWishesOfBoth);
        }
        Map<String, Earlier> earlier = new HashMap<>(set.earlier());
        earlier.replaceAll((digest, before) -> new Earlier(before.root(), relinked(before.links())));
        return new NodeSet(set.generation(), components, known, set.rejected(), relinked(set.links()), earlier)
                .next(components, known);
    }

    private static ComponentRecord withWishesOfBoth(ComponentRecord first, ComponentRecord second) {
        ComponentRecord both = first;
        for (String wish : second.wishes()) {
            both = both.withWish(wish);
        }
        return both;
    }

    private ComponentRecord upgraded(ComponentRecord old) {
        BundleRef root = successors.get(old.root());
        if (root == null) {
            return new ComponentRecord(
                    old.name(),
                    old.version(),
                    old.root(),
                    bundles(old.bundles()),
                    old.wishes(),
                    old.pinned(),
                    old.quarantined(),
                    old.previousVersion(),
                    old.previousBundles().stream().map(this::successor).toList());
        }
        // A quarantine was for the old bytes. There is no rollback to them: they belong to another core.
        return new ComponentRecord(
                old.name(),
                root.version(),
                root.sha256(),
                bundles(old.quarantined() ? List.of(old.root()) : old.bundles()),
                old.wishes(),
                old.pinned(),
                false,
                "",
                List.of());
    }

    /// Each successor comes after what it needs. A dependency that runs from another source is not doubled.
    private List<String> bundles(List<String> before) {
        Set<String> staying = set.running().stream()
                .filter(digest -> !successors.containsKey(digest) && known.containsKey(digest))
                .map(digest -> known.get(digest).symbolicName())
                .collect(Collectors.toSet());
        Set<String> running = set.running();
        Set<String> after = new LinkedHashSet<>();
        for (String digest : before) {
            if (successors.containsKey(digest)) {
                graph.closure(resources.get(successor(digest))).stream()
                        .filter(resolution.install()::containsKey)
                        .map(resolution.install()::get)
                        .filter(ref -> running.contains(ref.sha256()) || !staying.contains(ref.symbolicName()))
                        .forEach(ref -> after.add(ref.sha256()));
            }
            after.add(successor(digest));
        }
        return List.copyOf(after);
    }

    private Map<String, Set<Link>> relinked(Map<String, Set<Link>> links) {
        Map<String, Set<Link>> next = new HashMap<>(links);
        next.keySet().removeAll(successors.keySet());
        next.replaceAll((digest, own) -> own.stream()
                .map(link -> new Link(link.capability(), successor(link.provider())))
                .collect(Collectors.toSet()));
        return next;
    }

    private String successor(String digest) {
        return successors.containsKey(digest) ? successors.get(digest).sha256() : digest;
    }
}
