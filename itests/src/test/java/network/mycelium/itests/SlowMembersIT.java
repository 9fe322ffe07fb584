package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.awaitActive;
import static network.mycelium.testkit.TestNetwork.direct;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.conditions.Condition;
import org.json.JSONObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Membership, directives and orders on nodes with a tenth of a CPU behind thin uplinks, with the shipped defaults.
@Tag("conditions")
@Timeout(value = 1800, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SlowMembersIT {
    @TempDir
    Path temp;

    /// What the founder has shown of its members, as `NODE STATE`.
    private final Set<String> seen = new TreeSet<>();

    @Test
    void slow_nodes_join_load_and_obey_at_the_first_try_and_report_meanwhile() throws Exception {
        try (var network = new TestNetwork(temp).under(Condition.SMALL, Condition.THIN)) {
            List<NodeProcess> all = network.network(3);
            NodeProcess founder = all.getFirst();

            direct(founder, "telemetry");
            founder.await("telemetry on all nodes").until(() -> countActive(founder, "telemetry") == 3);

            assertThat(seen)
                    .contains("node1 STARTING", "node2 STARTING")
                    .noneMatch(one -> one.matches(".* (unreachable|MISSING|FAILED)"));

            network.publish(founder, "1.0.0");
            direct(founder, "weather");
            all.forEach(node -> awaitActive(node, "weather"));

            founder.send("network", "on", "node2", "node", "status").ok();
            String order = founder.send("network", "order", "node config test.orders limit=7")
                    .ok()
                    .out()
                    .replaceAll("(?s).*number ([0-9a-f]+)[;.].*", "$1");
            founder.await("the outcomes of the order")
                    .untilAsserted(() -> assertThat(rows(founder, "network", "outcomes", order))
                            .extracting(row -> row.getString("outcome"))
                            .containsExactly("exit 0", "exit 0", "exit 0"));
            assertThat(founder.send("alert", "history").ok().out()).doesNotContain("MemberDown", "TooFewReplicas");
        }
    }

    private int countActive(NodeProcess observer, String component) throws IOException {
        int active = 0;
        for (JSONObject node : rows(observer, "network", "nodes")) {
            String name = node.getString("node");
            if (!node.getBoolean("alive")) {
                seen.add(name + " unreachable");
            }
            for (Object entry : node.getJSONArray("components")) {
                // NAME VERSION, and the state unless it is active.
                String[] words = entry.toString().split(" ", -1);
                if (words[0].equals(component) && words.length == 2) {
                    active++;
                } else if (words[0].equals(component)) {
                    seen.add(name + " " + words[2]);
                }
            }
        }
        return active;
    }
}
