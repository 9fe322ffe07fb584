package network.mycelium.identity.core.swim;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import network.mycelium.identity.core.swim.SwimNetwork.Node;
import network.mycelium.simulation.Links;
import network.mycelium.simulation.Links.Conditions;
import network.mycelium.simulation.Simulation;
import org.junit.jupiter.api.Test;

/// Failure detection follows the measured delays.
class SlowMembersTest {
    private static final Conditions HOME =
            new Conditions(Duration.ofMillis(50), Duration.ofMillis(50), 0.005, 0, true, 625_000);
    /// The bytes that fill the uplink for 500 ms.
    private static final int QUEUE = 312_500;

    private final List<String> suspicions = new ArrayList<>();
    private Simulation simulation;
    private SwimNetwork network;

    private void start(long seed, Conditions conditions) {
        simulation = new Simulation(seed);
        network = new SwimNetwork(simulation, new Links(simulation, conditions), 3);
        network.introduceAll();
        simulation.run(Duration.ofSeconds(2));
    }

    private void recordSuspicions(long seed) {
        network.changes = node -> network.nodes.stream()
                .filter(other -> node.sees(other) != Liveness.ALIVE)
                .forEach(other -> suspicions.add("seed %d: %d suspects %d at %d ms"
                        .formatted(seed, node.number, other.number, simulation.nowMillis())));
    }

    /// Short stalls all the time, 2 s in one of five, and up to 4 s in one of twenty; a full uplink in half of them.
    private void stall(Node node) {
        Random random = simulation.random();
        int kind = random.nextInt(20);
        long millis = kind == 0 ? 2000 + random.nextInt(2000) : kind < 5 ? 2000 : random.nextInt(900);
        node.pause(millis);
        if (random.nextBoolean()) {
            simulation.after(millis * 1000 - 1, () -> network.links.send(node.number, -1, QUEUE, () -> {}));
        }
        simulation.after((millis + 100 + random.nextInt(5000)) * 1000, () -> stall(node));
    }

    /// Cuts a node off, and returns the milliseconds until the first node suspects it.
    private long powerCut(Node victim) {
        long begun = simulation.nowMillis();
        network.links.side(victim.number, 1);
        while (network.nodes.getFirst().sees(victim) == Liveness.ALIVE) {
            simulation.run(Duration.ofMillis(50));
        }
        return simulation.nowMillis() - begun;
    }

    @Test
    void three_stalling_nodes_behind_home_uplinks_suspect_nobody_in_twenty_minutes() {
        for (long seed = 0; seed < 50; seed++) {
            start(seed, HOME);
            network.nodes.forEach(this::stall);
            // The first stall that exceeds the configured timeout cannot be told from a failure.
            simulation.run(Duration.ofMinutes(1));
            recordSuspicions(seed);

            simulation.run(Duration.ofMinutes(20));

            assertThat(powerCutOfSlowNode()).isLessThan(20_000);
        }
        assertThat(suspicions).isEmpty();
    }

    private long powerCutOfSlowNode() {
        network.changes = node -> {};
        return powerCut(network.nodes.getLast());
    }

    @Test
    void on_an_idle_lan_a_power_cut_is_detected_within_the_configured_timeout() {
        for (long seed = 0; seed < 20; seed++) {
            start(seed, Conditions.LOCAL);
            simulation.run(Duration.ofMillis(simulation.random().nextInt(60_000)));

            assertThat(powerCut(network.nodes.getLast())).isBetween(2000L, 3300L);
        }
    }

    @Test
    void members_that_have_just_met_measure_no_delay() {
        simulation = new Simulation(1);
        network = new SwimNetwork(simulation, new Links(simulation, Conditions.LOCAL), 1);
        for (int i = 0; i < 4; i++) {
            network.add().dial(network.nodes.getFirst());
            simulation.run(Duration.ofMillis(7300));
        }

        for (Node node : network.nodes) {
            assertThat(network.nodes).allMatch(other -> node.swim.delay(other.place) < 300);
        }
    }

    @Test
    void a_refuted_suspicion_lengthens_the_timeout_for_some_minutes() {
        start(1, Conditions.LOCAL);
        Node slow = network.nodes.getLast();
        slow.pause(6000);
        simulation.run(Duration.ofSeconds(60));
        recordSuspicions(1);

        slow.pause(6000);
        simulation.run(Duration.ofMinutes(20));

        assertThat(suspicions).isEmpty();
        assertThat(powerCut(slow)).isLessThanOrEqualTo(3300);
    }

    @Test
    void a_slow_member_that_is_killed_is_suspected_at_once_and_its_downtime_is_no_delay() {
        start(1, Conditions.LOCAL);
        Node watcher = network.nodes.getFirst();
        Node slow = network.nodes.getLast();
        slow.pause(2900);
        simulation.run(Duration.ofSeconds(10));
        assertThat(watcher.swim.delay(slow.place)).isGreaterThan(1500);

        slow.kill();
        simulation.run(Duration.ofMillis(500));
        assertThat(watcher.sees(slow)).isEqualTo(Liveness.SUSPECTED);
        assertThat(watcher.swim.delay(slow.place)).isZero();

        simulation.run(Duration.ofSeconds(5));
        slow.start();
        slow.dial(watcher);
        simulation.run(Duration.ofSeconds(10));
        assertThat(powerCut(slow)).isLessThanOrEqualTo(3300);
    }

    @Test
    void a_node_that_was_paused_itself_waits_longer_for_all() {
        start(1, Conditions.LOCAL);
        Node paused = network.nodes.getFirst();
        paused.pause(3000);
        simulation.run(Duration.ofSeconds(40));

        assertThat(powerCut(network.nodes.getLast())).isGreaterThan(5000);
    }

    @Test
    void a_member_that_was_taken_for_dead_in_a_pause_gets_more_time_after_it() {
        start(1, Conditions.LOCAL);
        Node watcher = network.nodes.getFirst();
        Node slow = network.nodes.getLast();
        slow.pause(30_000);
        watcher.apply((swim, now) -> swim.unlinked(slow.place, now));
        simulation.run(Duration.ofSeconds(29));
        assertThat(watcher.sees(slow)).isEqualTo(Liveness.DEAD);

        watcher.apply((swim, now) -> swim.linked(slow.place, now));
        simulation.run(Duration.ofSeconds(10));

        assertThat(watcher.swim.delay(slow.place)).isGreaterThan(2000);
    }
}
