package network.mycelium.bench.kubernetes;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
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

/// A node beside kube-apiserver with etcd. One client sends the same JSON requests to both, one at a time.
public final class KubernetesBench {
    private static final String PEER = "kube-apiserver";
    private static final int OBJECTS = Integer.getInteger("objects", 1000);
    private static final int RUNS = Integer.getInteger("runs", 3);
    private static final Duration SETTLING = Duration.ofSeconds(Integer.getInteger("settling", 30));
    private static final int SAMPLES = 50;
    private static final String VALUE = "v".repeat(200);

    private final Metric idleMemory = new Metric("memory added, after the first requests", "MB");
    private final Metric httpMemory = new Metric("of that, the component http", "MB");
    private final Metric usedMemory = new Metric("memory added, with " + OBJECTS + " objects", "MB");
    private final Metric create = new Metric("create a ConfigMap", "ms");
    private final Metric list = new Metric("list " + OBJECTS + " ConfigMaps", "ms");
    private final Metric watch = new Metric("update until its watch event", "ms");

    private KubernetesBench() {}

    /// @param args an empty directory; etcd; kube-apiserver; `--json` or nothing
    public static void main(String[] args) throws Exception {
        var bench = new KubernetesBench();
        bench.run(Path.of(args[0]), Path.of(args[1]), Path.of(args[2]));
        Metric.print(
                List.of(bench.idleMemory, bench.httpMemory, bench.usedMemory, bench.create, bench.list, bench.watch),
                List.of(args).contains("--json"));
    }

    private void run(Path work, Path etcd, Path apiServer) throws Exception {
        try (var network = new TestNetwork(Files.createDirectory(work.resolve("nodes")))
                        .set("network.mycelium.kubernetes", "port = 0")
                        .set("network.mycelium.http", "port = 0");
                var genuine = GenuineApiServer.start(etcd, apiServer, work.resolve("genuine"))) {
            NodeProcess node = network.founder();
            // The baseline is a node that can run containers. What http takes counts as added.
            for (String component : List.of("spores", "containers")) {
                TestNetwork.direct(node, component);
                TestNetwork.awaitActive(node, component);
            }
            ComponentCost.pass(SETTLING);
            double baseline = ComponentCost.residentMegabytes(node.pid());
            TestNetwork.direct(node, "http");
            TestNetwork.awaitActive(node, "http");
            ComponentCost.pass(SETTLING);
            httpMemory.ours(ComponentCost.residentMegabytes(node.pid()) - baseline);
            TestNetwork.direct(node, "kubernetes");
            TestNetwork.awaitActive(node, "kubernetes");
            Path kubeconfig = Files.writeString(
                    work.resolve("kubeconfig"),
                    node.send("kubernetes", "kubeconfig").ok().out());
            try (var ours = new KubernetesClient(kubeconfig);
                    var theirs = new KubernetesClient(genuine.kubeconfig())) {
                for (KubernetesClient client : List.of(ours, theirs)) {
                    client.get("/openapi/v3/apis/apps/v1").ok();
                    client.send("POST", "/api/v1/namespaces/default/configmaps", configMap("first", VALUE))
                            .ok();
                }
                memory(idleMemory, node, baseline, genuine);
                for (int run = 0; run < RUNS; run++) {
                    measure(ours, "run-" + run, Metric::ours);
                    measure(theirs, "run-" + run, (metric, value) -> metric.peer(PEER, value));
                    if (run == 0) {
                        memory(usedMemory, node, baseline, genuine);
                    }
                }
            }
        }
    }

    private static void memory(Metric metric, NodeProcess node, double baseline, GenuineApiServer genuine)
            throws IOException {
        ComponentCost.pass(SETTLING);
        metric.ours(ComponentCost.residentMegabytes(node.pid()) - baseline);
        double megabytes = 0;
        for (ProcessHandle process : genuine.processes()) {
            megabytes += ComponentCost.residentMegabytes(process.pid());
        }
        metric.peer(PEER, megabytes);
    }

    private void measure(KubernetesClient client, String namespace, ObjDoubleConsumer<Metric> report) throws Exception {
        client.send(
                        "POST",
                        "/api/v1/namespaces",
                        new JSONObject(Map.of("metadata", Map.of("name", namespace))).toString())
                .ok();
        String maps = "/api/v1/namespaces/" + namespace + "/configmaps";
        report.accept(
                create, median(OBJECTS, i -> expect(201, client.send("POST", maps, configMap("map-" + i, VALUE)))));
        report.accept(list, median(SAMPLES, _ -> expect(200, client.get(maps))));
        JSONObject all = client.get(maps).ok();
        if (all.getJSONArray("items").length() != OBJECTS) {
            throw new IllegalStateException("The list is incomplete.");
        }
        try (BufferedReader events =
                        client.lines(maps + "?watch=1&resourceVersion=" + all.query("/metadata/resourceVersion"));
                var sender = Executors.newSingleThreadExecutor()) {
            report.accept(watch, median(Math.min(4 * SAMPLES, OBJECTS), i -> {
                Future<KubernetesClient.Reply> reply =
                        sender.submit(() -> client.send("PUT", maps + "/map-" + i, configMap("map-" + i, "changed")));
                if (!events.readLine().contains("\"map-" + i + "\"")) {
                    throw new IllegalStateException("The watch reported another object, after " + reply.get());
                }
            }));
        }
    }

    private interface Operation {
        void run(int index) throws Exception;
    }

    private static double median(int count, Operation operation) throws Exception {
        double[] millis = new double[count];
        for (int i = 0; i < count; i++) {
            long start = System.nanoTime();
            operation.run(i);
            millis[i] = (System.nanoTime() - start) / 1e6;
        }
        Arrays.sort(millis);
        return millis[count / 2];
    }

    private static void expect(int code, KubernetesClient.Reply reply) {
        if (reply.code() != code) {
            throw new IllegalStateException("Unexpected response: " + reply);
        }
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
