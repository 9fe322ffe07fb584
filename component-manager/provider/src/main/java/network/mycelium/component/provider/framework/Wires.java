package network.mycelium.component.provider.framework;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.component.provider.state.Link;
import network.mycelium.component.provider.state.NodeSet;
import org.osgi.framework.Bundle;
import org.osgi.framework.Constants;
import org.osgi.framework.namespace.HostNamespace;
import org.osgi.framework.namespace.PackageNamespace;
import org.osgi.framework.wiring.BundleRevision;
import org.osgi.framework.wiring.BundleWiring;
import org.osgi.resource.Capability;
import org.osgi.resource.Namespace;
import org.osgi.resource.Requirement;
import org.osgi.resource.Resource;
import org.osgi.resource.Wire;

/// Translates the framework's wires into the journal's [Link]s. A wire belongs to the bundles that declare its
/// requirement and its capability, so a fragment's wires are not its host's.
public final class Wires {
    private Wires() {}

    /// The name of a capability in a [Link].
    public static String key(Capability capability) {
        String namespace = capability.getNamespace();
        return namespace + "=" + capability.getAttributes().getOrDefault(namespace, "");
    }

    /// Whether the framework wires a requirement when it resolves. It does not wire those on services.
    public static boolean isWired(Requirement requirement) {
        return Namespace.EFFECTIVE_RESOLVE.equals(requirement
                .getDirectives()
                .getOrDefault(Namespace.REQUIREMENT_EFFECTIVE_DIRECTIVE, Namespace.EFFECTIVE_RESOLVE));
    }

    public static boolean isOptional(Requirement requirement) {
        return Namespace.RESOLUTION_OPTIONAL.equals(resolution(requirement));
    }

    public static boolean isDynamic(Requirement requirement) {
        return PackageNamespace.RESOLUTION_DYNAMIC.equals(resolution(requirement));
    }

    public static boolean isHost(Requirement requirement) {
        return requirement.getNamespace().equals(HostNamespace.HOST_NAMESPACE);
    }

    private static String resolution(Requirement requirement) {
        return requirement.getDirectives().get(Namespace.REQUIREMENT_RESOLUTION_DIRECTIVE);
    }

    /// Whether a bundle is a fragment of the system bundle. Only a restart of the framework detaches it.
    public static boolean isExtension(Resource resource) {
        return resource.getRequirements(HostNamespace.HOST_NAMESPACE).stream()
                .map(host -> host.getDirectives().getOrDefault(Namespace.REQUIREMENT_FILTER_DIRECTIVE, ""))
                .anyMatch(filter -> filter.contains("=" + Constants.SYSTEM_BUNDLE_SYMBOLICNAME + ")")
                        || filter.contains("=org.apache.felix.framework)"));
    }

    /// The digest of an installed bundle of a component.
    public static Optional<String> digest(Resource resource) {
        return resource instanceof BundleRevision revision
                ? InstalledBundles.digest(revision.getBundle())
                : Optional.empty();
    }

    /// The wires of a resolved bundle, with those of its fragments; none if it is not resolved.
    public static List<? extends Wire> of(Resource resource) {
        BundleWiring wiring = resource instanceof BundleRevision revision ? revision.getWiring() : null;
        List<? extends Wire> wires = wiring == null ? null : wiring.getRequiredWires(null);
        return wires == null ? List.of() : wires;
    }

    /// The links of the resolved bundles, by digest. Dynamic imports are left out: they are wired on first use.
    public static Map<String, Set<Link>> observed(Collection<Bundle> bundles) {
        Map<String, Set<Link>> links = new HashMap<>();
        List<BundleRevision> resolved = bundles.stream()
                .map(bundle -> bundle.adapt(BundleRevision.class))
                .filter(revision -> revision != null && revision.getWiring() != null)
                .toList();
        resolved.forEach(revision -> links.put(digest(revision).orElseThrow(), new HashSet<>()));
        for (BundleRevision revision : resolved) {
            for (Wire wire : of(revision)) {
                Resource requirer = wire.getRequirement().getResource();
                Resource provider = wire.getCapability().getResource();
                if (requirer != provider && !isDynamic(wire.getRequirement())) {
                    digest(requirer)
                            .map(links::get)
                            .ifPresent(own ->
                                    digest(provider).ifPresent(d -> own.add(new Link(key(wire.getCapability()), d))));
                }
            }
        }
        return links;
    }

    /// The same set with the wires that its bundles have now. The links to services stay.
    public static NodeSet observed(NodeSet set, Collection<Bundle> bundles) {
        Map<String, Set<Link>> links = observed(bundles);
        links.keySet().retainAll(set.running());
        links.forEach((digest, own) -> set.links().getOrDefault(digest, Set.of()).stream()
                .filter(Link::isService)
                .forEach(own::add));
        return set.withLinks(links);
    }
}
