package network.mycelium.component.director.instance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import network.mycelium.component.Directive;
import network.mycelium.component.Directive.Spread;
import network.mycelium.component.Directive.State;
import network.mycelium.component.Directive.State.Home;
import network.mycelium.component.Ordinals;
import network.mycelium.component.ReplicaLayout;
import network.mycelium.component.director.member.LiveMember;
import network.mycelium.component.director.member.Members;
import network.mycelium.component.director.state.Homes;
import network.mycelium.component.director.state.StateView;
import network.mycelium.component.state.StateBinding.Start;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

/// Each ordinal is placed, pinned and updated as an instance of its own. Instances with shared data stay together.
class StatefulReplicasTest {
    private static final String DOCUMENT = "pid~db/document";

    private final long seed = Seeds.first();

    private static Directive db(int count) {
        return SimulatedInstances.stacked("db", count, 10, ReplicaLayout.ORDINALS);
    }

    private static List<LiveMember> nodes(int... numbers) {
        return IntStream.of(numbers)
                .mapToObj(number -> Members.heard(number, 0))
                .map(one ->
                        new LiveMember(one.member(), one.state().with(SimulatedInstances.OFFER), one.roles(), false, 0))
                .toList();
    }

    private static Directive signed(Directive directive, Optional<Directive> before, List<LiveMember> living) {
        Directive carried = Homes.carried(directive.with(State.of(State.Kind.PER_REPLICA)), before);
        var placement = new InstancePlacement(List.of(carried), living);
        return Homes.assignOrdinals(carried, before, StateView.EMPTY, one -> placement.of(one.key()));
    }

    @Test
    void ordinals_are_spread_first_and_wait_for_the_node_with_their_data() {
        Directive db = signed(db(4), Optional.empty(), nodes(0, 1, 2));
        assertThat(new InstancePlacement(List.of(db), nodes(0, 1, 2))
                        .replicas("containers/db")
                        .values())
                .containsExactlyInAnyOrder(2, 1, 1);

        List<LiveMember> others = nodes(0, 1, 2, 3).stream()
                .filter(one -> !one.peer().equals(db.state().homes().get(1).peer()))
                .toList();
        var placement = new InstancePlacement(List.of(db), others);

        assertThat(placement.of("containers/db.1")).isEmpty();
        assertThat(placement.of("containers/db.0"))
                .containsExactly(db.state().homes().getFirst().peer());
        assertThat(new Shortfall(db, placement, Members.view(0, true, 3, others), StateView.EMPTY).reasons())
                .singleElement()
                .asString()
                .contains("1", "waits for", "which has its data and is unreachable");
    }

    @Test
    void homes_survive_scaling_down_and_an_operator_changes_one() {
        Directive three = signed(db(3), Optional.empty(), nodes(0));
        Directive one = signed(db(1), Optional.of(three), nodes(0, 1, 2));
        Directive again = signed(db(4), Optional.of(one), nodes(0, 1));
        assertThat(again.state().homes()).extracting(Home::peer).isEqualTo(Members.ids(0, 0, 0, 1));

        Directive chosen = Homes.choose(again, StateView.EMPTY, 2, Members.id(1), true);

        assertThat(chosen.state().homes()).extracting(Home::peer).isEqualTo(Members.ids(0, 0, 1, 1));
        assertThat(Ordinals.of(chosen, 2).state().homes()).containsExactly(new Home(0, Members.id(1), 1, Start.EMPTY));
    }

    private static List<String> documents(SimulatedInstances network) {
        return IntStream.range(0, 3)
                .mapToObj(ordinal ->
                        String.join("+", network.documents("db." + ordinal).values()))
                .toList();
    }

    private static long healthy(SimulatedInstances network) {
        return IntStream.range(0, 3)
                .mapToLong(ordinal -> network.healthy("db." + ordinal))
                .sum();
    }

    private SimulatedInstances running(int nodes) {
        var network = new SimulatedInstances(new Random(seed), nodes);
        network.directives = List.of(db(3));
        network.seconds(30);
        assertThat(documents(network)).as("seed %d", seed).containsExactly("db", "db", "db");
        return network;
    }

    @Test
    void an_update_takes_one_at_a_time_from_the_highest() {
        for (int nodes : new int[] {1, 3}) {
            var network = running(nodes);
            network.directives = List.of(db(3).set(Map.of(DOCUMENT, "new")));
            Set<List<String>> seen = new LinkedHashSet<>();

            for (int step = 0; step < 60; step++) {
                network.step();
                seen.add(documents(network));
                assertThat(healthy(network)).as("seed %d", seed).isGreaterThanOrEqualTo(2);
            }

            assertThat(seen)
                    .containsExactly(
                            List.of("db", "db", "new"), List.of("db", "new", "new"), List.of("new", "new", "new"));
        }
    }

    @Test
    void a_failed_update_stops_at_the_first_and_the_next_one_repairs_it() {
        var network = running(3);

        network.directives = List.of(db(3).set(Map.of(DOCUMENT, SimulatedInstances.BAD)));
        network.seconds(60);
        assertThat(documents(network)).containsExactly("db", "db", SimulatedInstances.BAD);

        network.directives = List.of(db(3));
        network.seconds(10);
        assertThat(documents(network)).containsExactly("db", "db", "db");
    }

    private static Directive sharing(String name, int count, Home... homes) {
        return SimulatedInstances.instance(name, count, 0, 10, new Spread("shop", 0, 9, ReplicaLayout.TOGETHER))
                .with(new State(State.Kind.PER_REPLICA, List.of(homes)));
    }

    @Test
    void all_replicas_that_share_data_run_on_its_node_or_nowhere() {
        Directive first = sharing("app", 1, new Home(0, Members.id(2), 0, Start.NEW));
        List<Directive> both = List.of(first, sharing("web", 3));

        assertThat(new InstancePlacement(both, nodes(0, 1, 2)).replicas("containers/web"))
                .isEqualTo(Map.of(Members.id(2), 3));
        assertThat(new InstancePlacement(both, nodes(0, 1)).of("containers/web"))
                .isEmpty();
        assertThat(Explanation.of(sharing("web", 1, new Home(0, Members.id(0), 0, Start.NEW)), both, nodes(0, 1, 2))
                        .objections())
                .singleElement()
                .asString()
                .startsWith("node0 has the data of containers/web, but does not have the shared data");
    }
}
