package network.mycelium.component.provider.deploy;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import network.mycelium.component.ComponentException;
import network.mycelium.component.ComponentManager;
import network.mycelium.component.Lease;
import network.mycelium.component.provider.framework.InstalledBundles;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.repository.Publisher;
import network.mycelium.repository.RepositoryException;
import network.mycelium.repository.RepositoryIndex;
import network.mycelium.repository.SourceConverter;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/// Loads what is in `deploy/` of the home on this node. The node bundle watches the directory and calls this service
/// from one thread, so without the directory it is never activated.
@Component(service = Callable.class, property = "mycelium.directory=deploy")
public final class HotDeploy implements Callable<Boolean>, HealthCheck {
    private static final Logger LOG = System.getLogger(HotDeploy.class.getName());
    private static final Duration RETRY = Duration.ofMinutes(1);

    private final BundleContext context;
    private final ComponentManager manager;
    private final DeployDirectory directory;
    private final DeploymentStore store;
    private final ServiceRegistration<HealthCheck> health;

    /// The stamps of the last call, and those that are deployed; null before that.
    private Map<String, String> seen;

    private Map<String, String> done;
    private Instant retryAt = Instant.MAX;
    private volatile Finding finding = new Finding("not read yet", List.of());

    @Activate
    public HotDeploy(
            BundleContext context,
            @Reference ComponentManager manager,
            @Reference RepositoryIndex index,
            @Reference Publisher publisher) {
        Path home = Path.of(context.getProperty("mycelium.home"));
        this.context = context;
        this.manager = manager;
        this.directory = new DeployDirectory(home);
        this.store = new DeploymentStore(home.resolve("state/deploy"), publisher, index, this::convert);
        // Not declared above, because every `node health` would then activate this.
        this.health = context.registerService(HealthCheck.class, this, null);
    }

    @Deactivate
    void deactivate() {
        health.unregister();
    }

    /// Deploys once the files have not changed between two calls.
    ///
    /// @return false to be called again in a second
    @Override
    public Boolean call() {
        // Backups omit the directory, so its absence is no reason to unload.
        if (!Files.isDirectory(directory.path())) {
            done = null;
            report("no directory", Map.of());
            return true;
        }
        try {
            directory.checkWriters(directory.path());
            Map<String, String> now = directory.stamps();
            boolean settled = now.equals(seen);
            seen = now;
            if (settled && (!now.equals(done) || Instant.now().isAfter(retryAt))) {
                var deployer = new Deployer(directory, store, manager, this::isInstalled);
                deployer.run(now.keySet());
                done = now;
                retryAt = deployer.shouldRetry() ? Instant.now().plus(RETRY) : Instant.MAX;
                report(now.size() + " files", deployer.problems());
            }
            return settled;
        } catch (IOException | RepositoryException e) {
            done = null;
            report("not read", Map.of("", String.valueOf(e.getMessage())));
            return true;
        }
    }

    private void report(String detail, Map<String, String> failures) {
        List<Problem> problems = failures.entrySet().stream()
                .map(failure -> new Problem(
                        "deploy/%s is not deployed: %s".formatted(failure.getKey(), failure.getValue()),
                        "replace or remove it; `touch` it to try again"))
                .toList();
        problems.stream()
                .filter(problem -> !finding.problems().contains(problem))
                .forEach(problem -> LOG.log(Level.WARNING, "{0}", problem.problem()));
        finding = new Finding(detail, problems);
    }

    private boolean isInstalled(String digest) {
        return Stream.of(context.getBundles())
                .flatMap(bundle -> InstalledBundles.digest(bundle).stream())
                .anyMatch(digest::equals);
    }

    private List<Path> convert(Path source, Set<String> features, Path work)
            throws RepositoryException, ComponentException {
        try (Lease _ = manager.acquire("maven", "conversion of deploy/" + source.getFileName())) {
            ServiceReference<SourceConverter> reference = context.getServiceReference(SourceConverter.class);
            SourceConverter converter = reference == null ? null : context.getService(reference);
            if (converter == null) {
                throw new ComponentException(ComponentException.Kind.UNAVAILABLE, "The component maven is not ready.");
            }
            try {
                SourceConverter.Result result = converter.convert(
                        new SourceConverter.Request(List.of(source.toString()), List.of(), features, work));
                result.warnings().forEach(warning -> LOG.log(Level.WARNING, "{0}", warning));
                return result.bundles().stream()
                        .map(SourceConverter.BundleFile::file)
                        .toList();
            } finally {
                context.ungetService(reference);
            }
        }
    }

    @Override
    public String name() {
        return "deploy";
    }

    @Override
    public Finding look() {
        return finding;
    }
}
