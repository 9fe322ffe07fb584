package network.mycelium.telemetry.provider.notify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.telemetry.channel.Notification;
import network.mycelium.telemetry.channel.NotifiedAlert;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.testkit.FreePorts;
import org.json.JSONObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Sends the same alerts to a webhook directly and through a real Alertmanager, and compares the payloads.
@Tag("slow")
class AlertmanagerTest {
    private static final Path PROGRAM = Path.of("/usr/bin/prometheus-alertmanager");

    private final Instant start = Instant.now().minusSeconds(60).truncatedTo(ChronoUnit.SECONDS);

    @TempDir
    Path temp;

    private Process alertmanager(String address, TestReceiver receiver) throws Exception {
        Path config = Files.writeString(temp.resolve("alertmanager.yml"), """
                route: {receiver: ops, group_by: [alertname], group_wait: 0s, group_interval: 1s}
                receivers: [{name: ops, webhook_configs: [{url: "%s"}]}]
                """.formatted(receiver.url()));
        return new ProcessBuilder(
                        PROGRAM.toString(),
                        "--config.file=" + config,
                        "--storage.path=" + temp.resolve("data"),
                        "--web.listen-address=" + address,
                        "--web.route-prefix=/prefix",
                        "--cluster.listen-address=")
                .redirectErrorStream(true)
                .redirectOutput(temp.resolve("log").toFile())
                .start();
    }

    private Notification notification(boolean firing) {
        var alert = new NotifiedAlert(
                Labels.of("alertname", "Disk", "node", "Tromsø \"1\"\n\\ <b>🔥"),
                Map.of("summary", "full\tsoon"),
                firing,
                start,
                firing ? Optional.empty() : Optional.of(start.plusSeconds(30)),
                "0");
        return new Notification("{}:{alertname=\"Disk\"}", Labels.of("alertname", "Disk"), List.of(alert));
    }

    /// Blanks the two fields that depend on the sender.
    private static Map<String, Object> comparable(JSONObject payload) {
        assertThat(payload.has("externalURL")).isTrue();
        payload.getJSONArray("alerts").getJSONObject(0).put("fingerprint", "");
        return payload.put("externalURL", "").toMap();
    }

    @Test
    void an_alertmanager_accepts_our_alerts_and_posts_the_same_payload() throws Exception {
        assumeTrue(Files.isExecutable(PROGRAM), "needs prometheus-alertmanager");
        try (var ports = new FreePorts(1);
                var theirs = new TestReceiver();
                var ours = new TestReceiver();
                var node = new TestNotifier(temp.resolve("stores"))) {
            String address = "127.0.0.1:" + ports.numbers().getFirst();
            Process alertmanager = alertmanager(address, theirs);
            try {
                await().until(() -> Files.readString(temp.resolve("log")).contains("TLS is disabled"));
                node.ok("channel am --alertmanager http://" + address + "/prefix/");
                node.ok("channel ops --webhook " + ours.url());
                for (boolean firing : List.of(true, false)) {
                    var forwarded = node.dispatcher.send("am", notification(firing));
                    var _ = node.dispatcher.send("ops", notification(firing));
                    node.settle();
                    assertThat(forwarded).isCompleted();
                    await().until(() ->
                            theirs.accepted().size() == ours.accepted().size());
                    assertThat(comparable(ours.accepted().getLast()))
                            .isEqualTo(comparable(theirs.accepted().getLast()));
                }

                var dotted = new NotifiedAlert(
                        Labels.of("alertname", "Dotted", "k8s.pod", "a"), Map.of(), true, start, Optional.empty(), "1");
                var sent = node.dispatcher.send("am", new Notification("dotted", Labels.EMPTY, List.of(dotted)));
                node.settle();
                assertThat(sent).isCompleted();
                await().until(() -> theirs.requests.getLast().body().contains("k8s_pod"));
                node.ok("channel am --alertmanager http://" + address);
                assertThat(node.run("test am").err()).contains("HTTP 404");
            } finally {
                alertmanager.destroyForcibly().waitFor();
            }
        }
    }
}
