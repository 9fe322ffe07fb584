package network.mycelium.telemetry.mail;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import jakarta.mail.internet.MimeMessage;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import network.mycelium.telemetry.channel.DeliveryException;
import network.mycelium.telemetry.channel.Notification;
import network.mycelium.telemetry.channel.NotifiedAlert;
import network.mycelium.telemetry.channel.Receiver;
import network.mycelium.telemetry.series.Labels;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MailChannelTest {
    private static final Instant START = Instant.parse("2026-03-01T10:00:00.250Z");

    private final GreenMail server = new GreenMail(setup());
    private final Map<String, String> settings = new HashMap<>(Map.of("to", "boss@example.org", "tls", "none"));
    private Optional<String> password = Optional.of("s3cret");

    private static ServerSetup setup() {
        var setup = new ServerSetup(0, "127.0.0.1", "smtp");
        setup.setServerStartupTimeout(60_000);
        return setup;
    }

    @BeforeEach
    void start() {
        server.start();
        server.setUser("boss@example.org", "boss@example.org", "s3cret");
        settings.put("smtp", "127.0.0.1:" + server.getSmtp().getPort());
    }

    @AfterEach
    void stop() {
        server.stop();
    }

    private static NotifiedAlert alert(String node, String summary, boolean firing) {
        return new NotifiedAlert(
                Labels.of("alertname", "DiskFillsUp", "node", node),
                Map.of("summary", summary),
                firing,
                START,
                firing ? Optional.empty() : Optional.of(START.plusSeconds(60)),
                node);
    }

    private void deliver(NotifiedAlert... alerts) throws Exception {
        new MailChannel()
                .deliver(
                        new Receiver("boss", settings, password),
                        new Notification("group", Labels.of("alertname", "DiskFillsUp"), List.of(alerts)));
    }

    private MimeMessage send(NotifiedAlert... alerts) throws Exception {
        server.purgeEmailFromAllMailboxes();
        deliver(alerts);
        assertThat(server.getReceivedMessages()).hasSize(1);
        return server.getReceivedMessages()[0];
    }

    private void assertFails(String text) {
        assertThatThrownBy(() -> deliver(alert("elm", "full", true)))
                .isInstanceOfSatisfying(
                        DeliveryException.class,
                        e -> assertThat(e.isPermanent()).isFalse())
                .hasMessageContaining(text)
                .hasMessageNotContaining(password.orElseThrow());
    }

    private static List<String> lines(MimeMessage message) throws Exception {
        return ((String) message.getContent()).lines().toList();
    }

    @Test
    void a_firing_and_a_resolved_alert_arrive_as_one_thread() throws Exception {
        MimeMessage firing = send(alert("elm", "full in about 9 h", true));
        assertThat(firing.getSubject()).isEqualTo("[FIRING:1] DiskFillsUp elm");
        assertThat(firing.getHeader("From")).containsExactly("boss@example.org");
        assertThat(firing.getHeader("Auto-Submitted")).containsExactly("auto-generated");
        assertThat(firing.getSentDate()).isNotNull();
        assertThat(lines(firing))
                .containsExactly(
                        "1 firing, 0 resolved",
                        "",
                        "FIRING DiskFillsUp",
                        "  summary: full in about 9 h",
                        "  started: 2026-03-01T10:00:00Z",
                        "  node: elm");
        password = Optional.empty();
        settings.put("from", "alerts@example.org");
        MimeMessage resolved = send(alert("elm", "full", false));
        assertThat(resolved.getSubject()).isEqualTo("[RESOLVED] DiskFillsUp elm");
        assertThat(resolved.getHeader("From")).containsExactly("alerts@example.org");
        assertThat(lines(resolved)).contains("  ended: 2026-03-01T10:01:00Z");
        assertThat(resolved.getHeader("References")).isEqualTo(firing.getHeader("References"));
        assertThat(resolved.getMessageID()).isNotEqualTo(firing.getMessageID());
    }

    @Test
    void a_thousand_alerts_are_one_message_with_the_firing_ones_first() throws Exception {
        MimeMessage message = send(IntStream.range(0, 1000)
                .mapToObj(i -> alert("n" + i, "full", i >= 500))
                .toArray(NotifiedAlert[]::new));
        assertThat(message.getSubject()).isEqualTo("[FIRING:500] DiskFillsUp");
        assertThat(lines(message))
                .startsWith("500 firing, 500 resolved")
                .anyMatch(line -> line.startsWith("And 900 more"))
                .filteredOn(line -> line.startsWith("FIRING"))
                .hasSize(100);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Tromsø 温度 🔥", "=?UTF-8?Q?other?= 🔥🔥🔥🔥🔥🔥🔥🔥🔥🔥", "<b>%s {0} =41</b>"})
    void a_label_arrives_unchanged(String label) throws Exception {
        MimeMessage message = send(alert(label, label, true));
        assertThat(message.getSubject()).isEqualTo("[FIRING:1] DiskFillsUp " + label);
        assertThat(message.getContentType()).startsWith("text/plain");
        assertThat(lines(message)).contains("  node: " + label, "  summary: " + label);
    }

    @Test
    void line_breaks_in_a_label_add_no_header_and_no_alert() throws Exception {
        String label = "elm\r\nBcc: other@example.org\r\n.\r\nRESOLVED DiskFillsUp\033[2J";
        MimeMessage message = send(alert(label, "x".repeat(100_000), true));
        assertThat(message.getHeader("Bcc")).isNull();
        assertThat(message.getSubject()).doesNotContain("\n", "\033").contains("Bcc: other");
        assertThat(lines(message))
                .noneMatch(line -> line.startsWith("RESOLVED") || line.contains("\033") || line.length() > 2100)
                .contains("      Bcc: other@example.org");
    }

    @Test
    void a_wrong_password_is_named_and_not_shown() {
        password = Optional.of("wrong-one");
        assertFails("refused the login of boss@example.org");
        assertThat(server.getReceivedMessages()).isEmpty();
    }

    @Test
    void nothing_is_sent_to_a_server_without_starttls() {
        settings.put("tls", "starttls");
        assertFails("does not offer STARTTLS");
        settings.put("tls", "implicit");
        assertFails("TLS with");
        assertThat(server.getReceivedMessages()).isEmpty();
    }

    @Test
    void a_server_that_is_down_is_named() throws Exception {
        try (var reserved = new Socket()) {
            reserved.bind(new InetSocketAddress("127.0.0.1", 0));
            settings.put("smtp", "127.0.0.1:" + reserved.getLocalPort());
            assertFails(settings.get("smtp") + " failed: Connection refused");
        }
    }

    @Test
    void an_interrupt_ends_the_wait_for_a_server_that_hangs() throws Exception {
        try (var silent = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            settings.put("smtp", "127.0.0.1:" + silent.getLocalPort());
            var delivery = new FutureTask<>(() -> send(alert("elm", "full", true)));
            Thread thread = Thread.startVirtualThread(delivery);
            try (Socket client = silent.accept()) {
                thread.interrupt();
                assertThatThrownBy(delivery::get).hasCauseInstanceOf(InterruptedException.class);
                assertThat(client.getInputStream().read()).isEqualTo(-1);
            }
        }
    }

    @Test
    @Tag("slow")
    void tls_requires_a_trusted_certificate_with_the_name_of_the_server(@TempDir Path temp) throws Exception {
        var right = TlsFront.Identity.create(temp, "ip:127.0.0.1");
        var misnamed = TlsFront.Identity.create(temp, "dns:other.example.org");
        int backend = server.getSmtp().getPort();
        for (String mode : List.of("starttls", "implicit")) {
            settings.put("tls", mode);
            try (var front = new TlsFront(right, mode.equals("starttls"), backend)) {
                settings.putAll(Map.of("smtp", front.address(), "ca", right.pem()));
                assertThat(send(alert("elm", "full", true)).getSubject()).startsWith("[FIRING:1]");
                settings.remove("ca");
                assertFails("--ca-file");
            }
            try (var front = new TlsFront(misnamed, mode.equals("starttls"), backend)) {
                settings.putAll(Map.of("smtp", front.address(), "ca", misnamed.pem()));
                assertFails("No subject alternative names matching");
            }
            assertThat(server.getReceivedMessages()).hasSize(1);
        }
    }
}
