package network.mycelium.mycorrhiza.core.graph;

import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.mesh.NetworkHealth;
import network.mycelium.mycorrhiza.mesh.NetworkHealth.Term;
import network.mycelium.mycorrhiza.mesh.NetworkMap.Edge;
import network.mycelium.mycorrhiza.mesh.NodeCard;

/// Computes the health of a map. `docs/topology.md` defines the terms.
public final class HealthScores {
    /// The trust in a member of whom nothing is known.
    public static final double NEUTRAL_TRUST = 0.5;
    /// The round trip that scores one half.
    private static final double HALF_MILLIS = 100;
    /// The usage of a resource from which a node's score falls.
    private static final double COMFORTABLE = 0.8;
    /// The utilisation that every node counts as, at least: an idle network is balanced.
    private static final double IDLE = 0.1;
    /// The score from which a term needs no advice.
    private static final double GOOD = 0.95;

    private static final int NAMED = 3;

    private final MeshGraph graph;
    private final Function<PeerId, String> names;
    private final List<Edge> links;
    private final List<int[]> components;
    private final Biconnectivity blocks;
    private final double[] trust;
    private final double[] load;

    private record Finding(String reason, String advice) {}

    private HealthScores(MeshGraph graph, ToDoubleFunction<PeerId> trusted, Function<PeerId, String> names) {
        this.graph = graph;
        this.names = names;
        links = graph.map().links();
        components = GraphShape.components(graph);
        blocks = new Biconnectivity(graph, components);
        trust = graph.map().nodes().stream()
                .mapToDouble(card -> Math.clamp(trusted.applyAsDouble(card.node()), 0, NEUTRAL_TRUST))
                .toArray();
        load = Arrays.stream(graph.edges)
                .mapToDouble(own -> Math.max(IDLE, mean(Arrays.asList(own), Edge::utilization, 0)))
                .toArray();
    }

    /// The health of a map in which all members have neutral trust.
    public static NetworkHealth of(MeshGraph graph) {
        return of(graph, _ -> NEUTRAL_TRUST, PeerId::brief);
    }

    /// @param trust in each node, from 0 to 1
    /// @param names of nodes, for the reason and the advice
    public static NetworkHealth of(MeshGraph graph, ToDoubleFunction<PeerId> trust, Function<PeerId, String> names) {
        var scores = new HealthScores(graph, trust, names);
        Map<Term, Double> terms = new EnumMap<>(Term.class);
        Term weakest = Term.CONNECTIVITY;
        for (Term term : Term.values()) {
            terms.put(term, Math.clamp(scores.score(term), 0, 1));
            weakest = terms.get(term) < terms.get(weakest) - 1e-9 ? term : weakest;
        }
        Finding finding =
                terms.get(weakest) >= GOOD ? new Finding("no term is below 0.95", "") : scores.finding(weakest);
        return new NetworkHealth(terms, weakest, finding.reason, finding.advice);
    }

    /// The health of one link, from 0 to 1: its delivery times the score of its round trip.
    public static double of(NodeCard.Link link) {
        return link.delivery() * latency(millis(link.roundTrip()));
    }

    private double score(Term term) {
        double pairs = pairs(graph.size());
        // Without links there is nothing to measure: that is fine for one node, and the worst for several.
        double unlinked = pairs == 0 ? 1 : 0;
        return switch (term) {
            case CONNECTIVITY -> pairs == 0 ? 1 : sum(components, one -> pairs(one.length)) / pairs;
            case REDUNDANCY -> pairs == 0 ? 1 : blocks.redundantPairs() / pairs;
            case LATENCY -> links.isEmpty() ? unlinked : latency(mean(links, one -> millis(one.roundTrip()), 0));
            case THROUGHPUT ->
                links.isEmpty()
                        ? unlinked
                        : 1 - sum(links, one -> one.bandwidth() * one.utilization()) / sum(links, Edge::bandwidth);
            case RESOURCE_UTILIZATION ->
                mean(
                        graph.map().nodes(),
                        one -> Math.min(1, (1 - one.capacities().usage()) / (1 - COMFORTABLE)),
                        1);
            case TRUST_DISTRIBUTION ->
                Arrays.stream(trust).average().orElse(NEUTRAL_TRUST) / NEUTRAL_TRUST * jain(trust);
            case INFORMATION_FLOW_RATE -> mean(links, Edge::delivery, unlinked);
            case LOAD_BALANCE -> jain(load);
        };
    }

    private Finding finding(Term term) {
        return switch (term) {
            case CONNECTIVITY ->
                new Finding(
                        cutOff(components.stream()
                                .skip(1)
                                .flatMapToInt(Arrays::stream)
                                .sorted()
                                .toArray()),
                        "Check the addresses and firewalls of these members, and raise max.connections on the others.");
            case REDUNDANCY -> redundancy();
            case LATENCY -> {
                Edge slowest = Collections.max(links, Comparator.comparing(Edge::roundTrip));
                yield new Finding(
                        "%s takes %d ms"
                                .formatted(name(slowest), slowest.roundTrip().toMillis()),
                        "Check the network between these members, or add a member near them.");
            }
            case THROUGHPUT -> {
                Edge busiest = Collections.max(links, Comparator.comparingDouble(Edge::utilization));
                yield new Finding(
                        "%s is %d %% used".formatted(name(busiest), percent(busiest.utilization())),
                        "Move traffic to other members, or raise link.bandwidth if the network has more.");
            }
            case RESOURCE_UTILIZATION -> {
                int node = highest(one -> graph.card(one).capacities().usage());
                yield new Finding(scarcest(node), "Add capacity, or move work off that member.");
            }
            case TRUST_DISTRIBUTION -> {
                int node = highest(one -> -trust[one]);
                yield new Finding(
                        "the trust in %s is %d %%".formatted(name(node), percent(trust[node])),
                        "Read the evidence with `trust why`, and repair or exclude that member.");
            }
            case INFORMATION_FLOW_RATE -> {
                Edge worst = Collections.min(links, Comparator.comparingDouble(Edge::delivery));
                yield new Finding(
                        "%s delivers %d %% of its messages".formatted(name(worst), percent(worst.delivery())),
                        "Read the logs of both members, and send less over this link.");
            }
            case LOAD_BALANCE -> {
                int node = highest(one -> load[one]);
                yield new Finding(
                        "the links of %s are %d %% used".formatted(name(node), percent(load[node])),
                        "Spread that member's work over more members.");
            }
        };
    }

    private Finding redundancy() {
        if (blocks.cutVertex() >= 0) {
            return new Finding(
                    "without %s, %s".formatted(name(blocks.cutVertex()), cutOff(blocks.cutOff())),
                    "Let these members reach a second member, or raise their settings links and max.connections.");
        }
        return components.size() > 1
                ? finding(Term.CONNECTIVITY)
                : new Finding("one link joins the only two members", "Run the mesh on a third member.");
    }

    private String scarcest(int node) {
        NodeCard.Capacities has = graph.card(node).capacities();
        String resource = has.cpuUsage() >= has.usage() ? "CPUs" : has.memoryUsage() >= has.usage() ? "memory" : "disk";
        return "%s uses %d %% of its %s".formatted(name(node), percent(has.usage()), resource);
    }

    private String cutOff(int[] nodes) {
        return Arrays.stream(nodes).limit(NAMED).mapToObj(this::name).collect(Collectors.joining(", "))
                + (nodes.length > NAMED ? " and %d more".formatted(nodes.length - NAMED) : "")
                + (nodes.length == 1 ? " is cut off" : " are cut off");
    }

    private int highest(ToDoubleFunction<Integer> value) {
        return IntStream.range(0, graph.size())
                .boxed()
                .max(Comparator.comparingDouble(value))
                .orElseThrow();
    }

    private String name(int node) {
        return names.apply(graph.card(node).node());
    }

    private String name(Edge link) {
        return "the link between %s and %s".formatted(names.apply(link.from()), names.apply(link.to()));
    }

    private static long percent(double share) {
        return Math.round(100 * share);
    }

    private static double pairs(int nodes) {
        return nodes < 2 ? 0 : nodes * (nodes - 1.0) / 2;
    }

    private static double millis(Duration time) {
        return time.toNanos() / 1e6;
    }

    private static double latency(double millis) {
        return HALF_MILLIS / (HALF_MILLIS + millis);
    }

    private static <T> double sum(List<T> all, ToDoubleFunction<T> value) {
        return all.stream().mapToDouble(value).sum();
    }

    private static <T> double mean(List<T> all, ToDoubleFunction<T> value, double ifEmpty) {
        return all.isEmpty() ? ifEmpty : sum(all, value) / all.size();
    }

    private static double jain(double[] values) {
        double sum = Arrays.stream(values).sum();
        double squares = Arrays.stream(values).map(one -> one * one).sum();
        return squares == 0 ? 1 : sum * sum / (values.length * squares);
    }
}
