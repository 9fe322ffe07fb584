package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import org.json.JSONObject;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Sensors on real nodes, with Mosquitto as the broker.
@Tag("telemetry")
class SensorsIT {
    private static final Path MOSQUITTO = Path.of("/usr/sbin/mosquitto");
    private static final String PASSWORD = "correct-horse-battery";
    private static final String HOSTILE = "<img src=x onerror=document.title='owned'>";

    @TempDir
    Path temp;

    private int port;
    private Process broker;

    @BeforeEach
    void choosePort() throws IOException {
        assumeTrue(Files.isExecutable(MOSQUITTO), "needs mosquitto");
        try (var free = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            port = free.getLocalPort();
        }
    }

    @AfterEach
    void stopBroker() throws InterruptedException {
        if (broker != null) {
            broker.destroyForcibly().waitFor();
        }
    }

    private void startBroker(boolean anonymous) throws Exception {
        Files.writeString(temp.resolve("passwords"), "node:" + PASSWORD + "\n");
        run(List.of("mosquitto_passwd", "-U", "passwords"));
        Files.writeString(
                temp.resolve("broker.conf"),
                "user %s\nlistener %d 127.0.0.1\nallow_anonymous %s\npassword_file passwords\n"
                        .formatted(System.getProperty("user.name"), port, anonymous));
        broker = new ProcessBuilder(MOSQUITTO.toString(), "-c", "broker.conf")
                .directory(temp.toFile())
                .redirectErrorStream(true)
                .redirectOutput(temp.resolve("broker.log").toFile())
                .start();
        await().until(() -> Files.readString(temp.resolve("broker.log")).contains(" running"));
    }

    private void run(List<String> command) throws Exception {
        assertThat(new ProcessBuilder(command).directory(temp.toFile()).start().waitFor())
                .isZero();
    }

    private void publish(String device, String... options) throws Exception {
        String line = "mosquitto_pub -h 127.0.0.1 -p %d -u node -P %s -q 1 -t beds/%s";
        List<String> command =
                new ArrayList<>(List.of(line.formatted(port, PASSWORD, device).split(" ")));
        command.addAll(List.of(options));
        run(command);
    }

    private static TestNetwork network(Path temp) {
        return new TestNetwork(temp)
                .set("network.mycelium.telemetry", "interval.seconds = 1")
                .set("network.mycelium.component", "linger.millis = 500");
    }

    /// @param line the arguments of `sensor`, with spaces between them
    private static NodeProcess.Answer sensor(NodeProcess node, String line) throws IOException {
        return node.send(("sensor " + line).split(" "));
    }

    private static void awaitSeries(NodeProcess node, String expression, int count) {
        await().alias(expression).untilAsserted(() -> {
            String json =
                    node.send("metrics", "query", expression, "--json").ok().out();
            assertThat(new JSONObject(json).getInt("total")).isEqualTo(count);
        });
    }

    private static void awaitListed(NodeProcess node, String pattern) {
        await().untilAsserted(() -> assertThat(sensor(node, "list").out()).containsPattern(pattern));
    }

    private static String components(NodeProcess node) throws IOException {
        return rows(node, "component", "list").toString();
    }

    @Test
    void a_sensor_loads_mqtt_survives_restarts_of_broker_and_node_and_leaves_nothing() throws Exception {
        startBroker(true);
        publish("old", "-r", "-m", "{\"temperature\":5}");
        try (var network = network(temp)) {
            NodeProcess node = network.node("elm");
            node.send("component", "load", "telemetry").ok();
            assertThat(components(node)).doesNotContain("mqtt");
            sensor(node, "add greenhouse --mqtt tcp://127.0.0.1:%d --topic beds/+ --expect 2s".formatted(port))
                    .ok();
            assertThat(components(node)).contains("sensor greenhouse");
            awaitSeries(node, "mycelium_sensor_silent{sensor='greenhouse',device='old'} == 1", 1);
            publish("bed-1", "-m", "{\"temperature\":21.4,\"ENERGY\":{\"Power\":42}}");
            awaitSeries(node, "sensor_energy_power{sensor='greenhouse',device='bed-1'} == 42", 1);
            awaitSeries(node, "sensor_temperature", 1);
            publish("a\"},b=\\", "-m", "ON");
            awaitSeries(node, "sensor_value and on(device) mycelium_sensor_stuck", 1);
            refusesBadPayloads(node);

            stopBroker();
            awaitListed(node, "error .*127.0.0.1:" + port);
            startBroker(true);
            publishUntilStored(node, 22);

            node.kill();
            NodeProcess again = network.node("elm");
            TestNetwork.awaitActive(again, "telemetry");
            publishUntilStored(again, 23);
            awaitSeries(again, "mycelium_sensor_silent{device='bed-1'} == 1", 1);
            await().untilAsserted(() ->
                    assertThat(again.send("alert", "list").out()).containsPattern("SensorSilent .*greenhouse bed-1"));
            sensor(again, "set greenhouse --status maintenance").ok();
            awaitSeries(again, "max(mycelium_sensor_silent) == 0", 1);

            again.send("component", "unload", "telemetry").ok();
            awaitReleased(again);
            long unloaded = System.currentTimeMillis();
            again.send("component", "load", "telemetry").ok();
            publishUntilStored(again, 24);
            // Only a series that was sampled since the load gets a stale marker.
            awaitSeries(again, "timestamp(mycelium_sensor_silent{device='bed-1'}) * 1000 > " + unloaded, 1);
            sensor(again, "remove greenhouse").ok();
            awaitReleased(again);
            awaitSeries(again, "sensor_temperature or mycelium_sensor_silent", 0);
        }
    }

    private void refusesBadPayloads(NodeProcess node) throws Exception {
        Files.write(temp.resolve("binary"), new byte[] {(byte) 0x89, 'P', 'N', 'G'});
        // The node's whole heap is about as large.
        Files.write(temp.resolve("huge"), new byte[64 << 20]);
        publish("camera", "-f", "binary");
        awaitListed(node, "binary.*\n +0x89504e47");
        publish("camera", "-f", "huge");
        awaitListed(node, "larger than 64 KiB");
        publish("camera", "-m", "[".repeat(10_000));
        awaitListed(node, "nested deeper");
        awaitSeries(node, "mycelium_sensor_refused_payloads_total == 3", 1);
    }

    /// A message is lost while the node is not subscribed.
    private void publishUntilStored(NodeProcess node, int value) {
        await().untilAsserted(() -> {
            publish("bed-1", "-m", "{\"temperature\":%d}".formatted(value));
            assertThat(sensor(node, "list greenhouse").out()).contains("temperature=" + value);
        });
    }

    private void awaitReleased(NodeProcess node) throws Exception {
        await().untilAsserted(() -> assertThat(components(node)).doesNotContain("mqtt"));
        Path threads = temp.resolve("threads");
        node.jcmd("Thread.dump_to_file -overwrite " + threads);
        assertThat(Files.readString(threads)).doesNotContain("telemetry.mqtt", "SensorReader");
    }

    @Test
    void a_member_logs_in_with_a_sealed_password_and_another_one_shows_its_sensor() throws Exception {
        assumeTrue(Browser.program().isPresent(), "Chromium is missing");
        startBroker(false);
        try (var network = network(temp)) {
            List<NodeProcess> all = network.network(2);
            NodeProcess founder = all.getFirst();
            NodeProcess member = all.getLast();
            for (NodeProcess node : all) {
                node.send("component", "load", "telemetry").ok();
            }
            String add = "add greenhouse --mqtt tcp://127.0.0.1:%d --topic beds/+ --user node --secret broker"
                    .formatted(port);
            assertThat(sensor(founder, add).err()).contains("`sensor secret`");
            Path file = Files.writeString(temp.resolve("password"), "wrong\n");
            sensor(founder, "secret broker --file " + file).ok();
            sensor(founder, add).ok();
            awaitListed(founder, "error .*refused the login");
            sensor(founder, "secret broker --file " + Files.writeString(file, PASSWORD + "\r\n"))
                    .ok();
            publishUntilStored(founder, 21);

            await().until(() -> sensor(member, add).exit() == 0);
            publishUntilStored(member, 22);
            awaitListed(founder, "greenhouse +node1 +active +mqtt +1 ");
            publish("bed-1", "-m", HOSTILE);
            showsTheSensors(founder, file);
            for (NodeProcess node : all) {
                assertThat(sensor(node, "list --json").out()).doesNotContain(PASSWORD);
                assertNoPassword(node.home);
            }
        }
    }

    private void showsTheSensors(NodeProcess node, Path file) throws Exception {
        HttpAccess http = HttpAccess.open(node, "dashboard", "operator");
        var add = new JSONObject()
                .put("words", List.of("remote"))
                .put("options", new JSONObject().put("file", file.toString()));
        assertThat(http.post("/api/v1/sensor/add", add).body()).contains("own shell only");
        try (var browser = new Browser(temp.resolve("browser"))) {
            browser.window(1360, 640, false);
            browser.open(http.dashboard());
            browser.awaitText("Last refused payload", HOSTILE);
            assertThat(browser.value("document.querySelectorAll('img').length")).isEqualTo(0);
            assertThat(browser.value("document.querySelectorAll('#sensors a[href=\"#/sensor/greenhouse\"]').length"))
                    .isEqualTo(2);
        }
    }

    private static void assertNoPassword(Path home) throws IOException {
        try (Stream<Path> files = Files.walk(home)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertThat(Files.readString(file, StandardCharsets.ISO_8859_1).contains(PASSWORD))
                        .as(file.toString())
                        .isFalse();
            }
        }
    }
}
