package network.mycelium.itests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.graph.GraphShape;
import network.mycelium.mycorrhiza.core.graph.HealthScores;
import network.mycelium.mycorrhiza.core.graph.MeshGraph;
import network.mycelium.mycorrhiza.mesh.NetworkHealth;
import network.mycelium.mycorrhiza.mesh.NetworkHealth.Term;
import network.mycelium.mycorrhiza.mesh.NodeCard;
import network.mycelium.mycorrhiza.mesh.NodeType;
import network.mycelium.testing.Seeds;
import org.json.JSONArray;
import org.json.JSONObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Compares the mesh's graph figures with those of networkx, on graphs that networkx generates.
@Tag("market")
class NetworkxIT {
    private static final int GRAPHS = 300;

    @Test
    void paths_health_and_shape_agree_with_networkx() throws Exception {
        Path library = ForeignPeers.networkx();
        Path script = ForeignPeers.checkout().resolve("itests/peers/networkx/figures.py");
        var builder = new ProcessBuilder(
                        "python3", script.toString(), Long.toString(Seeds.first()), Integer.toString(GRAPHS))
                .redirectErrorStream(true);
        builder.environment().put("PYTHONPATH", library.toString());
        Process python = builder.start();
        List<String> lines = python.inputReader(UTF_8).lines().toList();
        assertThat(python.waitFor()).as(() -> String.join("\n", lines)).isZero();
        assertThat(lines).hasSize(GRAPHS).allSatisfy(line -> compare(new JSONObject(line)));
    }

    private static void compare(JSONObject judged) {
        int size = judged.getInt("nodes");
        MeshGraph graph = graph(size, judged.getJSONArray("links"));
        assertThat(graph.paths(id(0), id(size - 1)).stream()
                        .map(path -> (int) path.roundTrip().toMillis())
                        .sorted()
                        .toList())
                .isEqualTo(judged.getJSONArray("lengths").toList());

        NetworkHealth health = HealthScores.of(graph, _ -> 0.5, peer -> Integer.toString(graph.number(peer)));
        double pairs = size * (size - 1) / 2.0;
        assertClose(health.terms().get(Term.CONNECTIVITY) * pairs, judged, "joined_pairs");
        assertClose(health.terms().get(Term.REDUNDANCY) * pairs, judged, "redundant_pairs");
        if (health.reason().startsWith("without ")) {
            int named = Integer.parseInt(health.reason().replaceAll("without (\\d+),.*", "$1"));
            assertThat(judged.getJSONArray("cut_vertices").toList()).contains(named);
        }
        assertClose(GraphShape.giantComponent(graph) * size, judged, "largest_component");
        assertClose(GraphShape.clustering(graph), judged, "clustering");
        assertClose(GraphShape.meanPathLength(graph, size), judged, "mean_path_length");
    }

    private static void assertClose(double ours, JSONObject judged, String figure) {
        assertThat(ours).as(figure).isCloseTo(judged.getDouble(figure), within(1e-9));
    }

    private static PeerId id(int node) {
        return PeerId.ofPublicKey(new byte[] {(byte) node});
    }

    private static MeshGraph graph(int size, JSONArray links) {
        List<List<NodeCard.Link>> listed = new ArrayList<>();
        IntStream.range(0, size).forEach(_ -> listed.add(new ArrayList<>()));
        for (int i = 0; i < links.length(); i++) {
            JSONArray link = links.getJSONArray(i);
            for (int end = 0; end < 2; end++) {
                listed.get(link.getInt(end))
                        .add(NodeCard.Link.idle(id(link.getInt(1 - end)), Duration.ofMillis(link.getInt(2)), 1));
            }
        }
        return MeshGraph.of(IntStream.range(0, size)
                .mapToObj(node -> NodeCard.of(id(node), NodeType.GENESIS_HIVE).withLinks(listed.get(node)))
                .toList());
    }
}
