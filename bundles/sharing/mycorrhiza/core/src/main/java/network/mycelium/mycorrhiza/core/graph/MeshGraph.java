package network.mycelium.mycorrhiza.core.graph;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.mesh.NetworkMap;
import network.mycelium.mycorrhiza.mesh.NetworkMap.Edge;
import network.mycelium.mycorrhiza.mesh.NetworkPath;
import network.mycelium.mycorrhiza.mesh.NodeCard;
import network.mycelium.mycorrhiza.mesh.NodeCard.Link;

/// The map that a set of cards gives. Nodes are numbered in the order of their peer IDs. Immutable.
public final class MeshGraph {
    /// The number of paths that [#paths] ranks.
    public static final int PATHS = 8;

    private final NetworkMap map;
    private final Map<PeerId, Integer> numbers;
    /// For each node its neighbours in ascending order; `edges` and `micros` have the same shape.
    final int[][] adjacent;

    final Edge[][] edges;
    /// Round trips of at least 1 µs, so that a longer path always costs more.
    final long[][] micros;

    private MeshGraph(List<NodeCard> cards) {
        int size = cards.size();
        numbers = HashMap.newHashMap(size);
        for (int node = 0; node < size; node++) {
            if (numbers.put(cards.get(node).node(), node) != null) {
                throw new IllegalArgumentException(
                        "Two cards belong to " + cards.get(node).node());
            }
        }
        int[][] listed = new int[size][];
        Arrays.setAll(
                listed,
                node -> cards.get(node).links().stream()
                        .mapToInt(link -> numbers.getOrDefault(link.peer(), -1))
                        .toArray());
        adjacent = new int[size][];
        edges = new Edge[size][];
        micros = new long[size][];
        List<Edge> all = new ArrayList<>();
        int unconfirmed = 0;
        for (int node = 0; node < size; node++) {
            unconfirmed += confirm(node, cards, listed, all);
        }
        map = new NetworkMap(cards, all, unconfirmed);
    }

    /// Fills in a node's links after those of all lower nodes, and returns how many only this node lists.
    private int confirm(int node, List<NodeCard> cards, int[][] listed, List<Edge> all) {
        int[] peers = new int[listed[node].length];
        Edge[] found = new Edge[peers.length];
        int count = 0;
        int unconfirmed = 0;
        for (int i = 0; i < peers.length; i++) {
            int peer = listed[node][i];
            int back = peer < 0 ? -1 : position(listed[peer], node);
            if (back < 0) {
                unconfirmed += peer < 0 ? 0 : 1;
                continue;
            }
            if (peer < node) {
                found[count] = edge(peer, node);
            } else {
                found[count] = worse(
                        cards.get(node).links().get(i), cards.get(peer).links().get(back));
                all.add(found[count]);
            }
            peers[count++] = peer;
        }
        adjacent[node] = Arrays.copyOf(peers, count);
        edges[node] = Arrays.copyOf(found, count);
        micros[node] = new long[count];
        Arrays.setAll(micros[node], i -> Math.max(1, found[i].roundTrip().toNanos() / 1_000));
        return unconfirmed;
    }

    private static int position(int[] values, int value) {
        for (int i = 0; i < values.length; i++) {
            if (values[i] == value) {
                return i;
            }
        }
        return -1;
    }

    private static Edge worse(Link there, Link back) {
        return new Edge(
                back.peer(),
                there.peer(),
                Collections.max(List.of(there.roundTrip(), back.roundTrip())),
                Math.min(there.bandwidth(), back.bandwidth()),
                Math.max(there.utilization(), back.utilization()),
                Math.min(there.delivery(), back.delivery()),
                Collections.min(List.of(there.strength(), back.strength())));
    }

    /// The graph of these cards, in any order. A link counts only if both ends list it.
    ///
    /// @throws IllegalArgumentException if two cards belong to one node
    public static MeshGraph of(Collection<NodeCard> cards) {
        return new MeshGraph(
                cards.stream().sorted(Comparator.comparing(NodeCard::node)).toList());
    }

    public NetworkMap map() {
        return map;
    }

    public int size() {
        return adjacent.length;
    }

    /// The number of a node, or -1 if it is not on the map.
    public int number(PeerId node) {
        return numbers.getOrDefault(node, -1);
    }

    public NodeCard card(int number) {
        return map.nodes().get(number);
    }

    public Optional<NodeCard> card(PeerId node) {
        return Optional.ofNullable(numbers.get(node)).map(this::card);
    }

    public int degree(int number) {
        return adjacent[number].length;
    }

    /// The numbers of a node's neighbours, ascending.
    public int[] neighbours(int number) {
        return adjacent[number].clone();
    }

    /// A node's neighbours in the order of their peer IDs; none if it is not on the map.
    public List<PeerId> neighbours(PeerId node) {
        int number = number(node);
        return number < 0
                ? List.of()
                : Arrays.stream(adjacent[number])
                        .mapToObj(one -> card(one).node())
                        .toList();
    }

    /// The link between two neighbours.
    Edge edge(int from, int to) {
        return edges[from][Arrays.binarySearch(adjacent[from], to)];
    }

    /// The fewest links from a node to each node, by number; -1 where no path leads.
    public int[] hops(int from) {
        int[] hops = new int[size()];
        Arrays.fill(hops, -1);
        hops[from] = 0;
        visit(from, hops, new int[size()]);
        return hops;
    }

    /// A breadth-first search over the nodes whose `hops` are negative. Returns how many nodes it put into the queue.
    int visit(int from, int[] hops, int[] queue) {
        int end = 0;
        queue[end++] = from;
        for (int next = 0; next < end; next++) {
            for (int peer : adjacent[queue[next]]) {
                if (hops[peer] < 0) {
                    hops[peer] = hops[queue[next]] + 1;
                    queue[end++] = peer;
                }
            }
        }
        return end;
    }

    /// The eight paths with the shortest round trips, the highest score first. Empty if the ends are equal, unknown
    /// or not joined.
    public List<NetworkPath> paths(PeerId from, PeerId to) {
        int source = number(from);
        int target = number(to);
        if (source < 0 || target < 0 || source == target) {
            return List.of();
        }
        return new ShortestPaths(this, target)
                .from(source, PATHS).stream()
                        .map(nodes -> PathScores.of(this, nodes))
                        .sorted(Comparator.comparingDouble(NetworkPath::score).reversed())
                        .toList();
    }
}
