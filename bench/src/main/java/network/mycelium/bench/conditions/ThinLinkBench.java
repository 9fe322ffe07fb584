package network.mycelium.bench.conditions;

import static network.mycelium.testkit.TestNetwork.awaitActive;
import static network.mycelium.testkit.TestNetwork.awaitVoters;
import static network.mycelium.testkit.TestNetwork.direct;
import static network.mycelium.testkit.TestNetwork.rows;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import network.mycelium.testkit.Metric;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestBundle;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.conditions.Condition;
import network.mycelium.testkit.hosts.ContainerNetwork;
import network.mycelium.testkit.hosts.Host;
import network.mycelium.testkit.hosts.Http;
import network.mycelium.testkit.hosts.Nat;
import network.mycelium.testkit.hosts.RouterLab;
import org.json.JSONObject;

/// Measures Raft, a web service and a copy while a file leaves a home over the uplink `thin`. The other two nodes have
/// public addresses, and each calls the service. Requires root.
///
/// Arguments: an empty directory for the nodes, and optionally `--json`. `-Dmegabytes` sets the size of the file.
public final class ThinLinkBench {
    private static final int SIZE = Integer.getInteger("megabytes", 20) * 1_000_000;
    private static final double LINK_BYTES_PER_SECOND = 1_000_000 / 8.0;
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration REQUEST_INTERVAL = Duration.ofMillis(400);
    private static final int IDLE_REQUESTS = 150;

    private final List<Metric> metrics = new ArrayList<>();
    /// Milliseconds; a failed request counts with its timeout.
    private final Queue<Double> latencies = new ConcurrentLinkedQueue<>();
    private volatile boolean calling = true;

    private ThinLinkBench() {}

    public static void main(String[] args) throws Exception {
        Path work = Files.createDirectories(Path.of(args[0]).toAbsolutePath());
        var bench = new ThinLinkBench();
        try (var lab = new RouterLab(work);
                var network = new TestNetwork(work)) {
            bench.run(work, lab, network);
        }
        Metric.print(bench.metrics, List.of(args).contains("--json"));
    }

    private void run(Path work, RouterLab lab, TestNetwork network) throws Exception {
        List<Host> clients = List.of(lab.publicHost(), lab.publicHost());
        Host slow = lab.router(Nat.PORT_RESTRICTED).under(Condition.THIN).host();
        List<NodeProcess> all = TestNetwork.boot(List.of(
                () -> network.node("founder", clients.getFirst().prefix()),
                () -> network.node("other", clients.getLast().prefix()),
                () -> network.node("home", slow.prefix())));
        NodeProcess founder = all.getFirst();
        NodeProcess home = all.getLast();
        network.init(founder);
        network.join(founder, all.get(1), "other");
        network.join(founder, home, "home", "--labels", "site=home");
        for (String component : List.of("spores", "ipfs", "containers")) {
            direct(founder, component);
            all.forEach(node -> awaitActive(node, component));
        }
        all.forEach(node -> awaitVoters(node, 3));
        InetSocketAddress service = deploy(founder);
        for (Host client : clients) {
            founder.await("the service")
                    .untilAsserted(() -> client.call(() -> Http.get(service, "/who", REQUEST_TIMEOUT)));
        }
        List<Thread> callers = clients.stream()
                .map(client -> client.thread(() -> call(service)))
                .toList();
        callers.forEach(Thread::start);
        try {
            measure(work, founder, home, slow);
        } finally {
            calling = false;
            for (Thread caller : callers) {
                caller.join();
            }
        }
    }

    private static InetSocketAddress deploy(NodeProcess founder) throws Exception {
        founder.send("container", "import", ContainerNetwork.image("nginx"), "nginx")
                .ok();
        String words = "container deploy web --image nginx --port 80 --labels site=home --json";
        var deployed = new JSONObject(founder.send(words.split(" ", -1)).ok().out());
        return new InetSocketAddress(deployed.getString("address"), 80);
    }

    private void measure(Path work, NodeProcess founder, NodeProcess home, Host slow) throws Exception {
        Path file = Files.write(work.resolve("file"), TestBundle.noise(SIZE, 1));
        int failedBefore = writeUntil(home, () -> latencies.size() >= IDLE_REQUESTS);
        double idle = takeP95();
        long uploaded = slow.uploaded();
        home.send("ipfs", "add", file.toString()).ok();
        long begin = System.nanoTime();
        int failed = writeUntil(home, () -> replicas(founder) >= 2);
        double seconds = (System.nanoTime() - begin) / 1e9;
        double loaded = takeP95();
        failed += writeUntil(home, () -> replicas(founder) >= 3);

        report("thin: failed spore puts", "puts", failedBefore + failed);
        report("thin: growth of a service's p95", "ms", loaded - idle);
        report("thin: the copy's share of the link", "%", 100.0 * SIZE / seconds / LINK_BYTES_PER_SECOND);
        report("thin: a service's idle p95", "ms", idle);
        report("thin: upload for two replicas", "MB", (slow.uploaded() - uploaded) / 1e6);
    }

    private static int replicas(NodeProcess node) throws IOException {
        return rows(node, "ipfs", "replicas").stream()
                .mapToInt(pin -> pin.getInt("kept"))
                .max()
                .orElse(0);
    }

    /// Writes a key once a second.
    ///
    /// @return how many writes failed
    private static int writeUntil(NodeProcess node, Callable<Boolean> done) throws Exception {
        long end = System.nanoTime() + TestNetwork.SLOWLY.toNanos();
        int failed = 0;
        for (int count = 0; !done.call(); count++) {
            if (System.nanoTime() - end > 0) {
                throw new IOException("The file was not replicated within " + TestNetwork.SLOWLY);
            }
            failed +=
                    node.send("spore", "put", "count", Integer.toString(count)).exit() == 0 ? 0 : 1;
            Thread.sleep(1000);
        }
        return failed;
    }

    private void call(InetSocketAddress service) {
        try {
            while (calling) {
                latencies.add(request(service));
                Thread.sleep(REQUEST_INTERVAL);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static double request(InetSocketAddress service) {
        long begin = System.nanoTime();
        try {
            Http.get(service, "/who", REQUEST_TIMEOUT);
            return (System.nanoTime() - begin) / 1e6;
        } catch (IOException e) {
            System.err.println("A request to the service failed: " + e.getMessage());
            return (double) REQUEST_TIMEOUT.toMillis();
        }
    }

    private double takeP95() {
        List<Double> sorted = latencies.stream().sorted().toList();
        latencies.clear();
        return sorted.get(sorted.size() * 95 / 100);
    }

    private void report(String name, String unit, double value) {
        var metric = new Metric(name, unit);
        metric.ours(value);
        metrics.add(metric);
    }
}
