package network.mycelium.repository.maven.feature;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import network.mycelium.repository.RepositoryException;
import network.mycelium.repository.RepositoryException.Kind;
import network.mycelium.repository.maven.feature.Feature.Position;
import network.mycelium.repository.maven.feature.Feature.Reference;
import network.mycelium.repository.maven.feature.FeaturesFile.Link;

/// The features of some features files. The files that they refer to are read only when a feature is missing, because
/// real ones lead to hundreds of features that nobody asked for.
public final class FeatureCatalog {
    /// Gets a file onto the disk.
    @FunctionalInterface
    public interface Fetcher {
        /// @param referrer the features file that names the location, or empty
        Path fetch(String location, String referrer) throws RepositoryException;
    }

    /// A range, or the newest version.
    private static final Pattern FLOATING = Pattern.compile("/([\\[(]|LATEST/|RELEASE/|/xml)");

    private final Fetcher fetcher;
    private final Platform platform;
    private final List<Feature> named = new ArrayList<>();
    private final List<Feature> known = new ArrayList<>();
    private final Queue<Link> unread = new ArrayDeque<>();
    private final Queue<Link> defaults = new ArrayDeque<>();
    private final Map<Path, FeaturesFile> read = new HashMap<>();
    private final Map<String, FeaturesFile> byOrigin = new HashMap<>();
    private final Map<Link, Optional<FeaturesFile>> followed = new HashMap<>();
    private final Set<String> linked = new HashSet<>();
    /// Why linked files could not be read. That matters only if a feature is missing.
    private final List<String> failures = new ArrayList<>();

    public FeatureCatalog(Fetcher fetcher, Platform platform) {
        this.fetcher = fetcher;
        this.platform = platform;
        platform.repositories().forEach(location -> defaults.add(new Link(location, new Position("", 0))));
    }

    Platform platform() {
        return platform;
    }

    /// Adds a file that the operator named.
    public void add(Path file, String origin) throws RepositoryException {
        named.addAll(read(file, origin).features());
    }

    private FeaturesFile read(Path path, String origin) throws RepositoryException {
        FeaturesFile file = read.get(path.normalize());
        if (file == null) {
            file = FeaturesFile.read(path, origin);
            read.put(path.normalize(), file);
            byOrigin.put(origin, file);
            file.repositories().stream()
                    .filter(link -> linked.add(link.location()))
                    .forEach(unread::add);
            known.addAll(file.features());
        }
        return file;
    }

    /// @param names each `NAME` or `NAME/VERSION`; empty for all features of the files that the operator named
    public List<Feature> select(Set<String> names) throws RepositoryException {
        if (names.isEmpty()) {
            return List.copyOf(named);
        }
        List<Feature> selected = new ArrayList<>();
        for (String name : names.stream().sorted().toList()) {
            String[] parts = name.split("/", 2);
            var reference = new Reference(
                    parts[0], FeaturesFile.range(parts.length > 1 ? parts[1] : ""), false, false, new Position("", 0));
            Optional<Feature> found = find(reference, false);
            selected.add((found.isPresent() ? found : find(reference, true))
                    .orElseThrow(() -> new RepositoryException(
                            Kind.NOT_FOUND,
                            "No features file among the sources defines the feature %s%s. `maven features SOURCE` lists them."
                                    .formatted(name, remarks(reference)))));
        }
        return selected;
    }

    /// Whether a name means a boot feature that Karaf's base stands in for, and not a user's own feature.
    boolean isBoot(String name) {
        return platform.bootFeatures().contains(name)
                && known.stream().noneMatch(feature -> feature.name().equals(name) && !feature.isKarafs());
    }

    /// The highest version in the first files that have one.
    ///
    /// @param inDefaults whether to search Karaf's own features files too
    Optional<Feature> find(Reference reference, boolean inDefaults) throws RepositoryException {
        while (true) {
            Optional<Feature> found = highest(known, reference);
            Link link = found.isPresent() ? null : inDefaults && !defaults.isEmpty() ? defaults.poll() : unread.poll();
            if (link == null) {
                return found;
            }
            follow(link);
        }
    }

    /// The highest version in the file that has the reference, or else in the nearest file that it links by a fixed
    /// version. No other source changes the result, so a feature is the same in each import.
    Optional<Feature> findLinked(Reference reference) throws RepositoryException {
        Queue<FeaturesFile> files = new ArrayDeque<>();
        Optional.ofNullable(byOrigin.get(reference.position().origin())).ifPresent(files::add);
        Queue<Link> links = new ArrayDeque<>();
        Set<String> seen = new HashSet<>();
        while (!files.isEmpty() || !links.isEmpty()) {
            FeaturesFile file = files.poll();
            if (file == null) {
                follow(links.remove()).ifPresent(files::add);
                continue;
            }
            Optional<Feature> found = highest(file.features(), reference);
            if (found.isPresent()) {
                return found;
            }
            file.repositories().stream()
                    .filter(link -> !FLOATING.matcher(link.location()).find() && seen.add(link.location()))
                    .forEach(links::add);
        }
        return Optional.empty();
    }

    private static Optional<Feature> highest(List<Feature> features, Reference reference) {
        return features.stream()
                .filter(f -> f.name().equals(reference.name())
                        && reference.versions().includes(f.version()))
                .max(Comparator.comparing(Feature::version));
    }

    /// @return empty if the file cannot be read
    private Optional<FeaturesFile> follow(Link link) throws RepositoryException {
        if (!followed.containsKey(link)) {
            followed.put(link, fetch(link));
        }
        return followed.get(link);
    }

    private Optional<FeaturesFile> fetch(Link link) throws RepositoryException {
        try {
            Path file = fetcher.fetch(link.location(), link.position().origin());
            return Optional.of(
                    read(file, link.location().matches("(mvn|https?):.*") ? link.location() : file.toString()));
        } catch (RepositoryException e) {
            if (Thread.currentThread().isInterrupted()) {
                throw e;
            }
            String where = link.position().origin().isEmpty() ? "" : link.position() + ": ";
            failures.add(where + e.getMessage().replaceFirst("\\.$", ""));
            return Optional.empty();
        }
    }

    /// What may explain a missing feature; empty or in parentheses.
    String remarks(Reference reference) {
        List<String> remarks = new ArrayList<>(failures);
        String versions = known.stream()
                .filter(feature -> feature.name().equals(reference.name()))
                .map(feature -> feature.version().toString())
                .distinct()
                .collect(Collectors.joining(", "));
        if (!versions.isEmpty()) {
            remarks.addFirst("defined are the versions " + versions);
        }
        return remarks.isEmpty() ? "" : remarks.stream().limit(3).collect(Collectors.joining("; ", " (", ")"));
    }
}
