package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.direct;
import static network.mycelium.testkit.TestNetwork.rows;
import static network.mycelium.testkit.TestNetwork.versions;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Many nodes on one machine, each a process. Tells how long they take and how much memory. It runs with `-Psoak`, or
/// with `-Dnodes=N`.
@Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("directives")
class FiftyNodesIT {
    private static final int NODES = Integer.getInteger("nodes", 0);
    /// Fifty nodes share the machine's cores.
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    @TempDir
    Path temp;

    @Test
    void all_nodes_of_a_large_network_do_what_is_directed_once() throws Exception {
        assumeTrue(NODES > 1, "it takes -Psoak, or -Dnodes=N");
        try (var network = new TestNetwork(temp)) {
            long begun = System.nanoTime();
            List<NodeProcess> all = network.network(NODES);
            tell("joined", begun);
            for (NodeProcess node : all) {
                until(() -> rows(node, "network", "nodes").stream()
                                .filter(row -> row.getBoolean("alive"))
                                .count()
                        == NODES);
            }
            tell("all hear all", begun);
            tellMemory(all);

            network.publish(all.getFirst(), "1.0.0");
            begun = System.nanoTime();
            direct(all.getFirst(), "weather");
            for (NodeProcess node : all) {
                until(() -> versions(node).equals(List.of("1.0.0")));
            }
            tell("all run what was directed", begun);
            assertThat(rows(all.getLast(), "network", "status"))
                    .hasSize(NODES)
                    .allMatch(row -> row.getString("runs").equals("1.0.0"));
            tellMemory(all);
        }
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(PATIENCE).pollInterval(Duration.ofMillis(500)).until(condition);
    }

    private static void tell(String what, long begun) {
        System.out.printf("%d nodes: %s after %.1f s%n", NODES, what, (System.nanoTime() - begun) / 1e9);
    }

    private static void tellMemory(List<NodeProcess> all) throws IOException {
        long resident = 0;
        long proportional = 0;
        for (NodeProcess node : all) {
            for (String line : Files.readAllLines(Path.of("/proc", Long.toString(node.pid()), "smaps_rollup"))) {
                String[] words = line.split("\\s+");
                switch (words[0]) {
                    case "Rss:" -> resident += Long.parseLong(words[1]);
                    case "Pss:" -> proportional += Long.parseLong(words[1]);
                    default -> {}
                }
            }
        }
        System.out.printf(
                "%d nodes: %d MB resident each; %d MB in all, with shared pages counted once%n",
                NODES, resident / NODES / 1000, proportional / 1000);
    }
}
