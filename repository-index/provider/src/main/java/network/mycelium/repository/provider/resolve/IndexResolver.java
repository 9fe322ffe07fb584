package network.mycelium.repository.provider.resolve;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.mycelium.repository.BundleRef;
import network.mycelium.repository.RepositoryIndex.Request;
import network.mycelium.repository.RepositoryIndex.Resolution;
import network.mycelium.repository.RepositoryIndex.Unresolvable;
import network.mycelium.repository.provider.index.IndexedResource;
import org.apache.felix.resolver.Logger;
import org.apache.felix.resolver.ResolverImpl;
import org.apache.felix.utils.resource.ResourceBuilder;
import org.osgi.framework.BundleException;
import org.osgi.framework.Constants;
import org.osgi.framework.Version;
import org.osgi.framework.namespace.HostNamespace;
import org.osgi.resource.Capability;
import org.osgi.resource.Requirement;
import org.osgi.resource.Resource;
import org.osgi.resource.Wire;
import org.osgi.resource.Wiring;
import org.osgi.service.resolver.HostedCapability;
import org.osgi.service.resolver.ResolutionException;
import org.osgi.service.resolver.ResolveContext;

/// Resolves over a fixed set of indexed bundles, with Felix's resolver (OSGi Core 3, Compendium 136).
///
/// The framework ignores requirements on services. Here they count if some bundle declares the service, so that the
/// resolver's `uses` constraints put provider and consumer into one class space.
///
/// Immutable; thread-safe.
public final class IndexResolver {
    private final IndexCatalog indexed;

    public IndexResolver(IndexCatalog indexed) {
        this.indexed = indexed;
    }

    public Resolution resolve(Request request) throws Unresolvable {
        var context = new Context(request, Set.of());
        Map<Resource, List<Wire>> wires = context.solve();
        if (context.passedOver.stream().anyMatch(wires::containsKey)) {
            // An optional requirement installs nothing, but may use what is installed anyway.
            context = new Context(request, wires.keySet());
            wires = context.solve();
        }
        return context.resolution(wires);
    }

    private static final class Root extends org.apache.felix.utils.resource.ResourceImpl {
        @Override
        public boolean equals(Object other) {
            return this == other;
        }

        @Override
        public int hashCode() {
            return System.identityHashCode(this);
        }

        @Override
        public String toString() {
            return "what was asked for";
        }
    }

    private final class Context extends ResolveContext {
        private final Request request;
        private final Root root = new Root();
        private final PresentCapabilities present;
        private final ServiceUses services;
        /// Bundles of the indexes that optional requirements may use.
        private final Set<Resource> chosen;
        /// Bundles of the indexes that would have met an optional requirement.
        private final Set<Resource> passedOver = new HashSet<>();
        private final IdentityHashMap<Requirement, List<Capability>> ranked = new IdentityHashMap<>();
        /// For each capability, the latest ranking that has it.
        private final IdentityHashMap<Capability, List<Capability>> rankings = new IdentityHashMap<>();

        Context(Request request, Set<Resource> chosen) throws Unresolvable {
            this.request = request;
            this.chosen = chosen;
            this.services = new ServiceUses(request.wirings());
            try {
                for (String requirement : request.requirements()) {
                    root.addRequirements(ResourceBuilder.parseRequirement(root, requirement));
                }
            } catch (BundleException | RuntimeException e) {
                throw new Unresolvable(
                        "The requirement %s cannot be read: %s.".formatted(request.requirements(), e.getMessage()));
            }
            this.present = new PresentCapabilities(request.present(), request.wirings());
        }

        Map<Resource, List<Wire>> solve() throws Unresolvable {
            try {
                return ServiceUses.declared(new ResolverImpl(
                                new Logger(Logger.LOG_ERROR) {
                                    @Override
                                    protected void doLog(int level, String message, Throwable throwable) {
                                        System.getLogger(IndexResolver.class.getName())
                                                .log(System.Logger.Level.ERROR, message, throwable);
                                    }
                                },
                                0)
                        .resolve(this));
            } catch (ResolutionException e) {
                throw new Unresolvable(explain(e));
            }
        }

        /// Names the leaves: the requirements that nothing offers, and who asked for them.
        private String explain(ResolutionException e) {
            Set<String> missing = new LinkedHashSet<>();
            Set<Resource> seen = new HashSet<>();
            collectMissing(root, "", seen, missing);
            return missing.isEmpty()
                    ? "The bundles contradict each other: " + e.getMessage()
                    : String.join("; ", missing);
        }

        private void collectMissing(Resource resource, String because, Set<Resource> seen, Set<String> missing) {
            if (!seen.add(resource) || request.wirings().containsKey(resource)) {
                return;
            }
            for (Requirement requirement : resource.getRequirements(null)) {
                if (!isEffective(requirement) || Requirements.isOptional(requirement)) {
                    continue;
                }
                List<Capability> providers = findProviders(requirement);
                if (providers.isEmpty()) {
                    missing.add("%s requires %s%s, and %s"
                            .formatted(
                                    Requirements.name(resource),
                                    Requirements.describe(requirement),
                                    because,
                                    offers(requirement)));
                }
                for (Capability provider : providers) {
                    collectMissing(
                            ServiceUses.declared(provider).getResource(),
                            resource == root ? "" : " (needed by " + Requirements.name(resource) + ")",
                            seen,
                            missing);
                }
            }
        }

        private String offers(Requirement requirement) {
            String name = Requirements.name(requirement);
            Set<String> others = new LinkedHashSet<>();
            for (CapabilityLookup lookup : List.of(present, indexed)) {
                for (Capability c : lookup.named(requirement.getNamespace(), name)) {
                    Object version = c.getAttributes()
                            .getOrDefault("version", c.getAttributes().get("bundle-version"));
                    others.add((version == null ? "one" : version) + " from " + Requirements.name(c.getResource()));
                }
            }
            if (others.isEmpty() && name.startsWith("osgi.serviceloader.")) {
                return "nothing offers it. Publish a ServiceLoader mediator, such as"
                        + " mvn:org.apache.aries.spifly/org.apache.aries.spifly.dynamic.bundle/1.3.7";
            }
            return others.isEmpty() ? "nothing offers it" : "only these are offered: " + String.join(", ", others);
        }

        private List<String> undeclaredServices(Collection<Resource> resources) {
            return resources.stream()
                    .flatMap(resource -> resource.getRequirements(null).stream())
                    .filter(r -> !Requirements.isForResolve(r.getDirectives()) && !Requirements.isOptional(r))
                    .filter(r -> candidates(r).isEmpty())
                    .map(r -> "%s needs %s; no known bundle declares it"
                            .formatted(Requirements.name(r.getResource()), Requirements.describe(r)))
                    .distinct()
                    .toList();
        }

        Resolution resolution(Map<Resource, List<Wire>> wires) {
            List<Resource> roots = new ArrayList<>();
            List<Wire> rootWires = wires.getOrDefault(root, List.of());
            for (Requirement requirement : root.getRequirements(null)) {
                rootWires.stream()
                        .filter(w -> w.getRequirement() == requirement)
                        .findFirst()
                        .ifPresent(w -> roots.add(w.getProvider()));
            }
            Map<Resource, BundleRef> install = new LinkedHashMap<>();
            wires.keySet().stream()
                    .filter(IndexedResource.class::isInstance)
                    .map(IndexedResource.class::cast)
                    .sorted(Comparator.comparing((IndexedResource r) -> r.ref().symbolicName())
                            .thenComparing(r -> r.ref().version()))
                    .forEach(r -> install.put(r, r.ref()));
            return new Resolution(List.copyOf(roots), install, wires, undeclaredServices(install.keySet()));
        }

        private boolean allowed(Capability capability) {
            return !(capability.getResource() instanceof IndexedResource r)
                    || !request.avoid().contains(r.ref().sha256());
        }

        @Override
        public Collection<Resource> getMandatoryResources() {
            return List.of(root);
        }

        @Override
        public List<Capability> findProviders(Requirement requirement) {
            List<Capability> providers = ranked.computeIfAbsent(ServiceUses.declared(requirement), this::rank);
            providers.forEach(capability -> rankings.put(capability, providers));
            return new ArrayList<>(providers);
        }

        private List<Capability> rank(Requirement requirement) {
            return request.ranking().rank(requirement, candidates(requirement)).stream()
                    .map(services::shown)
                    .toList();
        }

        private List<Capability> candidates(Requirement requirement) {
            List<Capability> offered = indexed.matching(requirement);
            offered.removeIf(c -> !allowed(c));
            if (Requirements.isOptional(requirement)) {
                offered.stream()
                        .map(Capability::getResource)
                        .filter(resource -> resource != requirement.getResource())
                        .forEach(passedOver::add);
                offered.removeIf(
                        c -> c.getResource() != requirement.getResource() && !chosen.contains(c.getResource()));
            }
            // Highest version of the capability first; the table's order breaks ties, the same way each time.
            offered.sort(Comparator.comparing(IndexResolver::version).reversed());
            List<Capability> candidates = present.matching(requirement);
            candidates.addAll(offered);
            return candidates;
        }

        /// The capability of a fragment keeps its rank when its host takes it over.
        @Override
        public int insertHostedCapability(List<Capability> capabilities, HostedCapability hosted) {
            List<Capability> ranking = rankings.getOrDefault(hosted.getDeclaredCapability(), List.of());
            int rank = ranking.indexOf(hosted.getDeclaredCapability());
            int at = 0;
            while (at < capabilities.size() && ranking.indexOf(declared(capabilities.get(at))) <= rank) {
                at++;
            }
            capabilities.add(at, hosted);
            return at;
        }

        @Override
        public boolean isEffective(Requirement requirement) {
            if (Requirements.isForResolve(requirement.getDirectives())) {
                return !Requirements.isDynamic(requirement) && !extendsFramework(requirement);
            }
            return !Requirements.isOptional(requirement)
                    && !findProviders(requirement).isEmpty();
        }

        /// The framework attaches its extensions itself, although their host is resolved (OSGi Core 3.15).
        private boolean extendsFramework(Requirement requirement) {
            return requirement.getNamespace().equals(HostNamespace.HOST_NAMESPACE)
                    && present.matching(ServiceUses.declared(requirement)).stream()
                            .anyMatch(
                                    host -> IndexedResource.names(host).contains(Constants.SYSTEM_BUNDLE_SYMBOLICNAME));
        }

        @Override
        public Map<Resource, Wiring> getWirings() {
            return services.wirings();
        }
    }

    private static Capability declared(Capability capability) {
        return capability instanceof HostedCapability hosted ? hosted.getDeclaredCapability() : capability;
    }

    private static Version version(Capability capability) {
        return capability.getAttributes().get("version") instanceof Version version ? version : Version.emptyVersion;
    }
}
