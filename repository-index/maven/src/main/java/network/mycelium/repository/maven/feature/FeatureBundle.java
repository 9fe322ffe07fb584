package network.mycelium.repository.maven.feature;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.mycelium.repository.FeatureManifest;
import network.mycelium.repository.maven.bundle.Jars;
import network.mycelium.repository.maven.bundle.PreparedBundle;
import network.mycelium.repository.maven.bundle.SourceJar;
import org.osgi.framework.Constants;

/// Builds the bundle that stands for a feature or for one of its conditionals, so that nodes need no features file and
/// no Maven. See [FeatureManifest].
final class FeatureBundle {
    static final String PREFIX = "karaf.feature.";
    /// Earlier releases wrote other content under this prefix, and a published version never changes.
    static final String EARLIER_PREFIX = "feature.";

    private final Feature feature;
    private final String name;
    /// Empty for a conditional.
    private final String component;

    private final Set<String> capabilities = new LinkedHashSet<>();
    private final Set<String> requirements = new LinkedHashSet<>();
    private final List<String> parts = new ArrayList<>();
    private final List<String> builds = new ArrayList<>();

    private FeatureBundle(Feature feature, String name, String namespace, String component) {
        this.feature = feature;
        this.name = name;
        this.component = component;
        capabilities.add(
                "%s;%1$s=\"%s\";version:Version=\"%s\"".formatted(namespace, feature.name(), feature.version()));
    }

    static FeatureBundle of(Feature feature, String component) {
        String name = PREFIX + SourceJar.symbolicName(feature.name());
        var bundle = new FeatureBundle(feature, name, FeatureManifest.FEATURE, component);
        bundle.require(Clauses.base(FeatureManifest.BOOT_FEATURE, "framework"));
        return bundle;
    }

    /// @param number its position among the feature's conditionals, from 1
    static FeatureBundle ofConditional(Feature feature, int number) {
        String name = "karaf.conditional.%s.%d".formatted(SourceJar.symbolicName(feature.name()), number);
        return new FeatureBundle(feature, name, FeatureManifest.CONDITIONAL, "");
    }

    void provide(String clause) {
        capabilities.add(clause);
    }

    void require(String clause) {
        requirements.add(clause);
    }

    /// @param part in words, for the component's page
    void require(String clause, String part) {
        require(clause);
        parts.add(part);
    }

    void list(PreparedBundle bundle, Feature.Bundle listed) {
        provide("%s;%1$s=\"%s\";version:Version=\"%s\";start-level:Long=%d%s%s"
                .formatted(
                        FeatureManifest.MEMBER,
                        bundle.symbolicName(),
                        bundle.version(),
                        listed.startLevel(),
                        listed.dependency() ? ";dependency=true" : "",
                        listed.start() ? "" : ";start=false"));
        if (!listed.dependency()) {
            require(Clauses.bundle(bundle.symbolicName(), bundle.version().toString()));
        }
        parts.add("the bundle %s %s%s"
                .formatted(bundle.symbolicName(), bundle.version(), listed.dependency() ? ", if needed" : ""));
        include(bundle.build());
    }

    /// @param build of a SNAPSHOT that it depends on; empty for a release
    void include(String build) {
        if (!build.isEmpty()) {
            builds.add(build);
        }
    }

    /// Empty unless it depends on a SNAPSHOT. Then each build gives it a new version.
    String build() {
        return builds.stream()
                .max(String::compareTo)
                .map(newest -> newest.replaceFirst("^([^-]*-[^-]*-[^-]*).*", "$1") + "-"
                        + ConfigBundle.digest(
                                List.of(builds, capabilities, requirements).toString()))
                .orElse("");
    }

    void write(Path to) throws IOException {
        String version = feature.version().toString();
        if (!builds.isEmpty()) {
            version = PreparedBundle.withBuild(version, build());
        }
        List<String> provided = new ArrayList<>(capabilities);
        Map<String, byte[]> files = new HashMap<>();
        if (!component.isEmpty()) {
            provided.add("mycelium.component;mycelium.component=\"%s\";version:Version=\"%s\""
                    .formatted(component, version));
            var page = new StringBuilder(
                    "# %s\n\n%s\n\nA Karaf feature with:\n\n".formatted(feature.name(), feature.description()));
            parts.stream()
                    .distinct()
                    .forEach(part -> page.append("- ").append(part).append('\n'));
            files.put("OSGI-INF/README.md", page.toString().getBytes(StandardCharsets.UTF_8));
        }
        Jars.write(
                Map.of(
                        Constants.BUNDLE_MANIFESTVERSION,
                        "2",
                        Constants.BUNDLE_SYMBOLICNAME,
                        name,
                        Constants.BUNDLE_VERSION,
                        version,
                        Constants.PROVIDE_CAPABILITY,
                        String.join(",", provided),
                        Constants.REQUIRE_CAPABILITY,
                        String.join(",", requirements)),
                files,
                to);
    }
}
