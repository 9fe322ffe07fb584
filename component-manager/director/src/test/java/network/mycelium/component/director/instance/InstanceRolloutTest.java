package network.mycelium.component.director.instance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.mycelium.component.Directive;
import network.mycelium.component.Directive.Spread;
import network.mycelium.component.director.member.Members;
import network.mycelium.component.director.rollout.Waves;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

/// Settings of an instance that go out in waves, in networks where it moves meanwhile.
class InstanceRolloutTest {
    private static final int RUNS = Seeds.rounds("simulations", 12);
    private static final String OLD = "shop";
    private static final String GOOD = "better";

    private final long seed = Seeds.first();

    private interface Run {
        void run(Random random, String replay);
    }

    private void repeat(Run run) {
        for (int i = 0; i < RUNS; i++) {
            run.run(new Random(seed + i), "replay with -Dseed=" + (seed + i) + "\n");
        }
    }

    private static SimulatedInstances running(Random random, int nodes, int replicas) {
        var network = new SimulatedInstances(random, nodes);
        network.directives = List.of(SimulatedInstances.instance(OLD, replicas, 0, 100, Spread.NODES));
        network.seconds(20);
        return network;
    }

    /// @return the number of the node that goes first
    private static int rollOut(SimulatedInstances network, String document, int failures) {
        Directive before = network.directives.getFirst();
        Map<String, String> settings =
                before.rollout().map(Directive.Rollout::before).orElse(before.settings());
        var asked = new Directive(
                        before.component(),
                        "",
                        before.selector(),
                        before.count(),
                        0,
                        Optional.of(Directive.Rollout.ofSettings(settings, 1, 50, 4, failures)),
                        before.expires(),
                        before.sequence() + 1,
                        before.issued(),
                        List.of(),
                        Map.of("pid~shop/document", document),
                        Directive.Once.NO)
                .of(OLD, before.needs(), before.spread(), List.of());
        List<String> having = network.having(OLD).stream().map(Members::id).toList();
        List<String> order = Waves.order(asked, having);
        network.directives = List.of(asked.with(asked.rollout().orElseThrow().of(order)));
        return network.having(OLD).stream()
                .filter(number -> Members.id(number).equals(order.getFirst()))
                .findFirst()
                .orElseThrow();
    }

    private static List<String> documents(SimulatedInstances network) {
        return List.copyOf(network.documents(OLD).values());
    }

    @Test
    void settings_go_out_in_waves_back_when_they_fail_and_to_who_takes_over() {
        repeat((random, replay) -> {
            SimulatedInstances network = running(random, 5, 3);
            rollOut(network, SimulatedInstances.BAD, 0);
            for (int i = 0; i < 40; i++) {
                network.step();
                assertThat(documents(network))
                        .as("%s%s", replay, network)
                        .filteredOn(SimulatedInstances.BAD::equals)
                        .hasSizeLessThanOrEqualTo(1);
            }
            assertThat(documents(network)).as("%s%s", replay, network).containsExactly(OLD, OLD, OLD);
            rollOut(network, GOOD, 0);
            network.seconds(4);
            assertThat(documents(network)).as("%s%s", replay, network).contains(OLD, GOOD);
            network.seconds(30);
            assertThat(documents(network)).as("%s%s", replay, network).containsExactly(GOOD, GOOD, GOOD);
            for (int number : network.having(OLD)) {
                network.kill(number);
                network.seconds(8);
                assertThat(documents(network)).as("%s%s", replay, network).containsOnly(GOOD);
                if (network.nodes.stream().filter(node -> node.alive).count() == 3) {
                    break;
                }
            }
        });
    }

    @Test
    void where_the_first_moves_away_before_it_reported_the_next_goes_first() {
        repeat((random, replay) -> {
            int replicas = 1 + random.nextInt(3);
            SimulatedInstances network = running(random, 5, replicas);
            int first = rollOut(network, GOOD, 0);
            network.seconds(random.nextInt(4));
            network.nodes.get(first).maintained = true;
            network.seconds(60);
            assertThat(network.having(OLD)).as("%s%s", replay, network).doesNotContain(first);
            assertThat(documents(network))
                    .as("%s%s", replay, network)
                    .hasSize(replicas)
                    .containsOnly(GOOD);
        });
    }

    @Test
    void where_the_first_dies_for_good_the_next_goes_first() {
        repeat((random, replay) -> {
            int replicas = 1 + random.nextInt(3);
            SimulatedInstances network = running(random, 5, replicas);
            int first = rollOut(network, GOOD, 0);
            network.seconds(random.nextInt(4));
            network.kill(first);
            network.seconds(60);
            assertThat(documents(network))
                    .as("%s%s", replay, network)
                    .hasSize(replicas)
                    .containsOnly(GOOD);
        });
    }

    @Test
    void what_kills_its_nodes_takes_two_at_most() {
        repeat((random, replay) -> {
            SimulatedInstances network = running(random, 7, 3);
            rollOut(network, GOOD, 0);
            for (int i = 0; i < 60; i++) {
                havingNew(network, GOOD).forEach(network::kill);
                network.seconds(1);
            }
            assertThat(network.nodes.stream().filter(node -> !node.alive))
                    .as("%s%s", replay, network)
                    .hasSizeLessThanOrEqualTo(2);
            assertThat(documents(network)).as("%s%s", replay, network).containsExactly(OLD, OLD, OLD);
        });
    }

    @Test
    void what_the_first_rejected_goes_to_nobody_else_wherever_the_instance_moves() {
        repeat((random, replay) -> {
            int replicas = 1 + random.nextInt(3);
            SimulatedInstances network = running(random, 5, replicas);
            var first = network.nodes.get(rollOut(network, SimulatedInstances.BAD, random.nextInt(2)));
            network.seconds(6);
            assertThat(first.rejected()).as("%s%s", replay, network).isTrue();
            first.maintained = true;
            for (int i = 0; i < 80; i++) {
                network.step();
                Map<Integer, String> others = network.documents(OLD);
                others.remove(first.number);
                assertThat(others.values()).as("%s%s", replay, network).allMatch(OLD::equals);
            }
            assertThat(documents(network)).as("%s%s", replay, network).hasSize(replicas);
        });
    }

    /// Crashes, moves, partitions and failures come at any step. When they are over the roll-out ends: with all new if
    /// nobody rejected it, else with all old.
    @Test
    void whatever_happens_meanwhile_it_ends_and_does_not_spread_once_it_is_rejected() {
        repeat((random, replay) -> {
            SimulatedInstances network = running(random, 4 + random.nextInt(4), 1 + random.nextInt(3));
            network.sound = IntStream.range(0, network.nodes.size())
                    .filter(number -> random.nextInt(4) > 0)
                    .boxed()
                    .collect(Collectors.toSet());
            rollOut(network, SimulatedInstances.BAD, 0);
            Set<Integer> had = new HashSet<>();
            int known = 0;
            for (int i = 0; i < 60; i++) {
                var one = network.nodes.get(random.nextInt(network.nodes.size()));
                one.maintained ^= random.nextInt(4) == 0;
                network.disturb(1);
                Set<Integer> having = havingNew(network, SimulatedInstances.BAD);
                // Whoever hears of it within some seconds does not begin any more.
                boolean isKnown = network.isWhole()
                        && network.nodes.stream().anyMatch(node -> node.alive && !node.frozen && node.rejected());
                known = isKnown ? known + 1 : 0;
                if (known > 6) {
                    assertThat(had).as("%s%s", replay, network).containsAll(having);
                }
                had = having;
            }
            network.mend();
            network.seconds(150);
            boolean isRejected = network.nodes.stream().anyMatch(SimulatedInstances.Node::rejected);
            assertThat(documents(network))
                    .as("%s%s", replay, network)
                    .isNotEmpty()
                    .containsOnly(isRejected ? OLD : SimulatedInstances.BAD);
        });
    }

    private static Set<Integer> havingNew(SimulatedInstances network, String document) {
        return network.documents(OLD).entrySet().stream()
                .filter(one -> one.getValue().equals(document))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }
}
