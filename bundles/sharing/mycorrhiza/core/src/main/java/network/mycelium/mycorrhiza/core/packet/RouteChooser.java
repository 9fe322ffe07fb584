package network.mycelium.mycorrhiza.core.packet;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.graph.MeshGraph;
import network.mycelium.mycorrhiza.mesh.Destination;
import network.mycelium.mycorrhiza.mesh.Information;
import network.mycelium.mycorrhiza.mesh.NetworkPath;
import network.mycelium.mycorrhiza.mesh.NodeCard;

/// Chooses the next hops from the map, and avoids peers to which a write failed recently.
final class RouteChooser {
    private static final long AVOID_NANOS = TimeUnit.SECONDS.toNanos(10);
    /// Each link halves the attraction of a member.
    private static final double DISCOUNT = 0.5;

    private final PeerId self;
    private final RouterHost host;
    private final RandomGenerator random;
    private final Map<PeerId, Long> failed = new HashMap<>();

    RouteChooser(PeerId self, RouterHost host, RandomGenerator random) {
        this.self = self;
        this.host = host;
        this.random = random;
    }

    void failed(PeerId peer) {
        long now = host.nanos();
        failed.values().removeIf(since -> now - since >= AVOID_NANOS);
        failed.put(peer, now);
    }

    void succeeded(PeerId peer) {
        failed.remove(peer);
    }

    boolean usable(PeerId peer) {
        Long since = failed.get(peer);
        return since == null || host.nanos() - since >= AVOID_NANOS;
    }

    /// The usable neighbours that are not excluded.
    List<PeerId> neighbours(Collection<PeerId> excluded) {
        return host.neighbours().stream()
                .filter(peer -> usable(peer) && !excluded.contains(peer))
                .toList();
    }

    /// A route over relays, without this node and ending in the target. It is drawn by score from the paths that are
    /// at most twice as long as the shortest.
    Optional<List<PeerId>> relayed(PeerId target, int hopLimit) {
        List<NetworkPath> paths = host.graph().paths(self, target).stream()
                .filter(path -> path.hops() > 1
                        && path.hops() <= hopLimit
                        && usable(path.nodes().get(1)))
                .toList();
        int longest = 2 * paths.stream().mapToInt(NetworkPath::hops).min().orElse(0);
        List<PeerId> chosen = null;
        double total = 0;
        for (NetworkPath path : paths) {
            if (path.hops() <= longest) {
                total += path.score();
                if (random.nextDouble() * total <= path.score()) {
                    chosen = path.nodes();
                }
            }
        }
        return Optional.ofNullable(chosen).map(nodes -> nodes.subList(1, nodes.size()));
    }

    /// The neighbour on the shortest way to the member with the best discounted value.
    ///
    /// @param excluded members that the way does not touch, including this node
    Optional<PeerId> uphill(Destination.Gradient gradient, Collection<PeerId> excluded, int hops) {
        MeshGraph graph = host.graph();
        int[] firstHop = new int[graph.size()];
        boolean[] visited = new boolean[graph.size()];
        excluded.stream().mapToInt(graph::number).filter(node -> node >= 0).forEach(node -> visited[node] = true);
        List<Integer> ring = new ArrayList<>();
        for (PeerId neighbour : neighbours(excluded)) {
            int node = graph.number(neighbour);
            if (node >= 0) {
                visited[node] = true;
                firstHop[node] = node;
                ring.add(node);
            }
        }
        int best = -1;
        double bestValue = 0;
        for (int distance = 1; distance <= hops && !ring.isEmpty(); distance++) {
            double discount = Math.pow(DISCOUNT, distance);
            List<Integer> next = new ArrayList<>();
            for (int node : ring) {
                NodeCard card = graph.card(node);
                double value = usable(card.node()) ? gradient.value(card) * discount : 0;
                if (value > bestValue) {
                    bestValue = value;
                    best = firstHop[node];
                }
                for (int further : graph.neighbours(node)) {
                    if (!visited[further]) {
                        visited[further] = true;
                        firstHop[further] = firstHop[node];
                        next.add(further);
                    }
                }
            }
            ring = next;
        }
        return best < 0 ? Optional.empty() : Optional.of(graph.card(best).node());
    }

    /// The other members that a packet is expected to reach.
    List<PeerId> receivers(Information information) {
        MeshGraph graph = host.graph();
        List<NodeCard> cards = graph.map().nodes();
        Stream<PeerId> members = switch (information.destination()) {
            case Destination.Members named -> named.members().stream();
            case Destination.Interest interest ->
                cards.stream().filter(interest::matches).map(NodeCard::node);
            case Destination.Gradient _ -> Stream.empty();
            case Destination.All _ when PacketRouter.isFlood(information) -> within(information.hopLimit());
            case Destination.All _ -> cards.stream().map(NodeCard::node);
        };
        return members.filter(member -> !member.equals(self)).toList();
    }

    private Stream<PeerId> within(int limit) {
        MeshGraph graph = host.graph();
        int[] hops = graph.number(self) < 0 ? new int[0] : graph.hops(graph.number(self));
        Stream<PeerId> mapped = IntStream.range(0, hops.length)
                .filter(node -> hops[node] > 0 && hops[node] <= limit)
                .mapToObj(node -> graph.card(node).node());
        return Stream.concat(mapped, host.neighbours().stream()).distinct();
    }
}
