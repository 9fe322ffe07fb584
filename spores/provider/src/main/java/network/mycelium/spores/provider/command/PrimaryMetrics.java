package network.mycelium.spores.provider.command;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import network.mycelium.node.metrics.Metric;
import network.mycelium.node.metrics.Metric.Sample;
import network.mycelium.node.metrics.Metric.Type;
import network.mycelium.node.metrics.MetricSource;
import network.mycelium.spores.core.store.Store;
import network.mycelium.spores.provider.raft.Group;
import network.mycelium.spores.provider.raft.PrimaryGroup;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// How full the primary spore is, and who leads, on the nodes that keep it.
@Component
public final class PrimaryMetrics implements MetricSource {
    private static final int TIMEOUT_MILLIS = 5_000;

    private final PrimaryGroup primary;

    @Activate
    public PrimaryMetrics(@Reference PrimaryGroup primary) {
        this.primary = primary;
    }

    @Override
    public List<Metric> read() {
        return primary.here().map(PrimaryMetrics::read).orElse(List.of());
    }

    private static List<Metric> read(Group group) {
        boolean leads = group.status().leads();
        CompletableFuture<List<Metric>> read = group.readLocal(store -> read(store, leads, group));
        try {
            return read.get(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new IllegalStateException("this node's Raft member does not respond", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return List.of();
        }
    }

    private static List<Metric> read(Store store, boolean leads, Group group) {
        return List.of(
                gauge("mycelium_spores_leader", "1 on the node that leads the primary spore.", leads ? 1 : 0),
                gauge(
                        "mycelium_spores_term",
                        "The Raft term on this node.",
                        group.status().term()),
                gauge(
                        "mycelium_spores_index",
                        "The last entry of this node's log.",
                        group.last().index()),
                gauge(
                        "mycelium_spores_age_seconds",
                        "How old this node's keys may be.",
                        group.age().toSeconds()),
                gauge("mycelium_spores_revision", "Changes of the primary spore's keys.", store.revision()),
                gauge("mycelium_spores_bytes", "Keys and values of the primary spore.", store.bytes()),
                gauge(
                        "mycelium_spores_limit_bytes",
                        "The quota of the primary spore's keys and values.",
                        store.limits().bytes()));
    }

    private static Metric gauge(String name, String help, long value) {
        return new Metric(name, Type.GAUGE, help, List.of(new Sample("", Map.of(), (double) value)));
    }
}
