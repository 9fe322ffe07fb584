package network.mycelium.storage.provider.stores;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import network.mycelium.node.metrics.Metric;
import network.mycelium.node.metrics.Metric.Sample;
import network.mycelium.node.metrics.Metric.Type;
import network.mycelium.node.metrics.MetricSource;
import network.mycelium.storage.StoreAdmin;
import network.mycelium.storage.StoreAdmin.Store;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// How full the logs and block stores of all bundles are.
@Component
public final class StoreMetrics implements MetricSource {
    private final StoreAdmin admin;

    @Activate
    public StoreMetrics(@Reference StoreAdmin admin) {
        this.admin = admin;
    }

    @Override
    public List<Metric> read() {
        List<Store> all = admin.stores();
        return List.of(
                metric("mycelium_store_bytes", "Size of a store on the disk.", all, Store::bytes),
                metric("mycelium_store_quota_bytes", "What a store may take; 0: it was not said.", all, Store::quota),
                metric(
                        "mycelium_store_entries",
                        "Records or blocks in a store that is open.",
                        all.stream().filter(Store::open).toList(),
                        Store::entries),
                metric(
                        "mycelium_store_problems",
                        "Damages that are known.",
                        all,
                        store -> store.problems().size()));
    }

    private static Metric metric(String name, String help, List<Store> stores, ToDoubleFunction<Store> value) {
        List<Sample> samples = new ArrayList<>();
        for (Store store : stores) {
            Map<String, String> labels = new LinkedHashMap<>();
            labels.put("bundle", store.bundle());
            labels.put("store", store.name());
            labels.put("kind", store.kind());
            samples.add(new Sample("", labels, value.applyAsDouble(store)));
        }
        return new Metric(name, Type.GAUGE, help, samples);
    }
}
