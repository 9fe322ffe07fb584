package network.mycelium.component.director.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.mycelium.component.Directive;
import network.mycelium.component.Director.Running;
import network.mycelium.component.director.instance.InstancePlacement;
import network.mycelium.component.director.member.LiveMember;
import network.mycelium.component.director.member.Members;
import network.mycelium.component.director.member.Offer;
import network.mycelium.component.state.StateCopy;
import network.mycelium.component.state.StateCopy.Use;
import network.mycelium.node.command.Access;
import org.junit.jupiter.api.Test;

/// Where a fenced instance with replicated data is placed.
class InSyncPlacementTest {
    private static final String KEY = "containers/db";
    private static final Directive DATABASE = new Directive(
                    "containers",
                    "",
                    Directive.Selector.EVERY,
                    1,
                    0,
                    Optional.empty(),
                    Instant.MAX,
                    1,
                    Instant.EPOCH,
                    List.of(),
                    Map.of(),
                    Directive.Once.FENCED)
            .of("db", Directive.Needs.NONE, Directive.Spread.NODES, List.of())
            .with(Directive.State.of(Directive.State.Kind.NONE));

    private final List<Inventory> inventories = new ArrayList<>();

    private void has(int node, Use... uses) {
        List<StateCopy> copies = IntStream.range(0, uses.length)
                .mapToObj(i -> new StateCopy(KEY, "replicated volume", "db_" + i, 1, 1, Instant.EPOCH, uses[i]))
                .toList();
        inventories.add(
                Inventory.parse(new Inventory(Members.id(node), "", 1, List.of(), Map.of("holder", copies)).toBytes()));
    }

    private static LiveMember node(int number, boolean maintained, String... state) {
        var plain = Members.heard(
                Members.member(number, Access.STANDARD, List.of(), Map.of()),
                0,
                Stream.of(state)
                        .map(one -> new Running(KEY, "0.0.0.a", one, ""))
                        .toArray(Running[]::new));
        return new LiveMember(
                plain.member(),
                plain.state().with(new Offer(1000, 4000, Map.of(), false)),
                plain.roles(),
                maintained,
                0);
    }

    private List<String> placed(LiveMember... living) {
        return new InstancePlacement(
                        List.of(DATABASE), List.of(living), new StateView(inventories, UnaryOperator.identity()))
                .of(KEY);
    }

    @Test
    void it_leaves_a_node_that_waits_for_the_one_with_all_its_volumes_in_sync() {
        has(0, Use.OUT_OF_SYNC, Use.OUT_OF_SYNC);
        has(1, Use.IN_SYNC, Use.OUT_OF_SYNC);
        has(2, Use.IN_SYNC, Use.IN_SYNC);
        assertThat(placed(node(0, false, "STARTING"), node(1, false), node(2, false), node(3, false)))
                .containsExactly(Members.id(2));
        assertThat(placed(node(0, false, "STARTING"), node(3, false))).containsExactly(Members.id(0));
    }

    @Test
    void a_late_inventory_does_not_move_it_while_it_serves() {
        has(1, Use.IN_SYNC);
        assertThat(placed(node(0, false, "ACTIVE"), node(1, false))).containsExactly(Members.id(0));
    }

    @Test
    void it_leaves_a_drained_or_unfit_node_only_for_a_usable_copy() {
        has(0, Use.IN_SYNC);
        assertThat(placed(node(0, true, "ACTIVE"), node(1, false))).containsExactly(Members.id(0));
        assertThat(placed(node(0, false, "UNFIT"), node(1, false))).containsExactly(Members.id(0));
        has(1, Use.IN_SYNC);
        assertThat(placed(node(0, true, "ACTIVE"), node(1, false))).containsExactly(Members.id(1));
        assertThat(placed(node(0, false, "UNFIT"), node(1, false))).containsExactly(Members.id(1));
        assertThat(placed(node(0, true, "ACTIVE"), node(1, false, "UNFIT"))).containsExactly(Members.id(0));
    }
}
