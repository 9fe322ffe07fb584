package network.mycelium.bench.market;

import static network.mycelium.testkit.TestNetwork.rows;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import network.mycelium.testkit.Metric;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestBundle;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.load.ComponentCost;
import org.json.JSONObject;

/// The market on three real nodes: a batch of jobs in turns with HyperQueue, the time to a grant, and the failover of
/// the broker. The founder requests, and `node1` is the broker.
public final class MarketBench {
    private static final int RUNS = Integer.getInteger("runs", 3);
    private static final int JOBS = Integer.getInteger("jobs", 200);
    private static final int GRANTS = Integer.getInteger("grants", 200);
    private static final int KILLS = Integer.getInteger("kills", 5);
    private static final int NODES = 3;
    private static final int SLOTS = 4;
    /// Longer than the spacing of rounds, so that each request meets an idle broker.
    private static final Duration PAUSE = Duration.ofMillis(120);

    private final List<Metric> metrics;
    private final TestNetwork network;
    private final List<NodeProcess> all;
    private final NodeProcess requester;

    private MarketBench(List<Metric> metrics, TestNetwork network) throws Exception {
        this.metrics = metrics;
        this.network = network;
        all = new ArrayList<>(network.network(NODES));
        requester = all.getFirst();
    }

    /// @param args an empty directory for the nodes; the program that runs HyperQueue, or an empty string; `--json` or
    ///     nothing
    public static void main(String[] args) throws Exception {
        Path work = Path.of(args[0]);
        List<Metric> metrics = new ArrayList<>();
        try {
            try (var network = new TestNetwork(Files.createDirectory(work.resolve("busy")))) {
                var bench = new MarketBench(metrics, network);
                bench.load(work);
                bench.jobs(args[1]);
                bench.grants();
                bench.kills();
            }
            metrics.addAll(IdleCost.measure(work));
        } finally {
            Metric.print(metrics, List.of(args).contains("--json"));
        }
    }

    private static String run(NodeProcess node, String line) throws IOException {
        return node.send(line.split(" ", -1)).ok().out().strip();
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(TestNetwork.SOON).until(condition);
    }

    private Metric metric(String name, String unit) {
        metrics.add(new Metric(name, unit));
        return metrics.getLast();
    }

    private void load(Path work) throws IOException {
        Path jar = bundle().write(work);
        run(all.get(1), "node config network.mycelium.market broker=true");
        for (NodeProcess node : all) {
            run(node, "component load market");
            node.use(jar, work.resolve("repository-" + node.home.getFileName()));
            run(node, "component load timed");
            run(node, "market share --slots " + SLOTS);
        }
        awaitBroker();
        until(() -> rows(requester, "market", "offers").stream()
                        .filter(offer -> !offer.getJSONArray("jobKinds").isEmpty())
                        .count()
                == NODES);
    }

    private static TestBundle bundle() throws IOException {
        String name = MarketDriverBundle.class.getName();
        String file = name.replace('.', '/') + ".class";
        try (InputStream code = ClassLoader.getSystemResourceAsStream(file)) {
            return TestBundle.named("bench.timed", "1.0.0")
                    .component("timed")
                    .add("Bundle-Activator", name)
                    .add("Import-Package", "org.osgi.framework")
                    .add("Import-Package", "network.mycelium.mycorrhiza.market")
                    .add("Import-Package", "network.mycelium.node.command")
                    .file(file, code.readAllBytes());
        }
    }

    private void awaitBroker() {
        for (NodeProcess node : all) {
            until(() -> {
                NodeProcess.Answer status = node.send("market", "status", "--json");
                return status.exit() == 0
                        && new JSONObject(status.out()).optString("broker").equals("node1");
            });
        }
    }

    private void jobs(String peer) throws IOException, InterruptedException {
        Metric last = metric("%d jobs on %d slots, to the last".formatted(JOBS, NODES * SLOTS), "s");
        for (int seed = 1; seed <= RUNS; seed++) {
            List<String> durations = new Random(seed)
                    .doubles(JOBS, 0.1, 2)
                    .mapToObj(seconds -> String.format(Locale.ROOT, "%.3f", seconds))
                    .toList();
            last.ours(Double.parseDouble(run(requester, "timed jobs " + String.join(" ", durations))));
            if (!peer.isEmpty()) {
                last.peer("hyperqueue", hyperQueue(peer, durations));
            }
        }
    }

    private static double hyperQueue(String program, List<String> durations) throws IOException, InterruptedException {
        List<String> command = Stream.concat(Stream.of(program, "" + NODES, "" + SLOTS), durations.stream())
                .toList();
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException("HyperQueue failed: " + output);
        }
        return Double.parseDouble(output.replaceFirst("(?s).*seconds=([0-9.]+).*", "$1"));
    }

    /// Only the third node shares a CPU, so requester, broker and provider are three nodes.
    private void grants() throws IOException {
        run(all.getLast(), "market share --cpus 1");
        until(() -> run(requester, "market offers").contains("1 CPU"));
        List<Double> millis = new ArrayList<>();
        for (int i = 0; i < GRANTS; i++) {
            ComponentCost.pass(PAUSE);
            millis.add(Double.parseDouble(run(requester, "timed grant")));
        }
        millis.forEach(metric("request to grant", "ms")::ours);
        millis.sort(null);
        metric("request to grant, 99th percentile", "ms").ours(millis.get(Math.ceilDiv(GRANTS * 99, 100) - 1));
    }

    private void kills() throws Exception {
        Metric failover = metric("broker killed, to the next grant", "s");
        for (int i = 0; i < KILLS; i++) {
            if (i > 0) {
                all.set(1, network.node("node1"));
                awaitBroker();
                run(requester, "timed grant");
            }
            long begin = System.nanoTime();
            all.get(1).kill();
            run(requester, "timed grant");
            failover.ours((System.nanoTime() - begin) / 1e9);
        }
    }
}
