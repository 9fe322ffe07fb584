package network.mycelium.mycorrhiza.provider.simulate;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.graph.Attachment;
import network.mycelium.mycorrhiza.core.graph.MeshGraph;
import network.mycelium.mycorrhiza.mesh.NodeCard;
import network.mycelium.mycorrhiza.mesh.NodeCard.Link;
import network.mycelium.mycorrhiza.mesh.NodeType;

/// A mesh of numbered nodes that grows by the node's own attachment rule.
final class SimulatedMesh {
    static final NodeType TYPE = NodeType.GENESIS_HIVE;

    /// The start of the protobuf message of an Ed25519 public key.
    private static final int KEY_HEADER = 0x08011220;

    private static final int KEY_BYTES = 36;
    private static final Duration ROUND_TRIP = Duration.ofMillis(1);

    private final int links;
    private final int maxConnections;
    private final RandomGenerator random;
    private final List<PeerId> peers = new ArrayList<>();
    private final List<List<Integer>> neighbours = new ArrayList<>();

    /// @param links how many links each new node opens
    SimulatedMesh(int links, int maxConnections, RandomGenerator random) {
        this.links = links;
        this.maxConnections = maxConnections;
        this.random = random;
    }

    void addNode() {
        int node = size();
        int[] chosen = Attachment.draw(
                node, other -> Attachment.weight(neighbours.get(other).size(), maxConnections), links, random);
        peers.add(PeerId.ofPublicKey(
                ByteBuffer.allocate(KEY_BYTES).putInt(KEY_HEADER).putInt(node).array()));
        neighbours.add(new ArrayList<>());
        for (int other : chosen) {
            neighbours.get(node).add(other);
            neighbours.get(other).add(node);
        }
    }

    int size() {
        return peers.size();
    }

    PeerId peer(int node) {
        return peers.get(node);
    }

    /// The map that the cards of the included nodes give.
    MeshGraph graph(IntPredicate included) {
        return MeshGraph.of(
                IntStream.range(0, size()).filter(included).mapToObj(this::card).toList());
    }

    private NodeCard card(int node) {
        List<Link> own = neighbours.get(node).stream()
                .map(other -> Link.idle(peer(other), ROUND_TRIP, TYPE.bandwidth()))
                .toList();
        return new NodeCard(
                peer(node),
                TYPE,
                NodeCard.Location.UNKNOWN,
                NodeCard.Capacities.NONE,
                maxConnections,
                List.of(),
                List.of(),
                own);
    }
}
