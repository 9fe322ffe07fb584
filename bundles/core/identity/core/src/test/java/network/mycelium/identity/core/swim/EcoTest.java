package network.mycelium.identity.core.swim;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import network.mycelium.identity.core.swim.SwimNetwork.Node;
import network.mycelium.simulation.Links;
import network.mycelium.simulation.Links.Conditions;
import network.mycelium.simulation.Simulation;
import org.junit.jupiter.api.Test;

/// What idle members cost, with and without saving power.
class EcoTest {
    private final Simulation simulation = new Simulation(11);
    private final Links links = new Links(simulation, Conditions.INTERNET);
    private final SwimNetwork network = new SwimNetwork(simulation, links, 6);

    EcoTest() {
        network.introduceAll();
        pass(10);
    }

    private void pass(int seconds) {
        simulation.run(Duration.ofSeconds(seconds));
    }

    private static void savePower(List<Node> nodes, boolean eco) {
        nodes.forEach(node -> node.apply((swim, now) -> swim.savePower(eco, now)));
    }

    private long bytesInAMinute() {
        network.bytes = 0;
        network.counting = true;
        pass(60);
        return network.bytes;
    }

    private long ticksInAMinute(Node node) {
        node.ticks = 0;
        pass(60);
        return node.ticks;
    }

    /// From a silent failure until all suspect the member, for each phase of the heartbeats.
    private long longestDetection(Node victim, Node... except) {
        List<Node> ignored = List.of(except);
        long longest = 0;
        for (int round = 0; round < 15; round++) {
            // Until the last pause no longer lengthens the timeout.
            simulation.run(Duration.ofMinutes(20).plusMillis(200));
            long begin = simulation.nowMillis();
            victim.pause(9000);
            while (network.nodes.stream()
                    .anyMatch(
                            node -> node != victim && !ignored.contains(node) && node.sees(victim) == Liveness.ALIVE)) {
                assertThat(simulation.nowMillis() - begin).isLessThan(9000);
                simulation.run(Duration.ofMillis(50));
            }
            longest = Math.max(longest, simulation.nowMillis() - begin);
        }
        return longest;
    }

    @Test
    void an_idle_member_ticks_once_for_all_its_heartbeats() {
        Node node = network.nodes.getFirst();
        assertThat(ticksInAMinute(node)).isBetween(60L, 61L);

        savePower(network.nodes, true);
        pass(10);

        assertThat(ticksInAMinute(node)).isBetween(20L, 40L);
    }

    @Test
    void eco_takes_less_than_half_the_traffic_and_at_most_twice_the_detection_time() {
        long bytes = bytesInAMinute();
        long detection = longestDetection(network.nodes.get(2));

        savePower(network.nodes, true);
        pass(60);

        assertThat(bytesInAMinute()).isLessThan(bytes / 2);
        assertThat(detection).isBetween(2500L, Timing.DEFAULT.silence() + 500);
        assertThat(longestDetection(network.nodes.get(2))).isBetween(5000L, 2 * Timing.DEFAULT.silence() + 500);
    }

    @Test
    void eco_is_in_effect_on_the_links_whose_other_end_accepts_it() {
        network.nodes.getLast().earlier = true;
        savePower(network.nodes.subList(0, 1), true);
        pass(10);

        assertThat(network.nodes).extracting(node -> node.swim.links(true)).containsExactly(4L, 1L, 1L, 1L, 1L, 0L);
        assertThat(network.nodes).extracting(node -> node.swim.links(false)).containsExactly(1L, 4L, 4L, 4L, 4L, 5L);
    }

    @Test
    void one_eco_member_does_not_delay_what_the_others_detect() {
        savePower(network.nodes.subList(0, 1), true);

        assertThat(longestDetection(network.nodes.get(2), network.nodes.getFirst()))
                .isLessThanOrEqualTo(3600);
    }

    @Test
    void nobody_is_overdue_while_members_switch_beside_those_of_an_earlier_version() {
        network.nodes.subList(0, 2).forEach(node -> node.earlier = true);
        int[] changes = {0};
        network.changes = _ -> changes[0]++;

        for (int i = 0; i < 300; i++) {
            savePower(
                    List.of(network.nodes.get(simulation.random().nextInt(2, 6))),
                    simulation.random().nextBoolean());
            simulation.run(Duration.ofMillis(simulation.random().nextInt(1, 5000)));
        }

        assertThat(changes[0]).isZero();
    }

    @Test
    void an_eco_member_keeps_the_normal_interval_with_an_earlier_version() {
        network.nodes.subList(1, 6).forEach(node -> node.earlier = true);
        savePower(network.nodes.subList(0, 1), true);
        pass(10);

        assertThat(ticksInAMinute(network.nodes.getFirst())).isBetween(60L, 61L);
        assertThat(longestDetection(network.nodes.getFirst())).isLessThanOrEqualTo(3600);
    }
}
