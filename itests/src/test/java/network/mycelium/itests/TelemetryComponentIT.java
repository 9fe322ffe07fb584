package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import org.json.JSONObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The life cycle of the component `telemetry` and of its series, on real nodes.
@Tag("telemetry")
class TelemetryComponentIT {
    @TempDir
    Path temp;

    private TestNetwork network() {
        return new TestNetwork(temp)
                .withShortTimeouts()
                .set("network.mycelium.component", "linger.millis = 0")
                .set("network.mycelium.telemetry", "interval.seconds = 1");
    }

    private static JSONObject query(NodeProcess node, String expression) throws IOException {
        return new JSONObject(
                node.send("metrics", "query", expression, "--json").ok().out());
    }

    private static void awaitSeries(NodeProcess node, String expression, int count) {
        await().alias(expression)
                .untilAsserted(() ->
                        assertThat(query(node, expression).getInt("total")).isEqualTo(count));
    }

    /// A scenario of [SharedNodesIT].
    static void directUpdateAndRemove(TestNetwork network, List<NodeProcess> all, Path temp) throws Exception {
        NodeProcess founder = all.getFirst();
        TestNetwork.direct(founder, "telemetry");
        all.forEach(node -> TestNetwork.awaitActive(node, "telemetry"));
        awaitSeries(founder, "sum by (node) (rate(node_cpu_seconds_total[1m])) > 0", 2);
        assertThat(founder.send("node", "health").out()).contains("series", "collection");
        String earlier = "node_load1 @ " + (System.currentTimeMillis() / 1000);

        network.publish(founder, BuiltComponents.withVersion("telemetry", "0.1.1", temp));
        TestNetwork.direct(founder, "telemetry@0.1.1");
        for (NodeProcess node : all) {
            await().untilAsserted(() -> assertThat(TestNetwork.rows(node, "component", "list"))
                    .filteredOn(row -> row.getString("name").equals("telemetry"))
                    .extracting(row -> row.getString("version") + " " + row.getString("state"))
                    .containsExactly("0.1.1 ACTIVE"));
        }
        awaitSeries(founder, earlier, 2);

        founder.send("network", "undirect", "telemetry").ok();
        for (NodeProcess node : all) {
            JvmContent.awaitGone(node, "mycelium.telemetry");
            assertThat(node.send("node", "resources", "--reserved").ok().out()).doesNotContain("telemetry");
        }
    }

    @Test
    void acknowledged_samples_outlast_sigkill_in_the_replica_and_on_the_disk() throws Exception {
        try (var network = network()) {
            List<NodeProcess> all = network.found(network.nodes("founder", "elm"));
            NodeProcess founder = all.getFirst();
            NodeProcess elm = all.getLast();
            TestNetwork.direct(founder, "telemetry");
            all.forEach(node -> TestNetwork.awaitActive(node, "telemetry"));
            HttpAccess http = HttpAccess.open(elm, "http", "standard");
            awaitSeries(founder, "node_load1", 2);

            PushedSamples.ramp(http, "__name__", "replicated");
            // A query cannot tell the replica from the origin, so the test waits for later updates of the replica.
            double updates = founder.metric("mycelium_telemetry_replica_updates_total");
            await().until(() -> founder.metric("mycelium_telemetry_replica_updates_total") >= updates + 2);
            PushedSamples.ramp(http, "__name__", "acknowledged");
            elm.kill();

            awaitSeries(founder, "count_over_time(replicated[1h]) == 61", 1);
            assertThat(query(founder, "replicated").getJSONArray("warnings").join(" "))
                    .contains("replica");
            NodeProcess again = network.node("elm");
            TestNetwork.awaitActive(again, "telemetry");
            awaitSeries(again, "count_over_time(acknowledged[1h]) == 61", 1);
        }
    }
}
