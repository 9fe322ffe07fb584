package network.mycelium.mycorrhiza.core.graph;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// The biconnected blocks and cut vertices of a map (Hopcroft and Tarjan). It uses no recursion, because a map of
/// thousands of nodes would overflow the stack.
final class Biconnectivity {
    private final MeshGraph graph;
    /// When the search reached each node, from 1.
    private final int[] order;

    private final int[] low;
    private final int[] parent;
    private final int[] nextPeer;
    private final int[] subtree;
    /// The nodes of a subtree that are in no closed block yet.
    private final int[] open;
    /// For each node the total size of the subtrees that its loss separates, and the largest of them.
    private final int[] separated;

    private final int[] largest;
    private int time;
    private long pairs;
    private int cutVertex = -1;
    private int mostCutOff;

    Biconnectivity(MeshGraph graph, List<int[]> components) {
        this.graph = graph;
        int size = graph.size();
        order = new int[size];
        low = new int[size];
        parent = new int[size];
        nextPeer = new int[size];
        subtree = new int[size];
        open = new int[size];
        separated = new int[size];
        largest = new int[size];
        for (int[] component : components) {
            search(component[0]);
            for (int node : component) {
                int others = component.length - 1;
                int cutOff = others - Math.max(largest[node], others - separated[node]);
                if (cutOff > mostCutOff) {
                    mostCutOff = cutOff;
                    cutVertex = node;
                }
            }
        }
    }

    private void search(int root) {
        enter(root, -1);
        for (int node = root; node >= 0; ) {
            if (nextPeer[node] == graph.degree(node)) {
                node = leave(node);
                continue;
            }
            int peer = graph.adjacent[node][nextPeer[node]++];
            if (order[peer] == 0) {
                enter(peer, node);
                node = peer;
            } else {
                low[node] = Math.min(low[node], order[peer]);
            }
        }
    }

    private void enter(int node, int from) {
        order[node] = ++time;
        low[node] = time;
        parent[node] = from;
        subtree[node] = 1;
        open[node] = 1;
    }

    private int leave(int node) {
        int above = parent[node];
        if (above < 0) {
            return above;
        }
        subtree[above] += subtree[node];
        low[above] = Math.min(low[above], low[node]);
        if (low[node] < order[above]) {
            open[above] += open[node];
        } else {
            long block = open[node] + 1L;
            pairs += block > 2 ? block * (block - 1) / 2 : 0;
            separated[above] += subtree[node];
            largest[above] = Math.max(largest[above], subtree[node]);
        }
        return above;
    }

    /// The pairs of nodes that two paths without a common inner node or link join.
    long redundantPairs() {
        return pairs;
    }

    /// The node whose loss cuts off the most others, or -1 if no loss cuts off any.
    int cutVertex() {
        return cutVertex;
    }

    /// The nodes that the loss of [#cutVertex] separates from the largest remaining part, ascending.
    int[] cutOff() {
        int[] hops = new int[graph.size()];
        int[] queue = new int[graph.size()];
        Arrays.fill(hops, -1);
        hops[cutVertex] = 0;
        List<int[]> parts = new ArrayList<>();
        for (int peer : graph.adjacent[cutVertex]) {
            if (hops[peer] < 0) {
                hops[peer] = 0;
                parts.add(Arrays.copyOf(queue, graph.visit(peer, hops, queue)));
            }
        }
        parts.sort((one, other) -> Integer.compare(other.length, one.length));
        return parts.stream().skip(1).flatMapToInt(Arrays::stream).sorted().toArray();
    }
}
