package network.mycelium.telemetry.provider.series;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.Host;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.node.metrics.Metric;
import network.mycelium.node.metrics.MetricSource;
import network.mycelium.storage.Stores;
import network.mycelium.support.loop.ControlLoop;
import network.mycelium.telemetry.core.promql.syntax.QueryLimits;
import network.mycelium.telemetry.provider.cluster.Members;
import network.mycelium.telemetry.series.TimeSeries;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.metatype.annotations.Designate;

/// Registers [TimeSeries], writes the samples to the disk once a minute, and updates the replicas.
@Component(
        immediate = true,
        configurationPid = "network.mycelium.telemetry",
        service = {SeriesComponent.class, MetricSource.class, HealthCheck.class})
@Designate(ocd = TelemetryConfig.class)
public final class SeriesComponent implements MetricSource, HealthCheck {
    private static final Duration SYNC = Duration.ofMinutes(1);

    final SeriesNode node;
    final TelemetryConfig config;

    private final Stores stores;
    private final ControlLoop flushing;
    private final ControlLoop replicating;
    private ServiceRegistration<TimeSeries> registration;

    @Activate
    public SeriesComponent(
            @Reference Host host,
            @Reference NetworkIdentity identity,
            @Reference Members members,
            @Reference Stores stores,
            TelemetryConfig config) {
        this.config = config;
        this.stores = stores;
        var settings = new SeriesNode.Settings(
                new SeriesStore.Limits(
                        (long) Math.max(16, config.quota_mib()) << 20,
                        Duration.ofDays(Math.max(1, config.retention_days())),
                        Math.clamp(config.max_series(), 100, 10_000_000)),
                new QueryLimits(
                        Math.max(1000, config.query_max_samples()),
                        QueryLimits.DEFAULT.maxSeries(),
                        QueryLimits.DEFAULT.maxPoints(),
                        1000L * Math.max(1, config.query_timeout_seconds())));
        flushing = ControlLoop.every("telemetry-sync", SYNC, this::flush).delayed();
        node = new SeriesNode(host, identity, members, stores, settings, InstantSource.system(), flushing::wake);
        long interval = 1000L * Math.max(1, config.interval_seconds());
        replicating = ControlLoop.adaptive("telemetry-replicas", Duration.ofMillis(interval), () -> {
            boolean more = pull();
            // Members collect at multiples of the interval, so a pull shortly afterwards gets the newest samples.
            long untilNext = interval - Math.floorMod(System.currentTimeMillis() - interval / 4, interval);
            return Duration.ofMillis(more ? 100 : untilNext);
        });
    }

    private boolean pull() {
        return node.replication.pull();
    }

    private void flush() {
        node.flush();
    }

    @Activate
    void activate(BundleContext context) {
        flushing.start();
        replicating.start();
        registration = context.registerService(TimeSeries.class, node, null);
    }

    @Deactivate
    void deactivate() throws Exception {
        registration.unregister();
        flushing.close();
        replicating.cancel();
        flushing.join();
        replicating.join();
        try {
            node.close();
        } finally {
            // The next activation may have other quotas.
            List.of("series", "series-journal", "series-replicas", "series-replicas-journal")
                    .forEach(stores::close);
        }
    }

    @Override
    public List<Metric> read() {
        return node.metrics.read();
    }

    @Override
    public String name() {
        return "series";
    }

    @Override
    public Finding look() {
        return SeriesHealth.look(node, Instant.now());
    }
}
