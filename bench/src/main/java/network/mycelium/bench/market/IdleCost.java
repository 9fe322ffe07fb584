package network.mycelium.bench.market;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import network.mycelium.testkit.Metric;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.TwoSites;
import network.mycelium.testkit.load.ComponentCost;

/// The memory and traffic of an idle node, in one network without `market` and `mesh` and in one with both. Traffic
/// is counted on the sockets, without TCP's headers.
final class IdleCost {
    private static final int NODES = 3;
    /// The time to settle, and then to count. The default spans two periods of a node's card.
    private static final Duration PERIOD = Duration.ofSeconds(Integer.getInteger("idle.seconds", 60));

    /// The means of all nodes.
    private record Cost(double megabytes, double bytesPerSecond) {}

    private IdleCost() {}

    static List<Metric> measure(Path work) throws Exception {
        Optional<String> missing = TwoSites.missing();
        if (missing.isPresent()) {
            System.err.println("mycelium: idle nodes are not measured: " + missing.get());
            return List.of();
        }
        Cost without = measure(work.resolve("without"), List.of());
        Cost with = measure(work.resolve("with"), List.of("market", "mesh"));
        return List.of(
                metric("idle RSS without market and mesh", "MB", without.megabytes),
                metric("idle RSS that they add", "MB", with.megabytes - without.megabytes),
                metric("idle traffic without market and mesh", "B/s", without.bytesPerSecond),
                metric("idle traffic that they add", "B/s", with.bytesPerSecond - without.bytesPerSecond));
    }

    private static Metric metric(String name, String unit, double value) {
        var metric = new Metric(name, unit);
        metric.ours(value);
        return metric;
    }

    private static Cost measure(Path homes, List<String> components) throws Exception {
        try (var lan = new TwoSites(NODES, 0);
                var network = new TestNetwork(Files.createDirectory(homes))) {
            List<Callable<NodeProcess>> boots = new ArrayList<>();
            for (int i = 0; i < NODES; i++) {
                int host = i;
                boots.add(() -> network.add(NodeProcess.startBy(lan.on(host), homes.resolve("host" + host))));
            }
            List<NodeProcess> all = network.found(TestNetwork.boot(boots));
            for (NodeProcess node : all) {
                for (String component : components) {
                    node.send("component", "load", component).ok();
                }
            }
            ComponentCost.pass(PERIOD);
            List<Map<String, Long>> before = new ArrayList<>();
            long begin = System.nanoTime();
            for (int i = 0; i < NODES; i++) {
                before.add(lan.sent(i));
            }
            ComponentCost.pass(PERIOD);
            double seconds = (System.nanoTime() - begin) / 1e9;
            long bytes = 0;
            double megabytes = 0;
            for (int i = 0; i < NODES; i++) {
                for (Map.Entry<String, Long> socket : lan.sent(i).entrySet()) {
                    bytes += socket.getValue() - before.get(i).getOrDefault(socket.getKey(), 0L);
                }
                megabytes += ComponentCost.residentMegabytes(all.get(i).pid());
            }
            return new Cost(megabytes / NODES, bytes / seconds / NODES);
        }
    }
}
