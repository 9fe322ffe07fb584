package network.mycelium.mycorrhiza.core.graph;

import java.util.Arrays;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.mesh.NodeCard;
import network.mycelium.mycorrhiza.mesh.NodeType;

/// Preferential attachment with a cap: a node links to others with a probability proportional to their degrees.
public final class Attachment {
    /// The most links that a node opens itself.
    public static final int LINKS = 4;
    /// How much more a bridge prefers a node of another region.
    private static final int BRIDGE_PREFERENCE = 8;

    private Attachment() {}

    /// The weight of a candidate: its degree, at least 1, or 0 once it has reached its cap.
    public static double weight(int degree, int cap) {
        return degree >= cap ? 0 : Math.max(1, degree);
    }

    /// Draws up to `count` different numbers below `candidates`, each with a probability proportional to its weight.
    /// It never draws a weight of 0. It takes time proportional to `candidates`.
    public static int[] draw(int candidates, IntToDoubleFunction weight, int count, RandomGenerator random) {
        double[] weights = new double[candidates];
        Arrays.setAll(weights, weight);
        double total = 0;
        for (double one : weights) {
            total += one;
        }
        int[] drawn = new int[count];
        for (int found = 0; found < count; found++) {
            double left = random.nextDouble() * total;
            int chosen = -1;
            for (int i = 0; i < candidates && (left >= 0 || chosen < 0); i++) {
                if (weights[i] > 0) {
                    chosen = i;
                    left -= weights[i];
                }
            }
            if (chosen < 0) {
                return Arrays.copyOf(drawn, found);
            }
            drawn[found] = chosen;
            total -= weights[chosen];
            weights[chosen] = 0;
        }
        return drawn;
    }

    /// The nodes of the map that `self` asks for a link. Only confirmed links count as a degree, so false links
    /// attract nobody.
    ///
    /// @param allowed false for nodes that are linked already or refused lately
    public static List<PeerId> choose(
            MeshGraph graph, NodeCard self, Predicate<PeerId> allowed, int count, RandomGenerator random) {
        IntToDoubleFunction weight = node -> {
            NodeCard card = graph.card(node);
            if (card.node().equals(self.node()) || !allowed.test(card.node())) {
                return 0;
            }
            boolean bridges = self.type() == NodeType.BRIDGE_NODE
                    && !card.location().region().equals(self.location().region());
            return weight(graph.degree(node), card.maxConnections()) * (bridges ? BRIDGE_PREFERENCE : 1);
        };
        return Arrays.stream(draw(graph.size(), weight, count, random))
                .mapToObj(node -> graph.card(node).node())
                .toList();
    }
}
