package network.mycelium.storage.provider.stores;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import network.mycelium.node.metrics.Metric;
import network.mycelium.storage.Log;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What is told of stores: each by its bundle and name; entries only while they are known.
class StoreMetricsTest {
    @Test
    void a_store_tells_its_size_and_while_it_is_open_its_entries(@TempDir Path temp) {
        var registry = new StoreRegistry(temp, TestDisk::endless);
        var metrics = new StoreMetrics(registry);
        var bundle = new BundleStores(registry, "network.one", "network.one 1.0.0");
        bundle.log("raft", Log.Options.DEFAULT).append(new byte[] {1});

        assertThat(value(metrics, "mycelium_store_bytes")).isPositive();
        assertThat(value(metrics, "mycelium_store_entries")).isOne();
        bundle.deactivate();
        assertThat(metric(metrics, "mycelium_store_entries").samples()).isEmpty();
        assertThat(metric(metrics, "mycelium_store_bytes").samples().getFirst().labels())
                .containsEntry("bundle", "network.one")
                .containsEntry("store", "raft")
                .containsEntry("kind", "log");
        registry.deactivate();
    }

    private static Metric metric(StoreMetrics metrics, String name) {
        return metrics.read().stream()
                .filter(metric -> metric.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static double value(StoreMetrics metrics, String name) {
        return metric(metrics, name).samples().getFirst().value();
    }
}
