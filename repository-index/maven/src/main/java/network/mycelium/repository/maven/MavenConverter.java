package network.mycelium.repository.maven;

import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.node.metrics.Counter;
import network.mycelium.node.metrics.Labelled;
import network.mycelium.node.metrics.Metric;
import network.mycelium.node.metrics.MetricSource;
import network.mycelium.node.metrics.Metrics;
import network.mycelium.repository.RepositoryException;
import network.mycelium.repository.RepositoryException.Kind;
import network.mycelium.repository.RepositoryIndex;
import network.mycelium.repository.SourceConverter;
import network.mycelium.repository.maven.feature.Platform;
import network.mycelium.repository.maven.resolver.Coordinates;
import network.mycelium.repository.maven.resolver.MavenSession;
import network.mycelium.repository.maven.resolver.MavenSettings;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.metatype.annotations.Designate;

/// Converts sources with Maven Resolver and bndlib. Each command reads `settings.xml` again and has a session
/// of its own, so an idle component holds nothing.
@Component(
        service = {SourceConverter.class, MavenConverter.class, HealthCheck.class, MetricSource.class},
        configurationPid = MavenConfig.PID,
        immediate = true)
@Designate(ocd = MavenConfig.class)
public final class MavenConverter implements SourceConverter, HealthCheck, MetricSource {
    private final Metrics metrics = new Metrics();
    private final Labelled<Counter> conversions = metrics.counter(
            "mycelium_maven_conversions_total", "Commands that converted sources to bundles.", "outcome");
    private final Counter downloads =
            metrics.counter("mycelium_maven_downloads_total", "Files downloaded from Maven repositories.");
    private final Counter downloadedBytes =
            metrics.counter("mycelium_maven_downloaded_bytes_total", "Bytes downloaded from Maven repositories.");

    private final Path home;
    private final Function<List<String>, Platform> platform;
    private volatile String settingsFile;
    private volatile List<String> featuresFiles = List.of();

    @Activate
    public MavenConverter(BundleContext context, MavenConfig config, @Reference RepositoryIndex index) {
        this(
                Path.of(context.getProperty("mycelium.home")),
                config.settings(),
                repositories -> Platform.of(index, repositories));
        configure(config);
    }

    /// @param settingsFile empty for Maven's defaults
    /// @param platform for the default features files
    MavenConverter(Path home, String settingsFile, Function<List<String>, Platform> platform) {
        this.platform = platform;
        this.home = home;
        this.settingsFile = settingsFile;
    }

    @Modified
    void configure(MavenConfig config) {
        settingsFile = config.settings();
        featuresFiles = Stream.of(config.karaf_version())
                .filter(version -> !version.equals("off"))
                .flatMap(version -> Stream.of("standard", "specs", "spring", "enterprise")
                        .map(name -> "mvn:org.apache.karaf.features/%s/%s/xml/features".formatted(name, version)))
                .toList();
    }

    MavenSettings settings() throws RepositoryException {
        Path m2 = Path.of(System.getProperty("user.home"), ".m2");
        // The user of a system service has no Maven directory, and often no home to create one in.
        Path local = Files.isWritable(m2) ? m2.resolve("repository") : home.resolve("cache/maven");
        String configured = settingsFile;
        if (configured.isBlank()) {
            Optional<Path> global =
                    Optional.ofNullable(System.getenv("MAVEN_HOME")).map(maven -> Path.of(maven, "conf/settings.xml"));
            return new MavenSettings(m2.resolve("settings.xml"), global, local);
        }
        Path file = home.resolve(configured);
        if (!Files.isReadable(file)) {
            throw new RepositoryException(Kind.NOT_FOUND, "The Maven settings %s cannot be read.".formatted(file));
        }
        return new MavenSettings(file, Optional.empty(), local);
    }

    MavenSession session(Consumer<String> warnings) throws RepositoryException {
        return session(warnings, _ -> {});
    }

    private MavenSession session(Consumer<String> warnings, Consumer<String> progress) throws RepositoryException {
        LongConsumer downloaded = bytes -> {
            downloads.add();
            downloadedBytes.add(bytes);
        };
        return new MavenSession(settings(), warnings, downloaded, progress);
    }

    @Override
    public Result convert(Request request) throws RepositoryException {
        return convert(request, _ -> {});
    }

    @Override
    public Result convert(Request request, Consumer<String> progress) throws RepositoryException {
        Set<String> warnings = new CopyOnWriteArraySet<>();
        String outcome = "failed";
        try (MavenSession session = session(warnings::add, progress)) {
            Result result =
                    new Conversion(request, session, platform.apply(featuresFiles), warnings::add, progress).run();
            outcome = "succeeded";
            return new Result(result.bundles(), List.copyOf(warnings), result.requested());
        } finally {
            conversions.with(outcome).add();
        }
    }

    @Override
    public Path download(String coordinates) throws RepositoryException {
        System.Logger log = System.getLogger(MavenConverter.class.getName());
        try (MavenSession session = session(warning -> log.log(Level.WARNING, warning))) {
            return session.resolve(Coordinates.parse(coordinates)).getFile().toPath();
        }
    }

    @Override
    public String name() {
        return "maven";
    }

    @Override
    public Finding look() {
        try {
            MavenSettings settings = settings();
            Path existing = settings.localRepository();
            while (!Files.exists(existing)) {
                existing = existing.getParent();
            }
            String detail =
                    "local repository " + settings.localRepository() + (settings.isOffline() ? ", offline" : "");
            return Files.isDirectory(existing) && (Files.isWritable(existing) || settings.isOffline())
                    ? new Finding(detail, List.of())
                    : problem(
                            detail,
                            "The local Maven repository %s cannot be written.".formatted(settings.localRepository()));
        } catch (RepositoryException e) {
            return problem("no usable settings", e.getMessage());
        }
    }

    private static Finding problem(String detail, String problem) {
        String remedy = "Fix settings.xml, or name another with `node config %s settings=FILE`.";
        return new Finding(detail, List.of(new Problem(problem, remedy.formatted(MavenConfig.PID))));
    }

    @Override
    public List<Metric> read() {
        return metrics.read();
    }
}
