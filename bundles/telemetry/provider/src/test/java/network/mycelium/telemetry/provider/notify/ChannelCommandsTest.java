package network.mycelium.telemetry.provider.notify;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import network.mycelium.node.command.UsageException;
import network.mycelium.telemetry.channel.AlertChannel;
import network.mycelium.telemetry.channel.DeliveryException;
import network.mycelium.telemetry.channel.Notification;
import network.mycelium.telemetry.channel.Receiver;
import network.mycelium.telemetry.channel.Severity;
import network.mycelium.telemetry.core.notify.ChannelPolicy;
import network.mycelium.telemetry.series.LabelMatcher;
import org.json.JSONArray;
import org.json.JSONObject;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChannelCommandsTest {
    @TempDir
    Path temp;

    private TestNotifier node;
    private TestReceiver ops;

    @BeforeEach
    void start() throws IOException {
        ops = new TestReceiver();
        node = new TestNotifier(temp.resolve("stores"));
    }

    @AfterEach
    void stop() throws InterruptedException {
        node.close();
        ops.close();
    }

    /// As PowerShell saves it.
    private Path secretFile() throws IOException {
        return Files.writeString(temp.resolve("secret.txt"), "hunter2\r\n", UTF_16);
    }

    @Test
    void a_url_and_a_password_reach_only_the_receiver() throws Exception {
        node.ok("channel ops --webhook " + ops.url() + "?k=K3Y --secret chat --secret-file " + secretFile());
        assertThat(node.ok("test ops")).contains("Delivered");
        node.ok("channel ops --webhook " + ops.origin() + "/... --secret chat --user me");
        ops.status = _ -> 401;
        String refusal = node.run("test ops").err();
        assertThat(refusal).contains("HTTP 401");
        assertThat(ops.requests).allMatch(request -> request.path().equals(TestReceiver.PATH + "?k=K3Y"));
        assertThat(ops.requests)
                .extracting(TestReceiver.Request::authorization)
                .containsExactly("Bearer hunter2", "Basic bWU6aHVudGVyMg==");

        String shown = refusal
                + node.ok("channels")
                + node.ok("channels --json")
                + node.channels.present()
                + node.problems()
                + new String(node.statements.plain.get("ops").body(), UTF_8);
        assertThat(shown).contains(ops.origin() + "/...").doesNotContain("T0KEN", "K3Y", "hunter2");
        assertThat(node.ok("channel ops --remove")).contains("The secret is kept");
        assertThat(node.statements.sealed).containsOnlyKeys("chat");
        assertThat(node.run("test ops").err()).contains("There is no channel ops");
        assertThat(node.run("channel ops --remove").exit()).isOne();
    }

    @Test
    void a_redirect_is_not_followed() {
        node.ok("channel ops --webhook " + ops.url());
        ops.status = _ -> 307;
        assertThat(node.run("test ops").err()).contains("Redirects are not followed");
        assertThat(ops.requests).hasSize(1);
    }

    @Test
    void a_sealed_url_of_another_server_is_not_used() {
        node.ok("channel ops --webhook http://127.0.0.1:1/old");
        node.statements.publish(
                node.statements.sealed,
                List.of("secret", "alert-channel/ops", ops.url().getBytes(UTF_8)));
        assertThat(node.run("test ops").err()).contains("is being changed");
        assertThat(ops.requests).isEmpty();
    }

    @Test
    void the_options_become_the_policy() {
        node.ok("channel boss --mail boss@example.org --smtp mail.example.org:465 --severity error --after 30m"
                + " --repeat 1d --no-resolved --match team=~\"db|web\" --quiet 22:00-07:00 --zone Europe/Oslo");
        ChannelPolicy policy = node.dispatcher.channels().getFirst();
        assertThat(policy.least()).isEqualTo(Severity.ERROR);
        assertThat(policy.after()).hasMinutes(30);
        assertThat(policy.repeat()).isEqualTo(Duration.ofDays(1));
        assertThat(policy.sendResolved()).isFalse();
        assertThat(policy.match()).containsExactly(new LabelMatcher("team", LabelMatcher.Type.REGEX, "db|web"));
        assertThat(List.of("01-01T20:59", "01-01T21:00", "01-01T05:59", "01-01T06:00", "07-01T20:00"))
                .map(time -> policy.quiet(Instant.parse("2026-" + time + ":00Z"), Severity.ERROR))
                .containsExactly(false, true, true, false, true);
        assertThat(policy.quiet(TestNotifier.START, Severity.CRITICAL)).isFalse();
        JSONObject listed = new JSONArray(node.ok("channels --json")).getJSONObject(0);
        assertThat(listed.getString("status")).isEqualTo("unused");
        assertThat(listed.getJSONObject("options").toMap()).containsEntry("tls", "implicit");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "a|exactly one of",
                "a --webhook http://x.test --mail a@x.test|exactly one of",
                "a/b --webhook http://x.test|Invalid channel name",
                "a --webhook x.test/T0KEN|Invalid --webhook: expected a URL",
                "a --webhook file:///T0KEN|expected a URL",
                "a --webhook http://x.test/T0KEN^|illegal character in path",
                "a --webhook 127.0.0.1:9000|expected a URL",
                "a --webhook http://me:T0KEN@x.test|contains a login",
                "a --webhook http://x.test/...|give the whole URL",
                "a --webhook http://x.test --secret T0KEN|no secret of this name",
                "a --webhook http://x.test --secret-file x|requires --secret",
                "a --webhook http://x.test --user me|requires a secret",
                "a --webhook http://x.test --smtp x.test:25|Invalid --smtp: not an option",
                "a --webhook http://x.test --after soon|Invalid --after",
                "a --webhook http://x.test --repeat 1s|expected 10s to 30d",
                "a --webhook http://x.test --severity loud|--severity",
                "a --webhook http://x.test --match team|invalid matcher",
                "a --webhook http://x.test --match a=b,c=d|invalid matcher",
                "a --webhook http://x.test --match a=~(|Invalid --match",
                "a --webhook http://x.test --match a=\"b|Invalid --match",
                "a --webhook http://x.test --quiet 22-7|22:00-07:00",
                "a --webhook http://x.test --quiet 22:00-07:00|require a time zone",
                "a --webhook http://x.test --quiet 22:00-07:00 --zone Oslo|unknown time zone",
                "a --webhook http://x.test --quiet 00:00-24:00 --zone UTC|same time",
                "a --alertmanager http://x.test --repeat 1h|not an option",
                "a --mail a@x.test|HOST:PORT",
                "a --mail a@x.test --smtp x.test:70000|1 to 65535",
                "a --mail a@x.test,b@x.test --smtp x.test:25|one mail address",
                "a --mail a@x.test --smtp x.test:25 --tls none --secret s|requires TLS",
                "a --type pager --set token=T0KEN|use the option secret",
                "a --remove --after 1m|takes no other options"
            })
    void bad_input_is_refused_and_changes_nothing(String arguments, String error) {
        var answer = node.run("channel " + arguments);
        assertThat(answer.err()).contains(error).doesNotContain("T0KEN");
        assertThat(answer.exit()).isEqualTo(UsageException.EXIT);
        assertThat(node.statements.plain).isEmpty();
        assertThat(node.statements.sealed).isEmpty();
    }

    @Test
    void a_ca_file_without_a_certificate_is_refused() throws IOException {
        assertThat(node.run("channel a --webhook https://x.test --ca-file " + secretFile())
                        .err())
                .contains("Invalid --ca-file: expected a certificate");
    }

    @Test
    void the_number_of_channels_is_limited() {
        IntStream.range(0, NetworkChannels.MAX_CHANNELS)
                .forEach(i -> node.ok("channel c" + i + " --webhook http://x.test"));
        assertThat(node.run("channel more --webhook http://x.test").err()).contains("at most 32");
        node.ok("channel c1 --webhook http://y.test");
    }

    @Test
    void an_exported_channel_applies_unchanged_and_a_new_url_is_a_change() throws Exception {
        node.ok("channel ops --webhook " + ops.url() + " --match a=b --quiet 1:00-2:30 --zone UTC --quiet-except none");
        node.ok("channel am --alertmanager http://x.test:9093 --after 90s");
        node.ok("channel boss --mail a@x.test --smtp x.test:587 --secret s --secret-file " + secretFile());
        node.ok("channel pager --type pager --set room=1");
        for (var part : node.channels.present().entrySet()) {
            var change = node.channels.change(part.getKey(), part.getValue());
            assertThat(change.after()).isEqualTo(change.before());
        }
        node.ok("channel ops --webhook " + ops.url());
        var change = node.channels.change("ops", Map.of("webhook", ops.url() + "2"));
        assertThat(change.after()).isNotEqualTo(change.before());
        assertThat(change.after().toString()).doesNotContain("T0KEN");
        change.deed().run(false);
        node.ok("test ops");
        assertThat(ops.requests.getFirst().path()).endsWith("T0KEN2");
        assertThatThrownBy(() -> node.channels.change("ops", Map.of("webhook", ops.url(), "afterr", "1m")))
                .hasMessageContaining("afterr");
    }

    @Test
    void an_unreadable_channel_is_reported_and_can_be_removed() {
        node.ok("channel ops --webhook " + ops.url());
        node.statements.publish(node.statements.plain, List.of(NetworkChannels.KIND, "bad", new byte[] {-1}));
        assertThat(node.dispatcher.channels()).extracting(ChannelPolicy::name).containsExactly("ops");
        assertThat(node.problems().toString()).contains("cannot read", "bad");
        node.ok("channel bad --remove");
        assertThat(node.problems()).isEmpty();
    }

    @Test
    void another_type_is_leased_for_the_delivery_and_its_errors_lose_the_secret() throws Exception {
        node.ok("channel boss --type pager --secret s --secret-file " + secretFile());
        var sent = node.send("boss", "disk", "elm");
        node.dispatcher.pass();
        await().until(() -> node.components.leased().contains("pager"));
        node.types.add(new AlertChannel() {
            @Override
            public String type() {
                return "pager";
            }

            @Override
            public void deliver(Receiver receiver, Notification notification) throws DeliveryException {
                throw new DeliveryException(
                        "Wrong password\n" + receiver.secret().orElseThrow());
            }
        });
        node.settle();
        assertThat(sent).isNotDone();
        assertThat(node.components.leased()).isEmpty();
        assertThat(node.problems().toString()).contains("Wrong password ...").doesNotContain("hunter2");
    }
}
