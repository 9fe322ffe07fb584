package network.mycelium.telemetry.provider.sensor;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import network.mycelium.node.command.UsageException;
import network.mycelium.node.metrics.Metric;
import network.mycelium.telemetry.provider.cluster.Members;
import network.mycelium.telemetry.sensor.SensorDriver;
import network.mycelium.telemetry.sensor.SensorListener;
import network.mycelium.telemetry.sensor.SensorSource;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.Sample;
import org.json.JSONArray;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SensorCommandsTest {
    private static final String ADD = "add greenhouse --mqtt tcp://127.0.0.1 --topic beds/+";

    /// Passes on messages of the form `DEVICE PAYLOAD`, and opens no connection.
    private static final class FakeBroker implements SensorDriver {
        final BlockingQueue<String> messages = new LinkedBlockingQueue<>();
        final AtomicInteger connections = new AtomicInteger();
        final AtomicInteger open = new AtomicInteger();
        volatile SensorSource last;

        @Override
        public String type() {
            return "mqtt";
        }

        @Override
        public void check(SensorSource source) {
            if (source.setting("topic").equals("bad")) {
                throw new IllegalArgumentException("Invalid --topic.");
            }
        }

        @Override
        public void read(SensorSource source, SensorListener listener) throws IOException, InterruptedException {
            last = source;
            connections.incrementAndGet();
            open.incrementAndGet();
            try {
                listener.connected();
                for (String message = messages.take(); !message.equals("restart"); message = messages.take()) {
                    String[] parts = message.split(" ", 2);
                    listener.received(parts[0], parts[1].getBytes(UTF_8));
                }
                throw new IOException("the broker closed the connection");
            } finally {
                open.decrementAndGet();
            }
        }
    }

    private final FakeBroker broker = new FakeBroker();
    private SensorFixture node;

    @BeforeEach
    void start(@TempDir Path temp) throws IOException {
        node = new SensorFixture(temp);
        node.loadable.add(broker);
    }

    @AfterEach
    void stop() throws Exception {
        node.close();
        assertThat(node.leases).isEmpty();
        assertThat(broker.open).hasValue(0);
    }

    private void publish(String message) {
        double before = node.metric("accepted_payloads_total") + node.metric("refused_payloads_total");
        broker.messages.add(message);
        await().until(() -> node.metric("accepted_payloads_total") + node.metric("refused_payloads_total") > before);
    }

    @Test
    void a_sensor_holds_its_driver_reconnects_survives_a_restart_and_leaves_nothing() throws Exception {
        assertThat(node.ok(ADD)).containsPattern("greenhouse +elm +inactive +mqtt +0 .*no reading yet");
        assertThat(node.leases).containsExactly("sensor greenhouse");
        broker.messages.add("restart");
        publish("bed-1 {\"temperature\":21.4}");
        assertThat(broker.connections).hasValue(2);

        node.restart();
        assertThat(node.ok("list greenhouse"))
                .containsPattern("bed-1 +active .*temperature=21.4 +learning")
                .contains("Source: mqtt tcp://127.0.0.1 beds/+");
        publish("bed-1 {\"temperature\":22}");

        node.ok("remove greenhouse");
        assertThat(node.leases).isEmpty();
        assertThat(broker.open).hasValue(0);
        assertThat(node.component.read()).isEmpty();
        assertThat(Sample.isStale(node.series.samples().getLast().value())).isTrue();
        node.restart();
        assertThat(node.ok("list")).startsWith("No sensors.");
        assertThat(node.ok("list --json")).isEqualToIgnoringWhitespace("[]");
    }

    @Test
    void a_refused_payload_is_shown_as_text_with_its_reason() {
        node.ok(ADD);
        String payload = "\u001b[2J<b>=1+1\nnext line";
        publish("\u202ebed 1");
        publish("\u001b[31m 1");
        assertThat(node.ok("list")).contains("control character");
        publish("\u001b[31m " + payload);
        assertThat(node.ok("list") + node.ok("list greenhouse"))
                .contains("greenhouse refused a payload of \\u001b[31m", "expected a number", "\\u001b[2J<b>=1+1")
                .doesNotContain("\u001b", "\u202e", "\nnext line");
        assertThat(node.row().getString("refused payload")).isEqualTo(payload);
        assertThat(node.row().getInt("refused")).isEqualTo(2);
        assertThat(new JSONArray(node.ok("list greenhouse --json"))
                        .getJSONObject(0)
                        .getJSONObject("values")
                        .getDouble("value"))
                .isEqualTo(1);
    }

    @Test
    void set_keeps_other_options_and_reconnects_only_if_necessary() {
        node.ok(ADD + " --user node");
        publish("bed-1 1");
        publish("bed-2 1");
        assertThat(node.ok("set greenhouse --status maintenance --expect 5m --forget bed-2"))
                .containsPattern("maintenance +mqtt +1 ");
        assertThat(broker.connections).hasValue(1);
        assertThat(node.ok("set greenhouse --status active --mqtt tcp://127.0.0.1:1884 --user", ""))
                .containsPattern(" active +mqtt +1 ");
        assertThat(broker.last.settings()).isEqualTo(Map.of("url", "tcp://127.0.0.1:1884", "topic", "beds/+"));
        assertThat(node.ok("set greenhouse --topic other/+")).containsPattern("inactive +mqtt +0 ");
        assertThat(node.ok("set greenhouse --status decommissioned")).contains("decommissioned");
        assertThat(node.leases).isEmpty();
        assertThat(node.component.look().detail()).isEqualTo("decommissioned 1");
        node.ok("set greenhouse --status active");
        assertThat(broker.open).hasValue(1);
    }

    @Test
    void invalid_options_are_refused_and_change_nothing() {
        node.ok(ADD);
        Map.ofEntries(
                        Map.entry("add a", "Missing source"),
                        Map.entry("add a/b --simulate steady", "Invalid sensor name"),
                        Map.entry("add a --mqtt tcp://127.0.0.1", "Missing --topic"),
                        Map.entry("add a --mqtt tcp://127.0.0.1 --topic bad", "Invalid --topic"),
                        Map.entry("add a --mqtt tcp://127.0.0.1 --simulate steady", "only one of"),
                        Map.entry("add a --simulate steady --topic t", "only to a sensor with --mqtt"),
                        Map.entry("add a --simulate steady --expect 5s", "silent between two polls"),
                        Map.entry("add a --driver modbus --setting password=x", "stored unencrypted"),
                        Map.entry("set greenhouse --topic bad", "Invalid --topic"),
                        Map.entry("set greenhouse --secret broker", "requires --user"),
                        Map.entry("set greenhouse --scale 0", "other than 0"),
                        Map.entry("set greenhouse --field ?", "Invalid field"),
                        Map.entry("set greenhouse --status error", "maintenance"),
                        Map.entry("secret broker", "either --file or --remove"))
                .forEach((line, message) -> {
                    var answer = node.run(line);
                    assertThat(answer.err()).as(line).contains(message);
                    assertThat(answer.exit()).as(line).isEqualTo(UsageException.EXIT);
                });
        assertThat(node.run(ADD).err()).contains("exists");
        assertThat(node.run("remove other").err()).startsWith("This node has no sensor \"other\"");
        assertThat(node.run("set greenhouse --topic x --forget y").err())
                .startsWith("The sensor greenhouse has no device \"y\"");
        assertThat(node.run("set greenhouse --user u --secret broker").err()).contains("no network");
        assertThat(node.run("add a --driver modbus").err()).contains("No index lists modbus");
        assertThat(new JSONArray(node.ok("list --json"))).hasSize(1);
        assertThat(node.row().getString("source")).isEqualTo("tcp://127.0.0.1 beds/+");
        assertThat(broker.connections).hasValue(1);
    }

    @Test
    void a_driver_that_is_replaced_is_left_and_its_successor_is_used() {
        node.ok(ADD);
        node.component.removeDriver(broker);
        await().until(() -> broker.open.get() == 0);
        var successor = new FakeBroker();
        successor.messages.add("bed-1 1");
        node.component.addDriver(successor);
        node.awaitListed(" active");
        assertThat(node.component.look().problems()).isEmpty();
    }

    @Test
    void a_driver_that_cannot_be_loaded_after_a_restart_fails_the_health_check() throws Exception {
        node.ok(ADD);
        node.loadable.clear();
        node.restart();
        await().untilAsserted(() -> assertThat(node.component.look().problems())
                .singleElement()
                .asString()
                .contains("sensor greenhouse", "No index lists mqtt"));
        node.ok("set greenhouse --status decommissioned");
        assertThat(node.component.look().problems()).isEmpty();
    }

    @Test
    void the_sensors_of_other_members_are_listed_from_their_metrics() {
        node.ok(ADD);
        publish("bed-1 1");
        for (String member : List.of("elm", "oak", "yew")) {
            for (Metric metric : node.component.read()) {
                for (Metric.Sample sample : metric.samples()) {
                    Labels labels = Labels.of(sample.labels()).with(Labels.NAME, metric.name());
                    double value = metric.name().equals(SensorMetrics.STUCK) ? 1 : sample.value();
                    node.series.append(
                            List.of(new Sample(labels.with(Labels.NODE, member), System.currentTimeMillis(), value)));
                }
            }
        }
        node.peers.addAll(List.of(new Members.Peer(null, "oak", true), new Members.Peer(null, "yew", false)));
        node.series.missing("ash");
        assertThat(node.ok("list"))
                .containsPattern("oak +active +mqtt +1 .*1 stuck")
                .containsPattern("yew +inactive +mqtt +1 .*its node is unreachable")
                .contains("these nodes are missing: ash");
        assertThat(new JSONArray(node.ok("list --json"))).hasSize(3);
    }

    @Test
    @Tag("slow")
    void simulated_faults_raise_their_gauges_except_in_maintenance() {
        List<String> patterns = List.of("steady", "cycle", "stuck", "drift", "silent");
        patterns.forEach(pattern -> node.ok("add %1$s --simulate %1$s --interval 100ms".formatted(pattern)));
        await().untilAsserted(() -> assertThat(node.ok("list"))
                .containsPattern("cycle +elm +active")
                .containsPattern("steady +elm +active")
                .containsPattern("drift +elm +error .*temperature drifts")
                .containsPattern("stuck +elm +error .*temperature is stuck")
                .containsPattern("silent +elm +inactive .* silent"));
        List<String> gauges = List.of("silent", "stuck", "drifting");
        assertThat(gauges).allMatch(gauge -> node.metric(gauge) >= 1);
        patterns.forEach(pattern -> node.ok("set " + pattern + " --status maintenance"));
        assertThat(gauges).allMatch(gauge -> node.metric(gauge) == 0);
    }
}
