package network.mycelium.component.provider.plan;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import network.mycelium.component.provider.framework.InstalledBundles;
import network.mycelium.component.provider.framework.Wires;
import network.mycelium.component.provider.state.Link;
import network.mycelium.component.provider.state.NodeSet;
import network.mycelium.component.provider.state.NodeSet.ComponentRecord;
import org.osgi.framework.Bundle;
import org.osgi.framework.wiring.BundleRevision;
import org.osgi.resource.Resource;
import org.osgi.resource.Wire;

/// The node as a plan finds it: the journal's set, the installed bundles, and how they are wired.
final class InstalledState {
    private final InstalledBundles installed;
    private final NodeSet set;
    private final List<BundleRevision> present;
    private final Map<String, BundleRevision> byDigest = new LinkedHashMap<>();
    private final DependencyGraph graph;

    InstalledState(InstalledBundles installed, NodeSet journal) {
        this.installed = installed;
        this.present = installed.present();
        present.forEach(revision -> Wires.digest(revision).ifPresent(digest -> byDigest.put(digest, revision)));
        NodeSet observed = Wires.observed(journal, installed.all().values());
        this.graph = new DependencyGraph(present, Map.of(), Set.of(), consumer -> providers(observed, consumer));
        Map<String, Set<Link>> links = new HashMap<>();
        observed.links().forEach((digest, own) -> {
            Set<Link> all = new HashSet<>(own);
            bundle(digest).stream()
                    .flatMap(consumer -> graph.services(consumer).values().stream())
                    .flatMap(provider -> Wires.digest(provider).stream())
                    .filter(provider -> !provider.equals(digest))
                    .forEach(provider -> all.add(new Link(Link.SERVICE, provider)));
            links.put(digest, all);
        });
        this.set = observed.withLinks(links);
    }

    /// The journal's set with the links that its bundles have now.
    NodeSet set() {
        return set;
    }

    DependencyGraph graph() {
        return graph;
    }

    /// All installed bundles, also those of the core.
    List<BundleRevision> present() {
        return present;
    }

    /// The installed bundles of components.
    Collection<BundleRevision> bundles() {
        return byDigest.values();
    }

    Optional<BundleRevision> bundle(String digest) {
        return Optional.ofNullable(byDigest.get(digest));
    }

    Set<String> digests() {
        return byDigest.keySet();
    }

    /// The installed versions of a bundle.
    List<BundleRevision> named(String name) {
        return bundles().stream().filter(b -> Resources.name(b).equals(name)).toList();
    }

    /// The installed root bundles of those components that are not in quarantine.
    Set<Resource> roots(Collection<ComponentRecord> components) {
        return components.stream()
                .filter(component -> !component.quarantined())
                .flatMap(component -> bundle(component.root()).stream())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /// The bundles whose services a bundle uses.
    Collection<Resource> providers(Resource consumer) {
        return providers(set, consumer);
    }

    private Collection<Resource> providers(NodeSet from, Resource consumer) {
        return Wires.digest(consumer).map(from.links()::get).orElse(Set.of()).stream()
                .filter(Link::isService)
                .<Resource>map(link -> byDigest.get(link.provider()))
                .filter(Objects::nonNull)
                .toList();
    }

    /// The bundles of components that are wired to a bundle.
    List<BundleRevision> users(Resource provider) {
        return bundles().stream()
                .filter(user -> user != provider && !wires(user, provider).isEmpty())
                .toList();
    }

    private List<Wire> wires(Resource user, Resource provider) {
        return graph.wires(user).stream()
                .filter(wire -> DependencyGraph.provider(wire) == provider)
                .toList();
    }

    /// Whether another bundle meets all requirements for which a user is wired to its provider.
    boolean accepts(Resource user, Resource provider, Resource other) {
        return wires(user, provider).stream()
                .map(Wire::getRequirement)
                .allMatch(
                        r -> Wires.isDynamic(r) || !Resources.matching(r, other).isEmpty());
    }

    /// The bundles and all that a refresh of them includes. Extensions cannot be refreshed, and are left out.
    Set<Resource> withDependents(Collection<? extends Resource> bundles) {
        List<Bundle> refreshed = bundles().stream()
                .filter(revision -> bundles.contains(revision) && !Wires.isExtension(revision))
                .map(BundleRevision::getBundle)
                .toList();
        Collection<Bundle> closure = installed.wiring().getDependencyClosure(refreshed);
        return present.stream()
                .filter(revision -> closure.contains(revision.getBundle()))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /// The packages that have the interface of a service which a bundle of a component provides.
    Set<String> servicePackages() {
        return bundles().stream()
                .flatMap(bundle -> Resources.servicePackages(bundle).stream())
                .collect(Collectors.toSet());
    }
}
