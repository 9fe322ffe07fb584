package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.direct;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import org.json.JSONObject;
import org.json.JSONTokener;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The map, its links and its health on real nodes, each of which starts with the core alone.
@Tag("market")
class TopologyIT {
    private static final String PID = "network.mycelium.mesh";
    private static final List<String> STATUS = List.of(
            "local_node_id",
            "network_size",
            "active_connections",
            "connection_health_avg",
            "active_requests",
            "active_offers");

    @TempDir
    Path temp;

    private static NodeProcess.Answer topology(NodeProcess node, String line) throws IOException {
        return node.send(("topology " + line).split(" ", -1));
    }

    private static JSONObject json(NodeProcess node, String line) throws IOException {
        return new JSONObject(topology(node, line + " --json").ok().out());
    }

    /// Waits until each node's map has these nodes and so many links.
    private static void awaitMap(List<NodeProcess> all, int links) {
        for (NodeProcess node : all) {
            await().untilAsserted(() -> {
                assertThat(json(node, "status").getInt("network_size")).isEqualTo(all.size());
                assertThat(rows(node, "topology", "links")).hasSize(links);
            });
        }
    }

    /// A scenario of [SharedNodesIT].
    static void linkAndShowTheirMap(List<NodeProcess> all) throws Exception {
        NodeProcess founder = all.getFirst();
        direct(founder, "mesh");
        awaitMap(all, 1);

        JSONObject status = json(founder, "status");
        assertThat(status.keySet()).containsExactlyInAnyOrderElementsOf(STATUS);
        assertThat(status.getString("local_node_id")).isEqualTo(TestNetwork.peer(founder));
        assertThat(status.getInt("active_connections")).isOne();
        assertThat(status.getDouble("connection_health_avg")).isPositive();
        assertThat(topology(founder, "health").ok().out())
                .contains("redundancy 0.00: one link joins the only two members", "third member");
        assertThat(rows(founder, "topology", "paths", "node1").getFirst().getJSONArray("path"))
                .containsExactly("founder", "node1");

        all.getLast()
                .send("node", "config", PID, "type=edge_sensor", "region=eu", "interests=vision")
                .ok();
        await().untilAsserted(
                        () -> assertThat(topology(founder, "card node1").ok().out())
                                .contains("edge_sensor", "eu", "vision", "sensing"));
        assertThat(json(founder, "card node1").getDouble("cpu_cores")).isPositive();
    }

    @Test
    @Tag("slow")
    void the_mesh_heals_is_updated_and_leaves_nothing() throws Exception {
        try (var network = new TestNetwork(temp).set("network.mycelium.component", "linger.millis = 0")) {
            List<NodeProcess> all = new ArrayList<>(network.network(4));
            NodeProcess founder = all.getFirst();
            direct(founder, "mesh", "--set", "card.seconds=1");
            awaitMap(all, 6);
            assertThat(json(founder, "health").getDouble("redundancy")).isOne();
            assertThat(rows(founder, "topology", "paths", "node1", "--from", "node2"))
                    .hasSize(5);

            NodeProcess sensor = all.get(3);
            sensor.send("node", "config", PID, "max.connections=1").ok();
            awaitMap(all, 4);
            String hub = json(sensor, "card").getJSONArray("neighbours").getString(0);
            await().untilAsserted(() ->
                    assertThat(json(founder, "health").getDouble("redundancy")).isEqualTo(0.5));
            assertThat(topology(sensor, "connect " + hub).ok().out()).contains("Linked to " + hub);
            assertThat(topology(sensor, "connect " + (hub.equals("node1") ? "node2" : "node1"))
                            .err())
                    .contains("max.connections");

            int killed = List.of("founder", "node1", "node2").indexOf(hub);
            all.get(killed).kill();
            List<NodeProcess> left = all.stream().filter(NodeProcess::isAlive).toList();
            awaitMap(left, 2);
            assertThat(json(sensor, "card").getJSONArray("neighbours"))
                    .hasSize(1)
                    .doesNotContain(hub);
            assertThat(topology(sensor, "paths " + hub).err()).contains(hub + " is not on the map");
            assertThat(sensor.metric("mycelium_mesh_links_lost_total")).isGreaterThanOrEqualTo(3);

            all.set(killed, network.node(hub));
            awaitMap(all, 4);
            isUpdatedAndRemoved(network, all);
        }
    }

    private void isUpdatedAndRemoved(TestNetwork network, List<NodeProcess> all) throws Exception {
        NodeProcess founder = all.getFirst();
        network.publish(founder, BuiltComponents.withVersion("mesh", "0.1.1", temp));
        direct(founder, "mesh@0.1.1", "--set", PID + "/card.seconds=1");
        for (NodeProcess node : all) {
            await().untilAsserted(() -> assertThat(rows(node, "component", "list"))
                    .extracting(row -> row.getString("name") + row.getString("version") + row.getString("state"))
                    .contains("mesh0.1.1ACTIVE"));
        }
        awaitMap(all, 4);

        assertThat(JvmContent.traces(founder, "mycorrhiza")).isNotEmpty();
        founder.send("network", "undirect", "mesh").ok();
        for (NodeProcess node : all) {
            await().untilAsserted(
                            () -> assertThat(rows(node, "component", "list")).isEmpty());
        }
        JvmContent.awaitGone(founder, "mycorrhiza");
        assertThat(JvmContent.traces(founder, "\"mesh ")).isEmpty();
        assertThat(founder.send("node", "metrics").ok().out()).doesNotContain("mycelium_mesh_");
        assertThat(founder.home.resolve("run/speed.tmp")).doesNotExist();
    }

    @Test
    @Tag("slow")
    void a_lone_node_refuses_bad_input_and_answers_over_http_as_described() throws Exception {
        try (var network = new TestNetwork(temp).set("network.mycelium.http", "port = 0")) {
            NodeProcess node = network.node("founder");
            assertThat(node.send("component", "load", "mesh").err()).contains("in no network", "network init");
            network.init(node);
            node.send("component", "load", "mesh").ok();
            awaitMap(List.of(node), 0);
            assertThat(json(node, "health").getDouble("connectivity")).isOne();
            assertThat(topology(node, "paths founder").err()).contains("two different members");
            assertThat(topology(node, "connect founder").err()).contains("is this node");
            assertThat(topology(node, "card nobody").err()).contains("nobody");
            assertThat(node.send("node", "config", PID, "type=hive").err()).contains("genesis_hive");
            assertThat(node.send("node", "config", PID, "max.connections=129").err())
                    .contains("128");
            node.send("node", "config", PID, "region=two words");
            await().untilAsserted(
                            () -> assertThat(node.send("node", "health").err()).contains("region is not applied"));

            node.send("component", "load", "market").ok();
            await().until(() -> node.send("market", "status").exit() == 0);
            node.send("market", "share", "--cpus", "1").ok();
            await().until(() -> json(node, "status").getInt("active_offers") == 1);
            answersOverHttp(node);
        }
    }

    private static void answersOverHttp(NodeProcess node) throws Exception {
        var http = HttpAccess.open(node, "http", "read-only");
        JSONObject paths = new JSONObject(http.get("/api/v1/openapi.json").body()).getJSONObject("paths");
        for (String command : List.of("map", "links", "card", "health", "status")) {
            var schema = (JSONObject) paths.getJSONObject("/topology/" + command)
                    .query("/get/responses/200/content/application~1json/schema");
            String answer = http.get("/api/v1/topology/" + command).body();
            assertThat(new JsonSchema(schema).fits(new JSONTokener(answer).nextValue()))
                    .as(answer)
                    .isTrue();
        }
        assertThat(new JSONObject(http.get("/api/v1/topology/status").body()).keySet())
                .containsExactlyInAnyOrderElementsOf(STATUS);
    }
}
