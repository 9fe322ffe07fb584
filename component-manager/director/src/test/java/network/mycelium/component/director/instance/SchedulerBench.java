package network.mycelium.component.director.instance;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.testkit.Metric;

/// Measures one scheduling pass of a node, for growing numbers of replicas and workloads. The nodes are simulated.
public final class SchedulerBench {
    private static final int WARM_UP = 200;
    private static final int RUNS = 21;

    private SchedulerBench() {}

    public static void main(String[] arguments) {
        Map<String, SchedulerLoad> loads = new LinkedHashMap<>();
        loads.put("11 replicas, 1 node", new SchedulerLoad(1, 1, 11));
        loads.put("110 replicas, 1 node", new SchedulerLoad(1, 1, 110));
        loads.put("100 workloads, 20 nodes", new SchedulerLoad(20, 100, 2));
        loads.put("1000 workloads, 20 nodes", new SchedulerLoad(20, 1_000, 2));
        for (int run = 0; run < WARM_UP; run++) {
            loads.values().forEach(SchedulerLoad::pass);
        }
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        List<Metric> metrics = new ArrayList<>();
        loads.forEach((name, load) -> {
            var time = new Metric(name + ": CPU", "ms");
            var memory = new Metric(name + ": allocated", "KiB");
            for (int run = 0; run < RUNS; run++) {
                long before = threads.getCurrentThreadCpuTime();
                memory.ours(load.allocated() / 1024.0);
                time.ours((threads.getCurrentThreadCpuTime() - before) / 1e6);
            }
            metrics.addAll(List.of(time, memory));
        });
        Metric.print(metrics, List.of(arguments).contains("--json"));
    }
}
