package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.direct;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import org.json.JSONObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A capability that was written outside of the checkout comes to a network, is seen wherever it brings something,
/// changes its version, and goes without a trace.
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("docs")
class CapabilityLifeIT {
    private static final long MAY_STAY = 5 << 20;

    @TempDir
    Path temp;

    private static List<String> versions(NodeProcess node) throws Exception {
        List<String> versions = new ArrayList<>();
        for (JSONObject component : rows(node, "component", "list")) {
            if (component.getString("name").equals("tuner")) {
                versions.add(component.getString("version") + " " + component.getString("state"));
            }
        }
        return versions;
    }

    private static void awaitVersion(List<NodeProcess> all, String version) {
        for (NodeProcess node : all) {
            await().atMost(SOON).untilAsserted(() -> assertThat(versions(node)).containsExactly(version + " ACTIVE"));
        }
    }

    @Test
    void a_capability_from_outside_comes_is_seen_changes_and_leaves_nothing() throws Exception {
        var tuner = NewCapability.write(temp.resolve("tuner"), "tuner");
        try (var network = new TestNetwork(temp);
                var client = HttpClient.newHttpClient()) {
            List<NodeProcess> all = network.network(3);
            NodeProcess founder = all.getFirst();
            NodeProcess last = all.getLast();
            for (NodeProcess node : all) {
                node.send("node", "config", "network.mycelium.component", "linger.millis=500")
                        .ok();
            }
            long before = JvmContent.heap(last);

            for (Path jar : tuner.build("1.0.0")) {
                network.publish(founder, jar);
            }
            comesWithItsCommand(all.get(1));
            direct(founder, "tuner@1.0.0");
            awaitVersion(all, "1.0.0");
            for (int i = 1; i <= 3; i++) {
                assertThat(last.send("tuner", "answer", "why?").ok().out()).contains("tuner heard: why?");
            }
            isSeen(founder, last, client);

            for (Path jar : tuner.build("1.1.0")) {
                network.publish(founder, jar);
            }
            direct(founder, "tuner@1.1.0");
            awaitVersion(all, "1.1.0");
            // One of them over HTTP. A bundle that does not tell its status within a second is left out.
            await().atMost(SOON)
                    .untilAsserted(() ->
                            assertThat(last.send("node", "status").ok().out()).contains("4 questions answered"));

            assertThat(JvmContent.traces(last, "tuner")).isNotEmpty();
            founder.send("network", "undirect", "tuner").ok();
            for (NodeProcess node : all) {
                await().atMost(SOON)
                        .untilAsserted(() -> assertThat(rows(node, "component", "list"))
                                .noneMatch(row -> row.getString("name").matches("tuner|greeter")));
                JvmContent.awaitGone(node, "tuner");
                assertThat(node.processes()).isEmpty();
            }
            await().atMost(SOON)
                    .untilAsserted(
                            () -> assertThat(JvmContent.heap(last) - before).isLessThan(MAY_STAY));
        }
    }

    /// Its command is known to a node that never loaded it, and loads it for who says so.
    private static void comesWithItsCommand(NodeProcess node) throws Exception {
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(rows(node, "help", "tuner"))
                        .singleElement()
                        .satisfies(row -> assertThat(row.getString("command") + " loads " + row.getString("loads"))
                                .isEqualTo("tuner:answer loads tuner")));
        NodeProcess.Answer refused = node.run("tuner", "answer", "why?");
        assertThat(refused.exit()).isEqualTo(78);
        assertThat(refused.err()).contains("comes with the component tuner, which is not loaded", "--yes");
        assertThat(versions(node)).isEmpty();

        NodeProcess.Answer answer = node.run("tuner", "answer", "why?", "--yes");
        assertThat(answer.ok().out()).isEqualToIgnoringNewLines("tuner heard: why?");
        assertThat(answer.err()).contains("tuner 1.0.0 is loaded");
        assertThat(node.run("tuner", "answer", "why?", "--yes").ok().err()).isEmpty();
        node.send("component", "unload", "tuner").ok();
        await().atMost(SOON).untilAsserted(() -> assertThat(versions(node)).isEmpty());
    }

    /// Wherever it brings something: to the network, to the node's own commands, over HTTP.
    private static void isSeen(NodeProcess founder, NodeProcess asked, HttpClient client) throws Exception {
        await().atMost(SOON)
                .untilAsserted(
                        () -> assertThat(founder.send("network", "status").ok().out())
                                .contains("tuner", "founder", "node1", "node2"));
        await().atMost(SOON).untilAsserted(() -> {
            assertThat(asked.send("node", "status").ok().out()).contains("3 questions answered");
            assertThat(asked.send("node", "health").out()).contains("tuner");
            assertThat(founder.send("network", "nodes").ok().out()).contains("3 questions answered");
            assertThat(asked.send("node", "metrics").ok().out()).contains("tuner_questions 3");
        });

        asked.send("node", "config", "network.mycelium.http", "port=0").ok();
        asked.send("component", "load", "http").ok();
        String token = new JSONObject(asked.send("http", "token", "new", "test", "--access", "read-only", "--json")
                        .ok()
                        .out())
                .getString("token");
        Path port = asked.home.resolve("run/http-port");
        await().atMost(SOON).until(() -> Files.exists(port));
        for (var seen : List.of(
                List.of("/metrics", "tuner_questions 3"),
                List.of("/api/v1/tuner/questions", "{\"answered\":3}"),
                List.of("/api/v1/tuner/answer?word=why", "tuner heard: why"))) {
            var request = HttpRequest.newBuilder(
                            URI.create("http://127.0.0.1:" + Files.readString(port) + seen.getFirst()))
                    .header("Authorization", "Bearer " + token)
                    .build();
            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(client.send(request, BodyHandlers.ofString())
                                    .body())
                            .contains(seen.getLast()));
        }
        asked.send("component", "unload", "http").ok();
        assertThat(port).as("nothing that uses the core keeps HTTP").doesNotExist();
    }
}
