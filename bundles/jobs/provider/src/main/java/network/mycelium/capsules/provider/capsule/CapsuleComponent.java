package network.mycelium.capsules.provider.capsule;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import network.mycelium.capsules.Capsules;
import network.mycelium.capsules.Lineage;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Presence;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.node.metrics.Metric;
import network.mycelium.node.metrics.MetricSource;
import network.mycelium.storage.Stores;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.metatype.annotations.Designate;

/// Registers [Capsules] and [Lineage], with or without a network.
@Component(
        immediate = true,
        configurationPid = "network.mycelium.lineage",
        service = {CapsuleComponent.class, MetricSource.class, HealthCheck.class})
@Designate(ocd = LineageConfig.class)
public final class CapsuleComponent implements MetricSource, HealthCheck {
    final CapsuleNode node;

    private final Map<Presence, AutoCloseable> subscriptions = new ConcurrentHashMap<>();
    private List<ServiceRegistration<?>> registrations = List.of();
    private volatile LineageConfig config;

    @Activate
    public CapsuleComponent(
            @Reference Host host,
            @Reference Envelopes envelopes,
            @Reference NetworkIdentity identity,
            @Reference Stores stores,
            LineageConfig config) {
        this.config = config;
        long quota = (long) Math.max(1, config.quota_mib()) << 20;
        node = new CapsuleNode(host, envelopes, identity, stores, quota, this::present, this::settings);
    }

    @Activate
    void activate(BundleContext context) {
        node.start();
        registrations = List.of(
                context.registerService(Capsules.class, node.capsules, null),
                context.registerService(Lineage.class, node.lineage, null));
    }

    private CapsuleSync.Settings settings() {
        LineageConfig current = config;
        return new CapsuleSync.Settings(
                Math.max(0, current.sync_peers()), Duration.ofSeconds(Math.max(1, current.sync_interval_seconds())));
    }

    private List<PeerId> present() {
        return subscriptions.keySet().stream()
                .flatMap(presence -> presence.present().stream())
                .map(Presence.Present::peer)
                .toList();
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    void bindPresence(Presence presence) {
        subscriptions.put(presence, presence.listen(node.sync::wake));
        node.sync.wake();
    }

    void unbindPresence(Presence presence) throws Exception {
        subscriptions.remove(presence).close();
    }

    @Modified
    void modified(LineageConfig changed) {
        config = changed;
        node.sync.wake();
    }

    @Deactivate
    void deactivate() throws Exception {
        registrations.forEach(ServiceRegistration::unregister);
        node.close();
    }

    @Override
    public List<Metric> read() {
        return node.read();
    }

    @Override
    public String name() {
        return node.name();
    }

    @Override
    public Finding look() {
        return node.look();
    }
}
