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

/// A file leaves a home over a slow uplink. The other home is reached only through the founder's relay.
@Timeout(value = 1800, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("conditions")
class SlowUplinkIT {
    private static final int SIZE = 12_000_000;
    private static final String TERM = "mycelium_spores_term";

    @TempDir
    Path temp;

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
}
