package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.awaitActive;
import static network.mycelium.testkit.TestNetwork.awaitAlive;
import static network.mycelium.testkit.TestNetwork.awaitVoters;
import static network.mycelium.testkit.TestNetwork.direct;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Members whose clock jumps: a host without a real-time clock, and one that was switched off for a week.
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("edge")
class WrongClockIT {
    private static final Duration CATCH_UP = Duration.ofSeconds(30);

    @TempDir
    Path temp;

    private static void awaitValue(NodeProcess node, String key, String value) {
        await().untilAsserted(() ->
                assertThat(node.send("spore", "get", key, "--stale").ok().out()).contains(value));
    }

    private static void awaitHealthy(NodeProcess node) {
        await().untilAsserted(() -> node.send("node", "health").ok());
    }

    @Test
    void a_member_that_boots_in_1970_runs_its_components_and_needs_no_restart_once_its_clock_is_set() throws Exception {
        var clock = new SteppedClock(temp.resolve("clock"));
        try (var network = new TestNetwork(temp)) {
            NodeProcess founder = network.founder();
            NodeProcess before = network.member(founder, "pi");
            for (String component : List.of("spores", "telemetry")) {
                direct(founder, component);
                awaitActive(before, component);
            }
            awaitVoters(founder, 2);
            before.kill();

            clock.set(Duration.between(Instant.now(), Instant.EPOCH.plusSeconds(20)));
            NodeProcess pi = network.node("pi", clock.prefix());

            awaitActive(pi, "spores");
            awaitActive(pi, "telemetry");
            awaitAlive(founder, "pi");
            awaitAlive(pi, "founder");
            await().untilAsserted(() ->
                    assertThat(pi.send("node", "health").toString()).contains("this node's clock is"));
            direct(founder, "greeter");
            awaitActive(pi, "greeter");
            founder.send("spore", "put", "year", "1970").ok();
            awaitValue(pi, "year", "1970");

            clock.set(Duration.ZERO);

            awaitHealthy(pi);
            direct(founder, "ipfs");
            awaitActive(pi, "ipfs");
            assertThat(rows(pi, "component", "list"))
                    .extracting(row -> row.getString("name") + " " + row.getString("state"))
                    .contains("spores ACTIVE", "telemetry ACTIVE", "greeter ACTIVE");
            assertThat(rows(pi, "network", "members"))
                    .extracting(row -> row.getString("state"))
                    .containsOnly("member");
        }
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
