package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.direct;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import org.json.JSONObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A node that has no part in the group uses it, while members of that die.
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("consensus")
class SporeClientIT {
    @TempDir
    Path temp;

    private static List<JSONObject> members(NodeProcess node) throws IOException {
        return rows(node, "spore", "members");
    }

    private static List<String> roles(NodeProcess node) throws IOException {
        return members(node).stream()
                .map(member -> member.getString("node") + " " + member.getString("role"))
                .toList();
    }

    private static String leader(NodeProcess node) throws IOException {
        return members(node).stream()
                .filter(member -> member.getString("role").equals("leads"))
                .map(member -> member.getString("node"))
                .findFirst()
                .orElse("");
    }

    @Test
    void no_call_of_a_client_fails_when_the_leader_is_killed() throws Exception {
        try (var network = new TestNetwork(temp)) {
            List<NodeProcess> all = network.network(4);
            direct(all.getFirst(), "spores");
            await().atMost(SOON)
                    .until(() -> members(all.getFirst()).stream()
                                    .filter(member -> !member.getString("role").equals("learns"))
                                    .count()
                            == 3);
            List<String> names = members(all.getFirst()).stream()
                    .map(member -> member.getString("node"))
                    .toList();
            NodeProcess client = all.stream()
                    .filter(node -> !names.contains(node.home.getFileName().toString()))
                    .findFirst()
                    .orElseThrow();

            // It has the component later than others, and hears later who leads.
            await().atMost(SOON).until(() -> !leader(client).isEmpty());
            Path history = temp.resolve("history");
            var recorded =
                    new FutureTask<>(() -> client.send("spore", "history", history.toString(), "--seconds", "8"));
            Thread.startVirtualThread(recorded);
            await().atMost(SOON).until(() -> Files.exists(history));
            String killed = await().atMost(SOON).until(() -> leader(client), name -> !name.isEmpty());
            for (NodeProcess node : all) {
                if (node.home.getFileName().toString().equals(killed)) {
                    node.kill();
                }
            }
            recorded.get(SOON.multipliedBy(2).toSeconds(), TimeUnit.SECONDS).ok();
            assertThat(Files.readAllLines(history))
                    .hasSizeGreaterThan(100)
                    .noneMatch(line -> line.contains("\"type\":\"info\""));
            await().atMost(SOON).untilAsserted(() -> {
                assertThat(leader(client)).isNotEqualTo(killed).isNotEmpty();
                for (NodeProcess node : all) {
                    if (!node.home.getFileName().toString().equals(killed)) {
                        assertThat(roles(node)).isEqualTo(roles(client));
                    }
                }
            });
        }
    }
}
