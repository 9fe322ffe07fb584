package network.mycelium.repository.maven;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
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
import java.util.function.Consumer;
import java.util.stream.Stream;
import network.mycelium.files.Sha256;
import network.mycelium.repository.RepositoryException;
import network.mycelium.repository.RepositoryException.Kind;
import network.mycelium.repository.SourceConverter.BundleFile;
import network.mycelium.repository.SourceConverter.Request;
import network.mycelium.repository.SourceConverter.Result;
import network.mycelium.repository.maven.bundle.BlueprintUrl;
import network.mycelium.repository.maven.bundle.JarWrapper;
import network.mycelium.repository.maven.bundle.Jars;
import network.mycelium.repository.maven.bundle.PreparedBundle;
import network.mycelium.repository.maven.bundle.SourceJar;
import network.mycelium.repository.maven.bundle.WebBundleUrl;
import network.mycelium.repository.maven.bundle.WrapUrl;
import network.mycelium.repository.maven.feature.FeatureCatalog;
import network.mycelium.repository.maven.feature.FeatureConversion;
import network.mycelium.repository.maven.feature.Platform;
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
    private final Set<String> bootBundles;
    /// The sources that the request names, as the result spells them.
    private final Set<String> named;
    private final List<BundleFile> result = new ArrayList<>();

    Conversion(
            Request request,
            MavenSession maven,
            Platform platform,
            Consumer<String> warnings,
            Consumer<String> progress) {
        this.progress = progress;
        this.request = request;
        this.maven = maven;
        this.warnings = warnings;
        this.files = new SourceFiles(maven, request.workDirectory(), progress);
        this.catalog = new FeatureCatalog(files::fetch, platform);
        this.bootBundles = platform.bootBundles();
        this.named = new HashSet<>(request.sources());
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
            throw new RepositoryException(
                    Kind.INVALID,
                    "%s cannot be converted: %s."
                            .formatted(
                                    source,
                                    e.getClass() == IOException.class || e instanceof IllegalArgumentException
                                            ? e.getMessage()
                                            : e),
                    e);
        }
    }

    Result run() throws RepositoryException {
        Map<String, SourceJar> jars = new LinkedHashMap<>();
        for (String source : request.sources()) {
            convert(source, () -> add(source, jars));
        }
        List<BundleFile> requested = new ArrayList<>(new FeatureConversion(catalog, new FeatureSources(), warnings)
                .convert(catalog.select(request.features())));
        for (var jar : jars.entrySet()) {
            convert(jar.getKey(), () -> addFile(jar.getKey(), jar.getValue(), List.copyOf(jars.values())));
        }
        if (bundles.values().stream().anyMatch(PreparedBundle::requiresMediator)
                && bundles.values().stream().noneMatch(PreparedBundle::isMediator)) {
            convert(SPI_FLY, () -> addWithDependencies(Coordinates.parse(SPI_FLY)));
        }
        result.stream().filter(bundle -> named.contains(bundle.source())).forEach(requested::add);
        return new Result(List.copyOf(result), List.of(), List.copyOf(requested));
    }

    /// @param jars receives jar files, which are wrapped last because they may use any other source
    private void add(String source, Map<String, SourceJar> jars) throws IOException, RepositoryException {
        if (source.startsWith(WrapUrl.SCHEME) || source.startsWith(BlueprintUrl.SCHEME) || WebBundleUrl.isOne(source)) {
            addSingle(source, "");
        } else if (Coordinates.isOne(source)
                && !Coordinates.parse(source).artifact().getExtension().matches("xml|json")) {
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
            throw SourceFiles.refused(root.toString(), "only the types jar, bundle, pom, xml and json are supported");
        }
        List<Artifact> artifacts = withDependencies(root);
        named.add(new Coordinates(artifacts.getFirst(), root.repository()).toString());
        for (Artifact artifact : artifacts) {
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
        keep(source, "", jar, headers, Optional.of(coordinates));
    }

    private void addFile(String source, SourceJar jar, List<SourceJar> otherJars)
            throws IOException, RepositoryException {
        Map<String, String> headers = Jars.headers(jar.file());
        if (!Jars.isBundle(headers) && fileName(source).matches("(?i).+\\.war")) {
            headers = WebBundleUrl.ofFile(fileName(source))
                    .headers(jar, problem -> warnings.accept(source + ": " + problem));
        } else if (!Jars.isBundle(headers)) {
            List<SourceJar> dependencies = new ArrayList<>(otherJars);
            for (Path bundle : Stream.concat(
                            request.bundles().stream(),
                            bundles.values().stream().map(PreparedBundle::file))
                    .toList()) {
                dependencies.add(SourceJar.of(bundle, bundle.getFileName().toString()));
            }
            headers = wrap(source, jar, dependencies, Map.of());
        }
        keep(source, "", jar, headers, Optional.empty());
    }

    /// One bundle without its dependencies, as Karaf installs it.
    ///
    /// @param referrer the features file that names it, or empty
    private PreparedBundle addSingle(String source, String referrer) throws IOException, RepositoryException {
        if (source.startsWith(BlueprintUrl.SCHEME)) {
            String location = source.substring(BlueprintUrl.SCHEME.length()).strip();
            Path file = files.fetch(location, referrer);
            String name = Coordinates.isOne(location)
                    ? mavenFileName(Coordinates.parse(location).artifact())
                    : fileName(location);
            SourceJar jar = BlueprintUrl.write(file, name, build(location), files.temporary());
            return keep(source, referrer, jar, Jars.headers(jar.file()), Optional.empty());
        }
        if (WebBundleUrl.isOne(source)) {
            WebBundleUrl url = WebBundleUrl.parse(source);
            SourceJar war = jar(url.location(), referrer);
            progress.accept("wrapping " + source);
            Map<String, String> headers = url.headers(war, problem -> warnings.accept(source + ": " + problem));
            return keep(source, referrer, war, headers, resolved(url.location()));
        }
        WrapUrl wrap = source.startsWith(WrapUrl.SCHEME) ? WrapUrl.parse(source) : new WrapUrl(source, Map.of(), false);
        SourceJar jar = jar(wrap.location(), referrer);
        Map<String, String> headers = Jars.headers(jar.file());
        if (Jars.isBundle(headers) && !wrap.overwrite()) {
            if (!wrap.instructions().isEmpty() && referrer.isEmpty()) {
                warnings.accept("%s is a bundle, so its instructions are ignored. Add overwrite=merge to apply them."
                        .formatted(source));
            }
        } else {
            // Other instructions give other bytes, which need another name.
            byte[] instructions = wrap.instructions().toString().getBytes(StandardCharsets.UTF_8);
            String suffix = wrap.instructions().isEmpty()
                    ? ""
                    : "." + Sha256.of(instructions).substring(0, 8);
            jar = new SourceJar(jar.file(), "wrap." + jar.name() + suffix, jar.version(), jar.build());
            headers = wrap(source, jar, List.of(), wrap.instructions());
        }
        return keep(source, referrer, jar, headers, resolved(wrap.location()));
    }

    private static String mavenFileName(Artifact artifact) {
        String classifier = artifact.getClassifier().isEmpty() ? "" : "." + artifact.getClassifier();
        return "%s%s-%s.xml".formatted(artifact.getArtifactId(), classifier, artifact.getBaseVersion());
    }

    private SourceJar jar(String location, String referrer) throws IOException, RepositoryException {
        Path file = files.fetch(location, referrer);
        Optional<Coordinates> coordinates = resolved(location);
        return coordinates.isPresent()
                ? SourceJar.of(coordinates.get().artifact())
                : SourceJar.of(file, fileName(location));
    }

    private Optional<Coordinates> resolved(String location) throws RepositoryException {
        if (!Coordinates.isOne(location)) {
            return Optional.empty();
        }
        Coordinates named = Coordinates.parse(location);
        return Optional.of(new Coordinates(maven.resolve(named), named.repository()));
    }

    private Map<String, String> wrap(
            String source, SourceJar jar, List<SourceJar> dependencies, Map<String, String> instructions)
            throws IOException {
        progress.accept("wrapping " + source);
        return JarWrapper.headers(jar, dependencies, instructions, problem -> warnings.accept(source + ": " + problem));
    }

    /// Adds a bundle to the result, unless the node has it.
    ///
    /// @param referrer the features file that names it, or empty
    private PreparedBundle keep(
            String source,
            String referrer,
            SourceJar jar,
            Map<String, String> headers,
            Optional<Coordinates> coordinates)
            throws IOException, RepositoryException {
        PreparedBundle bundle = PreparedBundle.of(jar, headers, files.temporary());
        if (referrer.isEmpty() && bundle.isProvidedByNode()) {
            warnings.accept("%s is left out: the node's core provides it.".formatted(source));
        }
        if (bundle.isProvidedByNode() || (!referrer.isEmpty() && bootBundles.contains(bundle.symbolicName()))) {
            return bundle;
        }
        // Karaf too installs one bundle of a name and version, whatever its locations.
        boolean isKnown = bundles.values().stream()
                .anyMatch(known -> known.file().equals(bundle.file())
                        || (!referrer.isEmpty()
                                && known.symbolicName().equals(bundle.symbolicName())
                                && known.version().equals(bundle.version())));
        if (!isKnown) {
            boolean inPom = coordinates.isPresent() && !headers.containsKey(Constants.BUNDLE_LICENSE);
            result.add(new BundleFile(bundle.file(), source, inPom ? maven.license(coordinates.get()) : ""));
        }
        bundles.put(source, bundle);
        return bundle;
    }

    /// The files of features.
    private final class FeatureSources implements FeatureConversion.Sources {
        /// By location and features file.
        private final Map<List<String>, PreparedBundle> members = new HashMap<>();

        @Override
        public Path fetch(String location, String referrer) throws RepositoryException {
            return files.fetch(location, referrer);
        }

        @Override
        public PreparedBundle bundle(String location, String referrer) throws RepositoryException {
            List<String> key = List.of(location, location.contains("mvn:") ? "" : referrer);
            if (!members.containsKey(key)) {
                convert(location, () -> members.put(key, addSingle(location, referrer)));
            }
            return members.get(key);
        }

        @Override
        public String build(String origin) throws IOException, RepositoryException {
            return Conversion.this.build(origin);
        }

        @Override
        public Path temporary() throws IOException {
            return files.temporary();
        }

        @Override
        public void add(BundleFile generated) {
            result.add(generated);
        }
    }

    private String build(String location) throws IOException, RepositoryException {
        return Coordinates.isOne(location)
                ? SourceJar.of(maven.resolve(Coordinates.parse(location))).build()
                : "";
    }
}
