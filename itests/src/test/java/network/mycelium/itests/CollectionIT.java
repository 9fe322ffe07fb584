package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import org.json.JSONObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Collection, scraping, detection, forecasts and energy on a real node.
@Tag("telemetry")
class CollectionIT {
    private static final Path EXPORTER = Path.of("/usr/bin/prometheus-node-exporter");

    @TempDir
    Path temp;

    private static NodeProcess start(TestNetwork network) throws Exception {
        NodeProcess node = network.set("network.mycelium.telemetry", "interval.seconds = 1")
                .node("elm");
        node.send("component", "load", "telemetry").ok();
        awaitSeries(node, "up{job='mycelium'} == 1", 1);
        return node;
    }

    private static JSONObject json(NodeProcess node, String... words) throws IOException {
        List<String> all = new ArrayList<>(List.of(words));
        all.add("--json");
        return new JSONObject(node.send(all.toArray(String[]::new)).ok().out());
    }

    private static void awaitSeries(NodeProcess node, String expression, int count) {
        await().alias(expression)
                .untilAsserted(() -> assertThat(
                                json(node, "metrics", "query", expression).getInt("total"))
                        .isEqualTo(count));
    }

    @Test
    void a_node_collects_its_host_and_its_jobs_and_derives_energy_and_forecasts() throws Exception {
        try (var network = new TestNetwork(temp)) {
            NodeProcess node = start(network);
            awaitSeries(node, "sum(rate(node_cpu_seconds_total{job='node'}[1m])) > 0", 1);
            awaitSeries(node, "process_cpu_seconds_total{job='mycelium'} > 0", 1);
            node.send("node", "config", "network.mycelium.telemetry.energy", "idle.watts=5", "full.watts=25")
                    .ok();
            awaitSeries(node, "mycelium_power_watts > 0", 1);

            node.send("component", "load", "jobs").ok();
            node.send("component", "load", "wasm").ok();
            String module = temp.resolve("count.wasm").toString();
            node.send("wasm", "sample", module, "--yes").ok();
            node.send("job", "run", module).ok();
            awaitSeries(node, "mycelium_jobs_cpu_seconds_total and mycelium_jobs_peak_memory_bytes", 1);
            await().untilAsserted(
                            () -> assertThat(node.send("metrics", "energy").ok().out())
                                    .containsPattern("job +bafy\\S+ +(estimated|measured)"));

            await().untilAsserted(() -> assertThat(node.send("metrics", "forecast", "node_time_seconds", "--for", "5s")
                            .ok()
                            .out())
                    .contains("PAST ERROR"));
            assertThat(node.send("node", "health").out()).contains("collection", "detection", "energy", "exporters");
            node.send("component", "unload", "telemetry").ok();
        }
    }

    @Test
    void node_exporter_is_scraped_watched_and_noticed_when_it_ends() throws Exception {
        assumeTrue(Files.isExecutable(EXPORTER), "needs prometheus-node-exporter");
        String address;
        try (var free = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            address = "127.0.0.1:" + free.getLocalPort();
        }
        Path log = temp.resolve("exporter.log");
        Process exporter = new ProcessBuilder(
                        EXPORTER.toString(), "--web.listen-address=" + address, "--no-collector.systemd")
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try (var network = new TestNetwork(temp)) {
            NodeProcess node = start(network);
            await().until(() -> Files.readString(log).contains("TLS is disabled"));
            JSONObject added = rows(node, "metrics", "scrape", "add", "host", address, "--interval", "5s")
                    .getFirst();
            assertThat(added.getString("problem")).isEmpty();
            assertThat(added.getInt("samples")).isGreaterThan(100);
            awaitSeries(
                    node,
                    "node_memory_MemTotal_bytes{job='host'} == on(node) node_memory_MemTotal_bytes{job='node'}",
                    1);
            node.send("metrics", "watch", "node_load1{job='host'}").ok();

            node.kill();
            NodeProcess again = network.node("elm");
            TestNetwork.awaitActive(again, "telemetry");
            assertThat(rows(again, "metrics", "scrape", "list")).hasSize(1);
            awaitSeries(again, "anomaly_score{metric='node_load1',instance='" + address + "'}", 1);

            exporter.destroyForcibly().waitFor();
            awaitSeries(again, "up{job='host'} == 0", 1);
            awaitSeries(again, "node_load1{job='host'} or anomaly_score{job='host'}", 0);
            again.send("metrics", "scrape", "remove", "host").ok();
            awaitSeries(again, "up{job='host'}", 0);
        } finally {
            exporter.destroyForcibly().waitFor();
        }
    }

    @Test
    void a_spike_in_a_scraped_series_is_listed_as_an_anomaly() throws Exception {
        // Samples with their own timestamps end the detector's warm-up in one scrape.
        var text = new StringBuilder();
        long now = System.currentTimeMillis();
        for (int age = 400; age >= 0; age--) {
            text.append("pump_celsius %d %d\n".formatted(age == 0 ? 90 : 20, now - 1000L * age));
        }
        HttpServer exporter = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write(text.toString().getBytes(StandardCharsets.UTF_8));
            }
        });
        exporter.start();
        try (var network = new TestNetwork(temp)) {
            NodeProcess node = start(network);
            String address = "127.0.0.1:" + exporter.getAddress().getPort();
            node.send("metrics", "scrape", "add", "pump", address, "--interval", "1d")
                    .ok();
            awaitSeries(node, "anomaly_score{metric='pump_celsius'} > 0.9", 1);
            assertThat(node.send("metrics", "anomalies", "--since", "1h").ok().out())
                    .contains("pump_celsius{instance=");
        } finally {
            exporter.stop(0);
        }
    }
}
