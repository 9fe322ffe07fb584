package network.mycelium.mycorrhiza.core.graph;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.mycelium.mycorrhiza.core.graph.MapBuilder.id;
import static network.mycelium.mycorrhiza.core.graph.MapBuilder.number;

import java.io.IOException;
import java.io.Writer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import network.mycelium.mycorrhiza.mesh.NetworkHealth;
import network.mycelium.mycorrhiza.mesh.NetworkHealth.Term;
import network.mycelium.mycorrhiza.mesh.NetworkMap.Edge;
import network.mycelium.mycorrhiza.mesh.NetworkPath;
import network.mycelium.mycorrhiza.mesh.NodeCard;
import network.mycelium.testkit.Metric;

/// Measures paths and health on a map of 1,000 nodes. With the path of `itests/peers/networkx/bench.py` as its first
/// argument, it measures networkx on the same map, and fails if the results differ.
public final class TopologyBench {
    private static final int NODES = 1_000;
    private static final int PAIRS = 101;
    private static final int RUNS = 21;

    private final Metric paths = new Metric("8 paths among 1,000 nodes", "ms");
    private final Metric slowest = new Metric("8 paths, slowest of 101 pairs", "ms");
    private final Metric health = new Metric("health of 1,000 nodes", "ms");
    private final Metric build = new Metric("map from 1,000 cards", "ms");
    private final List<NodeCard> cards = MapBuilder.grown(NODES, new Random(1)).cards();
    private final MeshGraph graph = MeshGraph.of(cards);
    /// What networkx has to print before each time.
    private final List<String> results = new ArrayList<>();

    private TopologyBench() {}

    private record Timed<T>(T result, double millis) {
        static <T> Timed<T> of(Supplier<T> work) {
            long start = System.nanoTime();
            T result = work.get();
            return new Timed<>(result, (System.nanoTime() - start) / 1e6);
        }
    }

    private static int source(int pair) {
        return 4 * pair;
    }

    private static int target(int pair) {
        return NODES - 1 - 4 * pair;
    }

    private void measure() {
        double most = 0;
        for (int pair = 0; pair < PAIRS; pair++) {
            int number = pair;
            Timed<List<NetworkPath>> found = Timed.of(() -> graph.paths(id(source(number)), id(target(number))));
            paths.ours(found.millis());
            most = Math.max(most, found.millis());
            results.add(found.result().stream()
                    .map(path -> path.roundTrip().toMillis())
                    .sorted()
                    .map(String::valueOf)
                    .collect(Collectors.joining(",")));
        }
        slowest.ours(most);
        for (int run = 0; run < RUNS; run++) {
            build.ours(Timed.of(() -> MeshGraph.of(cards)).millis());
            Timed<NetworkHealth> scored = Timed.of(() -> HealthScores.of(graph));
            health.ours(scored.millis());
            results.add(pairs(scored.result(), Term.CONNECTIVITY) + "," + pairs(scored.result(), Term.REDUNDANCY));
        }
    }

    private static long pairs(NetworkHealth scored, Term term) {
        return Math.round(scored.terms().get(term) * NODES * (NODES - 1) / 2);
    }

    private void measureNetworkx(String script) throws IOException, InterruptedException {
        Process python = new ProcessBuilder("python3", script)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (Writer in = python.outputWriter(UTF_8)) {
            for (Edge link : graph.map().links()) {
                in.write("link %s %s %s\n"
                        .formatted(
                                number(link.from()),
                                number(link.to()),
                                link.roundTrip().toMillis()));
            }
            for (int pair = 0; pair < PAIRS; pair++) {
                in.write("paths %s %s\n".formatted(source(pair), target(pair)));
            }
            in.write("health\n".repeat(RUNS));
        }
        List<String[]> lines = python.inputReader(UTF_8)
                .lines()
                .map(line -> line.split(" ", 2))
                .toList();
        if (python.waitFor() != 0
                || !lines.stream().map(line -> line[0]).toList().equals(results)) {
            throw new IllegalStateException("networkx failed, or its results differ");
        }
        double[] millis =
                lines.stream().mapToDouble(line -> Double.parseDouble(line[1])).toArray();
        double most = 0;
        for (int i = 0; i < millis.length; i++) {
            (i < PAIRS ? paths : health).peer("networkx", millis[i]);
            most = i < PAIRS ? Math.max(most, millis[i]) : most;
        }
        slowest.peer("networkx", most);
    }

    public static void main(String[] args) throws IOException, InterruptedException {
        // Warms up the JIT compiler.
        for (int round = 0; round < 3; round++) {
            new TopologyBench().measure();
        }
        var bench = new TopologyBench();
        bench.measure();
        if (args.length > 0 && !args[0].equals("--json")) {
            bench.measureNetworkx(args[0]);
        }
        Metric.print(
                List.of(bench.paths, bench.slowest, bench.health, bench.build),
                List.of(args).contains("--json"));
    }
}
