package network.mycelium.bench.telemetry;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import network.mycelium.testkit.FreePorts;
import network.mycelium.testkit.Metric;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import org.json.JSONObject;

/// Measures the time from a firing rule to a webhook, beside Prometheus with Alertmanager, and the time from the kill
/// of a member to `MemberDown`. Three nodes run with the default settings.
public final class TelemetryAlertBench {
    private static final int ALERTS = Integer.getInteger("alerts", 10);
    private static final int KILLS = Integer.getInteger("kills", 3);
    /// A new alert every three seconds.
    private static final String RULES = """
            groups:
              - name: bench
                interval: 1s
                rules:
                  - {alert: Round, expr: 'count_values("round", floor(vector(time() / 3)))'}
            """;

    private final Path work;
    private final HttpServer webhook;
    private final BlockingQueue<Arrival> arrivals = new LinkedBlockingQueue<>();
    private final Metric fired = new Metric("Rule fires to webhook", "ms");
    private final Metric killed = new Metric("Member killed to webhook", "s");

    private record Arrival(Instant time, JSONObject alert) {
        String label(String name) {
            return alert.getJSONObject("labels").optString(name);
        }

        boolean is(String name, String status) {
            return label("alertname").equals(name) && alert.getString("status").equals(status);
        }
    }

    private TelemetryAlertBench(Path work) throws IOException {
        this.work = work;
        webhook = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        webhook.createContext("/", exchange -> {
            try (exchange) {
                String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
                Instant now = Instant.now();
                new JSONObject(body)
                        .getJSONArray("alerts")
                        .forEach(alert -> arrivals.add(new Arrival(now, (JSONObject) alert)));
                exchange.sendResponseHeaders(200, -1);
            }
        });
    }

    /// @param args an empty directory; `--json` or nothing
    public static void main(String[] args) throws Exception {
        var bench = new TelemetryAlertBench(Path.of(args[0]));
        Path rules = Files.writeString(bench.work.resolve("bench.yml"), RULES);
        bench.webhook.start();
        try {
            bench.measureNodes(rules);
            if (Files.isExecutable(PrometheusProcess.PROGRAM)) {
                bench.measurePrometheus(rules);
            }
        } finally {
            bench.webhook.stop(0);
        }
        Metric.print(List.of(bench.fired, bench.killed), List.of(args).contains("--json"));
    }

    private String url() {
        return "http://127.0.0.1:%d/".formatted(webhook.getAddress().getPort());
    }

    private void measureNodes(Path rules) throws Exception {
        try (var network = new TestNetwork(Files.createDirectory(work.resolve("nodes")))) {
            List<NodeProcess> all = new ArrayList<>(network.network(3));
            NodeProcess founder = all.getFirst();
            TestNetwork.direct(founder, "telemetry");
            all.forEach(node -> TestNetwork.awaitActive(node, "telemetry"));
            founder.send("alert", "channel", "ops", "--webhook", url()).ok();
            founder.send("alert", "rules", "add", rules.toString()).ok();
            latencies().forEach(fired::ours);
            founder.send("alert", "rules", "remove", "bench").ok();

            // One of the three evaluates the rule, so that its kill includes a failover.
            for (int kill = 0; kill < KILLS; kill++) {
                NodeProcess victim = all.get(kill % all.size());
                Instant began = Instant.now();
                victim.kill();
                Arrival down = next(arrival -> arrival.is("MemberDown", "firing"));
                killed.ours(Duration.between(began, down.time).toMillis() / 1e3);
                NodeProcess restarted = network.node(victim.home.getFileName().toString());
                all.set(kill % all.size(), restarted);
                next(arrival -> arrival.is("MemberDown", "resolved"));
                TestNetwork.awaitActive(restarted, "telemetry");
            }
        }
    }

    private void measurePrometheus(Path rules) throws Exception {
        Path routes = Files.writeString(work.resolve("routes.yml"), """
                route: {receiver: hook, group_by: [round], group_wait: 0s}
                receivers: [{name: hook, webhook_configs: [{url: "%s"}]}]
                """.formatted(url()));
        try (var ports = new FreePorts(1)) {
            String address = "127.0.0.1:" + ports.numbers().getFirst();
            Process alertmanager = new ProcessBuilder(
                            "prometheus-alertmanager",
                            "--config.file=" + routes,
                            "--storage.path=" + work.resolve("alertmanager"),
                            "--web.listen-address=" + address,
                            "--cluster.listen-address=")
                    .redirectErrorStream(true)
                    .redirectOutput(work.resolve("alertmanager.log").toFile())
                    .start();
            String configuration = """
                    rule_files: ["%s"]
                    alerting: {alertmanagers: [{static_configs: [{targets: ["%s"]}]}]}
                    """.formatted(rules, address);
            try (var _ = new PrometheusProcess(work.resolve("prometheus"), configuration)) {
                latencies().forEach(millis -> fired.peer("Prometheus", millis));
            } finally {
                alertmanager.destroyForcibly().waitFor();
            }
        }
    }

    /// From the evaluation at which each alert fired. The first alert is left out, since it meets a system that starts.
    private List<Double> latencies() throws InterruptedException {
        arrivals.clear();
        Set<String> seen = new HashSet<>();
        List<Double> millis = new ArrayList<>();
        while (millis.size() <= ALERTS) {
            Arrival first = next(arrival -> arrival.is("Round", "firing") && seen.add(arrival.label("round")));
            Instant started = Instant.parse(first.alert.getString("startsAt"));
            millis.add(Duration.between(started, first.time).toNanos() / 1e6);
        }
        return millis.subList(1, millis.size());
    }

    private Arrival next(Predicate<Arrival> wanted) throws InterruptedException {
        while (true) {
            Arrival arrival = arrivals.poll(TestNetwork.SOON.toSeconds(), TimeUnit.SECONDS);
            if (arrival == null) {
                throw new IllegalStateException("The webhook has not received the expected alert.");
            }
            if (wanted.test(arrival)) {
                return arrival;
            }
        }
    }
}
