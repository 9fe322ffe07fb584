package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.TwoSites;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What nodes say to each other while nothing happens, counted on their sockets: with Noise and yamux, without TCP's
/// headers. `-Psoak` for twenty nodes.
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("network")
class IdleTrafficIT {
    private static final int NODES = Integer.getInteger("idle.nodes", 4);
    private static final int MOST_PER_SECOND = 1024;
    private static final Duration SETTLED = Duration.ofSeconds(10);
    private static final Duration COUNTED = Duration.ofSeconds(15);

    @TempDir
    Path temp;

    @Test
    void an_idle_node_sends_less_than_a_kilobyte_a_second() throws Exception {
        Optional<String> missing = TwoSites.missing();
        assumeTrue(missing.isEmpty(), missing.orElse(""));
        try (var lan = new TwoSites(NODES, 0);
                var network = new TestNetwork(temp)) {
            List<Callable<NodeProcess>> boots = new ArrayList<>();
            for (int i = 0; i < NODES; i++) {
                int host = i;
                boots.add(() -> network.add(NodeProcess.startBy(lan.on(host), temp.resolve("host" + host))));
            }
            List<NodeProcess> all = network.found(TestNetwork.boot(boots));
            for (NodeProcess node : all) {
                await().atMost(SOON)
                        .untilAsserted(() -> assertThat(rows(node, "network", "nodes"))
                                .hasSize(NODES)
                                .allMatch(row -> row.getBoolean("alive")));
            }
            pass(SETTLED);
            // On a slow machine they still have to do with their beginning, or look for one that stood still.
            await().atMost(SOON.multipliedBy(2))
                    .untilAsserted(() -> assertThat(sentPerSecond(lan)).isLessThan(MOST_PER_SECOND));
        }
    }

    /// By each node, on average.
    private static double sentPerSecond(TwoSites lan) throws Exception {
        List<Map<String, Long>> before = sent(lan);
        long begin = System.nanoTime();
        pass(COUNTED);
        List<Map<String, Long>> after = sent(lan);
        double seconds = (System.nanoTime() - begin) / 1e9;
        long most = 0;
        long sum = 0;
        for (int i = 0; i < NODES; i++) {
            Map<String, Long> earlier = before.get(i);
            long bytes = after.get(i).entrySet().stream()
                    .mapToLong(one -> one.getValue() - earlier.getOrDefault(one.getKey(), 0L))
                    .sum();
            most = Math.max(most, bytes);
            sum += bytes;
        }
        System.out.printf(
                "%d idle nodes: each sends %.0f bytes a second, the busiest %.0f%n",
                NODES, sum / seconds / NODES, most / seconds);
        return sum / seconds / NODES;
    }

    private static List<Map<String, Long>> sent(TwoSites lan) throws Exception {
        List<Map<String, Long>> all = new ArrayList<>();
        for (int i = 0; i < NODES; i++) {
            all.add(lan.sent(i));
        }
        return all;
    }

    /// Traffic takes time to count.
    private static void pass(Duration time) {
        await().pollDelay(time).atMost(time.plus(SOON)).until(() -> true);
    }
}
