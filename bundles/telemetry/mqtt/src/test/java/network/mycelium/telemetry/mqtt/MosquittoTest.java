package network.mycelium.telemetry.mqtt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The driver against a real broker on loopback.
@Tag("slow")
class MosquittoTest {
    private static final Path MOSQUITTO = Path.of("/usr/sbin/mosquitto");
    private static final String PASSWORD = "pässword with spaces";

    @TempDir
    Path temp;

    private final List<RunningDriver> drivers = new ArrayList<>();
    private Duration period = RunningDriver.TIMEOUT;
    private Process broker;
    private int port;
    private int guardedPort;

    @BeforeEach
    void choosePorts() throws IOException {
        assumeTrue(Files.isExecutable(MOSQUITTO), "needs mosquitto");
        try (var one = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
                var two = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            port = one.getLocalPort();
            guardedPort = two.getLocalPort();
        }
    }

    @AfterEach
    void stop() throws InterruptedException {
        if (broker != null) {
            broker.destroyForcibly().waitFor();
        }
        for (RunningDriver driver : drivers) {
            driver.close();
        }
    }

    /// @param guarded the settings of a second listener
    private void start(String... guarded) throws IOException {
        Files.writeString(temp.resolve("conf"), """
                user %s
                per_listener_settings true
                log_type all
                listener %d 127.0.0.1
                allow_anonymous true
                listener %d 127.0.0.1
                %s
                """.formatted(
                        System.getProperty("user.name"), port, guardedPort, String.join("\n", guarded)));
        broker = new ProcessBuilder(MOSQUITTO.toString(), "-c", "conf")
                .directory(temp.toFile())
                .redirectErrorStream(true)
                .redirectOutput(temp.resolve("log").toFile())
                .start();
        await().atMost(RunningDriver.TIMEOUT)
                .untilAsserted(() -> assertThat(log()).contains(" running"));
    }

    private String log() throws IOException {
        return Files.readString(temp.resolve("log"));
    }

    private void run(String line, String... more) throws Exception {
        List<String> command = new ArrayList<>(List.of(line.split(" ")));
        command.addAll(List.of(more));
        Path output = temp.resolve("output");
        int exit = new ProcessBuilder(command)
                .directory(temp.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start()
                .waitFor();
        assertThat(exit).as(Files.readString(output)).isZero();
    }

    private void publish(String options) throws Exception {
        run("mosquitto_pub -h 127.0.0.1 -p %d -q 1 %s".formatted(port, options));
    }

    private RunningDriver subscribe(String url, Optional<String> password, Map<String, String> more) {
        Map<String, String> settings = new HashMap<>(Map.of("url", url, "topic", "home/+/state"));
        settings.putAll(more);
        drivers.add(new RunningDriver(settings, password, period));
        return drivers.getLast();
    }

    private RunningDriver subscribe() {
        return subscribe("tcp://127.0.0.1:" + port, Optional.empty(), Map.of());
    }

    @Test
    void a_retained_message_is_marked_unless_it_was_published_during_the_subscription() throws Exception {
        start();
        publish("-t home/old/state -r -m 1");
        RunningDriver driver = subscribe();
        assertThat(List.of(driver.next(), driver.next())).containsExactlyInAnyOrder("connected", "retained old=1");
        publish("-t home/other/config -m 2");
        publish("-t home/new/state -r -m 3");
        assertThat(driver.next()).isEqualTo("new=3");
        driver.close();
        assertThat(driver.next()).isEqualTo("interrupted");
    }

    @Test
    void a_huge_payload_is_cut_and_the_connection_continues() throws Exception {
        start();
        RunningDriver driver = subscribe();
        assertThat(driver.next()).isEqualTo("connected");
        Files.write(temp.resolve("huge"), new byte[20 << 20]);
        publish("-t home/camera/state -f huge");
        publish("-t home/empty/state -n");
        publish("-t home/bed/state -m 21.5");
        assertThat(List.of(driver.next(), driver.next(), driver.next()))
                .containsExactly("camera=65537 bytes", "empty=", "bed=21.5");
    }

    @Test
    void a_broker_that_is_killed_ends_the_call_and_the_next_one_connects_after_its_restart() throws Exception {
        start();
        RunningDriver driver = subscribe();
        assertThat(driver.next()).isEqualTo("connected");
        broker.destroyForcibly().waitFor();
        assertThat(driver.next()).startsWith("failed 127.0.0.1:" + port);
        assertThat(subscribe().next()).contains("Connection refused");
        start();
        assertThat(subscribe().next()).isEqualTo("connected");
    }

    @Test
    void an_idle_connection_is_kept_by_pings() throws Exception {
        start();
        period = Duration.ofSeconds(2);
        RunningDriver driver = subscribe();
        assertThat(driver.next()).isEqualTo("connected");
        await().atMost(RunningDriver.TIMEOUT).until(() -> log().split("Received PINGREQ", -1).length > 3);
        publish("-t home/bed/state -m 1");
        assertThat(driver.next()).isEqualTo("bed=1");
    }

    @Test
    void a_wrong_password_is_reported_without_showing_it() throws Exception {
        Files.writeString(temp.resolve("passwords"), "node:" + PASSWORD + "\n");
        run("mosquitto_passwd -U passwords");
        start("password_file passwords");
        String url = "mqtt://127.0.0.1:" + guardedPort;
        assertThat(subscribe(url, Optional.of("hunter2"), Map.of("user", "node"))
                        .next())
                .endsWith("the broker refused the login; check --user and --secret")
                .doesNotContain("hunter2");
        assertThat(subscribe(url, Optional.empty(), Map.of()).next()).contains("refused the login");
        assertThat(subscribe(url, Optional.of(PASSWORD), Map.of("user", "node")).next())
                .isEqualTo("connected");
    }

    private Map<String, String> certificate(String name, String subject) throws Exception {
        run(
                "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj /CN=%1$s -keyout %1$s.key -out %1$s.pem"
                        .formatted(name),
                "-addext",
                "subjectAltName=" + subject);
        return Map.of("ca", Files.readString(temp.resolve(name + ".pem")));
    }

    @Test
    void tls_requires_a_trusted_certificate() throws Exception {
        Map<String, String> trusted = certificate("broker", "IP:127.0.0.1");
        start("allow_anonymous true", "certfile broker.pem", "keyfile broker.key");
        String url = "tls://127.0.0.1:" + guardedPort;
        assertThat(subscribe(url, Optional.empty(), Map.of()).next()).contains("certificate is not trusted");
        assertThat(subscribe(url, Optional.empty(), certificate("other", "IP:127.0.0.1"))
                        .next())
                .contains("certificate is not trusted");
        assertThat(subscribe("tcp://127.0.0.1:" + guardedPort, Optional.empty(), Map.of())
                        .next())
                .startsWith("failed");

        period = Duration.ofSeconds(3);
        RunningDriver driver = subscribe(url, Optional.empty(), trusted);
        assertThat(driver.next()).isEqualTo("connected");
        await().atMost(RunningDriver.TIMEOUT).until(() -> log().contains("Received PINGREQ"));
        publish("-t home/bed/state -m 21.5");
        assertThat(driver.next()).isEqualTo("bed=21.5");
        driver.close();
        assertThat(driver.next()).isEqualTo("interrupted");
    }

    @Test
    void tls_requires_the_certificate_to_name_the_host() throws Exception {
        Map<String, String> trusted = certificate("broker", "DNS:broker.example.org");
        start("allow_anonymous true", "certfile broker.pem", "keyfile broker.key");
        assertThat(subscribe("ssl://127.0.0.1:" + guardedPort, Optional.empty(), trusted)
                        .next())
                .contains("certificate is not trusted", "127.0.0.1 found");
    }
}
