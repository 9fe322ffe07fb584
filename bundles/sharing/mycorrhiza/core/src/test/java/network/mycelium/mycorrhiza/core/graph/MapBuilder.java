package network.mycelium.mycorrhiza.core.graph;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.mesh.ConnectionStrength;
import network.mycelium.mycorrhiza.mesh.NodeCard;
import network.mycelium.mycorrhiza.mesh.NodeCard.Link;
import network.mycelium.mycorrhiza.mesh.NodeType;

/// Builds maps of numbered nodes. The peer IDs sort as the numbers do.
final class MapBuilder {
    static final long BANDWIDTH = 8 << 20;

    private final List<NodeCard> cards = new ArrayList<>();
    private final List<List<Link>> links = new ArrayList<>();

    MapBuilder(int size) {
        for (int node = 0; node < size; node++) {
            cards.add(NodeCard.of(id(node), NodeType.GENESIS_HIVE));
            links.add(new ArrayList<>());
        }
    }

    /// As long as the peer ID of an Ed25519 key.
    static PeerId id(int node) {
        return PeerId.ofPublicKey(ByteBuffer.allocate(36).putInt(32, node).array());
    }

    static int number(PeerId peer) {
        return ByteBuffer.wrap(peer.bytes()).getInt(34);
    }

    /// Each node joins with four links by preferential attachment. Round trips are from 1 to 100 ms.
    static MapBuilder grown(int size, Random random) {
        var map = new MapBuilder(size);
        int cap = NodeType.GENESIS_HIVE.maxConnections();
        for (int node = 1; node < size; node++) {
            for (int peer : Attachment.draw(
                    node, one -> Attachment.weight(map.links.get(one).size(), cap), Attachment.LINKS, random)) {
                map.link(node, peer, 1 + random.nextInt(100));
            }
        }
        return map;
    }

    /// Few different round trips, so that many paths are equally long.
    static MapBuilder random(Random random) {
        int size = 2 + random.nextInt(20);
        double density = random.nextDouble(5) / size;
        var map = new MapBuilder(size);
        for (int node = 0; node < size; node++) {
            for (int peer = 0; peer < node; peer++) {
                if (random.nextDouble() < density) {
                    map.link(node, peer, 1 + random.nextInt(4));
                }
            }
        }
        return map;
    }

    /// Links each node to the next one, without delay.
    MapBuilder chain(int... nodes) {
        for (int i = 1; i < nodes.length; i++) {
            link(nodes[i - 1], nodes[i], 0);
        }
        return this;
    }

    MapBuilder link(int one, int other, int millis) {
        return link(one, other, millis, BANDWIDTH, 0, 1);
    }

    MapBuilder link(int one, int other, int millis, long bandwidth, double utilization, double delivery) {
        Duration roundTrip = Duration.ofMillis(millis);
        ConnectionStrength strength = ConnectionStrength.of(utilization, 0);
        return claim(one, new Link(id(other), roundTrip, bandwidth, utilization, delivery, strength))
                .claim(other, new Link(id(one), roundTrip, bandwidth, utilization, delivery, strength));
    }

    /// Lists a link at one end only.
    MapBuilder claim(int node, Link link) {
        links.get(node).add(link);
        return this;
    }

    MapBuilder card(int node, UnaryOperator<NodeCard> change) {
        cards.set(node, change.apply(cards.get(node)));
        return this;
    }

    MapBuilder place(int node, NodeType type, String region) {
        return card(
                node,
                old -> new NodeCard(
                        old.node(),
                        type,
                        new NodeCard.Location(region, ""),
                        old.capacities(),
                        type.maxConnections(),
                        type.specializations(),
                        List.of(),
                        List.of()));
    }

    List<NodeCard> cards() {
        return IntStream.range(0, cards.size())
                .mapToObj(node -> cards.get(node).withLinks(links.get(node)))
                .toList();
    }

    MeshGraph graph() {
        return MeshGraph.of(cards());
    }
}
