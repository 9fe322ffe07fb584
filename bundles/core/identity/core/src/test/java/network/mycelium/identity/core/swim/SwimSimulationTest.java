package network.mycelium.identity.core.swim;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.identity.core.swim.SwimNetwork.Node;
import network.mycelium.identity.core.swim.message.Alive;
import network.mycelium.simulation.Links;
import network.mycelium.simulation.Links.Conditions;
import network.mycelium.simulation.Simulation;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

/// What members see of each other when there are many of them. `-Psoak` for ten thousand and an hour.
class SwimSimulationTest {
    private static final int MANY = Integer.getInteger("swim.nodes", 200);
    private static final int MINUTES = Integer.getInteger("swim.minutes", 1);
    /// From one pause of a member to its next. Each is told to all members twice, which is most of the work.
    private static final Duration BETWEEN_PAUSES = Duration.ofMinutes(Math.min(MINUTES, 10));

    private static SwimNetwork network(int nodes) {
        long seed = Seeds.first();
        var simulation = new Simulation(seed);
        var network = new SwimNetwork(simulation, new Links(simulation, Conditions.INTERNET), nodes);
        network.introduceAll();
        simulation.run(Duration.ofSeconds(5));
        return network;
    }

    private static long seeing(SwimNetwork network, Node what, Liveness state) {
        return network.nodes.stream()
                .filter(node -> node != what && node.running && node.sees(what) == state)
                .count();
    }

    private static int deaths(SwimNetwork network) {
        return network.nodes.stream().mapToInt(node -> node.swim.deaths()).sum();
    }

    @Test
    void a_thousand_members_hear_what_one_says_within_two_seconds_and_fifteen_hops() {
        SwimNetwork network = network(1000);
        Node author = network.nodes.get(7);
        byte[] report = new byte[2000];
        Map<Node, Long> heard = new HashMap<>();
        Map<Node, Integer> hops = new HashMap<>(Map.of(author, 0));
        network.changes = node -> {
            boolean has = node.swim
                    .member(author.place)
                    .flatMap(Alive::report)
                    .filter(told -> told.length == report.length)
                    .isPresent();
            if (has) {
                heard.putIfAbsent(node, network.simulation.nowMillis());
                hops.computeIfAbsent(node, first -> hops.get(node.sender) + 1);
            }
        };
        long said = network.simulation.nowMillis();
        author.apply((swim, now) -> swim.report(report, now));
        network.simulation.run(Duration.ofSeconds(10));
        List<Long> times = heard.values().stream().sorted().toList();
        assertThat(times).hasSize(999);
        long millis = times.get(950) - said;
        int most = Collections.max(hops.values());
        System.out.printf("95 %% after %d ms, all after %d ms, %d hops%n", millis, times.getLast() - said, most);
        assertThat(millis).isLessThanOrEqualTo(2000);
        assertThat(most).isLessThanOrEqualTo(15);
    }

    @Test
    void a_killed_member_is_suspected_by_all_within_three_seconds_and_dead_soon() {
        SwimNetwork network = network(300);
        Node victim = network.nodes.get(3);
        victim.kill();
        network.simulation.run(Duration.ofSeconds(3));
        assertThat(seeing(network, victim, Liveness.SUSPECTED)).isEqualTo(299);
        network.simulation.run(Duration.ofSeconds(8));
        assertThat(seeing(network, victim, Liveness.RELEASED)).isEqualTo(299);
        network.simulation.run(Duration.ofSeconds(4));
        assertThat(seeing(network, victim, Liveness.DEAD)).isEqualTo(299);

        victim.start();
        victim.dial(network.nodes.get(100));
        network.simulation.run(Duration.ofSeconds(10));
        assertThat(seeing(network, victim, Liveness.ALIVE)).isEqualTo(299);
        assertThat(victim.count()).containsExactly(Map.entry(Liveness.ALIVE, 300L));
    }

    @Test
    void nobody_who_pauses_for_five_seconds_is_taken_for_dead() {
        SwimNetwork network = network(MANY);
        Simulation simulation = network.simulation;
        long end = simulation.nowMillis() + Duration.ofMinutes(MINUTES).toMillis();
        int pausing = Math.max(5, MANY / 100);
        for (int i = 0; i < pausing; i++) {
            Node node = network.nodes.get(simulation.random().nextInt(MANY));
            simulation.every(BETWEEN_PAUSES, () -> {
                if (simulation.nowMillis() < end) {
                    node.pause(5000);
                }
            });
        }
        long begun = System.nanoTime();
        for (int minute = 0; minute < MINUTES; minute++) {
            simulation.run(Duration.ofMinutes(1));
            System.out.printf("minute %d after %.0f s%n", minute + 1, (System.nanoTime() - begun) / 1e9);
            assertThat(deaths(network)).isZero();
        }
        simulation.run(Duration.ofSeconds(20));
        assertThat(deaths(network)).isZero();
        for (Node node : network.nodes) {
            assertThat(node.count()).containsOnlyKeys(Liveness.ALIVE);
        }
    }

    /// With the bytes that these messages have on a socket. `IdleTrafficIT` counts there what real nodes say in all.
    @Test
    void an_idle_member_of_a_thousand_sends_less_than_half_a_kilobyte_a_second() {
        for (int nodes : new int[] {4, 20, 1000}) {
            SwimNetwork network = network(nodes);
            network.counting = true;
            network.simulation.run(Duration.ofSeconds(20));
            double each = network.bytes / 20.0 / nodes;
            System.out.printf("of %d idle members each sends %.0f bytes a second%n", nodes, each);
            assertThat(each).isLessThanOrEqualTo(512);
            int links = network.nodes.stream()
                    .mapToInt(node -> node.linked.size())
                    .max()
                    .orElseThrow();
            assertThat(links).isLessThan(30);
        }
    }

    @Test
    void two_halves_see_each_other_again_within_thirty_seconds_of_healing() {
        SwimNetwork network = network(200);
        for (Node node : network.nodes) {
            network.links.side(node.number, node.number % 2);
        }
        network.simulation.run(Duration.ofSeconds(60));
        for (Node node : network.nodes) {
            assertThat(network.nodes.stream().filter(other -> node.sees(other) == Liveness.ALIVE))
                    .hasSize(100);
        }
        for (Node node : network.nodes) {
            network.links.side(node.number, 0);
        }
        network.simulation.run(Duration.ofSeconds(30));
        for (Node node : network.nodes) {
            assertThat(node.count()).containsExactly(Map.entry(Liveness.ALIVE, 200L));
        }
    }

    @Test
    void the_same_seed_gives_the_same_run() {
        long[] sums = new long[2];
        for (int run = 0; run < 2; run++) {
            var simulation = new Simulation(5);
            var network = new SwimNetwork(simulation, new Links(simulation, Conditions.INTERNET), 50);
            network.introduceAll();
            network.nodes.get(1).kill();
            network.counting = true;
            simulation.run(Duration.ofSeconds(20));
            sums[run] = network.bytes;
        }
        assertThat(sums[0]).isEqualTo(sums[1]).isPositive();
    }
}
