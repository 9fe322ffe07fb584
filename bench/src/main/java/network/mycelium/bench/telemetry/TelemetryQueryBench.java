package network.mycelium.bench.telemetry;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.ObjDoubleConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.mycelium.testkit.Metric;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import org.json.JSONArray;
import org.json.JSONObject;

/// Sends the same samples to Prometheus and then to a node by remote write, and runs the same query on both.
/// `-Dseries` sets the counters that the query reads; as many other series are written. `-Dhours` sets the period.
public final class TelemetryQueryBench {
    private static final int HOSTS = Math.ceilDiv(Integer.getInteger("series", 1000), ScrapedHosts.CPU_SERIES);
    private static final int HOURS = Integer.getInteger("hours", 24);
    private static final int RUNS = Integer.getInteger("runs", 5);
    private static final int WARM_UPS = 2;
    private static final int SHARDS = Math.min(4, HOSTS);
    /// The shards wait for each other after half an hour of samples, because Prometheus refuses those an hour late.
    private static final int ROUND_SCRAPES = 120;

    private static final String QUERY = "sum(rate(node_cpu_seconds_total{job=\"node\"}[5m]))";

    /// No sample lies on the edge of a window, which Prometheus 2 includes and Prometheus 3 does not.
    private final long start = (System.currentTimeMillis() / 60_000 - 60L * HOURS - 1) * 60_000 + 500;

    private final Metric writes = new Metric("Remote write", "samples/s");
    private final Metric writeCpu = new Metric("Remote write, CPU per sample", "us");
    private final Metric size = new Metric("Block size per sample, with labels", "B");
    private final Metric query =
            new Metric("sum(rate()), %d series, %d h".formatted(HOSTS * ScrapedHosts.CPU_SERIES, HOURS), "ms");
    private final Metric queryCpu = new Metric("sum(rate()), CPU", "ms");

    private record Server(PrometheusClient client, ProcessHandle process, ObjDoubleConsumer<Metric> report) {
        long cpuNanos() {
            return process.info().totalCpuDuration().orElseThrow().toNanos();
        }
    }

    private TelemetryQueryBench() {}

    /// @param args an empty directory on the disk to measure; `--json` or nothing
    public static void main(String[] args) throws Exception {
        var bench = new TelemetryQueryBench();
        JSONArray expected = bench.prometheus(Path.of(args[0], "prometheus"));
        JSONArray actual = bench.node(Path.of(args[0], "node"));
        // The first windows are incomplete, and the two versions extrapolate them differently.
        for (int i = 6; i < Math.max(expected.length(), actual.length()); i++) {
            if (!(Math.abs(actual.getJSONArray(i).getDouble(1)
                                    / expected.getJSONArray(i).getDouble(1)
                            - 1)
                    < 1e-9)) {
                throw new AssertionError("Prometheus gives " + expected.get(i) + ", but the node " + actual.get(i));
            }
        }
        Metric.print(
                List.of(bench.size, bench.writes, bench.writeCpu, bench.query, bench.queryCpu),
                List.of(args).contains("--json"));
    }

    private JSONArray prometheus(Path directory) throws Exception {
        try (var prometheus =
                new PrometheusProcess(directory, "", "--web.enable-remote-write-receiver", "--web.enable-admin-api")) {
            var server = new Server(
                    prometheus.client, prometheus.handle(), (metric, value) -> metric.peer("Prometheus", value));
            write(server);
            // It compacts until its head spans at most three hours.
            await().atMost(Duration.ofMinutes(10))
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> prometheus.metric("prometheus_tsdb_head_max_time_seconds")
                                            - prometheus.metric("prometheus_tsdb_head_min_time_seconds")
                                    <= 3 * 3600
                            && prometheus.metric("prometheus_tsdb_compaction_populating_block") == 0);
            String snapshot = prometheus.client.data("admin/tsdb/snapshot").getString("name");
            server.report.accept(
                    size, bytesPerSample(prometheus.data.resolve("snapshots").resolve(snapshot)));
            return query(server);
        }
    }

    /// A snapshot holds all samples in blocks: chunks and their index.
    private static double bytesPerSample(Path snapshot) throws IOException {
        double bytes = 0;
        long samples = 0;
        try (Stream<Path> files = Files.walk(snapshot)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                bytes += Files.size(file);
                if (file.endsWith("meta.json")) {
                    samples += new JSONObject(Files.readString(file))
                            .getJSONObject("stats")
                            .getLong("numSamples");
                }
            }
        }
        return bytes / samples;
    }

    private JSONArray node(Path home) throws Exception {
        Files.writeString(
                Files.createDirectories(home.resolve("config")).resolve("network.mycelium.http.conf"), "port = 0\n");
        try (var node = NodeProcess.start(home)) {
            node.send("component", "load", "telemetry").ok();
            node.send("component", "load", "http").ok();
            String token = new JSONObject(node.send("http", "token", "new", "bench", "--access", "standard", "--json")
                            .ok()
                            .out())
                    .getString("token");
            var client =
                    PrometheusClient.ofNode(Integer.parseInt(Files.readString(home.resolve("run/http-port"))), token);
            await().atMost(TestNetwork.SOON)
                    .until(() -> client.get("status/buildinfo").statusCode() == 200);
            var server = new Server(client, ProcessHandle.of(node.pid()).orElseThrow(), Metric::ours);
            write(server);
            var status = new JSONObject(
                    node.send("telemetry", "status", "--json").ok().out());
            size.ours(status.getDouble("blockBytes") / status.getDouble("blockSamples"));
            return query(server);
        }
    }

    /// The time to generate the requests does not count.
    private void write(Server server) throws Exception {
        List<ScrapedHosts> shards = new ArrayList<>();
        for (int shard = 0; shard < SHARDS; shard++) {
            shards.add(new ScrapedHosts(
                    IntStream.iterate(shard, host -> host < HOSTS, host -> host + SHARDS)
                            .boxed()
                            .toList(),
                    start));
        }
        long rounds = Duration.ofHours(HOURS).toMillis() / ScrapedHosts.INTERVAL / ROUND_SCRAPES;
        long nanos = 0;
        long cpu = server.cpuNanos();
        try (ExecutorService senders = Executors.newFixedThreadPool(SHARDS)) {
            for (int round = 0; round < rounds; round++) {
                List<Callable<Void>> tasks = new ArrayList<>();
                for (ScrapedHosts shard : shards) {
                    List<byte[]> requests = shard.requests(ROUND_SCRAPES);
                    tasks.add(() -> send(server.client, requests));
                }
                long began = System.nanoTime();
                for (Future<Void> task : senders.invokeAll(tasks)) {
                    task.get();
                }
                nanos += System.nanoTime() - began;
            }
        }
        double samples = (double) rounds * ROUND_SCRAPES * HOSTS * ScrapedHosts.SERIES;
        server.report.accept(writes, samples / (nanos / 1e9));
        server.report.accept(writeCpu, (server.cpuNanos() - cpu) / 1e3 / samples);
    }

    private static Void send(PrometheusClient client, List<byte[]> requests) throws IOException, InterruptedException {
        for (byte[] request : requests) {
            HttpResponse<String> response = client.write(request);
            if (response.statusCode() != 204) {
                throw new IOException(response + ": " + response.body());
            }
        }
        return null;
    }

    /// @return the points of the result
    private JSONArray query(Server server) throws IOException, InterruptedException {
        long from = start / 1000;
        JSONObject data = new JSONObject();
        for (int run = -WARM_UPS; run < RUNS; run++) {
            long cpu = server.cpuNanos();
            long began = System.nanoTime();
            data = server.client.data(
                    "query_range", "query", QUERY, "start", from, "end", from + 3600L * HOURS, "step", 60);
            if (run >= 0) {
                server.report.accept(query, (System.nanoTime() - began) / 1e6);
                server.report.accept(queryCpu, (server.cpuNanos() - cpu) / 1e6);
            }
        }
        return data.getJSONArray("result").getJSONObject(0).getJSONArray("values");
    }
}
