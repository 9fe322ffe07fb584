package network.mycelium.itests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import network.mycelium.bench.telemetry.PrometheusClient;
import network.mycelium.bench.telemetry.PrometheusProcess;
import network.mycelium.testkit.FreePorts;
import network.mycelium.testkit.NodeProcess;
import org.json.JSONArray;
import org.json.JSONObject;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Debian's Prometheus scrapes a shop and writes to a node. Then clients query both.
@Tag("telemetry")
class PrometheusClientsIT {
    private static final String ALL = "{job='shop'}[1h]";
    private static final String CONFIGURATION = """
            global: {scrape_interval: 200ms}
            scrape_configs:
              - job_name: shop
                static_configs: [{targets: ['127.0.0.1:%d'], labels: {node: elm}}]
            remote_write:
              - url: %swrite
                authorization: {credentials: %s}
                queue_config: {max_shards: 1, batch_send_deadline: 100ms, max_backoff: 500ms}
                metadata_config: {send_interval: 1s}
            """;
    private static final AtomicInteger SCRAPES = new AtomicInteger();

    @TempDir
    static Path temp;

    private static FreePorts ports;
    private static NodeProcess node;
    private static HttpServer shop;
    private static PrometheusProcess prometheus;
    private static PrometheusClient reader;
    private static PrometheusClient writer;
    /// Seconds. Both servers have all samples up to this time.
    private static BigDecimal end;

    @BeforeAll
    static void start() throws Exception {
        assumeTrue(Files.isExecutable(PrometheusProcess.PROGRAM), "prometheus and promtool are not installed");
        ports = new FreePorts(1);
        Path config = Files.createDirectories(temp.resolve("home/config"));
        Files.writeString(
                config.resolve("network.mycelium.http.conf"),
                "port = " + ports.numbers().getFirst() + "\n");
        node = NodeProcess.start(temp.resolve("home"));
        node.send("component", "load", "telemetry").ok();
        node.send("telemetry", "status").ok();
        node.send("component", "load", "http").ok();
        reader = client("read-only");
        writer = client("standard");
        shop = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        shop.createContext("/metrics", exchange -> respond(exchange, page(SCRAPES.incrementAndGet())));
        shop.createContext("/api/", PrometheusClientsIT::addToken);
        shop.start();
        prometheus = new PrometheusProcess(
                temp.resolve("prometheus"),
                CONFIGURATION.formatted(shop.getAddress().getPort(), writer.root(), writer.token()));
        await().until(() -> SCRAPES.get() > 30);
        end = offTheSamples(awaitAcknowledged());
    }

    @AfterAll
    static void stop() throws Exception {
        try (var _ = ports;
                var _ = node;
                var _ = prometheus) {
            if (shop != null) {
                shop.stop(0);
            }
        }
    }

    private static PrometheusClient client(String access) throws IOException {
        String json = node.send("http", "token", "new", access, "--access", access, "--json")
                .ok()
                .out();
        return PrometheusClient.ofNode(ports.numbers().getFirst(), new JSONObject(json).getString("token"));
    }

    /// One counter is reset, and one series disappears, so that Prometheus sends a stale marker.
    private static String page(int scrape) {
        return """
                orders_total{till="a"} %d
                orders_total{till="b"} %d
                stock{till="a",item="Äpfel \\"rot\\"\\n"} %s
                stock{till="b",item="pears"} %d
                odd{kind="nan"} NaN
                odd{kind="inf"} +Inf
                odd{kind="tiny"} 1.5e-9
                wait_seconds_bucket{le="0.5"} %d
                wait_seconds_bucket{le="2.5"} %d
                wait_seconds_bucket{le="+Inf"} %d
                %s
                """.formatted(
                        1_000_000 + scrape * scrape,
                        (scrape < 20 ? 1_000_000 : 10_000) + 3 * scrape,
                        20 + 5 * Math.sin(scrape),
                        100 - scrape % 7,
                        9000 + 5 * scrape,
                        9500 + 9 * scrape,
                        9900 + 10 * scrape,
                        scrape < 25 ? "sale 1" : "");
    }

    private static void respond(HttpExchange exchange, String text) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(text.getBytes(UTF_8));
        }
    }

    /// In promtool 2.42, only `query range` can send a token.
    private static void addToken(HttpExchange exchange) throws IOException {
        String form = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
        String target = exchange.getRequestURI().toString().substring(1);
        try {
            respond(
                    exchange,
                    reader.get(target + (target.contains("?") ? "&" : "?") + form)
                            .body());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
    }

    /// Waits until the node has acknowledged all samples up to the present, and returns that time in milliseconds.
    private static long awaitAcknowledged() {
        long now = System.currentTimeMillis();
        await().until(() ->
                1000 * prometheus.metric("prometheus_remote_storage_queue_highest_sent_timestamp_seconds") > now);
        return now;
    }

    /// A slightly earlier time at which no sample lies on the edge of a window, which only Prometheus 2 includes.
    private static BigDecimal offTheSamples(long millis) throws Exception {
        Set<Long> taken = points(prometheus.client.data("query", "query", "up[1h]")).keySet().stream()
                .map(point -> point.millis % 100)
                .collect(Collectors.toSet());
        long free = LongStream.iterate(millis, time -> time - 1)
                .limit(100)
                .filter(time -> time % 100 != 0 && !taken.contains(time % 100))
                .findFirst()
                .orElseThrow();
        return BigDecimal.valueOf(free, 3);
    }

    private record Point(Map<String, Object> labels, long millis) {}

    private static Map<Point, String> points(JSONObject data) {
        Map<Point, String> points = new HashMap<>();
        for (Object element : data.getJSONArray("result")) {
            var series = (JSONObject) element;
            Map<String, Object> labels =
                    new TreeMap<>(series.getJSONObject("metric").toMap());
            for (Object sample : series.optJSONArray("values", new JSONArray().put(series.opt("value")))) {
                var pair = (JSONArray) sample;
                points.put(new Point(labels, Math.round(pair.getDouble(0) * 1000)), pair.getString(1));
            }
        }
        return points;
    }

    /// @return the number of points
    private static int compare(String route, Object... parameters) throws Exception {
        Map<Point, String> expected = points(prometheus.client.data(route, parameters));
        Map<Point, String> actual = points(reader.data(route, parameters));
        assertThat(actual.keySet()).isEqualTo(expected.keySet());
        expected.forEach((point, value) -> {
            if (!value.equals(actual.get(point))) {
                assertThat(Double.parseDouble(actual.get(point)))
                        .as("%s", point)
                        .isCloseTo(Double.parseDouble(value), withinPercentage(1e-6));
            }
        });
        return expected.size();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{job='shop', __name__!~'scrape_.*'}",
                "sale or absent(sale)",
                "rate(orders_total[2s])",
                "sum by (node) (increase(orders_total[3s]))",
                "irate(orders_total[2s]) + resets(orders_total[3s])",
                "delta(stock[2s] offset 300ms)",
                "predict_linear(stock{till='a'}[3s], 10)",
                "quantile_over_time(0.9, stock[2s]) - stddev_over_time(stock[2s])",
                "max_over_time(sum(stock)[2s:500ms])",
                "histogram_quantile(0.8, sum by (le) (rate(wait_seconds_bucket[2s])))",
                "topk(1, stock) or bottomk(1, odd)",
                "orders_total / on (till) group_left (item) stock > 1000",
                "count_values('value', odd * 2)",
                "label_replace(stock, 'first', '$1', 'item', '(p).*') unless on (till) orders_total < 20000",
                "timestamp(stock @ end()) - time()"
            })
    void the_node_answers_a_query_as_prometheus_does(String query) throws Exception {
        compare("query", "query", query, "time", end);
        assertThat(compare(
                        "query_range",
                        "query",
                        query,
                        "start",
                        end.subtract(BigDecimal.TEN.pow(2)),
                        "end",
                        end,
                        "step",
                        "0.3"))
                .isPositive();
    }

    @Test
    void acknowledged_samples_survive_a_kill_and_the_others_are_sent_again() throws Exception {
        awaitAcknowledged();
        node.kill();
        node = NodeProcess.start(node.home);

        assertNothingIsLost();
    }

    @Test
    void no_sample_is_lost_while_either_component_is_absent() throws Exception {
        node.send("component", "unload", "telemetry").ok();
        assertThat(writer.write(new byte[] {0}).statusCode()).isEqualTo(503);
        double retried = prometheus.metric("prometheus_remote_storage_samples_retried_total");
        await().until(() -> prometheus.metric("prometheus_remote_storage_samples_retried_total") > retried);
        node.send("component", "load", "telemetry").ok();
        assertNothingIsLost();

        node.send("component", "unload", "http").ok();
        assertThat(node.send("metrics", "query", "orders_total").ok().out()).contains("TILL");
        node.send("component", "load", "http").ok();
        assertNothingIsLost();
    }

    private static void assertNothingIsLost() throws Exception {
        Object[] all = {"query", ALL, "time", BigDecimal.valueOf(awaitAcknowledged(), 3)};
        assertThat(points(reader.data("query", all)))
                .hasSizeGreaterThan(400)
                .isEqualTo(points(prometheus.client.data("query", all)));
    }

    @Test
    void a_read_only_token_posts_queries_but_cannot_write() throws Exception {
        byte[] empty = {0};

        assertThat(reader.post("query", "query", "up").statusCode()).isEqualTo(200);
        assertThat(reader.write(empty).statusCode()).isEqualTo(403);
        assertThat(reader.post("write").statusCode()).isEqualTo(403);
        assertThat(writer.write(empty).statusCode()).isEqualTo(204);
        assertThat(new PrometheusClient(reader.root(), "wrong")
                        .post("query", "query", "up")
                        .statusCode())
                .isEqualTo(401);
    }

    @Test
    void promtool_prints_the_same_for_the_node_and_for_prometheus() throws Exception {
        String proxy = "http://127.0.0.1:" + shop.getAddress().getPort();
        String peer = prometheus.client.root().toString();
        long last = end.longValue();
        String[] range = {
            "stock",
            "--start=" + (last - 9),
            "--end=" + last,
            "--step=1s",
            "--header=Authorization=Bearer " + reader.token()
        };

        assertThat(promtool("range", reader.root().toString(), range)).isEqualTo(promtool("range", peer, range));
        assertThat(promtool("instant", proxy, "odd", "--time=" + last))
                .isEqualTo(promtool("instant", peer, "odd", "--time=" + last));
        assertThat(promtool("series", proxy, "--match=stock")).isEqualTo(promtool("series", peer, "--match=stock"));
        assertThat(promtool("labels", proxy, "till")).containsExactly("a", "b");
    }

    /// The sorted lines of the output.
    private static List<String> promtool(String kind, String server, String... arguments) throws Exception {
        List<String> command = Stream.concat(
                        Stream.of("/usr/bin/promtool", "query", kind, server), Stream.of(arguments))
                .toList();
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        assertThat(output).isNotBlank();
        return output.lines().sorted(Comparator.naturalOrder()).toList();
    }

    /// The requests follow the source of Grafana's data source: its health check, a panel and the label browser.
    @Test
    void the_requests_of_grafana_are_answered_without_warnings() throws Exception {
        long to = end.longValue();
        String period = "start=" + (to - 3600) + "&end=" + to + "&limit=40000";

        assertThat(reader.data("query", "query", "1+1", "time", 4).get("result"))
                .hasToString("[4,\"2\"]");
        assertThat(reader.get("api/v1/status/buildinfo").body())
                .contains("\"version\":\"3.")
                .doesNotContain("features");
        assertThat(compare("query_range", "query", "sale", "start", to - 3600, "end", to, "step", 1, "timeout", "60s"))
                .isPositive();
        Map<String, String> expected = Map.of(
                reader.get("api/v1/label/__name__/values?" + period).body(), "\"orders_total\"",
                reader.get("api/v1/label/till/values?match%5B%5D=stock&" + period)
                                .body(),
                        "[\"a\",\"b\"]",
                reader.post("api/v1/labels?" + period, "match[]", "{__name__=\"odd\"}")
                                .body(),
                        "\"job\",\"kind\"",
                reader.post("api/v1/series?" + period, "match[]", "{__name__!=\"\"}")
                                .body(),
                        "\"pears\"",
                reader.post("api/v1/query_exemplars", "query", "up", "start", 1, "end", to)
                                .body(),
                        "[]",
                reader.get("api/v1/metadata").body(), "{}");
        expected.forEach(
                (body, part) -> assertThat(body).contains("\"success\"", part).doesNotContain("warnings"));
    }

    @Test
    void the_servlet_hides_no_command_of_the_api_description() throws Exception {
        Set<String> paths = new JSONObject(reader.get("../openapi.json").body())
                .getJSONObject("paths")
                .keySet();

        assertThat(paths)
                .contains("/telemetry/status", "/metrics/query")
                .noneMatch(path -> path.startsWith("/prometheus"));
        assertThat(reader.get("../telemetry/status").statusCode()).isEqualTo(200);
    }
}
