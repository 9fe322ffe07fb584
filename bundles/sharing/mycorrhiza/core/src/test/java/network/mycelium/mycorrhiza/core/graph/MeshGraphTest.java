package network.mycelium.mycorrhiza.core.graph;

import static network.mycelium.mycorrhiza.core.graph.MapBuilder.BANDWIDTH;
import static network.mycelium.mycorrhiza.core.graph.MapBuilder.id;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.mesh.ConnectionStrength;
import network.mycelium.mycorrhiza.mesh.NetworkMap.Edge;
import network.mycelium.mycorrhiza.mesh.NetworkPath;
import network.mycelium.mycorrhiza.mesh.NodeCard;
import network.mycelium.mycorrhiza.mesh.NodeCard.Link;
import network.mycelium.mycorrhiza.mesh.NodeType;
import network.mycelium.testing.Seeds;
import org.jgrapht.GraphPath;
import org.jgrapht.alg.shortestpath.YenKShortestPath;
import org.jgrapht.graph.DefaultWeightedEdge;
import org.jgrapht.graph.SimpleWeightedGraph;
import org.junit.jupiter.api.Test;

class MeshGraphTest {
    @Test
    void a_link_that_the_other_end_does_not_list_is_not_on_the_map() {
        MeshGraph graph = new MapBuilder(4)
                .chain(0, 1, 2, 3)
                .claim(0, Link.idle(id(3), Duration.ZERO, BANDWIDTH))
                .claim(0, Link.idle(id(99), Duration.ZERO, BANDWIDTH))
                .graph();
        assertThat(graph.map().links()).hasSize(3);
        assertThat(graph.map().unconfirmed()).isEqualTo(1);
        assertThat(graph.neighbours(id(0))).containsExactly(id(1));
        assertThat(graph.paths(id(0), id(3))).extracting(NetworkPath::hops).containsExactly(3);
    }

    @Test
    void each_value_of_a_link_is_the_worse_of_both_reports() {
        MeshGraph graph = new MapBuilder(2)
                .claim(0, new Link(id(1), Duration.ofMillis(1), 100, 0.9, 1, ConnectionStrength.SYMBIOTIC))
                .claim(1, new Link(id(0), Duration.ofMillis(7), 900, 0.2, 0.5, ConnectionStrength.WEAK))
                .graph();
        assertThat(graph.map().links())
                .containsExactly(new Edge(id(0), id(1), Duration.ofMillis(7), 100, 0.9, 0.5, ConnectionStrength.WEAK));
    }

    @Test
    void the_order_of_the_cards_does_not_matter() {
        var random = new Random(Seeds.first());
        List<NodeCard> cards = new ArrayList<>(MapBuilder.grown(50, random).cards());
        MeshGraph first = MeshGraph.of(cards);
        Collections.shuffle(cards, random);
        MeshGraph second = MeshGraph.of(cards);
        assertThat(second.map()).isEqualTo(first.map());
        assertThat(second.paths(id(3), id(49))).hasSize(8).isEqualTo(first.paths(id(3), id(49)));
    }

    @Test
    void two_cards_of_one_node_are_refused() {
        NodeCard card = NodeCard.of(id(1), NodeType.EDGE_SENSOR);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> MeshGraph.of(List.of(card, card)))
                .withMessageContaining(id(1).toString());
    }

    @Test
    void equal_unknown_and_separated_ends_have_no_path() {
        MeshGraph graph = new MapBuilder(3).chain(0, 1).graph();
        assertThat(graph.paths(id(0), id(0))).isEmpty();
        assertThat(graph.paths(id(0), id(2))).isEmpty();
        assertThat(graph.paths(id(0), id(9))).isEmpty();
        assertThat(graph.paths(id(9), id(0))).isEmpty();
        assertThat(graph.paths(id(0), id(1))).hasSize(1);
    }

    @Test
    void the_score_has_the_stated_weights() {
        NetworkPath path = new MapBuilder(3)
                .place(0, NodeType.GENESIS_HIVE, "eu")
                .place(1, NodeType.GENESIS_HIVE, "eu")
                .place(2, NodeType.BACKUP_VAULT, "eu")
                .link(0, 1, 10, 4 << 20, 0.1, 1)
                .link(1, 2, 5, 8 << 20, 0.4, 1)
                .graph()
                .paths(id(0), id(2))
                .getFirst();
        assertThat(path)
                .isEqualTo(new NetworkPath(List.of(id(0), id(1), id(2)), Duration.ofMillis(15), 0.25, 0.6, 0.75));
        assertThat(path.score()).isCloseTo(0.15 + 0.0625 + 0.15 + 0.15, within(1e-12));
    }

    @Test
    void a_bridge_is_compatible_with_every_node() {
        MeshGraph graph = new MapBuilder(3)
                .place(0, NodeType.BRIDGE_NODE, "eu")
                .place(1, NodeType.EDGE_SENSOR, "us")
                .place(2, NodeType.BACKUP_VAULT, "eu")
                .chain(0, 1, 2)
                .graph();
        assertThat(graph.paths(id(0), id(1)).getFirst().compatibilityScore()).isEqualTo(1);
        assertThat(graph.paths(id(1), id(2)).getFirst().compatibilityScore()).isZero();
    }

    @Test
    void an_idle_detour_ranks_above_a_busy_direct_link() {
        MeshGraph graph = new MapBuilder(3)
                .link(0, 2, 1, BANDWIDTH, 0.9, 1)
                .link(0, 1, 5)
                .link(1, 2, 5)
                .graph();
        assertThat(graph.paths(id(0), id(2))).extracting(NetworkPath::hops).containsExactly(2, 1);
    }

    @Test
    void the_paths_are_as_long_as_those_of_jgrapht_and_have_no_loop() {
        Seeds.each(500, seed -> {
            var random = new Random(seed);
            MeshGraph graph = (seed % 25 == 0 ? MapBuilder.grown(200, random) : MapBuilder.random(random)).graph();
            var judged = new SimpleWeightedGraph<PeerId, DefaultWeightedEdge>(DefaultWeightedEdge.class);
            graph.map().nodes().forEach(card -> judged.addVertex(card.node()));
            for (Edge link : graph.map().links()) {
                judged.setEdgeWeight(judged.addEdge(link.from(), link.to()), (double)
                        link.roundTrip().toMillis());
            }
            PeerId to = id(graph.size() - 1);
            List<NetworkPath> paths = graph.paths(id(0), to);
            assertThat(paths.stream()
                            .map(path -> (double) path.roundTrip().toMillis())
                            .sorted()
                            .toList())
                    .isEqualTo(new YenKShortestPath<>(judged)
                            .getPaths(id(0), to, MeshGraph.PATHS).stream()
                                    .map(GraphPath::getWeight)
                                    .toList());
            assertThat(paths)
                    .doesNotHaveDuplicates()
                    .isSortedAccordingTo(
                            Comparator.comparingDouble(NetworkPath::score).reversed())
                    .allSatisfy(path -> assertThat(path.nodes())
                            .startsWith(id(0))
                            .endsWith(to)
                            .doesNotHaveDuplicates());
        });
    }

    @Test
    void the_shape_of_a_triangle_with_a_tail_and_a_lone_node() {
        MeshGraph graph = new MapBuilder(5).chain(0, 1, 2, 0, 3).graph();
        assertThat(GraphShape.giantComponent(graph)).isEqualTo(0.8);
        assertThat(GraphShape.clustering(graph)).isCloseTo((1 / 3.0 + 1 + 1) / 5, within(1e-12));
        assertThat(GraphShape.meanPathLength(graph, 5)).isCloseTo(8 / 6.0, within(1e-12));
        assertThat(GraphShape.degreeExponent(graph, 3).orElseThrow()).isCloseTo(1 + 1 / Math.log(1.2), within(1e-9));
        assertThat(GraphShape.degreeExponent(graph, 4)).isEmpty();
    }
}
