package network.mycelium.mycorrhiza.provider.mesh.info;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import network.mycelium.testkit.Metric;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;

/// Times `info publish --ack` between two real nodes, while bulk packets fill 80 % of their link's budget. The time
/// includes the command, the hop and the acknowledgement's hop, so it is an upper bound for one hop.
public final class UrgentPacketBench {
    private static final int BANDWIDTH = 1 << 20;
    private static final String BULK = "{\"data\":\"" + "x".repeat(16_000) + "\"}";
    private static final double BULK_PER_SECOND = 0.8 * BANDWIDTH / 16_300;

    /// Fewer than the backlog of the control socket. A host that is too slow shows as a lower load.
    private static final int CALLERS = 16;

    private static final int PROBES = 100;

    private UrgentPacketBench() {}

    public static void main(String[] arguments) throws Exception {
        Path temp = Files.createTempDirectory("urgent");
        try (var network = new TestNetwork(temp).set("network.mycelium.mesh", "link.bandwidth = " + BANDWIDTH)) {
            List<NodeProcess> both = network.network(2);
            for (NodeProcess node : both) {
                node.send("component", "load", "mesh").ok();
            }
            await().until(() ->
                    both.getFirst().send("topology", "paths", "node1").exit() == 0);
            // The first run warms the nodes up.
            measure(both.getFirst());
            Metric.print(measure(both.getFirst()), List.of(arguments).contains("--json"));
        } finally {
            try (Stream<Path> files = Files.walk(temp)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    private static List<Metric> measure(NodeProcess sender) throws Exception {
        var random = new Random(1);
        var slots = new Semaphore(CALLERS);
        List<Future<Double>> bulk = new ArrayList<>();
        List<Future<Double>> urgentProbes = new ArrayList<>();
        List<Future<Double>> bulkProbes = new ArrayList<>();
        double bytes = sender.metric("mycelium_info_sent_bytes_total");
        long start = System.nanoTime();
        try (ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor()) {
            BiFunction<String, String, Future<Double>> publish = (payload, options) -> {
                slots.acquireUninterruptibly();
                return callers.submit(() -> {
                    try {
                        return millis(sender, payload, options.split(" ", -1));
                    } finally {
                        slots.release();
                    }
                });
            };
            // Bulk packets arrive at random, and every tenth is followed by two small probes.
            for (long due = start; urgentProbes.size() < PROBES; ) {
                // Catching up after a long stall would exceed the sender's rate limit.
                due = Math.max(due, System.nanoTime() - 100_000_000)
                        + (long) (1e9 / BULK_PER_SECOND * random.nextExponential());
                LockSupport.parkNanos(due - System.nanoTime());
                bulk.add(publish.apply(BULK, "--priority bulk"));
                if (bulk.size() % 10 == 0) {
                    urgentProbes.add(publish.apply("{}", "--priority urgent --ack"));
                    bulkProbes.add(publish.apply("{}", "--priority bulk --ack"));
                }
            }
        }
        double seconds = (System.nanoTime() - start) / 1e9;
        for (Future<Double> sent : bulk) {
            sent.get();
        }
        var load = new Metric("urgent packet on real nodes: load of the link", "%");
        load.ours(100 * (sender.metric("mycelium_info_sent_bytes_total") - bytes) / seconds / BANDWIDTH);
        List<Metric> metrics = new ArrayList<>(List.of(load));
        for (int percent : new int[] {50, 95}) {
            var metric = new Metric("urgent packet on real nodes: command and round trip, p" + percent, "ms");
            metric.ours(percentile(urgentProbes, percent));
            metric.peer("bulk", percentile(bulkProbes, percent));
            metrics.add(metric);
        }
        return metrics;
    }

    private static double millis(NodeProcess sender, String payload, String... options) throws IOException {
        String[] words = Stream.concat(
                        Stream.of("info", "publish", "note", payload, "--to", "node1"), Arrays.stream(options))
                .toArray(String[]::new);
        long start = System.nanoTime();
        sender.send(words).ok();
        return (System.nanoTime() - start) / 1e6;
    }

    private static double percentile(List<Future<Double>> probes, int percent) {
        return probes.stream().mapToDouble(Future::resultNow).sorted().toArray()[PROBES * percent / 100 - 1];
    }
}
