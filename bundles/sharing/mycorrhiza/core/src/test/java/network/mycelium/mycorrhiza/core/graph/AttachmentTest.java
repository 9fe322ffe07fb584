package network.mycelium.mycorrhiza.core.graph;

import static network.mycelium.mycorrhiza.core.graph.MapBuilder.id;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import network.mycelium.mycorrhiza.mesh.NodeCard;
import network.mycelium.mycorrhiza.mesh.NodeType;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

class AttachmentTest {
    private static final int DRAWS = 20_000;

    private final Random random = new Random(Seeds.first());

    /// How often the last node chooses this one first.
    private double share(MeshGraph graph, int node) {
        NodeCard self = graph.card(graph.size() - 1);
        return IntStream.range(0, DRAWS)
                        .filter(_ -> Attachment.choose(graph, self, _ -> true, 1, random)
                                .contains(id(node)))
                        .count()
                / (double) DRAWS;
    }

    @Test
    void the_probability_is_proportional_to_the_degree() {
        MeshGraph star = new MapBuilder(5).chain(1, 0, 2).chain(0, 3).graph();
        assertThat(share(star, 0)).isCloseTo(3 / 6.0, within(0.02));
        assertThat(share(star, 1)).isCloseTo(1 / 6.0, within(0.02));
    }

    @Test
    void links_that_only_one_end_lists_attract_nobody() {
        var map = new MapBuilder(6);
        IntStream.range(1, 5).forEach(peer -> map.claim(0, NodeCard.Link.idle(id(peer), Duration.ZERO, 1)));
        assertThat(share(map.graph(), 0)).isCloseTo(1 / 5.0, within(0.02));
    }

    @Test
    void a_bridge_prefers_another_region_eightfold() {
        MeshGraph graph = new MapBuilder(3)
                .place(0, NodeType.GENESIS_HIVE, "us")
                .place(1, NodeType.GENESIS_HIVE, "eu")
                .place(2, NodeType.BRIDGE_NODE, "eu")
                .graph();
        assertThat(share(graph, 0)).isCloseTo(8 / 9.0, within(0.02));
    }

    @Test
    void the_node_itself_a_full_node_and_an_excluded_node_are_never_chosen() {
        var map = new MapBuilder(10).place(0, NodeType.EDGE_SENSOR, "");
        IntStream.rangeClosed(1, 8).forEach(peer -> map.chain(0, peer));
        MeshGraph graph = map.graph();
        assertThat(Attachment.choose(graph, graph.card(9), peer -> !peer.equals(id(1)), 10, random))
                .containsExactlyInAnyOrder(id(2), id(3), id(4), id(5), id(6), id(7), id(8));
        assertThat(Attachment.draw(0, _ -> 1, 4, random)).isEmpty();
    }

    @Test
    void a_grown_network_is_scale_free_below_the_cap_and_survives_failures() {
        Seeds.each(10, seed -> {
            var seeded = new Random(seed);
            List<NodeCard> cards =
                    new ArrayList<>(MapBuilder.grown(1_000, seeded).cards());
            assertThat(cards.stream().mapToInt(card -> card.links().size()).max())
                    .hasValue(64);
            assertThat(GraphShape.degreeExponent(MeshGraph.of(cards), Attachment.LINKS)
                            .orElseThrow())
                    .isBetween(2.0, 3.0);

            Collections.shuffle(cards, seeded);
            assertThat(GraphShape.giantComponent(MeshGraph.of(cards.subList(0, 900))))
                    .as("without 10 % of the nodes")
                    .isGreaterThanOrEqualTo(0.99);
            cards.sort(Comparator.comparingInt(card -> card.links().size()));
            assertThat(GraphShape.giantComponent(MeshGraph.of(cards.subList(0, 950))))
                    .as("without the 5 % that have the most links")
                    .isGreaterThanOrEqualTo(0.95);
        });
    }
}
