package network.mycelium.bench.kubernetes;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.ObjDoubleConsumer;
import network.mycelium.testkit.Metric;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.kubernetes.GenuineApiServer;
import network.mycelium.testkit.kubernetes.KubernetesClient;
import network.mycelium.testkit.load.ComponentCost;
import org.json.JSONObject;

/// A node beside kube-apiserver with etcd. One client sends the same JSON requests to both over HTTP/1.1, one at a
/// time. The servers take turns, so that the warm-up of the client and the load of the host affect both alike. Each
/// syncs every write to the same disk. Only the node keeps an audit log.
public final class KubernetesBench {
    private static final String PEER = "kube-apiserver";
    private static final int OBJECTS = Integer.getInteger("objects", 1000);
    private static final int RUNS = Integer.getInteger("runs", 3);
    /// A node gives heap back after two idle periods of 10 s.
    private static final Duration SETTLING = Duration.ofSeconds(Integer.getInteger("settling", 25));

    private static final int TURNS = 10;
    private static final int LISTS = 30;
    private static final int UPDATES = Math.min(200, OBJECTS);
    private static final String VALUE = "v".repeat(200);

    private final Metric idleMemory = new Metric("memory added, after the first requests", "MB");
    private final Metric httpMemory = new Metric("of that, the component http", "MB");
    private final Metric usedMemory = new Metric("memory added, with " + OBJECTS + " objects", "MB");
    private final Metric firstCreate = new Metric("create a ConfigMap, first run", "ms");
    private final Metric create = new Metric("create a ConfigMap", "ms");
    private final Metric createCpu = new Metric("CPU time of that", "ms");
    private final Metric list = new Metric("list " + OBJECTS + " ConfigMaps", "ms");
    private final Metric cachedList = new Metric("the same with resourceVersion=0", "ms");
    private final Metric watch = new Metric("update until its watch event", "ms");

    private record Server(KubernetesClient client, List<Long> pids, ObjDoubleConsumer<Metric> report) {
        double cpuSeconds() throws IOException {
            double seconds = 0;
            for (long pid : pids) {
                seconds += ComponentCost.processorSeconds(pid);
            }
            return seconds;
        }

        double megabytes() throws IOException {
            double megabytes = 0;
            for (long pid : pids) {
                megabytes += ComponentCost.residentMegabytes(pid);
            }
            return megabytes;
        }
    }

    private interface Operation {
        /// @return the nanoseconds that count
        long run(Server server, int index) throws Exception;
    }

    /// The times of an operation on one server.
    private static final class Samples {
        final List<Long> nanos = new ArrayList<>();
        double cpuSeconds;

        double medianMillis() {
            return nanos.stream().sorted().toList().get(nanos.size() / 2) / 1e6;
        }
    }

    private KubernetesBench() {}

    /// @param args an empty directory; etcd; kube-apiserver; `--json` or nothing
    public static void main(String[] args) throws Exception {
        var bench = new KubernetesBench();
        bench.run(Path.of(args[0]), Path.of(args[1]), Path.of(args[2]));
        Metric.print(bench.metrics(), List.of(args).contains("--json"));
    }

    private List<Metric> metrics() {
        return List.of(idleMemory, httpMemory, usedMemory, firstCreate, create, createCpu, list, cachedList, watch);
    }

    private void run(Path work, Path etcd, Path apiServer) throws Exception {
        try (var network = new TestNetwork(Files.createDirectory(work.resolve("nodes")))
                        .set("network.mycelium.kubernetes", "port = 0")
                        .set("network.mycelium.http", "port = 0");
                var genuine = GenuineApiServer.start(etcd, apiServer, work.resolve("genuine"))) {
            NodeProcess node = network.founder();
            // The baseline is a node that can run containers. What http takes counts as added.
            load(node, "spores", "containers");
            ComponentCost.pass(SETTLING);
            double baseline = ComponentCost.residentMegabytes(node.pid());
            load(node, "http");
            ComponentCost.pass(SETTLING);
            httpMemory.ours(ComponentCost.residentMegabytes(node.pid()) - baseline);
            load(node, "kubernetes");
            Path kubeconfig = Files.writeString(
                    work.resolve("kubeconfig"),
                    node.send("kubernetes", "kubeconfig").ok().out());
            try (var ours = new KubernetesClient(kubeconfig);
                    var theirs = new KubernetesClient(genuine.kubeconfig())) {
                List<Long> pids =
                        genuine.processes().stream().map(ProcessHandle::pid).toList();
                compare(
                        List.of(
                                new Server(ours, List.of(node.pid()), Metric::ours),
                                new Server(theirs, pids, (metric, value) -> metric.peer(PEER, value))),
                        baseline);
            }
        }
    }

    private static void load(NodeProcess node, String... components) {
        for (String component : components) {
            TestNetwork.direct(node, component);
            TestNetwork.awaitActive(node, component);
        }
    }

    private void compare(List<Server> servers, double baseline) throws Exception {
        for (Server server : servers) {
            server.client().get("/openapi/v3/apis/apps/v1").ok();
            timed(server, "POST", "/api/v1/namespaces/default/configmaps", configMap("first", VALUE));
        }
        memory(idleMemory, servers, baseline);
        for (int run = 0; run < RUNS; run++) {
            measure(servers, run);
            if (run == 0) {
                memory(usedMemory, servers, baseline);
            }
        }
    }

    private static void memory(Metric metric, List<Server> servers, double baseline) throws IOException {
        ComponentCost.pass(SETTLING);
        metric.ours(servers.getFirst().megabytes() - baseline);
        metric.peer(PEER, servers.getLast().megabytes());
    }

    private void measure(List<Server> servers, int run) throws Exception {
        String namespace = new JSONObject(Map.of("metadata", Map.of("name", "run-" + run))).toString();
        for (Server server : servers) {
            timed(server, "POST", "/api/v1/namespaces", namespace);
        }
        String maps = "/api/v1/namespaces/run-%d/configmaps".formatted(run);
        sample(create, servers, OBJECTS, (server, i) -> timed(server, "POST", maps, configMap("map-" + i, VALUE)))
                .forEach((server, samples) -> {
                    server.report().accept(createCpu, 1000 * samples.cpuSeconds / OBJECTS);
                    if (run == 0) {
                        server.report().accept(firstCreate, samples.medianMillis());
                    }
                });
        sample(list, servers, LISTS, (server, _) -> timed(server, "GET", maps, ""));
        // With etcd 3.4, kube-apiserver serves only such a list from its cache.
        sample(cachedList, servers, LISTS, (server, _) -> timed(server, "GET", maps + "?resourceVersion=0", ""));
        try (BufferedReader ours = watch(servers.getFirst(), maps);
                BufferedReader theirs = watch(servers.getLast(), maps);
                var sender = Executors.newSingleThreadExecutor()) {
            Map<Server, BufferedReader> events = Map.of(servers.getFirst(), ours, servers.getLast(), theirs);
            sample(
                    watch,
                    servers,
                    UPDATES,
                    (server, i) -> update(server, maps, "map-" + i, events.get(server), sender));
        }
    }

    private static BufferedReader watch(Server server, String maps) throws Exception {
        JSONObject all = server.client().get(maps).ok();
        if (all.getJSONArray("items").length() != OBJECTS) {
            throw new IllegalStateException("The list is incomplete.");
        }
        return server.client().lines(maps + "?watch=1&resourceVersion=" + all.query("/metadata/resourceVersion"));
    }

    private static long update(Server server, String maps, String name, BufferedReader events, ExecutorService sender)
            throws Exception {
        String body = configMap(name, "changed");
        long start = System.nanoTime();
        Future<Long> reply = sender.submit(() -> timed(server, "PUT", maps + "/" + name, body));
        String event = events.readLine();
        long nanos = System.nanoTime() - start;
        reply.get();
        if (!event.contains("\"" + name + "\"")) {
            throw new IllegalStateException("The watch reported another object: " + event);
        }
        return nanos;
    }

    /// Runs an operation on both servers in turns, and reports its median time.
    private static Map<Server, Samples> sample(Metric metric, List<Server> servers, int count, Operation operation)
            throws Exception {
        Map<Server, Samples> all = Map.of(servers.getFirst(), new Samples(), servers.getLast(), new Samples());
        // The CPU time includes what a server does in the other's turn, such as compiling and collecting.
        for (Server server : servers) {
            all.get(server).cpuSeconds -= server.cpuSeconds();
        }
        for (int turn = 0; turn < TURNS; turn++) {
            for (Server server : turn % 2 == 0 ? servers : servers.reversed()) {
                for (int i = count * turn / TURNS; i < count * (turn + 1) / TURNS; i++) {
                    all.get(server).nanos.add(operation.run(server, i));
                }
            }
        }
        for (Server server : servers) {
            all.get(server).cpuSeconds += server.cpuSeconds();
            server.report().accept(metric, all.get(server).medianMillis());
        }
        return all;
    }

    private static long timed(Server server, String method, String path, String body) throws Exception {
        long start = System.nanoTime();
        KubernetesClient.Reply reply = server.client().send(method, path, body);
        long nanos = System.nanoTime() - start;
        if (reply.code() / 100 != 2) {
            throw new IllegalStateException("Unexpected response: " + reply);
        }
        return nanos;
    }

    private static String configMap(String name, String value) {
        return new JSONObject(Map.of(
                        "metadata",
                        Map.of("name", name, "labels", Map.of("app", "bench")),
                        "data",
                        Map.of("key", value)))
                .toString();
    }
}
