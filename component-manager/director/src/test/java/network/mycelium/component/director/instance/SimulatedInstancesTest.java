package network.mycelium.component.director.instance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import network.mycelium.component.Directive;
import network.mycelium.component.Directive.Spread;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

/// Instances in networks to which anything happens.
class SimulatedInstancesTest {
    private static final int RUNS = Seeds.rounds("simulations", 12);

    private final long seed = Seeds.first();

    private interface Run {
        void run(Random random, String replay);
    }

    private void repeat(Run run) {
        for (int i = 0; i < RUNS; i++) {
            run.run(new Random(seed + i), "replay with -Dseed=" + (seed + i) + "\n");
        }
    }

    private static List<Directive> some(Random random, int count) {
        List<Directive> all = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Spread spread = random.nextBoolean() ? Spread.NODES : new Spread("zone", 0);
            all.add(SimulatedInstances.instance(
                    "s" + i, 1 + random.nextInt(4), random.nextInt(3), random.nextInt(120), spread));
        }
        return all;
    }

    @Test
    void whatever_happened_all_run_as_often_as_wanted_afterwards_and_nothing_moves_any_more() {
        repeat((random, replay) -> {
            int size = 4 + random.nextInt(6);
            var network = new SimulatedInstances(random, size);
            network.directives = some(random, 1 + random.nextInt(8));
            network.disturb(90);
            network.mend();
            network.seconds(120);
            int begun = network.begun;
            network.seconds(60);
            assertThat(network.begun).as("%s%s", replay, network).isEqualTo(begun);
            for (Directive one : network.directives) {
                assertThat(network.having(one.instance()))
                        .as("%s%s of %s", replay, one.instance(), network)
                        .hasSize(Math.min(one.count(), size));
            }
        });
    }

    @Test
    void what_a_dead_node_ran_runs_elsewhere_within_some_seconds() {
        repeat((random, replay) -> {
            var network = new SimulatedInstances(random, 5);
            network.directives = List.of(SimulatedInstances.instance("shop", 3, 0, 100, Spread.NODES));
            network.seconds(20);
            assertThat(network.healthy("shop")).as("%s%s", replay, network).isEqualTo(3);
            network.nodes.get(network.having("shop").getFirst()).alive = false;
            network.seconds(7);
            assertThat(network.healthy("shop")).as("%s%s", replay, network).isEqualTo(3);
        });
    }

    @Test
    void a_node_that_is_frozen_for_two_seconds_moves_nothing() {
        repeat((random, replay) -> {
            var network = new SimulatedInstances(random, 5);
            network.directives = some(random, 6);
            network.seconds(90);
            int begun = network.begun;
            for (var node : network.nodes) {
                node.frozen = true;
                network.seconds(2);
                node.frozen = false;
                network.seconds(10);
            }
            assertThat(network.begun).as("%s%s", replay, network).isEqualTo(begun);
        });
    }

    @Test
    void a_node_that_joins_takes_its_part_within_a_minute_and_nothing_is_missing_meanwhile() {
        repeat((random, replay) -> {
            var network = new SimulatedInstances(random, 3);
            List<Directive> all = new ArrayList<>();
            for (int i = 0; i < 6; i++) {
                all.add(SimulatedInstances.instance("s" + i, 1, 0, 100, Spread.NODES));
            }
            network.nodes.get(2).alive = false;
            network.directives = all;
            network.seconds(30);
            network.nodes.get(2).boot();
            int begun = network.begun;
            for (int i = 0; i < 120; i++) {
                network.step();
                int before = network.begun;
                assertThat(all).as("%s%s", replay, network).allMatch(one -> network.healthy(one.instance()) >= 1);
                // Of three nodes one moves at a time.
                long twice = all.stream()
                        .filter(one -> network.having(one.instance()).size() > 1)
                        .count();
                assertThat(twice).as("%s%s", replay, network).isLessThanOrEqualTo(1);
                assertThat(before).isEqualTo(network.begun);
            }
            assertThat(network.nodes).as("%s%s", replay, network).allMatch(node -> node.terms.size() == 2);
            assertThat(network.begun - begun).as(replay).isEqualTo(2);
        });
    }

    @Test
    void the_more_important_are_never_below_their_replicas_however_many_others_come() {
        repeat((random, replay) -> {
            var network = new SimulatedInstances(random, 4);
            Directive critical = SimulatedInstances.instance("critical", 3, 100, 600, Spread.NODES);
            List<Directive> all = new ArrayList<>();
            for (int i = 0; i < 4; i++) {
                all.add(SimulatedInstances.instance("user" + i, 2, 10, 450, Spread.NODES));
            }
            network.directives = List.copyOf(all);
            network.seconds(20);
            all.add(critical);
            network.directives = List.copyOf(all);
            network.seconds(10);
            for (int i = 0; i < 60; i++) {
                if (i == 10) {
                    all.add(SimulatedInstances.instance("a-late-one", 4, 10, 300, Spread.NODES));
                    network.directives = List.copyOf(all);
                }
                assertThat(network.healthy("critical"))
                        .as("%s%s", replay, network)
                        .isEqualTo(3);
                network.seconds(1);
            }
            int others = new HashSet<>(network.nodes)
                            .stream().mapToInt(node -> node.terms.size()).sum()
                    - 3;
            assertThat(others).as("%s%s", replay, network).isPositive();
        });
    }
}
