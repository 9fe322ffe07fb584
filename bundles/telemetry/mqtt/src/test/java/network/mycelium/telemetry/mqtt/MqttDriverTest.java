package network.mycelium.telemetry.mqtt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.telemetry.sensor.SensorSource;
import org.junit.jupiter.api.Test;

/// Settings, and servers on loopback that break the protocol.
class MqttDriverTest {
    private static final String ACCEPTED = "20020000";

    /// The first event after a server has sent these bytes.
    private static String answer(String hex, boolean thenEnds) throws Exception {
        try (var server = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
                var driver = new RunningDriver(
                        Map.of("url", "127.0.0.1:" + server.getLocalPort(), "topic", "a/+"),
                        Optional.empty(),
                        thenEnds ? RunningDriver.TIMEOUT : Duration.ofMillis(300));
                Socket client = server.accept()) {
            client.getOutputStream().write(HexFormat.of().parseHex(hex));
            if (thenEnds) {
                client.shutdownOutput();
            }
            return driver.next();
        }
    }

    @Test
    void a_server_that_breaks_the_protocol_is_reported() throws Exception {
        assertThat(answer("485454502f312e31", true)).contains("the response is not MQTT");
        assertThat(answer("20020003", true)).endsWith("the broker is unavailable");
        assertThat(answer(ACCEPTED + "9003000180", true)).contains("refused the subscription");
        assertThat(answer(ACCEPTED + "30ffffffff01", true)).endsWith("invalid packet length");
        assertThat(answer(ACCEPTED + "3003ffff00", true)).endsWith("shorter than its topic");
        assertThat(answer(ACCEPTED + "3000", true)).endsWith("shorter than its topic");
        assertThat(answer(ACCEPTED + "f000", true)).endsWith("unexpected packet 0xf0");
        assertThat(answer(ACCEPTED + "30ffffff7f0003612f6231", true)).endsWith("the broker closed the connection");
        assertThat(answer(ACCEPTED + "300400017831", true)).isEqualTo("refused x: its topic does not match the filter");
    }

    @Test
    void a_server_that_hangs_is_given_up() throws Exception {
        assertThat(answer("", false)).endsWith("the broker does not respond");
        assertThat(answer(ACCEPTED, false)).endsWith("the broker does not respond");
    }

    @Test
    void the_levels_that_wildcards_match_are_the_device() {
        assertThat(new TopicFilter("zigbee2mqtt/+").device("zigbee2mqtt/bed 1")).contains("bed 1");
        assertThat(new TopicFilter("+/x/#").device("a/x/b/c")).contains("a/b/c");
        assertThat(new TopicFilter("a/#").device("a")).contains("");
        assertThat(new TopicFilter("a/b").device("a/b")).contains("");
        assertThat(new TopicFilter("$share/group/a/+").device("a/b")).contains("b");
        assertThat(new TopicFilter("a/+").device("a")).isEmpty();
        assertThat(new TopicFilter("a/+").device("a/b/c")).isEmpty();
        for (String invalid : List.of("", "a/#/b", "a+", "a/b#", "a\0", "a".repeat(1025))) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> new TopicFilter(invalid))
                    .withMessageStartingWith("Invalid --topic");
        }
    }

    @Test
    void an_address_has_a_default_port_and_no_password() {
        assertThat(BrokerAddress.parse("TCP://my_broker/")).isEqualTo(new BrokerAddress("my_broker", 1883, false));
        assertThat(BrokerAddress.parse("mqtts://[::1]")).isEqualTo(new BrokerAddress("::1", 8883, true));
        assertThat(BrokerAddress.parse("broker:8883").tls()).isTrue();
        for (String invalid : List.of("", "ws://a", "tcp://a:0", "a:70000", "tcp://a/topic", "tcp://u:hunter2@a")) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> BrokerAddress.parse(invalid))
                    .withMessageStartingWith("Invalid --mqtt")
                    .withMessageNotContaining("hunter2");
        }
    }

    @Test
    void certificate_authorities_require_tls_and_a_valid_certificate() {
        String damaged = "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----";
        Map.of("tcp://a", "requires a broker with tls://", "tls://a", "Invalid --ca-file")
                .forEach((url, message) -> assertThatIllegalArgumentException()
                        .isThrownBy(() -> new MqttDriver()
                                .check(new SensorSource(
                                        "test", Map.of("url", url, "topic", "a", "ca", damaged), Optional.empty())))
                        .withMessageContaining(message));
    }
}
