package network.mycelium.bench.idle;

import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.mycelium.testkit.Metric;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.hosts.Laboratory;
import network.mycelium.testkit.load.ComponentCost;

/// What idle members cost, in three networks side by side: the core alone, with `power=eco`, and with six components.
/// Each figure is the median of the members.
public final class IdleBench {
    private static final int MEMBERS = Math.max(4, Integer.getInteger("members", 4));

    /// The time to settle, and then to count. The default is the longest period of an idle node's messages.
    private static final Duration PERIOD = Duration.ofSeconds(Integer.getInteger("idle.seconds", 120));

    private static final List<String> COMPONENTS =
            List.of("spores", "bft", "ipfs", "containers", "market", "telemetry");

    private final Map<String, Metric> metrics = new LinkedHashMap<>();
    private final Laboratory hosts;

    /// @param first the number of the first node's host
    private record Network(String name, List<NodeProcess> nodes, int first) {}

    private IdleBench(Laboratory hosts) {
        this.hosts = hosts;
    }

    /// @param args a directory on a disk for the homes
    public static void main(String[] args) throws Exception {
        Laboratory.missing().ifPresent(why -> {
            throw new IllegalStateException(why);
        });
        Path work = Path.of(args[0]);
        try (var hosts = new Laboratory(work, 0);
                var normal = new TestNetwork(Files.createDirectory(work.resolve("normal")));
                var eco = new TestNetwork(Files.createDirectory(work.resolve("eco")));
                var loaded = new TestNetwork(Files.createDirectory(work.resolve("loaded")))) {
            var bench = new IdleBench(hosts);
            List<Network> networks = List.of(
                    bench.load(bench.found("components", loaded), loaded),
                    bench.found("core", normal),
                    bench.found("eco", eco.set("network.mycelium.membership", "power = eco")));
            ComponentCost.pass(PERIOD);
            bench.count(networks);
            bench.detect(networks.get(1));
            bench.detect(networks.get(2));
            Metric.print(bench.metrics.values(), List.of(args).contains("--json"));
        }
    }

    private Network found(String name, TestNetwork network) throws Exception {
        int first = hosts.hosts().size();
        List<Callable<NodeProcess>> boots = new ArrayList<>();
        for (int i = 0; i < MEMBERS; i++) {
            String home = "node" + i;
            List<String> prefix = hosts.add().prefix();
            boots.add(() -> network.node(home, prefix));
        }
        return new Network(name, network.found(TestNetwork.boot(boots)), first);
    }

    /// Four members become validators, and three vote in the primary spore.
    private Network load(Network network, TestNetwork test) throws Exception {
        for (String component : COMPONENTS) {
            TestNetwork.direct(network.nodes.getFirst(), component);
            network.nodes.forEach(node -> TestNetwork.awaitActive(node, component));
        }
        String validators =
                IntStream.range(1, 4).mapToObj(i -> "node" + i).collect(Collectors.joining(",", "founder,", ""));
        test.amend(network.nodes, "rule", "exclusion", "quorum", "--validators", validators);
        TestNetwork.awaitVoters(network.nodes.getFirst(), 3);
        return network;
    }

    private ProcessCounters counters(Network network, int node) throws Exception {
        return ProcessCounters.of(network.nodes.get(node).pid(), hosts.host(network.first + node));
    }

    private void count(List<Network> networks) throws Exception {
        List<ProcessCounters> earlier = new ArrayList<>();
        for (Network network : networks) {
            for (int i = 0; i < MEMBERS; i++) {
                earlier.add(counters(network, i));
            }
        }
        ComponentCost.pass(PERIOD);
        for (Network network : networks) {
            for (int i = 0; i < MEMBERS; i++) {
                ProcessCounters before = earlier.removeFirst();
                ProcessCounters after = counters(network, i);
                double seconds = after.secondsSince(before);
                add(network, "CPU", "%", 100 * (after.cpuSeconds() - before.cpuSeconds()) / seconds);
                add(network, "wake-ups", "1/s", after.wakeUpsSince(before) / seconds);
                add(network, "sent", "B/s", (after.sent() - before.sent()) / seconds);
                add(network, "written", "MB/day", (after.written() - before.written()) / seconds * 86_400 / 1e6);
                add(
                        network,
                        "resident",
                        "MB",
                        ComponentCost.residentMegabytes(network.nodes.get(i).pid()));
            }
        }
    }

    /// The member is frozen, so its connections stay open and only the missing heartbeats show the failure.
    private void detect(Network network) throws Exception {
        NodeProcess victim = network.nodes.getLast();
        String peer = TestNetwork.peer(victim);
        victim.freeze();
        long begin = System.nanoTime();
        await().atMost(SOON)
                .pollInterval(Duration.ofMillis(100))
                .until(() -> rows(network.nodes.getFirst(), "network", "nodes").stream()
                        .anyMatch(row -> row.getString("peer").equals(peer) && !row.getBoolean("alive")));
        add(network, "frozen member suspected", "s", (System.nanoTime() - begin) / 1e9);
        victim.resume();
    }

    private void add(Network network, String name, String unit, double value) {
        metrics.computeIfAbsent(network.name + ": " + name, full -> new Metric(full, unit))
                .ours(value);
    }
}
