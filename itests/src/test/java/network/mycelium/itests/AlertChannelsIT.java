package network.mycelium.itests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.mycelium.testkit.TestNetwork.awaitActive;
import static network.mycelium.testkit.TestNetwork.direct;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import org.json.JSONObject;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Alert channels on real nodes.
@Tag("telemetry")
class AlertChannelsIT {
    private static final String TOKEN = "T0KEN-of-the-hook";

    private final List<JSONObject> accepted = new CopyOnWriteArrayList<>();
    private volatile int status = 200;
    private HttpServer receiver;

    @TempDir
    Path temp;

    @BeforeEach
    void startReceiver() throws IOException {
        receiver = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/" + TOKEN, exchange -> {
            try (exchange) {
                var payload =
                        new JSONObject(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
                int code = status;
                if (code == 200) {
                    accepted.add(payload);
                }
                exchange.sendResponseHeaders(code, -1);
            }
        });
        receiver.start();
    }

    @AfterEach
    void stopReceiver() {
        receiver.stop(0);
    }

    private String url() {
        return "http://127.0.0.1:" + receiver.getAddress().getPort() + "/" + TOKEN;
    }

    private static void awaitChannel(NodeProcess node, String status) {
        await().untilAsserted(() -> assertThat(rows(node, "alert", "channels"))
                .extracting(row -> row.getString("status"))
                .containsExactly(status));
    }

    @Test
    void a_channel_is_shared_by_all_members_and_its_url_stays_secret() throws Exception {
        try (var network = new TestNetwork(temp)) {
            List<NodeProcess> all = network.network(2);
            NodeProcess founder = all.getFirst();
            NodeProcess member = all.getLast();
            direct(founder, "telemetry");
            all.forEach(node -> awaitActive(node, "telemetry"));
            // The matcher keeps the host's own alerts away.
            founder.send("alert", "channel", "ops", "--webhook", url(), "--match", "team=none")
                    .ok();
            awaitChannel(member, "unused");
            member.send("alert", "test", "ops").ok();
            assertThat(accepted).extracting(payload -> payload.get("version")).containsExactly("4");
            awaitChannel(founder, "ok");

            status = 500;
            assertThat(member.send("alert", "test", "ops").err()).contains("HTTP 500");
            awaitChannel(founder, "failing");
            assertThat(member.send("node", "health").err()).contains("The alert channel ops fails");
            assertThat(member.send("node", "metrics").out()).contains("mycelium_alert_deliveries_total");
            assertThat(member.send("alert", "channel", "ops", "--remove").exit())
                    .isNotZero();

            String exported = founder.send("network", "export").ok().out();
            assertThat(exported).contains("alert-channels");
            assertThat(exported + founder.send("alert", "channels", "--json").out() + member.output())
                    .doesNotContain(TOKEN);
            assertThat(founder.send("node", "log").ok().out())
                    .contains("--webhook http://127.0.0.1")
                    .doesNotContain(TOKEN);
            Path file = Files.writeString(temp.resolve("state.json"), exported);
            assertThat(founder.send("network", "apply", "--file", file.toString(), "--yes")
                            .ok()
                            .out())
                    .contains("unchanged")
                    .doesNotContain("done");

            founder.send("alert", "channel", "ops", "--remove").ok();
            await().until(() -> rows(member, "alert", "channels").isEmpty());
        }
    }

    @Test
    void a_pending_notification_is_delivered_after_the_node_is_killed() throws Exception {
        try (var network = new TestNetwork(temp)) {
            NodeProcess node = network.founder();
            node.send("component", "load", "telemetry").ok();
            status = 503;
            node.send("alert", "channel", "ops", "--webhook", url(), "--match", "team=ops")
                    .ok();
            Path rules = Files.writeString(
                    temp.resolve("house.yml"),
                    "groups: [{name: doors, rules: [{alert: DoorOpen, expr: vector(1), labels: {team: ops}}]}]");
            node.send("alert", "rules", "add", rules.toString()).ok();
            awaitChannel(node, "failing");
            node.kill();

            status = 200;
            NodeProcess again = network.node("founder");
            awaitActive(again, "telemetry");
            awaitChannel(again, "ok");
            await().untilAsserted(() ->
                    assertThat(again.send("alert", "list").ok().out()).contains("DoorOpen"));
            again.send("alert", "rules", "remove", "house").ok();
            await().until(() -> accepted.getLast().get("status").equals("resolved"));
            assertThat(accepted).extracting(payload -> payload.get("status")).containsExactly("firing", "resolved");
        }
    }

    @Test
    void mail_is_loaded_for_a_delivery_and_leaves_nothing_behind() throws Exception {
        try (var network = new TestNetwork(temp);
                var smtp = new SmtpServer("boss@example.org", "right-password")) {
            NodeProcess node = network.set("network.mycelium.component", "linger.millis = 2000")
                    .founder();
            node.send("component", "load", "telemetry").ok();
            setMail(node, smtp, "wrong-password");
            assertThat(JvmContent.traces(node, "angus")).isEmpty();
            assertThat(node.send("alert", "test", "boss").err())
                    .contains("refused the login")
                    .doesNotContain("wrong-password");

            setMail(node, smtp, "right-password");
            node.send("alert", "test", "boss").ok();
            assertThat(smtp.messages).singleElement().asString().contains("Subject: [FIRING:1] TestAlert");
            JvmContent.awaitGone(node, "angus");
            JvmContent.awaitGone(node, "telemetry.mail");

            node.send("alert", "test", "boss").ok();
            assertThat(smtp.messages).hasSize(2);
            node.send("alert", "channel", "ops", "--webhook", url()).ok();
            node.send("alert", "test", "ops").ok();
            node.send("component", "unload", "telemetry").ok();
            JvmContent.awaitGone(node, "angus");
            JvmContent.awaitGone(node, "provider.notify");
            assertThat(node.output()).doesNotContain("-password");
        }
    }

    private void setMail(NodeProcess node, SmtpServer smtp, String password) throws IOException {
        Path file = Files.writeString(temp.resolve("secret.txt"), password + "\n");
        String command = "alert channel boss --mail boss@example.org --tls none --match team=none --secret smtp"
                + " --smtp %s --secret-file %s".formatted(smtp.address(), file);
        node.send(command.split(" ")).ok();
    }
}
