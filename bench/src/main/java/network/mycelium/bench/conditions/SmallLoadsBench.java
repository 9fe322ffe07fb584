package network.mycelium.bench.conditions;

import static network.mycelium.testkit.TestNetwork.rows;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import network.mycelium.testkit.Metric;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.conditions.Condition;
import network.mycelium.testkit.hosts.Laboratory;
import org.json.JSONObject;

/// Directs each bundled component to three nodes under `small`, one after the other, and keeps them all loaded.
public final class SmallLoadsBench {
    private static final int NODES = 3;
    private static final Set<String> FAILURES = Set.of("CHANGE_FAILED", "FAILED", "ROLLED_BACK", "QUARANTINED");

    private SmallLoadsBench() {}

    /// @param args `--json` or nothing
    public static void main(String[] args) throws Exception {
        var temp = Files.createTempDirectory("bench");
        var directed = new Metric("small: components directed", "");
        var failed = new Metric("small: failed tries to load one", "");
        var slowest = new Metric("small: slowest load on all nodes", "s");
        // Hosts of their own, because components listen on fixed ports.
        try (var lab = new Laboratory(temp, NODES);
                var network = new TestNetwork(temp).under(Condition.SMALL)) {
            List<NodeProcess> nodes = network.found(TestNetwork.boot(List.of(
                    () -> network.node("a", lab.host(0).prefix()),
                    () -> network.node("b", lab.host(1).prefix()),
                    () -> network.node("c", lab.host(2).prefix()))));
            List<String> components = rows(nodes.getFirst(), "repo", "search").stream()
                    .map(row -> row.getString("component"))
                    .filter(name -> !name.isEmpty())
                    .distinct()
                    .sorted()
                    .toList();
            double longest = 0;
            for (String component : components) {
                long begin = System.nanoTime();
                TestNetwork.direct(nodes.getFirst(), component);
                nodes.forEach(node -> TestNetwork.awaitActive(node, component));
                double seconds = (System.nanoTime() - begin) / 1e9;
                System.err.printf("%s runs on all nodes after %.0f s%n", component, seconds);
                longest = Math.max(longest, seconds);
            }
            directed.ours(components.size());
            failed.ours(failures(nodes));
            slowest.ours(longest);
        }
        Metric.print(List.of(directed, failed, slowest), List.of(args).contains("--json"));
    }

    private static int failures(List<NodeProcess> nodes) throws IOException {
        int count = 0;
        for (NodeProcess node : nodes) {
            for (JSONObject event : rows(node, "component", "history", "--limit", "1000")) {
                if (FAILURES.contains(event.getString("event"))) {
                    System.err.println(node.home.getFileName() + ": " + event);
                    count++;
                }
            }
        }
        return count;
    }
}
