package network.mycelium.telemetry.provider.alert;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import network.mycelium.component.Director;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Presence;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Host;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.node.metrics.Metric;
import network.mycelium.node.metrics.MetricSource;
import network.mycelium.storage.Stores;
import network.mycelium.support.loop.ControlLoop;
import network.mycelium.telemetry.alert.Alerts;
import network.mycelium.telemetry.core.alert.RuleSet;
import network.mycelium.telemetry.provider.cluster.Members;
import network.mycelium.telemetry.provider.collect.Collector;
import network.mycelium.telemetry.provider.notify.Notifier;
import network.mycelium.telemetry.series.TimeSeries;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// Runs the [AlertNode] and registers [Alerts], with or without a network.
@Component(
        immediate = true,
        service = {AlertComponent.class, MetricSource.class, HealthCheck.class})
public final class AlertComponent implements MetricSource, HealthCheck {
    private static final Duration RETRY = Duration.ofSeconds(1);

    private final ControlLoop ticking = ControlLoop.adaptive("telemetry-alerts", RETRY, this::tick);
    private final ControlLoop syncing = ControlLoop.adaptive("telemetry-alerts-sync", RETRY, this::sync);
    private final ExecutorService evaluations = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("telemetry-rules").factory());
    private final AtomicReference<RuleFiles> files = new AtomicReference<>();
    private AlertNode node;
    private AutoCloseable listening;
    private ServiceRegistration<Alerts> registration;
    private RuleFiles.Contents contents;
    private RuleSet rules;

    @Reference
    Host host;

    @Reference
    Envelopes envelopes;

    @Reference
    NetworkIdentity identity;

    @Reference
    Members members;

    @Reference
    Stores stores;

    @Reference
    TimeSeries series;

    @Reference
    Notifier notifier;

    @Reference
    Collector collector;

    // Only while the node is in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Director director;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Presence presence;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    void bindFiles(RuleFiles bound) {
        bound.listen(ticking::wake);
        files.set(bound);
        ticking.wake();
    }

    void unbindFiles(RuleFiles unbound) {
        files.compareAndSet(unbound, null);
    }

    @Activate
    void activate(BundleContext context) {
        node = new AlertNode(
                new AlertNode.Services(
                        host,
                        envelopes,
                        identity,
                        members,
                        stores,
                        series,
                        notifier,
                        () -> Optional.ofNullable(director),
                        () -> Optional.ofNullable(presence)),
                new AlertNode.Scheduling(InstantSource.system(), evaluations, ticking::wake, syncing::wake));
        listening = members.listen(node::membersChanged);
        syncing.start();
        ticking.start();
        registration = context.registerService(Alerts.class, node.alerts, null);
    }

    @Deactivate
    void deactivate() throws Exception {
        registration.unregister();
        listening.close();
        ticking.close();
        syncing.cancel();
        try {
            ticking.join();
            evaluations.shutdownNow();
            syncing.join();
            var _ = evaluations.awaitTermination(5, TimeUnit.SECONDS);
        } finally {
            node.close();
        }
    }

    private Duration tick() {
        RuleFiles known = files.get();
        // While the node starts or stops, the network's rules would look removed.
        if (node.members.isInNetwork() && (known == null || director == null)) {
            return RETRY;
        }
        return node.tick(rules(known));
    }

    private Duration sync() {
        return node.sync();
    }

    AlertNode node() {
        return node;
    }

    /// @throws IllegalArgumentException outside a network
    RuleFiles files() {
        return NetworkIdentity.needed(files.get());
    }

    /// The rules in effect.
    RuleSet rules() {
        return rules(files.get());
    }

    private synchronized RuleSet rules(RuleFiles known) {
        RuleFiles.Contents current = known == null ? RuleFiles.Contents.NONE : known.contents();
        long interval = collector.interval().toMillis();
        if (!current.equals(contents) || rules.interval() != interval) {
            rules = RuleSet.of(current.files(), current.unreadable(), interval);
            contents = current;
        }
        return rules;
    }

    @Override
    public List<Metric> read() {
        return node.metrics.read();
    }

    @Override
    public String name() {
        return "alerts";
    }

    @Override
    public Finding look() {
        return AlertHealth.look(node, rules());
    }
}
