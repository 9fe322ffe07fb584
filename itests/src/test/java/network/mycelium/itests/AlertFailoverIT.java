package network.mycelium.itests;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import network.mycelium.identity.Rendezvous;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import org.json.JSONObject;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Alerts on three real nodes, with a webhook that records what it receives.
@Tag("telemetry")
class AlertFailoverIT {
    private static final String RULES = """
            groups:
              - name: %s
                rules:
                  - alert: DoorOpen
                    expr: count(up{job="node", node="founder"}) > 0
                    for: 2s
                    labels: {severity: critical}
                    annotations: {summary: "{{ $value }} door is open"}
            """;
    private static final String DRAIN = """
            name: site
            alert-rules:
              drain:
                groups:
                  - name: drain
                    scope: node
                    rules:
                      - {alert: Worn, expr: 'up{job="node", node="node2"}', action: drain}
            """;

    @TempDir
    Path temp;

    private final List<JSONObject> received = new CopyOnWriteArrayList<>();
    private HttpServer webhook;

    @BeforeEach
    void listen() throws IOException {
        webhook = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        webhook.createContext("/", exchange -> {
            try (exchange) {
                received.add(new JSONObject(new String(exchange.getRequestBody().readAllBytes(), UTF_8)));
                exchange.sendResponseHeaders(200, -1);
            }
        });
        webhook.start();
    }

    @AfterEach
    void stop() {
        webhook.stop(0);
    }

    @Test
    void an_alert_outlasts_its_evaluator_and_a_rule_drains_a_node() throws Exception {
        try (var network =
                new TestNetwork(temp).withShortTimeouts().set("network.mycelium.telemetry", "interval.seconds = 1")) {
            List<NodeProcess> all = network.network(3);
            NodeProcess founder = all.getFirst();
            TestNetwork.direct(founder, "telemetry");
            all.forEach(node -> TestNetwork.awaitActive(node, "telemetry"));
            String url =
                    "http://127.0.0.1:%d/hook".formatted(webhook.getAddress().getPort());
            founder.send("alert", "channel", "ops", "--webhook", url).ok();
            hasTheSeriesOfTheBuiltInRules(founder);

            addsRules(founder, groupOf(all.get(1), all));
            await().until(() -> statuses("DoorOpen").contains("firing"));
            JSONObject before = awaitAlert(founder, "DoorOpen", "node1");
            assertThat(before.getString("detail")).isEqualTo("1 door is open");
            all.get(2).send("alert", "ack", "DoorOpen", "--comment", "on it").ok();

            all.get(1).kill();
            await().until(() -> statuses("MemberDown").contains("firing"));
            JSONObject after = awaitAlert(founder, "DoorOpen", "founder", "node2");
            assertThat(after.getString("since")).isEqualTo(before.getString("since"));
            assertThat(after.getString("acknowledgedBy")).isEqualTo("node2");
            assertThat(founder.send("alert", "list").ok().out())
                    .containsPattern("MemberDown +node1 +critical +\\d+s +unreachable");

            NodeProcess restarted = network.node("node1");
            await().atMost(TestNetwork.SOON).until(() -> statuses("MemberDown").contains("resolved"));
            assertThat(awaitAlert(restarted, "DoorOpen", "node1").getString("since"))
                    .isEqualTo(before.getString("since"));
            assertThat(statuses("DoorOpen")).containsOnly("firing").hasSizeLessThanOrEqualTo(2);
            await().until(() -> restarted.send("alert", "history").ok().out().contains("MemberDown"));

            answersPrometheusClients(founder);
            drains(founder);
            founder.send("alert", "rules", "remove", "house").ok();
            await().until(() -> statuses("DoorOpen").contains("resolved"));
        }
    }

    @Test
    void the_dashboard_acknowledges_and_silences_an_alert() throws Exception {
        assumeTrue(Browser.program().isPresent(), "Chromium is missing");
        try (var network = new TestNetwork(temp).set("network.mycelium.telemetry", "interval.seconds = 1");
                var browser = new Browser(temp.resolve("browser"))) {
            NodeProcess founder = network.node("founder");
            founder.send("component", "load", "telemetry").ok();
            assertThat(founder.send("alert", "rules", "list").ok().out())
                    .as("before the node is in a network")
                    .contains("builtin");
            network.init(founder);
            Path file = Files.writeString(
                    temp.resolve("house.yml"), RULES.formatted("doors").replace("door is", "<img src=x> is"));
            founder.send("alert", "rules", "add", file.toString()).ok();
            browser.open(HttpAccess.open(founder, "dashboard", "standard").dashboard());
            var page = new DashboardPage(browser);
            browser.awaitText("1 <img src=x> is open");

            page.clickRow("alerts", "DoorOpen", "Acknowledge");
            page.confirm(Map.of("note", "on it"), "Acknowledge", "until the alert resolves");
            page.clickRow("alerts", "DoorOpen", "Silence");
            page.confirm(Map.of(), "Silence", "No channel is notified");
            assertThat(founder.send("alert", "list").ok().out()).contains("[acknowledged] [silenced]");

            page.click("#silences", "End");
            page.confirm(Map.of(), "End", "notify again");
            assertThat(TestNetwork.rows(founder, "alert", "silences")).isEmpty();
        }
    }

    /// The name of a group that this node evaluates.
    private static String groupOf(NodeProcess evaluator, List<NodeProcess> all) {
        List<String> peers = all.stream().map(TestNetwork::peer).toList();
        String wanted = TestNetwork.peer(evaluator);
        return Stream.iterate(0, number -> number + 1)
                .map(number -> "doors" + number)
                .filter(name ->
                        Rendezvous.order("house/" + name, peers).getFirst().equals(wanted))
                .findFirst()
                .orElseThrow();
    }

    private static void hasTheSeriesOfTheBuiltInRules(NodeProcess node) {
        for (String expression : List.of(
                "count(mycelium_member_up == 1) == 3",
                "mycelium_directive_replicas_running{directive=\"telemetry\"} == 3",
                "mycelium_directive_replicas_desired{directive=\"telemetry\"} == 3",
                "count(count by (node) (mycelium:filesystem_full_in:seconds)) == 3",
                "count(node_memory_MemAvailable_bytes / node_memory_MemTotal_bytes) == 3",
                "count(abs(mycelium_clock_offset_seconds) < 5) == 3",
                "count(mycelium_health_check_problems{check=\"alerts\"} == 0) == 3")) {
            await().alias(expression)
                    .untilAsserted(() -> assertThat(node.send("metrics", "query", expression)
                                    .ok()
                                    .out())
                            .doesNotContain("No series"));
        }
    }

    private void addsRules(NodeProcess node, String group) throws IOException {
        Path file = temp.resolve("house.yml");
        Files.writeString(file, RULES.formatted(group).replace("\n", "\r\n"), UTF_16);
        assertThat(node.send("alert", "rules", "add", file.toString()).ok().out())
                .contains("Added house with 1 rule.");

        Files.writeString(file, RULES.formatted(group).replace("2s", "soon"));
        NodeProcess.Answer refused = node.send("alert", "rules", "add", file.toString());
        assertThat(refused.exit()).isNotZero();
        assertThat(refused.err()).contains("house.yml line 6", "invalid duration");
        assertThat(node.send("alert", "rules", "show", "house").ok().out()).contains("for: 2s");
    }

    private static void answersPrometheusClients(NodeProcess node) throws Exception {
        HttpAccess http = HttpAccess.open(node, "http", "read-only");
        assertThat(http.get("/api/v1/prometheus/api/v1/alerts").body())
                .contains("\"alertname\":\"DoorOpen\"", "\"state\":\"firing\"");
        assertThat(http.get("/api/v1/prometheus/rules?type=record").body())
                .contains("mycelium:filesystem_full_in:seconds")
                .doesNotContain("DoorOpen");
        assertThat(http.get("/api/v1/prometheus/query?query=ALERTS").body()).contains("DoorOpen");
    }

    private void drains(NodeProcess founder) throws IOException {
        Path file = Files.writeString(temp.resolve("site.yaml"), DRAIN);
        founder.send("network", "apply", file.toString(), "--yes").ok();
        await().untilAsserted(() -> assertThat(founder.send("metrics", "query", "mycelium_member_maintenance == 1")
                        .ok()
                        .out())
                .contains("node2")
                .doesNotContain("node1", "founder"));
    }

    private static JSONObject awaitAlert(NodeProcess node, String name, String... evaluators) {
        return await().atMost(TestNetwork.SOON)
                .ignoreExceptions()
                .until(
                        () -> TestNetwork.rows(node, "alert", "list", name),
                        rows -> rows.size() == 1
                                && List.of(evaluators).contains(rows.getFirst().getString("evaluator")))
                .getFirst();
    }

    private List<String> statuses(String alert) {
        return received.stream()
                .filter(message -> message.getJSONObject("groupLabels")
                        .getString("alertname")
                        .equals(alert))
                .map(message -> message.getString("status"))
                .toList();
    }
}
