package network.mycelium.repository.maven.feature;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import network.mycelium.repository.RepositoryException;
import network.mycelium.repository.RepositoryException.Kind;
import network.mycelium.repository.maven.feature.Feature.Conditional;
import network.mycelium.repository.maven.feature.Feature.Content;
import network.mycelium.repository.maven.feature.Feature.Reference;
import org.osgi.framework.VersionRange;

/// The features of some features files. The files that they refer to are read only when a feature is missing, because
/// real ones lead to hundreds of features that nobody asked for.
public final class FeatureCatalog {
    /// Karaf features whose work the node's core does, or this component.
    private static final Set<String> BUILT_IN = Set.of("scr", "wrap");

    /// Gets a features file onto the disk.
    @FunctionalInterface
    public interface Fetcher {
        /// @param referrer the file that names the location, or empty
        Path fetch(String location, String referrer) throws RepositoryException;
    }

    /// A bundle of a feature or of one that is nested in it.
    ///
    /// @param origin the features file that names it
    public record Member(String location, String origin, boolean required) {}

    /// A feature together with all that are nested in it.
    public record Expansion(Feature feature, List<Member> members, Map<String, Map<String, String>> configurations) {}

    private record Link(String location, String referrer) {}

    private final Fetcher fetcher;
    private final Consumer<String> warnings;
    private final List<Feature> named = new ArrayList<>();
    private final List<Feature> known = new ArrayList<>();
    private final Queue<Link> unread = new ArrayDeque<>();
    private final Set<Path> read = new HashSet<>();
    private final Set<String> linked = new HashSet<>();

    public FeatureCatalog(Fetcher fetcher, Consumer<String> warnings) {
        this.fetcher = fetcher;
        this.warnings = warnings;
    }

    /// Adds a file that the operator named.
    public void add(Path file, String origin) throws RepositoryException {
        named.addAll(read(file, origin));
    }

    private List<Feature> read(Path path, String origin) throws RepositoryException {
        if (!read.add(path.normalize())) {
            return List.of();
        }
        FeaturesFile file = FeaturesFile.read(path, origin);
        file.unsupported().forEach(what -> warnings.accept("%s: %s is not supported.".formatted(origin, what)));
        file.repositories().stream().filter(linked::add).forEach(location -> unread.add(new Link(location, origin)));
        known.addAll(file.features());
        return file.features();
    }

    /// @param names empty for all features of the files that the operator named
    public List<Feature> select(Set<String> names) throws RepositoryException {
        if (names.isEmpty()) {
            return List.copyOf(named);
        }
        List<Feature> selected = new ArrayList<>();
        for (String name : names.stream().sorted().toList()) {
            selected.add(find(new Reference(name, new VersionRange("0"), false))
                    .orElseThrow(() -> new RepositoryException(
                            Kind.NOT_FOUND,
                            "No features file among the sources defines the feature %s. `maven features SOURCE` lists them."
                                    .formatted(name))));
        }
        return selected;
    }

    private Optional<Feature> find(Reference reference) throws RepositoryException {
        while (true) {
            Optional<Feature> found = known.stream()
                    .filter(f -> f.name().equals(reference.name())
                            && reference.versions().includes(f.version()))
                    .max(Comparator.comparing(Feature::version));
            if (found.isPresent() || unread.isEmpty()) {
                return found;
            }
            Link link = unread.remove();
            Path file = fetcher.fetch(link.location(), link.referrer());
            read(file, link.location().matches("(mvn|https?):.*") ? link.location() : file.toString());
        }
    }

    public Expansion expand(Feature feature) throws RepositoryException {
        var walk = new Walk();
        walk.visit(feature, true);
        walk.applyConditionals();
        return new Expansion(feature, walk.members, walk.configurations);
    }

    private final class Walk {
        private record Pending(Feature feature, Conditional conditional, boolean required) {}

        private final List<Member> members = new ArrayList<>();
        private final Map<String, Map<String, String>> configurations = new TreeMap<>();
        /// Whether each visited feature is required, by its id.
        private final Map<String, Boolean> visited = new LinkedHashMap<>();
        private final Set<String> present = new HashSet<>(BUILT_IN);
        private final List<Pending> pending = new ArrayList<>();

        void visit(Feature feature, boolean required) throws RepositoryException {
            Boolean before = visited.get(feature.id());
            if (before != null && (before || !required)) {
                return;
            }
            visited.put(feature.id(), required);
            present.add(feature.name());
            feature.conditionals().forEach(conditional -> pending.add(new Pending(feature, conditional, required)));
            include(feature, feature.content(), required);
        }

        private void include(Feature feature, Content content, boolean required) throws RepositoryException {
            for (Reference reference : content.features()) {
                if (BUILT_IN.contains(reference.name())) {
                    continue;
                }
                Optional<Feature> nested = find(reference);
                if (nested.isPresent()) {
                    visit(nested.get(), required && !reference.dependency());
                } else if (reference.dependency()) {
                    warn(feature, "the optional feature %s is in no features file".formatted(reference.name()));
                } else {
                    throw new RepositoryException(
                            Kind.NOT_FOUND,
                            "The feature %s requires the feature %s %s, which no features file defines. Add its file as a SOURCE, or choose other features with --feature NAME."
                                    .formatted(feature.id(), reference.name(), reference.versions()));
                }
            }
            content.bundles()
                    .forEach(b -> members.add(new Member(b.location(), feature.origin(), required && !b.dependency())));
            // After the nested features, so that the outer one's values win.
            content.configurations()
                    .forEach((pid, values) -> configurations
                            .computeIfAbsent(pid, _ -> new TreeMap<>())
                            .putAll(values));
            content.unsupported().forEach(what -> warn(feature, what + " is not supported and was ignored"));
        }

        void applyConditionals() throws RepositoryException {
            for (Optional<Pending> met = nextMet(); met.isPresent(); met = nextMet()) {
                pending.remove(met.get());
                include(
                        met.get().feature(),
                        met.get().conditional().content(),
                        met.get().required());
            }
            for (Pending unmet : pending) {
                warn(
                        unmet.feature(),
                        "the <conditional> for %s was left out, because that is not part of the feature"
                                .formatted(String.join(", ", unmet.conditional().conditions())));
            }
        }

        private Optional<Pending> nextMet() {
            return pending.stream()
                    .filter(p -> p.conditional().conditions().stream().allMatch(c -> present.contains(c.split("/")[0])))
                    .findFirst();
        }

        private void warn(Feature feature, String what) {
            warnings.accept("Feature %s: %s.".formatted(feature.id(), what));
        }
    }
}
