package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.direct;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import org.json.JSONObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Content outlives the node that added it.
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("ipfs")
class PinsIT {
    @TempDir
    Path temp;

    @Test
    void a_file_survives_the_death_and_revocation_of_its_node_and_a_restart_of_all() throws Exception {
        try (var network = new TestNetwork(temp).withShortTimeouts()) {
            List<NodeProcess> all = new ArrayList<>(network.found(network.nodes("a", "b", "c")));
            NodeProcess founder = all.getFirst();
            direct(founder, "ipfs");
            all.forEach(node -> TestNetwork.awaitActive(node, "ipfs"));
            NodeProcess owner = all.removeLast();
            String kept = add(owner, "kept");
            String dropped = add(owner, "dropped");
            awaitState(founder, kept, "ok", 3);
            String name = pin(founder, kept).getJSONArray("owners").getString(0);

            owner.kill();
            delete(owner.home.resolve("data"));
            awaitState(founder, kept, "degraded", 2);
            NodeProcess.Answer health = founder.send("node", "health");
            assertThat(health.out() + health.err()).contains("the pin %s is degraded".formatted(kept));
            founder.send("network", "revoke", name).ok();
            awaitState(founder, kept, "limited", 2);
            assertThat(founder.send("ipfs", "why", kept).ok().out())
                    .contains("2 of 3 replicas", "pinned by the heirs of " + name)
                    .doesNotContain("fetching");
            assertThat(founder.send("ipfs", "replicas", "--of", name).ok().out())
                    .contains(kept, dropped);

            // The release of this one shows that the time has passed after which unpinned replicas go.
            assertThat(all.getLast()
                            .send("ipfs", "pin", "rm", dropped, "--all", "--yes")
                            .err())
                    .contains("Only an operator");
            founder.send("ipfs", "pin", "rm", dropped, "--all", "--yes").ok();
            for (NodeProcess node : all) {
                await().atMost(SOON.multipliedBy(2))
                        .untilAsserted(() -> assertThat(rows(node, "ipfs", "pin", "ls"))
                                .extracting(row -> row.getString("cid"))
                                .containsExactly(kept));
            }
            for (NodeProcess node : all) {
                node.kill();
            }
            all = network.nodes("a", "b");
            all.forEach(node -> TestNetwork.awaitActive(node, "ipfs"));
            for (NodeProcess node : all) {
                awaitState(node, kept, "limited", 2);
                node.send("ipfs", "gc").ok();
                assertThat(node.send("ipfs", "cat", kept).ok().out()).contains("kept");
            }

            assertThat(rows(all.getFirst(), "ipfs", "replicas", "--of", name)).hasSize(1);
            all.getFirst().send("ipfs", "pin", "rm", "--of", name, "--yes").ok();
            for (NodeProcess node : all) {
                await().atMost(SOON).until(() -> rows(node, "ipfs", "replicas").isEmpty());
            }
        }
    }

    private String add(NodeProcess node, String text) throws IOException {
        await().atMost(SOON).until(() -> node.send("ipfs", "stat").out().contains("replicated"));
        Path file = Files.writeString(temp.resolve(text + ".txt"), text);
        return rows(node, "ipfs", "add", file.toString(), "--confirm")
                .getFirst()
                .getString("cid");
    }

    private static JSONObject pin(NodeProcess node, String cid) throws IOException {
        return rows(node, "ipfs", "replicas").stream()
                .filter(row -> row.getString("cid").equals(cid))
                .findFirst()
                .orElseThrow();
    }

    private static void awaitState(NodeProcess node, String cid, String state, int kept) {
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(pin(node, cid).toMap())
                        .containsEntry("state", state)
                        .containsEntry("kept", kept)
                        .containsEntry("wanted", 3));
    }

    private static void delete(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.toList().reversed()) {
                Files.delete(file);
            }
        }
    }
}
