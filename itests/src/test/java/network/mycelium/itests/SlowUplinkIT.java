package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.awaitActive;
import static network.mycelium.testkit.TestNetwork.awaitVoters;
import static network.mycelium.testkit.TestNetwork.direct;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestBundle;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.conditions.Condition;
import network.mycelium.testkit.hosts.Host;
import network.mycelium.testkit.hosts.Nat;
import network.mycelium.testkit.hosts.RouterLab;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Much data leaves a home over a slow uplink.
@Timeout(value = 1800, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("conditions")
class SlowUplinkIT {
    private static final int SIZE = 12_000_000;
    private static final String TERM = "mycelium_spores_term";

    @TempDir
    Path temp;

    /// The other home is reached only through the founder's relay.
    @Test
    void a_file_crosses_the_uplink_once_and_raft_keeps_its_leader_meanwhile() throws Exception {
        assumeTrue(RouterLab.missing().isEmpty(), () -> RouterLab.missing().orElse(""));
        try (var lab = new RouterLab(temp);
                var network = new TestNetwork(temp)) {
            Host slow = lab.router(Nat.SYMMETRIC).under(Condition.HOME).host();
            NodeProcess founder = network.node("founder", lab.publicHost().prefix());
            NodeProcess home = network.node("home", slow.prefix());
            NodeProcess other =
                    network.node("other", lab.router(Nat.SYMMETRIC).host().prefix());
            List<NodeProcess> all = network.found(List.of(founder, home, other));
            direct(founder, "spores");
            direct(founder, "ipfs");
            all.forEach(node -> awaitActive(node, "ipfs"));
            all.forEach(node -> awaitVoters(node, 3));
            Path file = Files.write(temp.resolve("file"), TestBundle.noise(SIZE, 1));
            double term = home.metric(TERM);
            long before = slow.uploaded();

            home.send("ipfs", "add", file.toString()).ok();
            List<NodeProcess.Answer> writes = new ArrayList<>();
            await().atMost(TestNetwork.SLOWLY)
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> {
                        writes.add(home.send("spore", "put", "count", Integer.toString(writes.size())));
                        return rows(founder, "ipfs", "replicas").stream().anyMatch(pin -> pin.getInt("kept") == 3);
                    });

            assertThat(writes).allSatisfy(NodeProcess.Answer::ok);
            assertThat(home.metric(TERM)).isEqualTo(term);
            assertThat(slow.uploaded() - before).isBetween((long) SIZE, SIZE * 13L / 10);
        }
    }

    /// The log commits nothing for half a minute, which is longer than the longest lease holds.
    @Test
    void a_large_write_does_not_cost_a_singleton_its_lease() throws Exception {
        assumeTrue(RouterLab.missing().isEmpty(), () -> RouterLab.missing().orElse(""));
        Path starts = temp.resolve("starts");
        TestBundle single =
                TestBundle.named("test.single", "1.0.0").component("single").activator("""
                        java.nio.file.Files.writeString(java.nio.file.Path.of("%s"), "started\\n",
                                java.nio.file.StandardOpenOption.CREATE, java.nio.file.StandardOpenOption.APPEND);
                        """.formatted(starts), "");
        Path large = Files.writeString(temp.resolve("large.json"), """
                {"then": [{"put": "a", "value": "%1$s"}, {"put": "b", "value": "%1$s"}]}
                """.formatted("x".repeat(900_000)));
        try (var network = new TestNetwork(temp).under(Condition.THIN)) {
            List<NodeProcess> all = network.network(3);
            direct(all.getFirst(), "spores");
            all.forEach(node -> awaitVoters(node, 3));
            network.publish(all.getFirst(), single);
            direct(all.getFirst(), "single", "--once");
            all.getFirst().await("the singleton").until(() -> Files.exists(starts));

            all.getFirst().send("spore", "txn", "--file", large.toString()).ok();

            assertThat(all)
                    .allSatisfy(node -> assertThat(node.home.resolve("log/node.0.log"))
                            .content()
                            .doesNotContain("is lost"));
            assertThat(Files.readAllLines(starts)).hasSize(1);
        }
    }
}
