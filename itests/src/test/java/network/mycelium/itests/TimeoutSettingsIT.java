package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.awaitActive;
import static network.mycelium.testkit.TestNetwork.direct;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The timeouts of membership and of fencing leases, as an operator changes them on nodes that run.
@Tag("network")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class TimeoutSettingsIT {
    private static final String MEMBERSHIP = "network.mycelium.membership";
    private static final String FENCING = "network.mycelium.fencing";

    @TempDir
    Path temp;

    private static boolean seesAllAlive(NodeProcess node) throws IOException {
        return rows(node, "network", "nodes").stream().allMatch(row -> row.getBoolean("alive"));
    }

    private static void assertRefused(NodeProcess node, String pid, String key, String value) throws IOException {
        NodeProcess.Answer answer = node.send("node", "config", pid, key + "=" + value);
        assertThat(answer.exit()).as(key + "=" + value).isNotZero();
        assertThat(answer.err()).contains(key);
    }

    @Test
    void a_paused_member_is_suspected_only_after_as_many_heartbeats_as_are_set() throws Exception {
        try (var network = new TestNetwork(temp)) {
            List<NodeProcess> all = network.network(2);
            NodeProcess founder = all.getFirst();
            assertRefused(founder, MEMBERSHIP, "heartbeat.millis", "499");
            assertRefused(founder, MEMBERSHIP, "suspect.heartbeats", "2");
            assertRefused(founder, MEMBERSHIP, "dead.seconds", "soon");

            founder.send("node", "config", MEMBERSHIP, "suspect.heartbeats=60").ok();
            all.getLast().freeze();
            // Twice the default.
            await().during(Duration.ofSeconds(6)).until(() -> seesAllAlive(founder));

            founder.send("node", "config", MEMBERSHIP, "suspect.heartbeats=3").ok();
            await().until(() -> !seesAllAlive(founder));
        }
    }

    @Test
    void a_node_that_died_with_a_lease_waits_for_the_term_that_is_set() throws Exception {
        try (var network = new TestNetwork(temp)) {
            NodeProcess founder = network.founder();
            assertRefused(founder, FENCING, "term.seconds", "5");
            assertRefused(founder, FENCING, "term.seconds", "601");

            founder.send("node", "config", FENCING, "term.seconds=600").ok();
            direct(founder, "greeter", "--once");
            awaitActive(founder, "greeter");
            founder.kill();

            NodeProcess again = network.node("founder");
            await().untilAsserted(() -> assertThat(rows(again, "component", "list"))
                    .singleElement()
                    .satisfies(row -> assertThat(row.getString("problem")).containsPattern("again in [56]\\d\\d s")));
        }
    }
}
