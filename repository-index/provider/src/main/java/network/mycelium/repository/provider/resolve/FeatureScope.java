package network.mycelium.repository.provider.resolve;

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
import network.mycelium.repository.FeatureManifest;
import network.mycelium.repository.FeatureManifest.Member;
import network.mycelium.repository.RepositoryIndex.Ranking;
import org.osgi.framework.Version;
import org.osgi.framework.namespace.IdentityNamespace;
import org.osgi.framework.namespace.PackageNamespace;
import org.osgi.resource.Capability;
import org.osgi.resource.Requirement;
import org.osgi.resource.Resource;

/// The features of one resolution, and the bundles that they list. Karaf resolves against these bundles alone, while an
/// index has all that was ever published. So the scope narrows and orders the candidates as Karaf would.
///
/// Bundles are known by name and version, because one may be both present and in an index. For one thread.
final class FeatureScope {
    /// Why a provider is preferred, the strongest reason first.
    private enum Standing {
        CORE,
        BASE,
        REQUIRED,
        DEPENDENCY,
        OUTSIDE
    }

    private final Offers offers;
    private final Ranking ranking;
    private final Set<String> excluded;
    /// Karaf's base, with the bundles that it requires by name.
    private final Set<String> base = new HashSet<>();
    /// The features and conditionals that will be installed.
    private final Map<String, Resource> features = new LinkedHashMap<>();
    /// Their bundles that are certain to be installed.
    private final Set<String> required = new HashSet<>();
    /// The symbolic names of the bundles that they always install, except the OSGi APIs, which the core shares.
    private final Set<String> listedNames = new HashSet<>();
    /// The bundles and features that are installed only if something uses them.
    private final Set<String> dependencies = new HashSet<>();
    /// The providers of their resolved bundles, even those that no feature lists any more.
    private final Set<Resource> inUse = new HashSet<>();
    /// The feature with `dependency="true"` that comes with each of its bundles.
    private final Map<String, Resource> owners = new HashMap<>();

    /// @param roots the bundles that are asked for; the scope is empty unless there is a feature among them
    /// @param used other bundles that are known to be installed, which may meet conditions
    /// @param excluded features that turned out not to resolve
    FeatureScope(Offers offers, Collection<Resource> roots, Set<String> used, Set<String> excluded) {
        this.offers = offers;
        this.ranking = offers.request().ranking();
        this.excluded = excluded;
        roots.stream().filter(FeatureManifest::isFeature).forEach(this::include);
        if (features.isEmpty()) {
            return;
        }
        features.values().stream()
                .flatMap(feature -> feature.getRequirements(FeatureManifest.BOOT_FEATURE).stream())
                .forEach(this::includeBase);
        offers.request().present().stream()
                .filter(bundle -> isStaying(bundle) && FeatureManifest.isFeature(bundle))
                .filter(feature -> !FeatureManifest.isConditional(feature))
                .forEach(this::include);
        for (List<Resource> met = metConditionals(used); !met.isEmpty(); met = metConditionals(used)) {
            met.forEach(this::include);
        }
        features.values().forEach(this::offerDependencies);
        offers.request().wirings().forEach((bundle, wiring) -> {
            if (contains(bundle)) {
                wiring.getRequiredResourceWires(PackageNamespace.PACKAGE_NAMESPACE)
                        .forEach(wire -> inUse.add(wire.getProvider()));
            }
        });
        Set<Resource> visited = new HashSet<>();
        features.values().forEach(feature -> promoteSoleProviders(feature, visited));
    }

    private static String id(Resource resource) {
        return Requirements.name(resource);
    }

    private boolean isStaying(Resource resource) {
        return offers.isPresent(resource) && !ranking.isReplaceable(resource);
    }

    private Optional<Resource> provider(Requirement requirement) {
        return offers.ranked(requirement).stream()
                .map(Capability::getResource)
                .filter(feature -> !excluded.contains(id(feature)))
                .findFirst();
    }

    private List<Resource> nested(Resource feature) {
        return feature.getRequirements(FeatureManifest.FEATURE).stream()
                .filter(requirement -> !Requirements.isOptional(requirement))
                .flatMap(requirement -> provider(requirement).stream())
                .toList();
    }

    private void includeBase(Requirement requirement) {
        provider(requirement)
                .filter(bundle -> base.add(id(bundle)))
                .ifPresent(bundle -> bundle.getRequirements(IdentityNamespace.IDENTITY_NAMESPACE)
                        .forEach(this::includeBase));
    }

    private void include(Resource feature) {
        if (excluded.contains(id(feature)) || features.putIfAbsent(id(feature), feature) != null) {
            return;
        }
        required.add(id(feature));
        for (Member member : FeatureManifest.members(feature)) {
            (member.dependency() ? dependencies : required).add(member.id());
            if (!member.dependency() && !member.id().startsWith("org.osgi.")) {
                listedNames.add(member.id().split(" ", 2)[0]);
            }
        }
        nested(feature).forEach(this::include);
    }

    /// Makes a feature and its bundles candidates.
    private void offer(Resource feature, Resource owner) {
        if (features.containsKey(id(feature)) || !dependencies.add(id(feature))) {
            return;
        }
        for (Member member : FeatureManifest.members(feature)) {
            if (dependencies.add(member.id()) && !member.dependency() && !required.contains(member.id())) {
                owners.put(member.id(), owner);
            }
        }
        nested(feature).forEach(inner -> offer(inner, owner));
        offerDependencies(feature);
    }

    private void offerDependencies(Resource feature) {
        for (Requirement dependency : FeatureManifest.requirements(feature, FeatureManifest.DEPENDENCY)) {
            provider(dependency).ifPresent(optional -> offer(optional, optional));
        }
    }

    private List<Resource> metConditionals(Set<String> used) {
        // Of the builds of a SNAPSHOT, the one that stays or else the newest.
        Map<String, Resource> byName = new LinkedHashMap<>();
        features.values().stream()
                .flatMap(feature -> feature.getCapabilities(FeatureManifest.FEATURE).stream())
                .map(name -> String.valueOf(name.getAttributes().get(FeatureManifest.FEATURE)))
                .flatMap(name -> offers.named(FeatureManifest.CONDITIONAL, name).stream())
                .sorted(Comparator.comparing((Capability c) -> !isStaying(c.getResource()))
                        .thenComparing(c -> bundleVersion(c.getResource()), Comparator.reverseOrder()))
                .forEach(c -> byName.putIfAbsent(symbolicName(c.getResource()) + Offers.version(c), c.getResource()));
        return byName.values().stream()
                .filter(conditional -> !features.containsKey(id(conditional)) && !excluded.contains(id(conditional)))
                .filter(conditional -> FeatureManifest.requirements(conditional, FeatureManifest.CONDITION).stream()
                        .allMatch(condition -> isMet(condition, used)))
                .toList();
    }

    private boolean isMet(Requirement condition, Set<String> used) {
        return offers.matching(condition).stream()
                .map(Capability::getResource)
                .anyMatch(provider -> isStaying(provider)
                        || base.contains(id(provider))
                        || required.contains(id(provider))
                        || used.contains(id(provider)));
    }

    /// A bundle that alone meets some requirement is installed anyway, so it is preferred for its other packages too.
    private void promoteSoleProviders(Resource requirer, Set<Resource> visited) {
        if (!visited.add(requirer) || offers.request().wirings().containsKey(requirer)) {
            return;
        }
        for (Requirement requirement : requirer.getRequirements(null)) {
            if (Requirements.isOptional(requirement)) {
                continue;
            }
            List<Resource> providers = offers.matching(requirement).stream()
                    .map(Capability::getResource)
                    .filter(provider -> standing(provider) != Standing.OUTSIDE)
                    .distinct()
                    .toList();
            if (providers.size() == 1 && standing(providers.getFirst()).compareTo(Standing.BASE) > 0) {
                required.add(id(providers.getFirst()));
                promoteSoleProviders(providers.getFirst(), visited);
            }
        }
    }

    private Standing standing(Resource bundle) {
        String id = id(bundle);
        if (ranking.isCore(bundle)) {
            // The core has libraries of its own, such as H2. A feature that lists another version means that one.
            return listedNames.contains(symbolicName(bundle)) && !required.contains(id)
                    ? Standing.DEPENDENCY
                    : Standing.CORE;
        }
        if (base.contains(id)) {
            return Standing.BASE;
        }
        if (required.contains(id) || inUse.contains(bundle) || (dependencies.contains(id) && isStaying(bundle))) {
            return Standing.REQUIRED;
        }
        return dependencies.contains(id) ? Standing.DEPENDENCY : Standing.OUTSIDE;
    }

    /// Whether a bundle is one of the features, or listed by one.
    boolean contains(Resource bundle) {
        String id = id(bundle);
        return required.contains(id) || dependencies.contains(id);
    }

    /// Whether an optional requirement of a feature's bundle may use a provider, and so install it.
    boolean isOfferedOptionally(Resource provider) {
        return standing(provider) != Standing.OUTSIDE || isStaying(provider);
    }

    /// Orders the ranked candidates of a requirement of a bundle in this scope, and drops those that Karaf would not
    /// see.
    ///
    /// @param borrowing whether the bundles of features outside the scope may be used as a last resort
    List<Capability> narrow(Requirement requirement, List<Capability> ranked, boolean borrowing) {
        List<Capability> candidates = new ArrayList<>(ranked);
        Comparator<Capability> order = Comparator.comparing(c -> standing(c.getResource()));
        boolean isPackage = requirement.getNamespace().equals(PackageNamespace.PACKAGE_NAMESPACE);
        if (isPackage && offers.isPresent(requirement.getResource())) {
            // An installed bundle prefers the providers that it has, which the ranking puts first, while they are
            // listed.
            order = order.thenComparing(c -> !contains(c.getResource()) && isOutdated(c.getResource(), ranked));
        } else if (isPackage) {
            order = order.thenComparing(c -> !offers.isPresent(c.getResource()) || isOutdated(c.getResource(), ranked))
                    .thenComparing(Offers::version, Comparator.reverseOrder())
                    .thenComparing(c -> bundleVersion(c.getResource()), Comparator.reverseOrder())
                    .thenComparing(c -> symbolicName(c.getResource()));
        }
        candidates.sort(order);
        if (requirement.getNamespace().equals(FeatureManifest.FEATURE) || candidates.isEmpty()) {
            return candidates;
        }
        boolean isMetInside = standing(candidates.getFirst().getResource()) != Standing.OUTSIDE;
        if (isMetInside || !offers.isPresent(requirement.getResource())) {
            candidates.removeIf(c -> standing(c.getResource()) == Standing.OUTSIDE
                    && !offers.isPresent(c.getResource())
                    && (isMetInside || (!borrowing && featureOf(c.getResource()).isPresent())));
        }
        return candidates;
    }

    /// Whether the features are about to install a newer version of a present library.
    private boolean isOutdated(Resource present, List<Capability> candidates) {
        return candidates.stream()
                        .map(Capability::getResource)
                        .filter(other -> !offers.isPresent(other) && required.contains(id(other)))
                        .anyMatch(other -> isNewer(other, present))
                && !(contains(present) && ranking.hasServiceInterface(present));
    }

    /// The name of a feature that has a bundle, if any has it.
    Optional<String> featureOf(Resource bundle) {
        List<Resource> listing = FeatureManifest.isFeature(bundle)
                ? List.of(bundle)
                : offers.named(FeatureManifest.MEMBER, symbolicName(bundle)).stream()
                        .filter(c -> FeatureManifest.member(c).id().equals(id(bundle)))
                        .sorted(Comparator.comparing(
                                c -> FeatureManifest.member(c).dependency()))
                        .map(Capability::getResource)
                        .toList();
        return listing.stream()
                .flatMap(feature -> feature.getCapabilities(FeatureManifest.FEATURE).stream())
                .map(name -> String.valueOf(name.getAttributes().get(FeatureManifest.FEATURE)))
                .findFirst();
    }

    /// The features and conditionals that will be installed.
    Collection<Resource> features() {
        return features.values();
    }

    /// The nested features whose users all accept a higher version that is in this scope too.
    List<String> redundant(Collection<Resource> roots) {
        List<Resource> all = features.values().stream()
                .filter(feature -> !FeatureManifest.isConditional(feature))
                .toList();
        return all.stream()
                .filter(lower -> !isStaying(lower) && !roots.contains(lower))
                .filter(lower -> all.stream().anyMatch(higher -> isNewer(higher, lower) && canReplace(higher, lower)))
                .map(FeatureScope::id)
                .toList();
    }

    private boolean canReplace(Resource higher, Resource lower) {
        return features.values().stream()
                .flatMap(user -> user.getRequirements(FeatureManifest.FEATURE).stream())
                .filter(requirement -> !Requirements.isOptional(requirement))
                .map(requirement -> offers.matching(requirement).stream()
                        .map(candidate -> id(candidate.getResource()))
                        .toList())
                .allMatch(accepted -> !accepted.contains(id(lower)) || accepted.contains(id(higher)));
    }

    private static boolean isNewer(Resource one, Resource other) {
        return symbolicName(one).equals(symbolicName(other))
                && bundleVersion(one).compareTo(bundleVersion(other)) > 0;
    }

    /// The features outside this scope that a resolution takes, or whose bundles it takes.
    Set<Resource> pulledIn(Collection<Resource> resolved) {
        Set<Resource> pulled = new LinkedHashSet<>();
        for (Resource bundle : resolved) {
            pulled.add(FeatureManifest.isFeature(bundle) ? bundle : owners.getOrDefault(id(bundle), bundle));
        }
        pulled.removeIf(one -> !FeatureManifest.isFeature(one) || features.containsKey(id(one)));
        return pulled;
    }

    private static String symbolicName(Resource bundle) {
        return id(bundle).split(" ", 2)[0];
    }

    private static Version bundleVersion(Resource bundle) {
        return bundle.getCapabilities(IdentityNamespace.IDENTITY_NAMESPACE).stream()
                .map(Offers::version)
                .findFirst()
                .orElse(Version.emptyVersion);
    }
}
