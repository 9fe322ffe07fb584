package network.mycelium.telemetry.provider.alert;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import network.mycelium.telemetry.series.LabelMatcher;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

/// Kills, restarts and partitions at seeded times.
class AlertFailoverTest {
    private static AlertSimulation hot(long seed, int size) {
        var network = new AlertSimulation(
                seed, size, AlertSimulation.rules(Map.of("alert", "Hot", "expr", "heat > 80", "for", "1m")));
        network.set(90, "heat");
        return network;
    }

    @Test
    void a_killed_evaluator_causes_no_false_resolution_and_at_most_one_duplicate() {
        Seeds.each(100, seed -> {
            var random = new Random(seed);
            AlertSimulation network = hot(seed, 3);
            // Half of the kills are close to the first message, at 71 s.
            network.run(random.nextBoolean() ? 69 + random.nextInt(8) / 2.0 : 13 + random.nextInt(100));
            AlertSimulation.Node killed = network.evaluator();
            killed.up = false;
            network.run(120);
            killed.start();
            network.run(120);

            assertThat(network.statuses("ops")).containsOnly("firing").hasSizeBetween(1, 2);
            assertThat(network.messages.getFirst().time() - AlertSimulation.START)
                    .as("the successor does not start `for` again")
                    .isBetween(70_000L, 76_000L);
            network.set(20, "heat");
            network.run(20);
            assertThat(network.statuses("ops")).endsWith("resolved").containsOnlyOnce("resolved");
        });
    }

    @Test
    void after_any_faults_the_members_agree_and_the_last_message_is_true() {
        Seeds.each(60, seed -> {
            var random = new Random(seed);
            AlertSimulation network = hot(seed, 5);
            network.loss = 0.2;
            for (int round = 0; round < 20; round++) {
                fault(network, random);
            }
            heal(network);
            assertThat(network.statuses("ops")).isNotEmpty().containsOnly("firing");

            for (int round = 0; round < 20; round++) {
                network.set(random.nextInt(3) == 0 ? 20 : 90, "heat");
                fault(network, random);
            }
            boolean stillHot = random.nextBoolean();
            network.set(stillHot ? 90 : 20, "heat");
            heal(network);
            assertThat(network.statuses("ops")).endsWith(stillHot ? "firing" : "resolved");
            assertThat(network.nodes)
                    .allSatisfy(node -> assertThat(node.alerts.active())
                            .hasSize(stillHot ? 1 : 0)
                            .isEqualTo(network.evaluator().alerts.active()));
        });
    }

    private static void fault(AlertSimulation network, Random random) {
        AlertSimulation.Node node = network.nodes.get(random.nextInt(network.nodes.size()));
        if (!node.up) {
            node.start();
        } else if (random.nextBoolean()) {
            node.side = random.nextInt(2);
        } else {
            node.up = false;
        }
        network.run((1 + random.nextInt(100)) / 2.0);
    }

    private static void heal(AlertSimulation network) {
        network.nodes.forEach(node -> node.side = 0);
        network.nodes.stream().filter(node -> !node.up).forEach(AlertSimulation.Node::start);
        network.run(200);
    }

    @Test
    void both_sides_of_a_partition_notify() {
        AlertSimulation network = hot(1, 3);
        network.run(5);
        network.evaluator().side = 1;
        network.run(90);
        assertThat(network.statuses("ops")).containsExactly("firing", "firing");

        heal(network);
        assertThat(network.statuses("ops")).hasSize(2);
    }

    @Test
    void a_successor_sends_what_was_queued_and_honours_acknowledgements() {
        AlertSimulation network = hot(1, 3);
        network.channels.add(AlertSimulation.channel("boss", Duration.ofMinutes(10)));
        network.receiverDown = true;
        network.run(100);
        network.evaluator().up = false;
        network.receiverDown = false;
        network.run(10);
        assertThat(network.statuses("ops")).containsExactly("firing");

        network.evaluator().alerts.acknowledge(List.of(LabelMatcher.equal("alertname", "Hot")), "");
        network.run(1);
        network.evaluator().up = false;
        network.run(900);
        assertThat(network.messages).hasSize(1);
    }
}
