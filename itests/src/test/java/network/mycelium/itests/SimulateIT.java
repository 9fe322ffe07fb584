package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import network.mycelium.testkit.NodeProcess;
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
                            "simulate", "stress", "--nodes", "30", "--fail-broker", "--plot", plot.toString(), "--json")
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
}
