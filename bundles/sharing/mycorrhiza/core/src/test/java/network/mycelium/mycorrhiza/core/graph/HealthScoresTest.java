package network.mycelium.mycorrhiza.core.graph;

import static network.mycelium.mycorrhiza.core.graph.MapBuilder.BANDWIDTH;
import static network.mycelium.mycorrhiza.core.graph.MapBuilder.id;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.mesh.ConnectionStrength;
import network.mycelium.mycorrhiza.mesh.NetworkHealth;
import network.mycelium.mycorrhiza.mesh.NetworkHealth.Term;
import network.mycelium.mycorrhiza.mesh.NodeCard;
import network.mycelium.testing.Seeds;
import org.jgrapht.alg.connectivity.BiconnectivityInspector;
import org.jgrapht.graph.DefaultEdge;
import org.jgrapht.graph.SimpleGraph;
import org.junit.jupiter.api.Test;

/// The vectors are the examples of `docs/topology.md`.
class HealthScoresTest {
    private static final List<String> NAMES = List.of("oak", "elm", "fir", "ash", "yew", "box", "bay", "fig");

    private static NetworkHealth health(MapBuilder map) {
        return health(map, _ -> HealthScores.NEUTRAL_TRUST);
    }

    private static NetworkHealth health(MapBuilder map, ToDoubleFunction<PeerId> trust) {
        return HealthScores.of(map.graph(), trust, peer -> NAMES.get(MapBuilder.number(peer)));
    }

    /// The link between oak and elm has these values, and the other two are perfect.
    private static MapBuilder triangle(int millis, double utilization, double delivery) {
        return new MapBuilder(3)
                .link(0, 1, millis, BANDWIDTH, utilization, delivery)
                .chain(1, 2, 0);
    }

    private static void assertWeakest(NetworkHealth health, Term term, double score, String reason, String advice) {
        assertThat(health.weakest()).isEqualTo(term);
        assertThat(health.terms().get(term)).isCloseTo(score, within(1e-9));
        assertThat(health.reason()).isEqualTo(reason);
        assertThat(health.advice()).contains(advice);
    }

    @Test
    void the_overall_health_has_the_stated_weights() {
        assertThat(Arrays.stream(Term.values()).map(term -> term.text() + " " + term.weight()))
                .containsExactly(
                        "connectivity 0.25",
                        "redundancy 0.2",
                        "latency 0.15",
                        "throughput 0.15",
                        "resource_utilization 0.15",
                        "trust_distribution 0.1",
                        "information_flow_rate 0.0",
                        "load_balance 0.0");
        NetworkHealth health = health(new MapBuilder(3).link(0, 1, 100, BANDWIDTH, 0.2, 0.5), _ -> 0.25);
        assertThat(health.overall()).isCloseTo(0.25 / 3 + 0.15 * 0.5 + 0.15 * 0.8 + 0.15 + 0.1 * 0.5, within(1e-9));
    }

    @Test
    void one_node_and_a_perfect_triangle_need_no_advice() {
        for (MapBuilder map : List.of(new MapBuilder(0), new MapBuilder(1), triangle(0, 0, 1))) {
            NetworkHealth health = health(map);
            assertThat(health.terms().values())
                    .hasSize(8)
                    .allSatisfy(one -> assertThat(one).isCloseTo(1, within(1e-9)));
            assertThat(health.overall()).isCloseTo(1, within(1e-9));
            assertThat(health.advice()).isEmpty();
        }
    }

    @Test
    void two_nodes_lack_only_redundancy() {
        NetworkHealth health = health(new MapBuilder(2).chain(0, 1));
        assertWeakest(health, Term.REDUNDANCY, 0, "one link joins the only two members", "third member");
        assertThat(health.overall()).isCloseTo(0.8, within(1e-9));
    }

    @Test
    void connectivity_is_the_share_of_joined_pairs() {
        assertWeakest(
                health(new MapBuilder(4).chain(0, 1, 2, 0)), Term.CONNECTIVITY, 0.5, "ash is cut off", "firewalls");
        assertWeakest(
                health(new MapBuilder(6)), Term.CONNECTIVITY, 0, "elm, fir, ash and 2 more are cut off", "firewalls");
    }

    @Test
    void redundancy_is_the_share_of_pairs_with_two_independent_paths() {
        NetworkHealth health = health(new MapBuilder(4).chain(1, 2, 0, 1, 3));
        assertWeakest(health, Term.REDUNDANCY, 0.5, "without elm, ash is cut off", "a second member");
    }

    @Test
    void redundancy_names_the_node_whose_loss_cuts_off_most() {
        NetworkHealth health = health(new MapBuilder(8).chain(0, 1, 2, 3, 0, 7).chain(2, 4, 5, 6, 2));
        assertWeakest(health, Term.REDUNDANCY, 12 / 28.0, "without fir, yew, box, bay are cut off", "a second member");
    }

    @Test
    void latency_is_one_half_at_a_mean_of_100_ms() {
        assertWeakest(
                health(triangle(300, 0, 1)), Term.LATENCY, 0.5, "the link between oak and elm takes 300 ms", "near");
    }

    @Test
    void throughput_is_the_unused_share_of_all_bandwidth() {
        var map = new MapBuilder(3)
                .link(0, 1, 0, 2 * BANDWIDTH, 0.9, 1)
                .link(1, 2, 0, BANDWIDTH, 0.5, 1)
                .link(2, 0, 0, BANDWIDTH, 0.5, 1);
        assertWeakest(health(map), Term.THROUGHPUT, 0.3, "the link between oak and elm is 90 % used", "link.bandwidth");
        assertThat(health(triangle(0, 0.6, 1)).terms().get(Term.THROUGHPUT)).isCloseTo(0.8, within(1e-9));
    }

    @Test
    void resource_utilization_falls_above_80_percent_of_the_scarcest_resource() {
        MapBuilder map = triangle(0, 0, 1)
                .card(0, card -> card.withCapacities(new NodeCard.Capacities(1, 0, 1, 1, 0.8, 0, 0, "ssd", 0)))
                .card(1, card -> card.withCapacities(new NodeCard.Capacities(1, 0, 1, 1, 0.1, 0.95, 0.9, "ssd", 0)));
        assertWeakest(health(map), Term.RESOURCE_UTILIZATION, 0.75, "elm uses 95 % of its memory", "Add capacity");
    }

    @Test
    void trust_counts_up_to_neutral_and_falls_when_it_is_uneven() {
        NetworkHealth health = health(triangle(0, 0, 1), peer -> peer.equals(id(2)) ? 0 : 0.9);
        assertWeakest(health, Term.TRUST_DISTRIBUTION, 4 / 9.0, "the trust in fir is 0 %", "trust why");
    }

    @Test
    void the_information_flow_rate_is_the_mean_delivery() {
        NetworkHealth health = health(triangle(0, 0, 0.4));
        assertWeakest(
                health,
                Term.INFORMATION_FLOW_RATE,
                0.8,
                "the link between oak and elm delivers 40 % of its messages",
                "logs");
        assertThat(health.overall()).isCloseTo(1, within(1e-9));
    }

    @Test
    void load_balance_is_jains_index_of_the_nodes() {
        NetworkHealth health = health(triangle(0, 0.4, 1));
        assertThat(health.terms().get(Term.LOAD_BALANCE)).isCloseTo(25 / 27.0, within(1e-9));
        var ring = new MapBuilder(8).link(0, 1, 0, BANDWIDTH, 1, 1).chain(1, 2, 3, 4, 5, 6, 7, 0);
        assertWeakest(health(ring), Term.LOAD_BALANCE, 4 / 7.0, "the links of oak are 50 % used", "Spread");
    }

    @Test
    void a_links_health_is_its_delivery_times_its_latency_score() {
        var link = new NodeCard.Link(id(1), Duration.ofMillis(100), 1, 0, 0.8, ConnectionStrength.DORMANT);
        assertThat(HealthScores.of(link)).isEqualTo(0.4);
    }

    @Test
    void blocks_and_cut_vertices_agree_with_jgrapht() {
        Seeds.each(500, seed -> {
            MeshGraph graph = MapBuilder.random(new Random(seed)).graph();
            var judged = new SimpleGraph<PeerId, DefaultEdge>(DefaultEdge.class);
            graph.map().nodes().forEach(card -> judged.addVertex(card.node()));
            graph.map().links().forEach(link -> judged.addEdge(link.from(), link.to()));
            var judge = new BiconnectivityInspector<>(judged);
            var blocks = new Biconnectivity(graph, GraphShape.components(graph));
            assertThat(blocks.redundantPairs())
                    .isEqualTo(judge.getBlocks().stream()
                            .mapToLong(block -> block.vertexSet().size())
                            .filter(size -> size > 2)
                            .map(size -> size * (size - 1) / 2)
                            .sum());
            assertThat(blocks.cutVertex() < 0).isEqualTo(judge.getCutpoints().isEmpty());
            assertThat(blocks.cutVertex() < 0 || judge.getCutpoints().contains(id(blocks.cutVertex())))
                    .isTrue();
            assertThat(HealthScores.of(graph).reason()).isNotBlank();
        });
    }

    @Test
    void a_chain_of_20_000_nodes_does_not_overflow_the_stack() {
        MeshGraph chain = new MapBuilder(20_000)
                .chain(IntStream.range(0, 20_000).toArray())
                .graph();
        assertThat(HealthScores.of(chain).reason()).endsWith("and 9996 more are cut off");
    }
}
