package network.mycelium.component.director.instance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.mycelium.component.Directive;
import network.mycelium.component.Directive.Needs;
import network.mycelium.component.Directive.Spread;
import network.mycelium.component.Director.Running;
import network.mycelium.component.ReplicaLayout;
import network.mycelium.component.director.member.LiveMember;
import network.mycelium.component.director.member.Members;
import network.mycelium.component.director.member.NodeState;
import network.mycelium.component.director.member.Offer;
import network.mycelium.component.director.state.StateView;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

/// A node gets a second replica only if no other node can take it.
class SeveralReplicasTest {
    private static final int RUNS = Seeds.rounds("simulations", 6);

    private final long seed = Seeds.first();

    private SimulatedInstances network(int size, Directive... directives) {
        var network = new SimulatedInstances(new Random(seed), size);
        network.directives = List.of(directives);
        network.seconds(20);
        return network;
    }

    private static Directive web(int count) {
        return SimulatedInstances.stacked("web", count, 10, ReplicaLayout.SPREAD);
    }

    private static int sum(List<Integer> replicas) {
        return replicas.stream().mapToInt(Integer::intValue).sum();
    }

    @Test
    void one_node_runs_them_all_and_follows_the_count() {
        var network = network(1, web(3));
        assertThat(network.replicas("web")).containsExactly(3);

        for (int count : new int[] {7, 2, 1, 0}) {
            network.directives = List.of(web(count));
            network.seconds(10);
            assertThat(network.replicas("web")).containsExactly(count);
        }
    }

    @Test
    void they_are_spread_evenly_and_the_others_take_over_those_of_a_dead_node() {
        var network = network(3, web(7));
        assertThat(network.replicas("web")).containsExactlyInAnyOrder(3, 2, 2);

        network.kill(0);
        network.seconds(10);
        assertThat(network.replicas("web")).containsExactlyInAnyOrder(0, 4, 3);

        network.mend();
        for (int step = 0; step < 60; step++) {
            network.step();
            assertThat(sum(network.replicas("web"))).as("seed %d", seed).isGreaterThanOrEqualTo(7);
        }
        assertThat(network.replicas("web")).containsExactlyInAnyOrder(3, 2, 2);
    }

    @Test
    void a_node_in_maintenance_keeps_its_replica_until_another_runs_two() {
        var network = network(2, web(2));

        network.nodes.getFirst().maintained = true;
        for (int step = 0; step < 30; step++) {
            network.step();
            assertThat(sum(network.replicas("web"))).isGreaterThanOrEqualTo(2);
        }

        assertThat(network.replicas("web")).containsExactly(0, 2);
    }

    @Test
    void every_replica_takes_capacity_and_gives_way_to_a_higher_priority() {
        Directive big = SimulatedInstances.stacked("web", 5, 300, ReplicaLayout.SPREAD);
        var network = network(1, big);
        assertThat(network.replicas("web")).containsExactly(3);

        network.directives = List.of(big, SimulatedInstances.instance("alike", 1, 0, 200, Spread.NODES));
        network.seconds(10);
        assertThat(network.having("alike")).isEmpty();

        network.directives = List.of(big, SimulatedInstances.instance("critical", 1, 9, 600, Spread.NODES));
        network.seconds(10);
        assertThat(network.having("critical")).hasSize(1);
        assertThat(network.replicas("web")).containsExactly(1);
    }

    @Test
    void the_replicas_without_a_node_are_explained() {
        Directive limited =
                web(5).of("web", new Needs(300, 0, Map.of()), new Spread("", 0, 2, ReplicaLayout.SPREAD), List.of());
        List<LiveMember> living = List.of(member(0, false), member(1, true));
        var placement = new InstancePlacement(List.of(limited), living);

        assertThat(new Shortfall(limited, placement, Members.view(0, true, 0, living), StateView.EMPTY).reasons())
                .containsExactly("2 of 5 replicas have no node: node0 has 2 already, the most for one node; "
                        + "node1 has 1 and runs an older version, which takes one replica");
        assertThat(placement.why("containers/web", Members.id(0))).startsWith("2 replicas; 60 %");
    }

    @Test
    void the_others_make_up_for_a_node_that_cannot_run_it() {
        LiveMember unfit = member(1, false, new Running("containers/web", "0.0.0.a", NodeState.UNFIT, "no root"));
        LiveMember able = member(0, false, running(List.of("containers/web"), 3));

        var placement = new InstancePlacement(List.of(web(3)), List.of(able, unfit));

        assertThat(placement.replicas("containers/web")).isEqualTo(Map.of(Members.id(0), 3, Members.id(1), 1));
        assertThat(placement.isWellPlaced("containers/web")).isTrue();
    }

    @Test
    void whatever_happened_the_count_is_right_afterwards_and_nothing_moves() {
        for (int run = 0; run < RUNS; run++) {
            var random = new Random(seed + run);
            var network = new SimulatedInstances(random, 2 + random.nextInt(4));
            network.directives = IntStream.range(0, 3)
                    .mapToObj(
                            i -> SimulatedInstances.stacked("s" + i, 1 + random.nextInt(12), 10, ReplicaLayout.SPREAD))
                    .toList();
            network.disturb(60);
            network.mend();
            network.seconds(90);
            int begun = network.begun;

            network.seconds(30);

            assertThat(network.begun).as("seed %d", seed + run).isEqualTo(begun);
            for (Directive one : network.directives) {
                List<Integer> replicas = network.replicas(one.instance());
                assertThat(sum(replicas)).as("seed %d", seed + run).isEqualTo(one.count());
                assertThat(Collections.max(replicas) - Collections.min(replicas))
                        .as("seed %d", seed + run)
                        .isLessThanOrEqualTo(1);
            }
        }
    }

    private static LiveMember member(int number, boolean legacy, Running... running) {
        LiveMember plain = Members.heard(number, 0, running);
        var offer = new Offer(1000, 4000, Map.of(), false, legacy);
        return new LiveMember(plain.member(), plain.state().with(offer), plain.roles(), false, 0);
    }

    /// An older version reads neither the number of replicas on a node nor directives with ordinals.
    @Test
    void beside_an_older_version_all_members_choose_the_same_nodes() {
        for (int run = 0; run < 20 * RUNS; run++) {
            var random = new Random(seed + run);
            List<Directive> known = IntStream.range(0, 6)
                    .mapToObj(i -> SimulatedInstances.instance(
                            "s" + i,
                            1 + random.nextInt(6),
                            random.nextInt(2),
                            random.nextInt(300),
                            new Spread("", 0, 9, ReplicaLayout.SPREAD)))
                    .toList();
            List<LiveMember> living = new ArrayList<>();
            List<LiveMember> asOlderSees = new ArrayList<>();
            for (int node = 0; node < 3; node++) {
                List<String> keys = Stream.concat(
                                known.stream().map(Directive::key), Stream.of("containers/db." + node))
                        .filter(_ -> random.nextBoolean())
                        .toList();
                int replicas = node == 0 ? 1 : 1 + random.nextInt(3);
                living.add(member(node, node == 0, running(keys, replicas)));
                asOlderSees.add(member(node, true, running(keys, 1)));
            }
            List<Directive> all = new ArrayList<>(known);
            all.add(SimulatedInstances.stacked("db", 3, 100, ReplicaLayout.ORDINALS));

            var newer = new InstancePlacement(all, living);
            var older = new InstancePlacement(
                    known.stream()
                            .map(one -> one.of(one.instance(), one.needs(), Spread.NODES, List.of()))
                            .toList(),
                    asOlderSees);

            for (Directive one : known) {
                assertThat(newer.of(one.key())).as("seed %d", seed + run).isEqualTo(older.of(one.key()));
                assertThat(newer.replicas(one.key()).getOrDefault(Members.id(0), 0))
                        .isLessThanOrEqualTo(1);
            }
            assertThat(newer.of("containers/db")).doesNotContain(Members.id(0));
        }
    }

    private static Running[] running(List<String> keys, int replicas) {
        return keys.stream()
                .map(key -> new Running(key, "0.0.0.a", NodeState.ACTIVE, "", replicas))
                .toArray(Running[]::new);
    }

    @Test
    void a_report_carries_the_number_of_replicas_and_the_version_of_the_placement() {
        for (boolean legacy : new boolean[] {false, true}) {
            NodeState state =
                    member(0, legacy, running(List.of("containers/web"), 110)).state();

            NodeState read = NodeState.parse(state.toBytes());

            assertThat(read.running()).isEqualTo(state.running());
            assertThat(read.offer()).isEqualTo(state.offer());
        }
    }
}
