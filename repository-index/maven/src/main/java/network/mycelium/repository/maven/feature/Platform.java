package network.mycelium.repository.maven.feature;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import network.mycelium.repository.BundleRef;
import network.mycelium.repository.FeatureManifest;
import network.mycelium.repository.RepositoryIndex;
import network.mycelium.repository.RepositoryIndex.Provided;
import network.mycelium.repository.maven.bundle.SourceJar;
import org.osgi.framework.Version;

/// What a feature may assume without naming it, as it does on Karaf.
///
/// @param bootFeatures those that Karaf's base stands in for
/// @param conditions those of them whose conditionals apply
/// @param bootBundles the symbolic names of the bundles that the base stands in for
/// @param published the bundles of features in the node's indexes
/// @param repositories the features files that are searched last
/// @param isTaken whether a component that is no feature has a name
public record Platform(
        Set<String> bootFeatures,
        Set<String> conditions,
        Set<String> bootBundles,
        List<BundleRef> published,
        List<String> repositories,
        Predicate<String> isTaken) {

    /// Karaf features whose work the node's core does, or this component.
    static final Set<String> BUILT_IN = Set.of("scr", "wrap", "pax-url-wrap");

    /// Components of the node that are in no index until someone publishes an update.
    private static final Set<String> RESERVED = Set.of("core", "distribution");

    public static Platform of(RepositoryIndex index, List<String> repositories) {
        List<Provided> features = index.provided(FeatureManifest.BOOT_FEATURE, "");
        return new Platform(
                names(features, FeatureManifest.BOOT_FEATURE),
                names(
                        features.stream()
                                .filter(one -> "true".equals(one.attributes().get("conditions")))
                                .toList(),
                        FeatureManifest.BOOT_FEATURE),
                names(index.provided(FeatureManifest.BOOT_BUNDLE, ""), FeatureManifest.BOOT_BUNDLE),
                index.search(FeatureBundle.PREFIX),
                repositories,
                name -> isTaken(index, name));
    }

    /// A feature that is published under its own name keeps it.
    private static boolean isTaken(RepositoryIndex index, String name) {
        List<String> roots = index.search(name).stream()
                .filter(bundle -> index.componentOf(bundle).equals(Optional.of(name)))
                .map(BundleRef::symbolicName)
                .toList();
        return RESERVED.contains(name)
                || (!roots.contains(FeatureBundle.PREFIX + name)
                        && roots.stream().anyMatch(root -> !root.equals(FeatureBundle.EARLIER_PREFIX + name)));
    }

    /// The name under which a feature is loaded. Karaf's `http` and `ssh` must not replace the node's.
    String componentName(Feature feature) {
        String name = SourceJar.symbolicName(feature.name());
        return isTaken.test(name) ? "karaf-" + name : name;
    }

    private static Set<String> names(List<Provided> capabilities, String namespace) {
        return capabilities.stream().map(one -> one.attributes().get(namespace)).collect(Collectors.toSet());
    }

    boolean isPublished(Feature.Reference reference) {
        String name = FeatureBundle.PREFIX + SourceJar.symbolicName(reference.name());
        return published.stream()
                .filter(bundle -> bundle.symbolicName().equals(name))
                .map(bundle -> Version.parseVersion(bundle.version().replaceFirst("-\\d{8}-\\d{6}-.*", "")))
                .anyMatch(reference.versions()::includes);
    }
}
