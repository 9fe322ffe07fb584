package network.mycelium.repository.provider.resolve;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import network.mycelium.repository.FeatureManifest;
import network.mycelium.repository.RepositoryIndex.Request;
import network.mycelium.repository.RepositoryIndex.Unresolvable;
import network.mycelium.repository.provider.index.IndexedResource;
import org.apache.felix.resolver.Logger;
import org.apache.felix.resolver.ResolverImpl;
import org.osgi.framework.Constants;
import org.osgi.framework.namespace.HostNamespace;
import org.osgi.framework.namespace.PackageNamespace;
import org.osgi.resource.Capability;
import org.osgi.resource.Requirement;
import org.osgi.resource.Resource;
import org.osgi.resource.Wire;
import org.osgi.resource.Wiring;
import org.osgi.service.resolver.HostedCapability;
import org.osgi.service.resolver.ResolutionException;
import org.osgi.service.resolver.ResolveContext;

/// One run of Felix's resolver, and the explanation of its failure. For one thread.
final class IndexContext extends ResolveContext {
    private static final int MAX_LISTED = 8;

    private final Offers offers;
    private final Request request;
    private final FeatureScope scope;
    private final Resource root;
    private final Set<Resource> chosen;
    private final SearchBudget budget;
    private final boolean borrowing;
    private final ServiceUses services;
    private final Set<Resource> passedOver = new HashSet<>();
    private final IdentityHashMap<Requirement, List<Capability>> ranked = new IdentityHashMap<>();
    /// For each capability, the latest ranking that has it.
    private final IdentityHashMap<Capability, List<Capability>> rankings = new IdentityHashMap<>();
    private Runnable cancel = () -> {};

    /// @param chosen bundles of the indexes that optional requirements may use
    /// @param borrowing as for [FeatureScope#narrow]
    IndexContext(
            Offers offers,
            FeatureScope scope,
            Resource root,
            Set<Resource> chosen,
            SearchBudget budget,
            boolean borrowing) {
        this.offers = offers;
        this.request = offers.request();
        this.scope = scope;
        this.root = root;
        this.chosen = chosen;
        this.budget = budget;
        this.borrowing = borrowing;
        this.services = new ServiceUses(request.wirings());
    }

    Map<Resource, List<Wire>> solve() throws Unresolvable {
        var logger = new Logger(Logger.LOG_ERROR) {
            @Override
            protected void doLog(int level, String message, Throwable throwable) {
                System.getLogger(IndexResolver.class.getName()).log(System.Logger.Level.ERROR, message, throwable);
            }
        };
        try {
            return ServiceUses.declared(new ResolverImpl(logger, 0).resolve(this));
        } catch (ResolutionException e) {
            if (budget.ended().isPresent()) {
                throw new Unresolvable(budget.ended().get() + rivals(), true);
            }
            String missing = leaves(root);
            throw new Unresolvable(
                    missing.isEmpty() ? "The bundles contradict each other: " + e.getMessage() : missing);
        }
    }

    /// Bundles of the indexes that would have met an optional requirement.
    Set<Resource> passedOver() {
        return passedOver;
    }

    /// Why a bundle was left out.
    String missing(Resource bundle) {
        String missing = leaves(bundle);
        return missing.isEmpty() ? "it contradicts the other bundles" : missing;
    }

    /// Names the requirements that nothing offers, and who asked for them.
    private String leaves(Resource from) {
        Set<String> missing = new LinkedHashSet<>();
        collectMissing(from, "", new HashSet<>(), missing);
        return listed(missing, "; ");
    }

    private static String listed(Collection<String> all, String separator) {
        String first = all.stream().limit(MAX_LISTED).collect(Collectors.joining(separator));
        return all.size() > MAX_LISTED ? "%s%sand %d more".formatted(first, separator, all.size() - MAX_LISTED) : first;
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
                                offered(requirement)));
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

    private String offered(Requirement requirement) {
        Optional<String> feature = offers.matching(requirement).stream()
                .filter(_ -> scope.contains(requirement.getResource()))
                .flatMap(c -> scope.featureOf(c.getResource()).stream())
                .findFirst();
        if (feature.isPresent()) {
            return "the feature %s has it. Load that first, or name it in a <feature>".formatted(feature.get());
        }
        String name = Requirements.name(requirement);
        Set<String> others = new LinkedHashSet<>();
        for (Capability c : offers.named(requirement.getNamespace(), name)) {
            Object version =
                    c.getAttributes().getOrDefault("version", c.getAttributes().get("bundle-version"));
            others.add((version == null ? "one" : version) + " from " + Requirements.name(c.getResource()));
        }
        if (others.isEmpty() && name.startsWith("osgi.serviceloader.")) {
            return "nothing offers it. Publish a ServiceLoader mediator, such as"
                    + " mvn:org.apache.aries.spifly/org.apache.aries.spifly.dynamic.bundle/1.3.7";
        }
        return others.isEmpty() ? "nothing offers it" : "only these are offered: " + String.join(", ", others);
    }

    /// The packages with several providers, which are what makes a search long.
    private String rivals() {
        Map<String, Set<String>> providers = new TreeMap<>();
        ranked.forEach((requirement, candidates) -> {
            if (requirement.getNamespace().equals(PackageNamespace.PACKAGE_NAMESPACE) && candidates.size() > 1) {
                candidates.forEach(c -> providers
                        .computeIfAbsent(Requirements.name(requirement), _ -> new TreeSet<>())
                        .add(Requirements.name(c.getResource())));
            }
        });
        Map<Set<String>, String> examples = new LinkedHashMap<>();
        providers.forEach((name, bundles) ->
                examples.putIfAbsent(bundles, "%s (%s)".formatted(name, String.join(", ", bundles))));
        return examples.isEmpty() || Thread.currentThread().isInterrupted()
                ? ""
                : ". Keep one provider of each package, or narrow the imports: " + listed(examples.values(), "; ");
    }

    List<String> undeclaredServices(Collection<Resource> resources) {
        return resources.stream()
                .flatMap(resource -> resource.getRequirements(null).stream())
                .filter(r -> !Requirements.isForResolve(r.getDirectives()) && !Requirements.isOptional(r))
                .filter(r -> !r.getNamespace().equals(FeatureManifest.BOOT_FEATURE))
                .filter(r -> candidates(r).isEmpty())
                .map(r -> "%s needs %s; no known bundle declares it"
                        .formatted(Requirements.name(r.getResource()), Requirements.describe(r)))
                .distinct()
                .toList();
    }

    @Override
    public void onCancel(Runnable callback) {
        cancel = callback;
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
        List<Capability> all = request.ranking().rank(requirement, candidates(requirement));
        return (scope.contains(requirement.getResource()) ? scope.narrow(requirement, all, borrowing) : all)
                .stream().map(services::shown).toList();
    }

    private List<Capability> candidates(Requirement requirement) {
        List<Capability> candidates = offers.matching(requirement);
        Resource requirer = requirement.getResource();
        if (!Requirements.isOptional(requirement) || requirer == root) {
            return candidates;
        }
        if (scope.contains(requirer)) {
            candidates.removeIf(c -> !scope.isOfferedOptionally(c.getResource()));
            return candidates;
        }
        candidates.stream()
                .map(Capability::getResource)
                .filter(provider -> provider != requirer && !offers.isPresent(provider))
                .forEach(passedOver::add);
        candidates.removeIf(c ->
                c.getResource() != requirer && !offers.isPresent(c.getResource()) && !chosen.contains(c.getResource()));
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

    private static Capability declared(Capability capability) {
        return capability instanceof HostedCapability hosted ? hosted.getDeclaredCapability() : capability;
    }

    @Override
    public boolean isEffective(Requirement requirement) {
        if (Requirements.isForResolve(requirement.getDirectives())) {
            return !Requirements.isDynamic(requirement) && !extendsFramework(requirement);
        }
        return !Requirements.isOptional(requirement)
                && (Requirements.isOfFeature(requirement.getDirectives())
                        || !findProviders(requirement).isEmpty());
    }

    /// The framework attaches its extensions itself, although their host is resolved (OSGi Core 3.15).
    private boolean extendsFramework(Requirement requirement) {
        return requirement.getNamespace().equals(HostNamespace.HOST_NAMESPACE)
                && offers.matching(ServiceUses.declared(requirement)).stream()
                        .filter(host -> offers.isPresent(host.getResource()))
                        .anyMatch(host -> IndexedResource.names(host).contains(Constants.SYSTEM_BUNDLE_SYMBOLICNAME));
    }

    /// The resolver calls this for each bundle of each combination that it tries, which makes it the measure of its
    /// work.
    @Override
    public Map<Resource, Wiring> getWirings() {
        if (!budget.step()) {
            cancel.run();
        }
        return services.wirings();
    }
}
