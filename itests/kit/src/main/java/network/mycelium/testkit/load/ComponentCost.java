package network.mycelium.testkit.load;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import network.mycelium.testkit.Metric;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;

/// Measures what a component costs the nodes of an idle network: load time, memory and CPU. The nodes come from the
/// distribution that `mycelium.dist` names.
public final class ComponentCost {
    /// Until a node has given back what its start took.
    public static final Duration SETTLED = Duration.ofSeconds(20);

    private static final Duration WATCHED = Duration.ofSeconds(10);
    private static final double TICKS = 100;

    /// Exercises the component once it is loaded.
    public interface Use {
        void begin(TestNetwork network, List<NodeProcess> all) throws Exception;
    }

    private ComponentCost() {}

    /// @param folder on the disk for the nodes' homes
    /// @param size how many nodes there are
    public static Collection<Metric> of(Path folder, String component, int size, Use use) throws Exception {
        Path homes = Files.createTempDirectory(folder, "bench-cost");
        var time = new Metric("loaded on %d nodes after".formatted(size), "s");
        var memory = new Metric("memory that it adds to a node", "MB");
        var processorsBefore = new Metric("CPU usage of an idle node without it", "%");
        var processors = new Metric("CPU usage of an idle node with it", "%");
        try (var network = new TestNetwork(homes)) {
            List<NodeProcess> all = network.network(size);
            pass(SETTLED);
            idle(all).forEach(processorsBefore::ours);
            List<Double> before = new ArrayList<>();
            for (NodeProcess node : all) {
                before.add(residentMegabytes(node.pid()));
            }
            long begin = System.nanoTime();
            TestNetwork.direct(all.getFirst(), component);
            for (NodeProcess node : all) {
                await().atMost(TestNetwork.SOON)
                        .pollInterval(Duration.ofMillis(20))
                        .until(() -> TestNetwork.rows(node, "component", "list").stream()
                                .anyMatch(row -> row.getString("name").equals(component)
                                        && row.getString("state").equals("ACTIVE")));
            }
            time.ours((System.nanoTime() - begin) / 1e9);
            use.begin(network, all);
            pass(SETTLED);
            idle(all).forEach(processors::ours);
            for (int i = 0; i < size; i++) {
                memory.ours(residentMegabytes(all.get(i).pid()) - before.get(i));
            }
        }
        return List.of(time, memory, processorsBefore, processors);
    }

    /// The CPU usage of each idle node, in percent of one CPU.
    private static List<Double> idle(List<NodeProcess> all) throws IOException {
        List<Double> used = new ArrayList<>();
        for (NodeProcess node : all) {
            used.add(processorSeconds(node.pid()));
        }
        pass(WATCHED);
        for (int i = 0; i < all.size(); i++) {
            double seconds = processorSeconds(all.get(i).pid()) - used.get(i);
            used.set(i, 100 * seconds / WATCHED.toSeconds());
        }
        return used;
    }

    /// Lets time go by.
    public static void pass(Duration time) {
        await().pollDelay(time).atMost(time.plus(TestNetwork.SOON)).until(() -> true);
    }

    /// Of a process.
    public static double residentMegabytes(long pid) throws IOException {
        for (String line : Files.readAllLines(Path.of("/proc", "" + pid, "status"))) {
            if (line.startsWith("VmRSS:")) {
                return Double.parseDouble(line.replaceAll("[^0-9]", "")) / 1000;
            }
        }
        throw new IOException("the process %d has ended".formatted(pid));
    }

    /// Since a process began.
    public static double processorSeconds(long pid) throws IOException {
        String[] all = Files.readString(Path.of("/proc", "" + pid, "stat"))
                .replaceAll("^.*\\) ", "")
                .split(" ");
        return (Long.parseLong(all[11]) + Long.parseLong(all[12])) / TICKS;
    }
}
