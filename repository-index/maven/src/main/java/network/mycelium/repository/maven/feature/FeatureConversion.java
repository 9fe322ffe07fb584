package network.mycelium.repository.maven.feature;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import network.mycelium.node.text.TextFile;
import network.mycelium.repository.FeatureManifest;
import network.mycelium.repository.RepositoryException;
import network.mycelium.repository.RepositoryException.Kind;
import network.mycelium.repository.SourceConverter.BundleFile;
import network.mycelium.repository.maven.bundle.PreparedBundle;
import network.mycelium.repository.maven.feature.Feature.Conditional;
import network.mycelium.repository.maven.feature.Feature.Content;
import network.mycelium.repository.maven.feature.Feature.Position;
import network.mycelium.repository.maven.feature.Feature.Reference;
import org.osgi.framework.VersionRange;

/// Converts features, with all that they can bring onto a node, into bundles. Each is converted whole or refused.
public final class FeatureConversion {
    /// The files of a conversion.
    public interface Sources extends FeatureCatalog.Fetcher {
        /// Gets a bundle, and makes it part of the result unless the node or the base has it.
        PreparedBundle bundle(String location, String referrer) throws IOException, RepositoryException;

        /// The build of a features file if that is a SNAPSHOT, else empty.
        String build(String origin) throws IOException, RepositoryException;

        Path temporary() throws IOException;

        void add(BundleFile generated);
    }

    private record Converted(BundleFile file, String build) {}

    private record LeftOut(Feature feature, Conditional conditional, RepositoryException why) {}

    private final FeatureCatalog catalog;
    private final Platform platform;
    private final Sources sources;
    private final Consumer<String> warnings;
    private final Map<String, Converted> converted = new HashMap<>();
    /// The ids of the features that are being converted, each with whether it is a prerequisite of the one before it.
    private final LinkedHashMap<String, Boolean> path = new LinkedHashMap<>();
    /// The names of the features that are always installed with a feature, by its name.
    private final Map<String, Set<String>> nested = new HashMap<>();
    private final List<Feature> withConditionals = new ArrayList<>();
    private final Set<String> configBundles = new HashSet<>();

    public FeatureConversion(FeatureCatalog catalog, Sources sources, Consumer<String> warnings) {
        this.catalog = catalog;
        this.platform = catalog.platform();
        this.sources = sources;
        this.warnings = warnings;
    }

    /// @return the bundles of these features themselves
    public List<BundleFile> convert(List<Feature> features) throws RepositoryException {
        List<BundleFile> roots = new ArrayList<>();
        for (Feature feature : features) {
            roots.add(convert(feature, false).orElseThrow().file());
            String component = platform.componentName(feature);
            if (!component.equals(feature.name())) {
                warnings.accept("The feature %s is the component %s.".formatted(feature.name(), component));
            }
        }
        List<LeftOut> failed = new ArrayList<>();
        Set<String> unmet = new TreeSet<>();
        // The list grows, because a conditional may name further features.
        for (int i = 0; i < withConditionals.size(); i++) {
            addConditionals(withConditionals.get(i), failed, unmet);
        }
        for (LeftOut one : failed) {
            if (Thread.currentThread().isInterrupted() || features.stream().anyMatch(root -> applies(one, root))) {
                throw one.why();
            }
            warnings.accept("A <conditional> that does not apply yet is left out. "
                    + one.why().getMessage());
        }
        if (!unmet.isEmpty()) {
            warnings.accept("Left out are the conditionals for these parts of Karaf, which a node does not have: %s."
                    .formatted(String.join(", ", unmet)));
        }
        return roots.stream().distinct().toList();
    }

    private boolean applies(LeftOut one, Feature root) {
        Set<String> installed = new HashSet<>();
        collect(root.name(), installed);
        return installed.contains(one.feature().name())
                && one.conditional().requirements().isEmpty()
                && one.conditional().features().stream()
                        .allMatch(condition -> isAlwaysMet(condition) || installed.contains(condition.name()));
    }

    private void collect(String name, Set<String> all) {
        if (all.add(name)) {
            nested.getOrDefault(name, Set.of()).forEach(inner -> collect(inner, all));
        }
    }

    /// @return empty while the feature is being converted: features may require each other
    private Optional<Converted> convert(Feature feature, boolean isPrerequisite) throws RepositoryException {
        if (path.containsKey(feature.id())) {
            checkCycle(feature, isPrerequisite);
            return Optional.empty();
        }
        if (!converted.containsKey(feature.id())) {
            path.put(feature.id(), isPrerequisite);
            try {
                converted.put(feature.id(), write(feature, describe(feature)));
            } finally {
                path.remove(feature.id());
            }
        }
        return Optional.of(converted.get(feature.id()));
    }

    private void checkCycle(Feature feature, boolean isPrerequisite) throws RepositoryException {
        List<String> cycle =
                path.keySet().stream().dropWhile(id -> !id.equals(feature.id())).toList();
        if (isPrerequisite || cycle.stream().skip(1).anyMatch(path::get)) {
            throw refused(
                    feature,
                    feature.position()
                            + ": it would have to be installed before itself: %s -> %s. Remove a prerequisite=\"true\""
                                    .formatted(String.join(" -> ", cycle), feature.id()));
        }
    }

    private FeatureBundle describe(Feature feature) throws RepositoryException {
        var bundle = FeatureBundle.of(feature, platform.componentName(feature));
        if (feature.isKarafs() && (Platform.BUILT_IN.contains(feature.name()) || catalog.isBoot(feature.name()))) {
            warnings.accept("The feature %s has no bundles here: the node stands in for it.".formatted(feature.name()));
            return bundle;
        }
        add(feature, feature.content(), bundle);
        feature.capabilities().forEach(bundle::provide);
        feature.requirements().forEach(clause -> bundle.require(clause + ";effective:=" + FeatureManifest.DECLARED));
        withConditionals.add(feature);
        return bundle;
    }

    private Converted write(Feature feature, FeatureBundle bundle) throws RepositoryException {
        return at(feature, feature.position(), () -> {
            bundle.include(sources.build(feature.position().origin()));
            var file = new BundleFile(
                    sources.temporary(), "The feature %s (%s)".formatted(feature.id(), feature.position()), "");
            bundle.write(file.file());
            sources.add(file);
            return new Converted(file, bundle.build());
        });
    }

    private boolean isAlwaysMet(Reference condition) {
        return Platform.BUILT_IN.contains(condition.name())
                || (catalog.isBoot(condition.name()) && platform.conditions().contains(condition.name()));
    }

    private void addConditionals(Feature feature, List<LeftOut> failed, Set<String> unmet) {
        int number = 0;
        for (Conditional conditional : feature.conditionals()) {
            var bundle = FeatureBundle.ofConditional(feature, ++number);
            List<Reference> features = conditional.features().stream()
                    .filter(condition -> !isAlwaysMet(condition))
                    .toList();
            List<String> missing = features.stream()
                    .map(Reference::name)
                    .filter(catalog::isBoot)
                    .toList();
            if (!missing.isEmpty()) {
                unmet.addAll(missing);
                continue;
            }
            List<String> conditions = new ArrayList<>(conditional.requirements());
            conditions.add(Clauses.feature(feature.name(), exactly(feature)));
            features.forEach(condition -> conditions.add(Clauses.feature(condition.name(), condition.versions())));
            conditions.forEach(clause -> bundle.require(Clauses.note(clause, FeatureManifest.CONDITION)));
            try {
                add(feature, conditional.content(), bundle);
                write(feature, bundle);
            } catch (RepositoryException e) {
                failed.add(new LeftOut(feature, conditional, e));
            }
        }
    }

    private static VersionRange exactly(Feature feature) {
        return new VersionRange('[', feature.version(), feature.version(), ']');
    }

    private void add(Feature feature, Content content, FeatureBundle bundle) throws RepositoryException {
        if (!content.refusals().isEmpty()) {
            throw refused(feature, String.join("; ", content.refusals()));
        }
        for (Reference reference : content.features()) {
            if (catalog.isBoot(reference.name())) {
                bundle.require(Clauses.base(FeatureManifest.BOOT_FEATURE, reference.name()));
            } else if (!Platform.BUILT_IN.contains(reference.name())) {
                addNested(feature, reference, bundle);
                if (!reference.dependency() && content == feature.content()) {
                    nested.computeIfAbsent(feature.name(), _ -> new HashSet<>()).add(reference.name());
                }
            }
        }
        for (Feature.Bundle listed : content.bundles()) {
            PreparedBundle member = at(
                    feature,
                    listed.position(),
                    () -> sources.bundle(listed.location(), listed.position().origin()));
            if (!member.isProvidedByNode() && !platform.bootBundles().contains(member.symbolicName())) {
                bundle.list(member, listed);
            }
        }
        for (Feature.Config config : content.configs()) {
            if (config.pid().equals("org.ops4j.pax.logging")) {
                warnings.accept(
                        "%s: the appenders and levels of Pax Logging have no effect. Bundles write to the node's log."
                                .formatted(config.position()));
            }
            String requirement = at(feature, config.position(), () -> {
                String text =
                        config.external() ? TextFile.read(fetch(config.text(), config.position())) : config.text();
                return add(ConfigBundle.of(config, ConfigText.read(text)), config.position());
            });
            bundle.require(requirement, "the configuration " + config.pid());
        }
        for (Feature.ConfigFile file : content.files()) {
            String requirement = at(
                    feature,
                    file.position(),
                    () -> add(
                            ConfigBundle.of(file, Files.readAllBytes(fetch(file.location(), file.position()))),
                            file.position()));
            bundle.require(requirement, "the file " + file.name().replaceFirst("[^/]+", "\\${$0}"));
        }
    }

    private Path fetch(String location, Position position) throws RepositoryException {
        return sources.fetch(location, position.origin());
    }

    /// @return the requirement for it
    private String add(ConfigBundle bundle, Position position) throws IOException {
        if (configBundles.add(bundle.name())) {
            Path file = sources.temporary();
            bundle.write(file);
            sources.add(new BundleFile(file, position.toString(), ""));
        }
        return bundle.requirement();
    }

    private void addNested(Feature feature, Reference reference, FeatureBundle bundle) throws RepositoryException {
        Optional<Feature> linked =
                reference.versions().equals(FeaturesFile.ANY) ? catalog.findLinked(reference) : Optional.empty();
        Optional<Feature> found = linked.isPresent() ? linked : catalog.find(reference, false);
        boolean isPublished = found.isEmpty() && platform.isPublished(reference);
        if (found.isEmpty() && !isPublished) {
            found = catalog.find(reference, true);
        }
        if (found.isEmpty() && !isPublished && !reference.dependency()) {
            throw new RepositoryException(
                    Kind.NOT_FOUND,
                    "%s: the feature %s requires the feature %s%s, which no features file defines%s. Add its file as a SOURCE, or choose other features with --feature NAME."
                            .formatted(
                                    reference.position(),
                                    feature.id(),
                                    reference.name(),
                                    reference.versions().equals(FeaturesFile.ANY) ? "" : " " + reference.versions(),
                                    catalog.remarks(reference)));
        }
        if (found.isPresent()) {
            convert(found.get(), reference.prerequisite()).ifPresent(inner -> bundle.include(inner.build()));
        }
        // An index has all releases that were ever imported, so its highest need not be the one that was meant.
        String clause = linked.map(lowest -> Clauses.featureFrom(reference.name(), lowest.version()))
                .orElseGet(() -> Clauses.feature(reference.name(), reference.versions()));
        if (reference.dependency() && !reference.prerequisite()) {
            bundle.require(
                    Clauses.note(clause, FeatureManifest.DEPENDENCY),
                    "the feature %s, if needed".formatted(reference.name()));
        } else {
            String order = reference.prerequisite() ? ";" + FeatureManifest.PREREQUISITE + ":=true" : "";
            bundle.require(clause + order, "the feature " + reference.name());
        }
    }

    @FunctionalInterface
    private interface Step<T> {
        T run() throws IOException, RepositoryException;
    }

    /// Names the feature and the line in any failure.
    private static <T> T at(Feature feature, Position position, Step<T> step) throws RepositoryException {
        try {
            return step.run();
        } catch (RepositoryException e) {
            throw new RepositoryException(
                    e.kind(), refused(feature, position + ": " + e.getMessage()).getMessage(), e);
        } catch (IOException | IllegalArgumentException e) {
            throw refused(feature, position + ": " + e.getMessage());
        }
    }

    private static RepositoryException refused(Feature feature, String why) {
        return new RepositoryException(
                Kind.INVALID, "The feature %s is refused. %s.".formatted(feature.id(), why.replaceFirst("\\.$", "")));
    }
}
