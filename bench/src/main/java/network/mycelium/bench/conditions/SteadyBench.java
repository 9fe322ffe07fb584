package network.mycelium.bench.conditions;

import static network.mycelium.testkit.TestNetwork.rows;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import network.mycelium.testkit.Metric;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.conditions.Condition;
import network.mycelium.testkit.hosts.ContainerNetwork;
import network.mycelium.testkit.hosts.Host;
import network.mycelium.testkit.hosts.Http;
import org.json.JSONObject;

/// Counts what moves in a network without a fault: three nodes under `small,card,home`, with a stateless replica, a
/// singleton, and a replicated volume that is written and synced every two seconds. Each container serves a random ID
/// of its run, so a client sees every restart.
public final class SteadyBench {
    private static final int NODES = 3;
    private static final int MINUTES = Integer.getInteger("minutes", 20);
    private static final Duration INTERVAL = Duration.ofSeconds(10);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);
    private static final String SERVE = "cat /proc/sys/kernel/random/uuid >/dev/shm/run; httpd -p 80 -h /dev/shm; ";
    private static final String IDLE = "exec sleep 1000000";
    private static final String WRITE = "while dd if=/dev/urandom of=/data/log bs=4k count=1 conv=fsync,notrunc; do"
            + " echo $((n += 1)) >/dev/shm/next; mv /dev/shm/next /dev/shm/writes; sleep 2; done";

    private final List<NodeProcess> nodes;
    private final NodeProcess founder;
    private final Host client;
    private int requests;
    private int failedRequests;

    private SteadyBench(List<NodeProcess> nodes, Host client) {
        this.nodes = nodes;
        this.founder = nodes.getFirst();
        this.client = client;
    }

    /// @param args `--json` or nothing
    public static void main(String[] args) throws Exception {
        try (var network = new TestNetwork(Files.createTempDirectory("bench"))
                .under(Condition.SMALL, Condition.CARD, Condition.HOME)) {
            var bench = new SteadyBench(network.network(NODES), network.host("founder"));
            Metric.print(bench.measure(), List.of(args).contains("--json"));
        }
    }

    private List<Metric> measure() throws Exception {
        long begin = System.nanoTime();
        // All at once, as an operator would.
        List<String> components = List.of("spores", "containers", "ipfs", "telemetry");
        components.forEach(component -> TestNetwork.direct(founder, component));
        components.forEach(component -> nodes.forEach(node -> TestNetwork.awaitActive(node, component)));
        TestNetwork.awaitVoters(founder, NODES);
        progress(begin, "the components run");
        founder.send("container", "import", ContainerNetwork.image("busybox"), "busybox:latest")
                .ok();
        var stateless = new Service("stateless", IDLE);
        var singleton = new Service("singleton", IDLE, "--singleton");
        var volume = new Service("volume", WRITE, "--volume", "data:/data:replicated,size=1G");
        founder.await("the copies")
                .until(() -> rows(founder, "volume", "list", "volume").stream()
                                .filter(row -> List.of("current", "in-sync").contains(row.getString("copy")))
                                .count()
                        == NODES);
        progress(begin, "the deployments serve");
        double firstTerm = term();
        int firstWrites = Integer.parseInt(volume.get("/writes"));
        long start = System.nanoTime();
        while (System.nanoTime() - start < Duration.ofMinutes(MINUTES).toNanos()) {
            Thread.sleep(INTERVAL);
            Stream.of(stateless, singleton, volume).forEach(Service::call);
            progress(start, "%d of %d requests failed".formatted(failedRequests, requests));
        }
        return List.of(
                count("elections during the set-up", firstTerm - 1),
                count("elections", term() - firstTerm),
                count("lost leases", singleton.restarts + volume.restarts),
                count("moved replicas", stateless.restarts),
                count("alerts, with the set-up", alerts()),
                count("requests", requests),
                count("failed requests", failedRequests),
                count("synced writes", Integer.parseInt(volume.get("/writes")) - firstWrites));
    }

    private static Metric count(String name, double value) {
        var metric = new Metric("steady: " + name, "");
        metric.ours(value);
        return metric;
    }

    private static void progress(long since, String text) {
        System.err.printf(
                "%d s: %s%n", Duration.ofNanos(System.nanoTime() - since).toSeconds(), text);
    }

    private double term() throws IOException {
        return rows(founder, "spore", "members").getFirst().getLong("term");
    }

    private int alerts() throws IOException {
        List<JSONObject> all = new ArrayList<>(rows(founder, "alert", "list"));
        all.addAll(rows(founder, "alert", "history"));
        all.forEach(System.err::println);
        return all.size();
    }

    /// A deployment of one replica, as its client sees it.
    private final class Service {
        private final InetSocketAddress address;
        private String run;
        private int restarts;

        Service(String name, String work, String... options) throws IOException {
            String[] deploy = Stream.of(
                            List.of("container", "deploy", name, "--image", "busybox", "--port", "80", "--json"),
                            List.of("--memory", "32M", "--command", "sh", "--command=-c", "--command", SERVE + work),
                            List.of(options))
                    .flatMap(List::stream)
                    .toArray(String[]::new);
            address = new InetSocketAddress(
                    new JSONObject(founder.send(deploy).ok().out()).getString("address"), 80);
            run = founder.await(name).until(() -> get("/run"), id -> !id.isEmpty());
        }

        String get(String path) throws IOException {
            return client.call(() -> Http.get(address, path, REQUEST_TIMEOUT)).strip();
        }

        void call() {
            requests++;
            try {
                String now = get("/run");
                restarts += now.equals(run) ? 0 : 1;
                run = now;
            } catch (IOException e) {
                failedRequests++;
                System.err.println(address + ": " + e.getMessage());
            }
        }
    }
}
