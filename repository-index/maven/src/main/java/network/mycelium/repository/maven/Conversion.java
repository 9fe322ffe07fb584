package network.mycelium.repository.maven;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import network.mycelium.files.Sha256;
import network.mycelium.repository.RepositoryException;
import network.mycelium.repository.RepositoryException.Kind;
import network.mycelium.repository.SourceConverter.BundleFile;
import network.mycelium.repository.SourceConverter.Request;
import network.mycelium.repository.maven.bundle.JarWrapper;
import network.mycelium.repository.maven.bundle.Jars;
import network.mycelium.repository.maven.bundle.PreparedBundle;
import network.mycelium.repository.maven.bundle.SourceJar;
import network.mycelium.repository.maven.bundle.WrapUrl;
import network.mycelium.repository.maven.feature.Feature;
import network.mycelium.repository.maven.feature.FeatureBundle;
import network.mycelium.repository.maven.feature.FeatureCatalog;
import network.mycelium.repository.maven.resolver.Coordinates;
import network.mycelium.repository.maven.resolver.MavenSession;
import org.eclipse.aether.artifact.Artifact;
import org.eclipse.aether.artifact.DefaultArtifact;
import org.osgi.framework.Constants;

/// Turns the sources of one request into bundle files.
final class Conversion {
    /// The ServiceLoader mediator that slf4j 2 and others require.
    private static final String SPI_FLY = "mvn:org.apache.aries.spifly/org.apache.aries.spifly.dynamic.bundle/1.3.7";

    /// The ASM that SPI Fly's POM names cannot read the class files of Java 25.
    private static final List<Artifact> SPI_FLY_ASM = Stream.of("", "-analysis", "-commons", "-tree", "-util")
            .<Artifact>map(part -> new DefaultArtifact("org.ow2.asm:asm" + part + ":9.11.1"))
            .toList();

    private final Request request;
    private final MavenSession maven;
    private final Consumer<String> warnings;
    private final Consumer<String> progress;
    private final SourceFiles files;
    private final FeatureCatalog catalog;
    /// By source, in the order in which they were found.
    private final Map<String, PreparedBundle> bundles = new LinkedHashMap<>();
    /// The bundles of features, by location and features file; empty for those that are left out.
    private final Map<List<String>, Optional<PreparedBundle>> members = new HashMap<>();
    private final List<BundleFile> result = new ArrayList<>();

    Conversion(Request request, MavenSession maven, Consumer<String> warnings, Consumer<String> progress) {
        this.progress = progress;
        this.request = request;
        this.maven = maven;
        this.warnings = warnings;
        this.files = new SourceFiles(maven, request.workDirectory(), progress);
        this.catalog = new FeatureCatalog(files::fetch, warnings);
    }

    @FunctionalInterface
    private interface Step {
        void run() throws IOException, RepositoryException;
    }

    /// Names the source in any failure.
    private static void convert(String source, Step step) throws RepositoryException {
        if (Thread.currentThread().isInterrupted()) {
            throw new RepositoryException(Kind.UNAVAILABLE, "Cancelled before %s was read.".formatted(source));
        }
        try {
            step.run();
        } catch (IOException | IllegalArgumentException e) {
            throw new RepositoryException(Kind.INVALID, "%s cannot be converted: %s.".formatted(source, e), e);
        }
    }

    List<BundleFile> run() throws RepositoryException {
        Map<String, SourceJar> jars = new LinkedHashMap<>();
        for (String source : request.sources()) {
            convert(source, () -> add(source, jars));
        }
        for (Feature feature : catalog.select(request.features())) {
            convert("The feature " + feature.id(), () -> addFeature(feature));
        }
        for (var jar : jars.entrySet()) {
            convert(jar.getKey(), () -> addFile(jar.getKey(), jar.getValue(), List.copyOf(jars.values())));
        }
        if (bundles.values().stream().anyMatch(PreparedBundle::requiresMediator)
                && bundles.values().stream().noneMatch(PreparedBundle::isMediator)) {
            convert(SPI_FLY, () -> addWithDependencies(Coordinates.parse(SPI_FLY)));
        }
        return result;
    }

    /// @param jars receives jar files, which are wrapped last because they may use any other source
    private void add(String source, Map<String, SourceJar> jars) throws IOException, RepositoryException {
        if (source.startsWith(WrapUrl.SCHEME)) {
            addSingle(source, "");
        } else if (Coordinates.isOne(source)
                && !Coordinates.parse(source).artifact().getExtension().equals("xml")) {
            addWithDependencies(Coordinates.parse(source));
        } else {
            Path file = files.fetch(source, "");
            if (isZip(file)) {
                jars.put(source, SourceJar.of(file, fileName(source)));
            } else {
                catalog.add(file, source);
            }
        }
    }

    private static boolean isZip(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return in.read() == 'P' && in.read() == 'K';
        }
    }

    private static String fileName(String location) {
        return location.replaceFirst("\\?.*", "").replaceFirst(".*[/:]", "");
    }

    private List<Artifact> withDependencies(Coordinates coordinates) throws RepositoryException {
        boolean spiFly = coordinates.artifact().getGroupId().equals("org.apache.aries.spifly");
        return maven.resolveWithDependencies(coordinates, spiFly ? SPI_FLY_ASM : List.of());
    }

    private void addWithDependencies(Coordinates root) throws RepositoryException {
        if (!root.artifact().getExtension().matches("jar|pom")) {
            throw SourceFiles.refused(root.toString(), "only the types jar, bundle, pom and xml are supported");
        }
        for (Artifact artifact : withDependencies(root)) {
            var coordinates = new Coordinates(artifact, root.repository());
            if (artifact.getExtension().equals("jar")) {
                convert(coordinates.toString(), () -> addArtifact(coordinates));
            } else if (!artifact.getExtension().equals("pom")) {
                warnings.accept("%s, a dependency of %s, is left out: it is not a jar.".formatted(coordinates, root));
            }
        }
    }

    /// A plain jar is wrapped against its own dependencies, so its bytes do not depend on who uses it.
    private void addArtifact(Coordinates coordinates) throws IOException, RepositoryException {
        String source = coordinates.toString();
        if (bundles.containsKey(source)) {
            return;
        }
        SourceJar jar = SourceJar.of(coordinates.artifact());
        Map<String, String> headers = Jars.headers(jar.file());
        if (!Jars.isBundle(headers)) {
            List<SourceJar> dependencies = new ArrayList<>();
            for (Artifact dependency : withDependencies(coordinates)) {
                if (dependency.getExtension().equals("jar")) {
                    dependencies.add(SourceJar.of(dependency));
                }
            }
            headers = wrap(source, jar, dependencies, Map.of());
        }
        keep(source, jar, headers, Optional.of(coordinates));
    }

    private void addFile(String source, SourceJar jar, List<SourceJar> otherJars)
            throws IOException, RepositoryException {
        Map<String, String> headers = Jars.headers(jar.file());
        if (!Jars.isBundle(headers)) {
            List<SourceJar> dependencies = new ArrayList<>(otherJars);
            for (Path bundle : Stream.concat(
                            request.bundles().stream(),
                            bundles.values().stream().map(PreparedBundle::file))
                    .toList()) {
                dependencies.add(SourceJar.of(bundle, bundle.getFileName().toString()));
            }
            headers = wrap(source, jar, dependencies, Map.of());
        }
        keep(source, jar, headers, Optional.empty());
    }

    /// One jar without its dependencies, as Karaf installs it.
    ///
    /// @param referrer the features file that names it, or empty
    private Optional<PreparedBundle> addSingle(String source, String referrer) throws IOException, RepositoryException {
        WrapUrl wrap = source.startsWith(WrapUrl.SCHEME) ? WrapUrl.parse(source) : new WrapUrl(source, Map.of(), false);
        Path file = files.fetch(wrap.location(), referrer);
        Optional<Coordinates> coordinates = Optional.empty();
        SourceJar jar;
        if (Coordinates.isOne(wrap.location())) {
            Coordinates named = Coordinates.parse(wrap.location());
            coordinates = Optional.of(new Coordinates(maven.resolve(named), named.repository()));
            jar = SourceJar.of(coordinates.get().artifact());
        } else {
            jar = SourceJar.of(file, fileName(wrap.location()));
        }
        Map<String, String> headers = Jars.headers(file);
        if (Jars.isBundle(headers) && !wrap.overwrite()) {
            if (!wrap.instructions().isEmpty()) {
                warnings.accept("%s is a bundle, so its instructions are ignored. Add overwrite=merge to apply them."
                        .formatted(source));
            }
        } else {
            // Other instructions give other bytes, which need another name.
            byte[] instructions = wrap.instructions().toString().getBytes(StandardCharsets.UTF_8);
            String suffix = wrap.instructions().isEmpty()
                    ? ""
                    : "." + Sha256.of(instructions).substring(0, 8);
            jar = new SourceJar(file, "wrap." + jar.name() + suffix, jar.version(), jar.build());
            headers = wrap(source, jar, List.of(), wrap.instructions());
        }
        return keep(source, jar, headers, coordinates);
    }

    private Map<String, String> wrap(
            String source, SourceJar jar, List<SourceJar> dependencies, Map<String, String> instructions)
            throws IOException {
        progress.accept("wrapping " + source);
        return JarWrapper.headers(jar, dependencies, instructions, problem -> warnings.accept(source + ": " + problem));
    }

    /// @return empty if the bundle is left out
    private Optional<PreparedBundle> keep(
            String source, SourceJar jar, Map<String, String> headers, Optional<Coordinates> coordinates)
            throws IOException, RepositoryException {
        PreparedBundle bundle = PreparedBundle.of(jar, headers, files.temporary());
        if (bundle.isProvidedByNode()) {
            warnings.accept("%s is left out: the node's core provides it.".formatted(source));
            return Optional.empty();
        }
        if (result.stream().noneMatch(known -> known.file().equals(bundle.file()))) {
            boolean inPom = coordinates.isPresent() && !headers.containsKey(Constants.BUNDLE_LICENSE);
            result.add(new BundleFile(bundle.file(), source, inPom ? maven.license(coordinates.get()) : ""));
        }
        bundles.put(source, bundle);
        return Optional.of(bundle);
    }

    private void addFeature(Feature feature) throws IOException, RepositoryException {
        FeatureCatalog.Expansion expansion = catalog.expand(feature);
        List<PreparedBundle> required = new ArrayList<>();
        for (FeatureCatalog.Member member : expansion.members()) {
            List<String> key = List.of(member.location(), member.origin());
            try {
                if (!members.containsKey(key)) {
                    convert(member.location(), () -> members.put(key, addSingle(member.location(), member.origin())));
                }
            } catch (RepositoryException e) {
                throw new RepositoryException(e.kind(), "Feature %s: %s".formatted(feature.id(), e.getMessage()), e);
            }
            members.get(key).filter(_ -> member.required()).ifPresent(required::add);
        }
        String build = Coordinates.isOne(feature.origin())
                ? SourceJar.of(maven.resolve(Coordinates.parse(feature.origin())))
                        .build()
                : "";
        Path file = files.temporary();
        FeatureBundle.write(expansion, required, build, file);
        result.add(new BundleFile(file, "the feature %s of %s".formatted(feature.id(), feature.origin()), ""));
    }
}
