package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.awaitAlive;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import org.json.JSONObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What `node health` and `network members` show when a member leaves, is cloned, or is revoked while it is down.
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("network")
class MembershipStatesIT {
    @TempDir
    Path temp;

    @Test
    void a_member_leaves_returns_is_cloned_and_is_revoked_while_down() throws Exception {
        try (var network = new TestNetwork(temp)) {
            List<NodeProcess> all = network.network(2);
            NodeProcess founder = all.getFirst();
            NodeProcess member = all.getLast();

            leavesAndReturns(network, founder, member);

            member.terminate();
            copyState(member.home, temp.resolve("copy"));
            member = network.node(member.home.getFileName().toString());
            NodeProcess copy = network.node("copy");
            awaitProblem(founder, "node1 is cloned");
            awaitProblem(member, "this node is cloned");
            awaitProblem(copy, "this node is cloned");
            copy.terminate();
            awaitHealthy(founder);

            member.terminate();
            founder.send("network", "revoke", "node1").ok();
            NodeProcess revoked = network.node(member.home.getFileName().toString());
            awaitProblem(revoked, "this node's membership was revoked");
            await().atMost(SOON)
                    .untilAsserted(() ->
                            assertThat(revoked.send("node", "health").err()).doesNotContain("unreachable:"));
            awaitHealthy(founder);
        }
    }

    @Test
    void eco_takes_effect_on_both_ends_of_a_link_without_a_restart() throws Exception {
        try (var network = new TestNetwork(temp)) {
            List<NodeProcess> all = network.network(2);
            for (String power : List.of("eco", "normal")) {
                all.getLast()
                        .send("node", "config", "network.mycelium.membership", "power=" + power)
                        .ok();
                String links = "mycelium_heartbeat_links{power=\"%s\"}".formatted(power);
                await().atMost(SOON).until(() -> all.stream().allMatch(node -> node.metric(links) == 1));
            }
        }
    }

    private static void leavesAndReturns(TestNetwork network, NodeProcess founder, NodeProcess member)
            throws Exception {
        awaitAlive(member, "founder");
        member.send("network", "leave").ok();

        await().atMost(SOON).until(() -> node1(founder).getString("state").equals("left"));
        awaitHealthy(founder);
        assertThat(member.send("node", "health").ok().out()).contains("left the network test at");
        assertThat(founder.metric("mycelium_memberships{state=\"left\"}")).isOne();

        network.join(founder, member, "node1", "--labels", "site=bonn");
        assertThat(node1(founder).getString("state")).isEqualTo("member");
        assertThat(node1(founder).getJSONArray("labels")).containsExactly("site=bonn");
        assertThat(node1(founder).getString("expires"))
                .isGreaterThan(node1(founder).getString("issued"));
        assertThat(rows(founder, "network", "quota"))
                .anyMatch(row -> row.getString("kinds").equals("member") && row.getInt("objects") == 2);
        assertThat(rows(founder, "network", "compact")).isEmpty();
    }

    private static JSONObject node1(NodeProcess at) throws IOException {
        return rows(at, "network", "members").stream()
                .filter(row -> row.getString("name").equals("node1"))
                .findFirst()
                .orElseThrow();
    }

    private static void awaitProblem(NodeProcess node, String problem) {
        await().atMost(SOON)
                .untilAsserted(
                        () -> assertThat(node.send("node", "health").err()).contains(problem));
    }

    private static void awaitHealthy(NodeProcess node) {
        await().atMost(SOON).untilAsserted(() -> node.send("node", "health").ok());
    }

    private static void copyState(Path home, Path copy) throws IOException {
        Files.createDirectories(copy);
        try (Stream<Path> files = Files.walk(home.resolve("state"))) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(home.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }
}
