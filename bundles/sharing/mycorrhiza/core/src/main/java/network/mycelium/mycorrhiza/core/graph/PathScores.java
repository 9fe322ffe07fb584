package network.mycelium.mycorrhiza.core.graph;

import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import network.mycelium.mycorrhiza.mesh.NetworkMap.Edge;
import network.mycelium.mycorrhiza.mesh.NetworkPath;
import network.mycelium.mycorrhiza.mesh.NodeCard;
import network.mycelium.mycorrhiza.mesh.NodeType;

/// The terms of a path's score.
final class PathScores {
    /// The bandwidth that scores 1: that of the fastest node types.
    private static final double FULL_BANDWIDTH = 16 << 20;

    private PathScores() {}

    static NetworkPath of(MeshGraph graph, int[] nodes) {
        Duration roundTrip = Duration.ZERO;
        double bandwidth = 1;
        double utilization = 0;
        double compatibility = 0;
        for (int i = 1; i < nodes.length; i++) {
            Edge edge = graph.edge(nodes[i - 1], nodes[i]);
            roundTrip = roundTrip.plus(edge.roundTrip());
            bandwidth = Math.min(bandwidth, edge.bandwidth() / FULL_BANDWIDTH);
            utilization = Math.max(utilization, edge.utilization());
            compatibility += compatibility(graph.card(nodes[i - 1]), graph.card(nodes[i]));
        }
        return new NetworkPath(
                Arrays.stream(nodes).mapToObj(node -> graph.card(node).node()).toList(),
                roundTrip,
                bandwidth,
                1 - utilization,
                compatibility / (nodes.length - 1));
    }

    /// One half for a common region and one half for a common specialization. A bridge fits every node.
    private static double compatibility(NodeCard one, NodeCard other) {
        if (one.type() == NodeType.BRIDGE_NODE || other.type() == NodeType.BRIDGE_NODE) {
            return 1;
        }
        return (one.location().region().equals(other.location().region()) ? 0.5 : 0)
                + (Collections.disjoint(one.specializations(), other.specializations()) ? 0 : 0.5);
    }
}
