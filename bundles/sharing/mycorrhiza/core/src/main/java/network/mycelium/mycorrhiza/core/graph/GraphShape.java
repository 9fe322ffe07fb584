package network.mycelium.mycorrhiza.core.graph;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalDouble;

/// Figures that describe the shape of a map.
public final class GraphShape {
    private GraphShape() {}

    /// The connected components as node numbers, the largest first.
    static List<int[]> components(MeshGraph graph) {
        int[] hops = new int[graph.size()];
        int[] queue = new int[graph.size()];
        Arrays.fill(hops, -1);
        List<int[]> found = new ArrayList<>();
        for (int node = 0; node < hops.length; node++) {
            if (hops[node] < 0) {
                hops[node] = 0;
                found.add(Arrays.copyOf(queue, graph.visit(node, hops, queue)));
            }
        }
        found.sort(Comparator.comparingInt(one -> -one.length));
        return found;
    }

    /// The share of the nodes that are in the largest component; 1 without nodes.
    public static double giantComponent(MeshGraph graph) {
        return graph.size() == 0 ? 1 : components(graph).getFirst().length / (double) graph.size();
    }

    /// The mean local clustering coefficient. A node with fewer than two links counts as 0.
    public static double clustering(MeshGraph graph) {
        int[] marked = new int[graph.size()];
        Arrays.fill(marked, -1);
        double sum = 0;
        for (int node = 0; node < marked.length; node++) {
            int[] peers = graph.adjacent[node];
            for (int peer : peers) {
                marked[peer] = node;
            }
            int closed = 0;
            for (int peer : peers) {
                for (int third : graph.adjacent[peer]) {
                    closed += marked[third] == node ? 1 : 0;
                }
            }
            sum += closed == 0 ? 0 : closed / (peers.length * (peers.length - 1.0));
        }
        return sum / Math.max(1, marked.length);
    }

    /// The mean of the fewest hops between joined nodes; 0 without links. It searches from at most `sources` evenly
    /// spaced nodes, and is exact if the map has no more than that.
    public static double meanPathLength(MeshGraph graph, int sources) {
        int count = Math.min(sources, graph.size());
        long sum = 0;
        long pairs = 0;
        for (int i = 0; i < count; i++) {
            for (int hops : graph.hops((int) ((long) i * graph.size() / count))) {
                sum += Math.max(0, hops);
                pairs += hops > 0 ? 1 : 0;
            }
        }
        return pairs == 0 ? 0 : sum / (double) pairs;
    }

    /// The maximum-likelihood exponent of a power law for the degrees of at least `least`, in the discrete
    /// approximation 1 + n / Σ ln(degree / (least − 0.5)). Empty if no node has such a degree.
    public static OptionalDouble degreeExponent(MeshGraph graph, int least) {
        if (least < 1) {
            throw new IllegalArgumentException("Invalid least degree %d: expected 1 or more".formatted(least));
        }
        int count = 0;
        double sum = 0;
        for (int[] peers : graph.adjacent) {
            if (peers.length >= least) {
                count++;
                sum += StrictMath.log(peers.length / (least - 0.5));
            }
        }
        return count == 0 ? OptionalDouble.empty() : OptionalDouble.of(1 + count / sum);
    }
}
