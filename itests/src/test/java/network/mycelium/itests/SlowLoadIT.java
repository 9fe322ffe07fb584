package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.direct;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.conditions.Condition;
import org.json.JSONObject;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A node with a tenth of a CPU and the shipped defaults.
@Timeout(value = 3600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("conditions")
class SlowLoadIT {
    /// Components listen on their default ports and look for routers and peers, so the node gets only a loopback.
    private static final List<String> OWN_LOOPBACK =
            List.of("unshare", "--net", "sh", "-c", "ip link set lo up && exec \"$@\"", "sh");

    private static final List<String> FAULTS = List.of("CHANGE_FAILED", "FAILED", "RESTARTED", "QUARANTINED", "LEAKED");

    @TempDir
    Path temp;

    private TestNetwork network;
    private NodeProcess node;

    @BeforeEach
    void boot() throws Exception {
        network = new TestNetwork(temp).under(Condition.SMALL);
        node = network.node("founder", OWN_LOOPBACK);
        network.init(node);
    }

    @AfterEach
    void close() throws Exception {
        if (network != null) {
            network.close();
        }
    }

    @Test
    void each_bundled_component_loads_at_the_first_try_and_unloads_without_a_leak() throws Exception {
        List<String> bundled = rows(node, "repo", "search").stream()
                .map(row -> row.getString("component"))
                .filter(name -> !name.isEmpty())
                .distinct()
                .sorted()
                .toList();
        assertThat(bundled).contains("containers", "ipfs", "jobs", "kubernetes", "spores", "telemetry");
        for (String name : bundled) {
            direct(node, name);
            awaitWithoutFault(name);
            TestNetwork.awaitActive(node, name);
            direct(node, name, "--on", "none");
        }
        node.await("no component").until(() -> rows(node, "component", "list").isEmpty());
        assertThat(history()).noneMatch(SlowLoadIT::isFault);
    }

    @Test
    void a_foreign_bundle_may_wait_in_its_activator_and_the_operator_sees_where() throws Exception {
        network.publish(
                node,
                TestNetwork.weather("1.0.0")
                        .activator(
                                "new java.util.concurrent.CountDownLatch(1).await(14, java.util.concurrent.TimeUnit.SECONDS);",
                                ""));
        TestNetwork.awaitOffered(node, "weather");
        assertThat(node.send("component", "load", "weather").ok().out()).contains("still starting ", ".start(");
    }

    private void awaitWithoutFault(String name) {
        node.await(name + " loaded").until(() -> {
            List<JSONObject> history = history();
            assertThat(history).noneMatch(SlowLoadIT::isFault);
            return history.stream()
                    .anyMatch(row -> row.getString("component").equals(name)
                            && List.of("LOADED", "HELD").contains(row.getString("event")));
        });
    }

    private List<JSONObject> history() throws IOException {
        return rows(node, "component", "history", "--limit", "30");
    }

    private static boolean isFault(JSONObject row) {
        return FAULTS.contains(row.getString("event"));
    }
}
