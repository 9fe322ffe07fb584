package network.mycelium.repository;

import java.util.List;
import java.util.Map;
import org.osgi.resource.Capability;
import org.osgi.resource.Requirement;
import org.osgi.resource.Resource;

/// How a bundle without code describes a Karaf feature, or one of its conditionals. Its ordinary requirements name the
/// bundles and features that are always installed with it. The format is in docs/formats.md.
///
/// @since 1.7
public final class FeatureManifest {
    /// The namespace of a feature's name and declared version.
    public static final String FEATURE = "karaf.feature";

    /// The namespace in which a conditional names the feature that it belongs to.
    public static final String CONDITIONAL = "karaf.feature.conditional";

    /// The namespace of the bundles that a feature lists, by symbolic name.
    public static final String MEMBER = "karaf.feature.bundle";

    /// The namespace of the boot features that Karaf's base stands in for.
    public static final String BOOT_FEATURE = "mycelium.karaf.feature";

    /// The namespace of the bundles that Karaf's base stands in for.
    public static final String BOOT_BUNDLE = "mycelium.karaf.bundle";

    /// The `effective` directive of a feature's own capabilities and requirements, which the framework does not wire.
    public static final String DECLARED = "karaf";

    /// The `effective` directive of a requirement on a feature that is installed only if something needs it.
    public static final String DEPENDENCY = "karaf.dependency";

    /// The `effective` directive of the conditions of a conditional, among which is its own feature.
    public static final String CONDITION = "karaf.condition";

    /// The directive of a requirement on a feature whose bundles start before all others.
    public static final String PREREQUISITE = "prerequisite";

    /// The directive of a requirement that names no version in its features file. Its range starts at the version that
    /// was imported with it, which it gets unless other features run a higher one.
    ///
    /// @since 1.8
    public static final String LOWEST = "lowest";

    /// A bundle that a feature lists.
    ///
    /// @param id as [BundleRef#id]
    /// @param dependency installed only if another bundle can use it
    /// @param start false if it is only resolved
    public record Member(String id, boolean dependency, long startLevel, boolean start) {}

    private FeatureManifest() {}

    /// Whether a bundle describes a feature or a conditional.
    public static boolean isFeature(Resource bundle) {
        return !bundle.getCapabilities(FEATURE).isEmpty() || isConditional(bundle);
    }

    /// Whether a bundle describes a conditional.
    public static boolean isConditional(Resource bundle) {
        return !bundle.getCapabilities(CONDITIONAL).isEmpty();
    }

    /// Whether a bundle is Karaf's base.
    public static boolean isBase(Resource bundle) {
        return !bundle.getCapabilities(BOOT_FEATURE).isEmpty();
    }

    /// The bundles that a feature lists itself; none for any other bundle.
    public static List<Member> members(Resource feature) {
        return feature.getCapabilities(MEMBER).stream()
                .map(FeatureManifest::member)
                .toList();
    }

    /// Reads a capability of the namespace [#MEMBER].
    public static Member member(Capability capability) {
        Map<String, Object> attributes = capability.getAttributes();
        return new Member(
                attributes.get(MEMBER) + " " + attributes.get("version"),
                "true".equals(attributes.get("dependency")),
                attributes.get("start-level") instanceof Long level ? level : 0,
                !"false".equals(attributes.get("start")));
    }

    /// The requirements with this `effective` directive.
    public static List<Requirement> requirements(Resource feature, String effective) {
        return feature.getRequirements(null).stream()
                .filter(r -> effective.equals(r.getDirectives().getOrDefault("effective", "resolve")))
                .toList();
    }
}
