package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.FutureTask;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import org.json.JSONObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The simulations as a component of a real node.
@Tag("market")
class SimulateIT {
    @TempDir
    Path temp;

    @Test
    @Tag("smoke")
    void a_lone_node_simulates_growth_and_stress() throws Exception {
        try (var node = NodeProcess.start(temp.resolve("home"))) {
            node.awaitReady();
            node.run("component", "load", "simulate").ok();
            var growth = new JSONObject(
                    node.send("simulate", "growth", "--json").ok().out());
            assertThat(growth.getJSONArray("steps").getJSONObject(50).toMap())
                    .containsEntry("step", 50)
                    .containsEntry("node_count", 60)
                    .containsEntry("edge_count", 230)
                    .containsKeys(
                            "clustering_coefficient",
                            "average_path_length",
                            "degree_distribution",
                            "resource_flow_efficiency");

            Path plot = temp.resolve("stress.svg");
            var stress = new JSONObject(node.run(
                            "simulate", "stress", "--nodes", "20", "--fail-broker", "--plot", plot.toString(), "--json")
                    .ok()
                    .out());
            assertThat(stress.toMap())
                    .containsEntry("simulated", true)
                    .containsEntry("broker_failed", true)
                    .containsKeys(
                            "baseline_metrics", "stress_metrics", "performance_degradation", "alternative_path_usage");
            assertThat(stress.getDouble("resource_fulfillment_rate")).isGreaterThanOrEqualTo(0.95);
            assertThat(stress.getDouble("recovery_time")).isGreaterThan(3);
            assertThat(plot).content().contains("Simulated stress");

            assertThat(node.send("simulate", "list").ok().out()).contains("growth", "stress", "completed");
            assertThat(node.send("node", "metrics").ok().out()).contains("mycelium_simulate_runs_total");
            assertThat(node.send("node", "health").out()).contains("simulate");
            node.send("component", "unload", "simulate").ok();
        }
    }

    @Test
    @Tag("slow")
    void a_run_repeats_in_another_process_and_unloading_cancels_one() throws Exception {
        try (var network = new TestNetwork(temp).set("network.mycelium.component", "linger.millis = 0")) {
            List<NodeProcess> both = network.nodes("first", "second");
            Set<String> outputs = new HashSet<>();
            for (NodeProcess node : both) {
                node.send("component", "load", "simulate").ok();
                String stress = node.send("simulate", "stress", "--nodes", "20", "--network", "internet", "--json")
                        .ok()
                        .out();
                outputs.add(stress + node.send("simulate", "growth").ok().out());
            }
            assertThat(outputs).hasSize(1);

            NodeProcess node = both.getFirst();
            assertThat(node.send("simulate", "stress", "--nodes", "251").err()).contains("--nodes", "250");
            assertThat(node.send("simulate", "stress", "--load", "5", "--nodes", "101")
                            .err())
                    .contains("times --load");
            var running = new FutureTask<>(() -> node.send("simulate", "stress", "--nodes", "250"));
            Thread.startVirtualThread(running);
            await().until(() -> node.metric("mycelium_simulate_running") == 1);
            assertThat(node.send("simulate", "growth").err()).contains("simulate stop");
            node.send("component", "unload", "simulate").ok();
            assertThat(running.get().exit()).isNotZero();
            JvmContent.awaitGone(node, "mycorrhiza");
        }
    }
}
