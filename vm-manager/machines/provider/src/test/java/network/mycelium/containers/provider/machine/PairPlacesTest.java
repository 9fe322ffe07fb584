package network.mycelium.containers.provider.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.component.Directive;
import network.mycelium.component.Directive.Needs;
import network.mycelium.component.Directive.Selector;
import network.mycelium.component.Directive.Spread;
import network.mycelium.component.Director;
import network.mycelium.component.Director.NodeReport;
import network.mycelium.component.Director.Running;
import network.mycelium.component.state.InstanceStates;
import network.mycelium.component.state.StateBinding;
import network.mycelium.component.state.StateBinding.Start;
import network.mycelium.containers.provider.machine.PairPlaces.Move;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.Fakes;
import org.junit.jupiter.api.Test;

/// A machine and its copy come to where the network wants them, and nobody gives up a copy for a node that has none.
class PairPlacesTest {
    private static final PeerId OAK = PeerId.parse("12D3KooWAA1LvZt9fVhm6MjE2ziKnuRuLWGS7ETj5zQXvznL5gTR");
    private static final PeerId ELM = PeerId.parse("12D3KooWKA6CdAgdsowwwVyDFsrAvVG9SXQJasktjMWqiSJo4zWs");
    private static final PeerId ASH = PeerId.parse("12D3KooWNH7VUPgT64dMwmmEertRJE8md8eD78e7pATqXxqUP7eK");

    private static final Directive SHOP = new Directive(
                    "containers", "", Selector.EVERY, 2, 0, Optional.empty(), Instant.MAX, 1, Instant.EPOCH, List.of())
            .of("shop", Needs.NONE, Spread.NODES, List.of());

    private final List<NodeReport> reports = new ArrayList<>();
    private List<PeerId> placed = List.of(OAK, ELM);
    private String target = "";
    private long now;
    private final PairPlaces places = new PairPlaces(
            Fakes.of(
                    Director.class,
                    Map.of(
                            "directives", given -> List.of(SHOP),
                            "placement",
                                    given -> placed.stream()
                                            .map(PeerId::toString)
                                            .toList(),
                            "nodes", given -> reports)),
            Fakes.of(
                    InstanceStates.class,
                    Map.of(
                            "bindings",
                            given -> List.of(new StateBinding(
                                    "containers/shop", 0, OAK.toString(), List.of(), this.target, Start.EXISTING)))),
            OAK,
            "shop",
            () -> now);

    private void passes(Duration time) {
        now += time.toNanos();
    }

    private void says(PeerId node, boolean alive, String state) {
        reports.add(new NodeReport(
                node.toString(),
                "",
                alive,
                Optional.empty(),
                Set.of(),
                Map.of(),
                List.of(new Running("containers/shop", "1", state, "")),
                0));
    }

    @Test
    void a_migration_needs_no_delay_and_a_cancelled_one_drops_the_standby_of_a_plain_vm() {
        target = ASH.toString();
        assertThat(places.others()).containsExactly(ASH);
        assertThat(places.move(ELM, true)).isEqualTo(Move.COPY_ELSEWHERE);
        assertThat(places.move(ASH, true)).isEqualTo(Move.HAND_OVER);
        assertThat(places.move(ASH, false)).isEqualTo(Move.HAND_OVER);
        target = "";
        assertThat(places.move(ASH, false)).isEqualTo(Move.COPY_ELSEWHERE);
    }

    @Test
    void a_node_is_spare_once_two_others_have_it_for_a_while() {
        says(OAK, true, "ACTIVE");
        says(ELM, true, "ACTIVE");
        says(ASH, false, "ACTIVE");
        assertThat(places.isSpare()).isFalse();
        passes(Duration.ofMinutes(1));
        assertThat(places.isSpare()).as("one of them is dead").isFalse();
        reports.removeLast();
        says(ASH, true, "ACTIVE");
        assertThat(places.isSpare()).as("it may just have died").isFalse();
        passes(Duration.ofSeconds(10));
        assertThat(places.isSpare()).isTrue();
    }

    @Test
    void a_machine_moves_when_its_places_have_changed_for_good() {
        assertThat(places.others()).containsExactly(ELM);
        assertThat(places.move(ELM, true)).isEqualTo(Move.NONE);
        placed = List.of(ELM, ASH);
        assertThat(places.move(ELM, true)).isEqualTo(Move.NONE);
        passes(Duration.ofSeconds(30));
        assertThat(places.move(ELM, true)).isEqualTo(Move.HAND_OVER);
        placed = List.of(OAK, ASH);
        assertThat(places.move(ELM, true)).isEqualTo(Move.NONE);
        passes(Duration.ofSeconds(30));
        assertThat(places.move(ELM, true)).isEqualTo(Move.COPY_ELSEWHERE);
        placed = List.of(OAK);
        passes(Duration.ofMinutes(1));
        assertThat(places.move(ELM, true)).as("better there than nowhere").isEqualTo(Move.NONE);
    }
}
