package network.mycelium.telemetry.models;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.mycelium.capsules.runner.JobRunner;
import network.mycelium.component.ComponentException;
import network.mycelium.component.ComponentManager;
import network.mycelium.component.Lease;
import network.mycelium.ipfs.ContentCopies;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.node.metrics.Metric;
import network.mycelium.node.metrics.MetricSource;
import network.mycelium.node.metrics.Metrics;
import network.mycelium.node.resources.Resources;
import network.mycelium.repository.RepositoryException;
import network.mycelium.repository.SourceConverter;
import network.mycelium.support.process.ProcessPool;
import network.mycelium.telemetry.models.runner.OnnxRunner;
import network.mycelium.telemetry.models.runner.RuntimeRelease;
import network.mycelium.telemetry.models.runner.RuntimeStore;
import network.mycelium.telemetry.models.runner.WorkerFiles;
import network.mycelium.telemetry.models.worker.WorkerProtocol;
import network.mycelium.wire.ProtoReader;
import org.osgi.framework.BundleContext;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.ServiceRegistration;
import org.osgi.framework.wiring.BundleWiring;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// Registers the [JobRunner] for ONNX files, with its metrics and health. It downloads nothing until a model is used.
@Component(
        immediate = true,
        service = {RunnerComponent.class, HealthCheck.class, MetricSource.class})
public final class RunnerComponent implements HealthCheck, MetricSource {
    final RuntimeStore runtime;
    final WorkerFiles files;
    final OnnxRunner runner;

    private final BundleContext context;
    private final ComponentManager components;
    private final Metrics metrics = new Metrics();
    private ServiceRegistration<JobRunner> registration;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile ContentCopies copies;

    /// Starts no process.
    @Activate
    public RunnerComponent(
            BundleContext context,
            @Reference ContentStore content,
            @Reference Resources resources,
            @Reference ComponentManager components)
            throws IOException {
        this.context = context;
        this.components = components;
        runtime = new RuntimeStore(RuntimeRelease.PINNED, content, this::isOnMembers, this::download);
        files = new WorkerFiles(
                context.getDataFile("workers").toPath().toAbsolutePath(),
                runtime,
                workerClasses(context.getBundle().adapt(BundleWiring.class)),
                WorkerFiles.platform(System.getProperty("os.name"), System.getProperty("os.arch")));
        runner = new OnnxRunner(files, resources, metrics);
    }

    private static List<String> workerClasses(BundleWiring wiring) {
        String directory = WorkerProtocol.class.getPackageName().replace('.', '/');
        return Stream.concat(
                        wiring.listResources(directory, "*.class", BundleWiring.LISTRESOURCES_LOCAL).stream(),
                        Stream.of(ProtoReader.class.getName().replace('.', '/') + ".class"))
                .toList();
    }

    @Activate
    void activate() {
        registration = context.registerService(
                JobRunner.class, runner, FrameworkUtil.asDictionary(Map.of(JobRunner.KIND, OnnxRunner.ONNX)));
    }

    @Deactivate
    void deactivate() throws IOException {
        registration.unregister();
        runner.close();
        files.close();
    }

    private boolean isOnMembers(Cid content) {
        ContentCopies current = copies;
        return current != null && !current.find(content).holders().isEmpty();
    }

    /// The component `maven` honours the mirrors and proxies of `settings.xml`. It is loaded only for the download.
    private Path download(String coordinates) throws IOException {
        try (Lease _ = components.acquire("maven", "models")) {
            ServiceReference<SourceConverter> reference = context.getServiceReference(SourceConverter.class);
            SourceConverter maven = reference == null ? null : context.getService(reference);
            if (maven == null) {
                throw new IOException("The component maven is not ready. See `component list`.");
            }
            try {
                return maven.download(coordinates);
            } finally {
                context.ungetService(reference);
            }
        } catch (ComponentException | RepositoryException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public String name() {
        return "models";
    }

    @Override
    public Finding look() {
        ProcessPool.Counts workers = runner.workers();
        return new Finding(
                "workers: %d busy, %d idle".formatted(workers.busy(), workers.idle()),
                runner.startFailure().stream()
                        .map(failure -> new Problem(failure, "Fix the cause, and run `model runtime install`."))
                        .toList());
    }

    @Override
    public List<Metric> read() {
        return metrics.read();
    }
}
