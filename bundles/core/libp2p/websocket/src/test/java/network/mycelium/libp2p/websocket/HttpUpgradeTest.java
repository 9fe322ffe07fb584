package network.mycelium.libp2p.websocket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ProtocolException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import network.mycelium.libp2p.Multiaddr;
import org.junit.jupiter.api.Test;

class HttpUpgradeTest {
    /// RFC 6455, section 1.3, with the Connection header that Firefox sends.
    private static final String REQUEST = "GET /chat HTTP/1.1\r\nHost: example.test\r\nupgrade: WebSocket\r\n"
            + "Connection: keep-alive, Upgrade\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n"
            + "Sec-WebSocket-Version: 13\r\n\r\n";

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    private static InputStream in(String text) {
        return new ByteArrayInputStream(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    @Test
    void the_example_of_the_rfc_is_accepted_and_no_frame_is_consumed() throws Exception {
        InputStream in = in(REQUEST + "x");
        HttpUpgrade.respond(in, out);
        assertThat(out.toString(StandardCharsets.UTF_8)).contains(" 101 ", "s3pPLMBiTxaQ9kYGzzhZRbK+xOo=");
        assertThat(in).hasContent("x");
    }

    @Test
    void other_requests_get_an_explanation() {
        for (String part : List.of("GET", "HTTP/1.1", "upgrade: WebSocket", ", Upgrade", "ZQ==", "13")) {
            out.reset();
            assertThatThrownBy(() -> HttpUpgrade.respond(in(REQUEST.replace(part, "PUT")), out), part)
                    .isInstanceOf(ProtocolException.class);
            assertThat(out.toString(StandardCharsets.UTF_8))
                    .startsWith("HTTP/1.1 426 ")
                    .endsWith("libp2p peers.\n");
        }
    }

    @Test
    void endless_truncated_and_binary_requests_are_refused() {
        assertThatThrownBy(() -> HttpUpgrade.respond(in("G".repeat(9000)), out)).hasMessageContaining("8192");
        assertThatThrownBy(() -> HttpUpgrade.respond(in("GET /"), out)).isInstanceOf(EOFException.class);
        assertThatThrownBy(() -> HttpUpgrade.respond(in("\026\003"), out)).hasMessageContaining("plain HTTP");
    }

    @Test
    void a_client_reports_the_status_as_text_and_checks_the_key() {
        assertThatThrownBy(() -> HttpUpgrade.request(in("HTTP/1.1 502 \033[2J\r\n\r\n"), out, "a", new Random(1)))
                .hasMessageContaining("\"HTTP/1.1 502 ?[2J\"");
        String wrong =
                "HTTP/1.1 101 OK\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Accept: x\r\n\r\n";
        assertThatThrownBy(() -> HttpUpgrade.request(in(wrong), out, "a", new Random(1)))
                .hasMessageContaining("invalid");
    }

    @Test
    void the_client_of_a_proxy_is_the_last_address_that_is_not_a_proxy() {
        Set<InetAddress> proxies = Set.of(InetAddress.ofLiteral("10.0.0.1"));
        assertThat(WebSocketListener.client("192.0.2.9, 192.0.2.1,10.0.0.1", proxies))
                .contains(InetAddress.ofLiteral("192.0.2.1"));
        assertThat(WebSocketListener.client("192.0.2.9, localhost", proxies)).isEmpty();
        assertThat(WebSocketListener.client("", proxies)).isEmpty();
    }

    @Test
    void an_address_gives_the_name_for_tls_and_the_host_header() {
        Map.of(
                        "/dns4/a.test/tcp/443/wss", "a.test",
                        "/dns/a.test/tcp/443/ws", "a.test:443",
                        "/ip6/::1/tcp/8443/tls/ws", "[::1]:8443",
                        "/ip4/192.0.2.1/tcp/443/tls/sni/b.test/ws", "b.test")
                .forEach((text, authority) -> assertThat(WebSocketAddress.of(Multiaddr.parse(text)))
                        .map(WebSocketAddress::authority)
                        .contains(authority));
        for (String other : List.of("/ip4/192.0.2.1/tcp/1", "/ip4/192.0.2.1/udp/1/ws", "/dns/a/tcp/1/ws/p2p-circuit")) {
            assertThat(WebSocketAddress.of(Multiaddr.parse(other))).isEmpty();
        }
    }
}
