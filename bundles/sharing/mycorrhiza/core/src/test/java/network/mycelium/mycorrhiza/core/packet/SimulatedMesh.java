package network.mycelium.mycorrhiza.core.packet;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.graph.Attachment;
import network.mycelium.mycorrhiza.core.graph.MeshGraph;
import network.mycelium.mycorrhiza.mesh.DeliveryReport;
import network.mycelium.mycorrhiza.mesh.Destination;
import network.mycelium.mycorrhiza.mesh.Information;
import network.mycelium.mycorrhiza.mesh.NodeCard;
import network.mycelium.mycorrhiza.mesh.NodeType;
import network.mycelium.mycorrhiza.mesh.Packet;
import network.mycelium.simulation.Simulation;

/// Routers with real signatures on simulated links of 2 ms. A frame takes as long as the link's bandwidth requires.
final class SimulatedMesh {
    static final long EPOCH = 1_800_000_000_000L;
    static final String NETWORK = "00".repeat(32);
    static final long BANDWIDTH = 1 << 20;
    private static final long DELAY_MICROS = 2_000;

    final Simulation simulation;
    final List<Node> nodes = new ArrayList<>();
    /// Whether nodes without a link can dial each other.
    boolean dials = true;

    BiPredicate<Node, Node> loses = (_, _) -> false;
    long failureMicros = DELAY_MICROS;
    long frames;

    private final Map<PeerId, Node> byId = new HashMap<>();
    private MeshGraph graph;

    record Arrival(Packet packet, long micros) {}

    SimulatedMesh(long seed, int size) {
        simulation = new Simulation(seed);
        for (int i = 0; i < size; i++) {
            var node = new Node(i + 1);
            nodes.add(node);
            byId.put(node.id, node);
        }
    }

    static SimulatedMesh chain(int size) {
        var mesh = new SimulatedMesh(1, size);
        for (int i = 1; i < size; i++) {
            mesh.link(i - 1, i);
        }
        return mesh;
    }

    /// Each node links to as many earlier ones, by preferential attachment.
    static SimulatedMesh grown(long seed, int size, int links) {
        var mesh = new SimulatedMesh(seed, size);
        for (int i = 1; i < size; i++) {
            IntToDoubleFunction weight =
                    other -> Attachment.weight(mesh.node(other).links.size(), 64);
            for (int other : Attachment.draw(i, weight, links, mesh.simulation.random())) {
                mesh.link(i, other);
            }
        }
        return mesh;
    }

    Node node(int index) {
        return nodes.get(index);
    }

    void link(int a, int b) {
        node(a).links.add(node(b).id);
        node(b).links.add(node(a).id);
        graph = null;
    }

    Destination members(int... indexes) {
        return new Destination.Members(
                Arrays.stream(indexes).mapToObj(i -> node(i).id).toList());
    }

    DeliveryReport deliver(int from, Information information) {
        String id = node(from).router.send(information).id();
        simulation.run(Duration.ofSeconds(11));
        return node(from).router.report(id).orElseThrow();
    }

    List<Integer> receivers() {
        return IntStream.range(0, nodes.size())
                .filter(i -> !node(i).arrivals.isEmpty())
                .boxed()
                .toList();
    }

    final class Node implements RouterHost {
        final PeerId id;
        final PacketCodec codec;
        final PacketRouter router;
        final List<PeerId> links = new ArrayList<>();
        final List<Arrival> arrivals = new ArrayList<>();
        boolean alive = true;
        boolean full;
        /// Whether it still has what its card states.
        boolean truthful = true;

        long clockOffset;
        private NodeCard card;
        private long wakeAt = -1;

        Node(int number) {
            codec = new PacketCodec(NumberedSigner.of(number), NETWORK);
            id = codec.self();
            card = NodeCard.of(id, NodeType.INFORMATION_HUB);
            router = new PacketRouter(codec, this, simulation.random());
        }

        void follow(String interest) {
            card = card.withInterests(List.of(interest));
            graph = null;
        }

        void gpus(int count) {
            card = card.withCapacities(new NodeCard.Capacities(0, count, 0, 0, 0, 0, 0, "unknown", 0));
            graph = null;
        }

        private NodeCard linkedCard() {
            return card.withLinks(links.stream()
                    .map(peer -> NodeCard.Link.idle(peer, Duration.ofMillis(4), BANDWIDTH))
                    .toList());
        }

        @Override
        public long nanos() {
            return simulation.nowMicros() * 1000;
        }

        @Override
        public long epochMillis() {
            return EPOCH + simulation.nowMillis() + clockOffset;
        }

        @Override
        public MeshGraph graph() {
            if (graph == null) {
                graph = MeshGraph.of(nodes.stream().map(Node::linkedCard).toList());
            }
            return graph;
        }

        @Override
        public List<PeerId> neighbours() {
            return links;
        }

        @Override
        public long bandwidth() {
            return BANDWIDTH;
        }

        @Override
        public boolean isMember(PeerId peer) {
            return byId.containsKey(peer);
        }

        @Override
        public boolean satisfies(Destination.Gradient gradient) {
            return truthful && gradient.value(card) > 0;
        }

        @Override
        public void write(PeerId peer, byte[] frame) {
            Node to = byId.get(peer);
            boolean reachable = to.alive && (dials || links.contains(peer));
            long micros = reachable ? frame.length * 1_000_000L / BANDWIDTH : failureMicros;
            frames++;
            simulation.after(micros, () -> router.written(peer, reachable));
            if (reachable && !loses.test(this, to)) {
                simulation.after(micros + DELAY_MICROS, () -> to.router.receive(id, frame));
            }
        }

        @Override
        public void broadcast(byte[] envelope) {
            nodes.stream()
                    .filter(to -> to.alive && !to.id.equals(id) && !loses.test(this, to))
                    .forEach(to -> simulation.after(DELAY_MICROS, () -> to.router.receiveBroadcast(id, envelope)));
        }

        @Override
        public boolean deliver(SignedPacket packet, List<PeerId> path) {
            return !full && arrivals.add(new Arrival(packet.toPacket(path), simulation.nowMicros()));
        }

        @Override
        public void finished(DeliveryReport report) {
            simulation.record(report.delivered().size());
        }

        @Override
        public void wakeAfter(long nanos) {
            long micros = Math.ceilDiv(nanos, 1000);
            long at = simulation.nowMicros() + micros;
            if (wakeAt < 0 || at < wakeAt) {
                wakeAt = at;
                simulation.after(micros, () -> {
                    if (wakeAt == at) {
                        wakeAt = -1;
                        router.tick();
                    }
                });
            }
        }
    }
}
