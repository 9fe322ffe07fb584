package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.awaitActive;
import static network.mycelium.testkit.TestNetwork.awaitVoters;
import static network.mycelium.testkit.TestNetwork.direct;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A member whose clock has jumped, because it was switched off for a week.
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("edge")
class WrongClockIT {
    private static final Duration CATCH_UP = Duration.ofSeconds(30);

    @TempDir
    Path temp;

    private static void awaitHealthy(NodeProcess node) {
        await().untilAsserted(() -> assertThat(node.send("node", "health")).returns(0, NodeProcess.Answer::exit));
    }

    @Test
    void a_member_that_was_off_for_seven_days_catches_up_within_thirty_seconds() throws Exception {
        var clock = new SteppedClock(temp.resolve("clock"));
        try (var network = new TestNetwork(temp)) {
            List<NodeProcess> all = network.found(TestNetwork.boot(List.of(
                    () -> network.node("founder", clock.prefix()),
                    () -> network.node("node1", clock.prefix()),
                    () -> network.node("node2", clock.prefix()))));
            NodeProcess founder = all.getFirst();
            direct(founder, "spores");
            direct(founder, "greeter");
            awaitVoters(founder, 3);
            awaitActive(all.getLast(), "greeter");
            all.getLast().kill();
            // It may have been the leader.
            await().untilAsserted(() -> founder.send("spore", "put", "day", "0").ok());

            for (int day = 1; day <= 7; day++) {
                clock.set(Duration.ofDays(day));
                for (int i = 0; i < 100; i++) {
                    founder.send("spore", "put", "day/%d/%d".formatted(day, i), "value " + day)
                            .ok();
                }
                network.publish(founder, "1.0." + day);
            }
            direct(founder, "weather");
            direct(founder, "greeter", "--on", "none");
            network.join(founder, network.node("late", clock.prefix()), "late");
            TestNetwork.awaitVersion(List.of(founder), "1.0.7");

            NodeProcess back = network.node("node2", clock.prefix());
            long booted = System.nanoTime();

            await().atMost(CATCH_UP).untilAsserted(() -> {
                assertThat(rows(back, "network", "nodes")).hasSize(4).allMatch(row -> row.getBoolean("alive"));
                assertThat(TestNetwork.versions(back)).containsExactly("1.0.7");
                assertThat(rows(back, "component", "list"))
                        .noneMatch(row -> row.getString("name").equals("greeter"));
                assertThat(back.send("spore", "get", "day/7/99", "--stale").ok().out())
                        .contains("value 7");
            });
            System.out.printf("caught up after %.1f s%n", (System.nanoTime() - booted) / 1e9);
            awaitHealthy(back);
        }
    }
}
