package network.mycelium.capsules.provider.job;

import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import network.mycelium.capsules.Capsules;
import network.mycelium.capsules.Lineage;
import network.mycelium.capsules.job.Jobs;
import network.mycelium.capsules.provider.task.JobConfig;
import network.mycelium.capsules.provider.task.JobSettings;
import network.mycelium.capsules.provider.task.RunnerDirectory;
import network.mycelium.capsules.runner.JobRunner;
import network.mycelium.component.ComponentManager;
import network.mycelium.component.Director;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Presence;
import network.mycelium.ipfs.ContentCopies;
import network.mycelium.ipfs.ContentSharing;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.libp2p.Host;
import network.mycelium.mycorrhiza.market.Market;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.node.metrics.MetricSource;
import network.mycelium.node.resources.Grants;
import network.mycelium.node.resources.Resources;
import network.mycelium.node.status.StatusLine;
import network.mycelium.storage.Stores;
import network.mycelium.trust.Trust;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.metatype.annotations.Designate;

/// Registers [Jobs], with or without a network.
@Component(immediate = true, configurationPid = JobConfig.PID, service = JobComponent.class)
@Designate(ocd = JobConfig.class)
public final class JobComponent {
    final JobNode node;

    private final Current current = new Current();
    private final Map<Presence, AutoCloseable> subscriptions = new ConcurrentHashMap<>();
    private final Map<ServiceReference<JobRunner>, JobRunner> runners = new ConcurrentHashMap<>();
    private final List<Market> markets = new CopyOnWriteArrayList<>();
    private List<ServiceRegistration<?>> registrations = List.of();
    private volatile JobSettings settings;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Director director;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Trust trust;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile ContentCopies copies;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile ContentSharing sharing;

    @Activate
    public JobComponent(
            BundleContext context,
            JobConfig config,
            @Reference Host host,
            @Reference NetworkIdentity identity,
            @Reference Capsules capsules,
            @Reference Lineage lineage,
            @Reference ContentStore content,
            @Reference Stores stores,
            @Reference Resources resources,
            @Reference Grants grants,
            @Reference ComponentManager components)
            throws IOException {
        settings = JobSettings.of(config);
        Path work = context.getDataFile("work").toPath().toAbsolutePath();
        node = new JobNode(
                host,
                identity,
                capsules,
                lineage,
                content,
                stores,
                resources,
                grants,
                components,
                work,
                InstantSource.system(),
                current);
    }

    @Activate
    void activate(BundleContext context) throws IOException {
        node.start();
        registrations = List.of(
                context.registerService(Jobs.class, node.queue, null),
                context.registerService(MetricSource.class, node.metrics, null),
                context.registerService(MetricSource.class, node.executor.usage, null),
                context.registerService(HealthCheck.class, node, null),
                context.registerService(StatusLine.class, new Status(), null));
    }

    @Modified
    void modified(JobConfig config) {
        settings = JobSettings.of(config);
        node.store.expireLater();
        node.changed();
    }

    @Deactivate
    void deactivate() throws Exception {
        registrations.forEach(ServiceRegistration::unregister);
        node.close();
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void bindRunner(JobRunner runner, ServiceReference<JobRunner> reference) {
        runners.put(reference, runner);
        node.changed();
    }

    void unbindRunner(ServiceReference<JobRunner> reference) {
        runners.remove(reference);
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    void bindMarket(Market market) {
        markets.add(market);
        node.changed();
    }

    void unbindMarket(Market market) {
        markets.remove(market);
        node.changed();
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    void bindPresence(Presence presence) {
        subscriptions.put(presence, presence.listen(node::changed));
    }

    void unbindPresence(Presence presence) throws Exception {
        subscriptions.remove(presence).close();
    }

    private final class Status implements StatusLine {
        @Override
        public String name() {
            return RunnerDirectory.STATUS_LINE;
        }

        @Override
        public Object value() {
            return node.summary();
        }

        @Override
        public String report() {
            return "ready";
        }
    }

    private final class Current implements JobNode.Changing {
        @Override
        public JobSettings settings() {
            return settings;
        }

        @Override
        public List<JobRunner> runners() {
            return runners.entrySet().stream()
                    .sorted(Map.Entry.comparingByKey())
                    .map(Map.Entry::getValue)
                    .toList()
                    .reversed();
        }

        @Override
        public Optional<Market> market() {
            return markets.stream().findFirst();
        }

        @Override
        public Optional<Presence> presence() {
            return subscriptions.keySet().stream().findFirst();
        }

        @Override
        public Optional<Director> director() {
            return Optional.ofNullable(director);
        }

        @Override
        public Optional<Trust> trust() {
            return Optional.ofNullable(trust);
        }

        @Override
        public Optional<ContentSharing> sharing() {
            return Optional.ofNullable(sharing);
        }

        @Override
        public Optional<ContentCopies> copies() {
            return Optional.ofNullable(copies);
        }
    }
}
