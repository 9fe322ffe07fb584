package network.mycelium.mycorrhiza.core.graph;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeSet;

/// Yen's k shortest loopless paths to one target. One search from the target gives each node's distance to it. Those
/// distances guide every spur search (A*), which then visits little more than the path that it finds.
final class ShortestPaths {
    private static final long FAR = Long.MAX_VALUE / 4;

    private final MeshGraph graph;
    private final int target;
    private final long[] remaining;
    private final long[] cost;
    private final int[] previous;

    private record Step(long estimate, int node) implements Comparable<Step> {
        @Override
        public int compareTo(Step other) {
            int order = Long.compare(estimate, other.estimate);
            return order != 0 ? order : Integer.compare(node, other.node);
        }
    }

    private static final class Candidate {
        private final int[] nodes;
        private final long micros;
        /// Where it leaves the path that it was derived from. Earlier spurs were searched already (Lawler).
        private final int spur;

        Candidate(int[] nodes, long micros, int spur) {
            this.nodes = nodes;
            this.micros = micros;
            this.spur = spur;
        }
    }

    ShortestPaths(MeshGraph graph, int target) {
        this.graph = graph;
        this.target = target;
        this.cost = new long[graph.size()];
        this.previous = new int[graph.size()];
        this.remaining = new long[graph.size()];
        search(target, -1, new BitSet(), new BitSet());
        System.arraycopy(cost, 0, remaining, 0, cost.length);
    }

    /// Up to `count` paths as node numbers, the shortest first.
    List<int[]> from(int source, int count) {
        List<int[]> found = new ArrayList<>();
        var candidates = new TreeSet<>(Comparator.<Candidate>comparingLong(one -> one.micros)
                .thenComparing(one -> one.nodes, Arrays::compare));
        if (remaining[source] < FAR) {
            deviate(new int[] {source}, 0, found, candidates);
        }
        while (found.size() < count && !candidates.isEmpty()) {
            Candidate best = candidates.removeFirst();
            found.add(best.nodes);
            for (int spur = best.spur; found.size() < count && spur < best.nodes.length - 1; spur++) {
                deviate(best.nodes, spur, found, candidates);
            }
        }
        return found;
    }

    /// Adds the shortest path that follows `path` up to the index `spur`, and then none of the found ones.
    private void deviate(int[] path, int spur, List<int[]> found, Set<Candidate> candidates) {
        var root = new BitSet();
        long micros = 0;
        for (int i = 0; i < spur; i++) {
            root.set(path[i]);
            micros += graph.micros[path[i]][Arrays.binarySearch(graph.adjacent[path[i]], path[i + 1])];
        }
        var taken = new BitSet();
        for (int[] other : found) {
            if (other.length > spur + 1 && Arrays.equals(other, 0, spur + 1, path, 0, spur + 1)) {
                taken.set(other[spur + 1]);
            }
        }
        if (!search(path[spur], target, root, taken)) {
            return;
        }
        int length = spur + 1;
        for (int node = target; node != path[spur]; node = previous[node]) {
            length++;
        }
        int[] nodes = Arrays.copyOf(path, length);
        for (int node = target; node != path[spur]; node = previous[node]) {
            nodes[--length] = node;
        }
        candidates.add(new Candidate(nodes, micros + cost[target], spur));
    }

    /// Fills `cost` and `previous` until `goal` is reached. It avoids `root`, and a first step into `taken`.
    private boolean search(int start, int goal, BitSet root, BitSet taken) {
        Arrays.fill(cost, FAR);
        cost[start] = 0;
        var open = new PriorityQueue<Step>();
        open.add(new Step(remaining[start], start));
        for (Step step; (step = open.poll()) != null; ) {
            int node = step.node;
            if (node == goal) {
                return true;
            }
            if (step.estimate > cost[node] + remaining[node]) {
                continue;
            }
            int[] peers = graph.adjacent[node];
            for (int i = 0; i < peers.length; i++) {
                int peer = peers[i];
                long through = cost[node] + graph.micros[node][i];
                if (through < cost[peer] && !root.get(peer) && !(node == start && taken.get(peer))) {
                    cost[peer] = through;
                    previous[peer] = node;
                    open.add(new Step(through + remaining[peer], peer));
                }
            }
        }
        return false;
    }
}
