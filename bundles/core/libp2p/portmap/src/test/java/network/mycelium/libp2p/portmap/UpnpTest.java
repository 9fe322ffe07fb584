package network.mycelium.libp2p.portmap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import network.mycelium.libp2p.portmap.MappingProtocol.Mapping;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class UpnpTest {
    private static final Duration LIFETIME = Duration.ofMinutes(10);
    private static final Duration PATIENT = Duration.ofSeconds(20);
    private static final String TYPE = "urn:schemas-upnp-org:service:WAN%sConnection:1";
    private static final String ADDRESS =
            "<u:GetExternalIPAddressResponse><NewExternalIPAddress xmlns:dt=\"x\">%s</NewExternalIPAddress>";

    private final MockRouter router = new MockRouter();
    private volatile String location = router.url() + "/root.xml";
    private volatile String description = ok(service("IP", "ctl"));
    private volatile String address = ok(ADDRESS.formatted("192.0.2.1"));
    private final Deque<String> faults = new ConcurrentLinkedDeque<>();

    UpnpTest() throws IOException {
        router.udp = search -> List.of(
                new byte[] {1},
                ("HTTP/1.1 200 OK\r\nSt: urn:schemas-upnp-org:device:InternetGatewayDevice:1\r\nLocation:" + location
                                + "\r\n\r\n")
                        .getBytes(StandardCharsets.UTF_8));
        router.http = this::respond;
    }

    @AfterEach
    void close() throws IOException {
        router.close();
    }

    private String respond(String request) {
        if (request.startsWith("GET")) {
            return description;
        }
        if (request.contains("#GetExternalIPAddress")) {
            return request.startsWith("POST /down") ? ok(ADDRESS.formatted("")) : address;
        }
        String fault = faults.poll();
        return fault == null
                ? ok("<u:AddPortMappingResponse/><u:DeletePortMappingResponse/>")
                : ok("<errorCode>" + fault + "</errorCode><errorDescription>No\033[2J</errorDescription>")
                        .replace("200 OK", "500 Error");
    }

    private static String service(String kind, String control) {
        return "<service><serviceType>%s</serviceType><controlURL>%s</controlURL></service>"
                .formatted(TYPE.formatted(kind), control);
    }

    private static String ok(String body) {
        return "HTTP/1.1 200 OK\r\nCONTENT-LENGTH: " + body.length() + "\r\n\r\n" + body;
    }

    private Upnp upnp(Duration httpTimeout) {
        return new Upnp(
                new Ssdp(MockRouter.ROUTE, List.of(router.udpAddress()), PATIENT),
                new GatewayHttp(MockRouter.ROUTE, httpTimeout));
    }

    private void assertFails(String reason) {
        assertThatThrownBy(() -> upnp(PATIENT).map(4001, 4001, LIFETIME))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void a_chunked_description_with_a_base_and_a_dead_uplink_is_used() throws Exception {
        String xml =
                "<URLBase>" + router.url() + "</URLBase>" + service("IP", "/down") + service("PPP", "ppp?a=1&amp;b=2");
        description = "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n5;x\r\n%s\r\n%x\r\n%s\r\n0\r\n\r\n"
                .formatted(xml.substring(0, 5), xml.length() - 5, xml.substring(5));
        Upnp upnp = upnp(PATIENT);
        assertThat(upnp.map(4001, 4001, LIFETIME))
                .isEqualTo(new Mapping(new InetSocketAddress("192.0.2.1", 4001), LIFETIME));
        upnp.unmap(4001, 4001);
        assertThat(router.httpRequests.getLast())
                .startsWith("POST /ppp?a=1&b=2 ")
                .contains(TYPE.formatted("PPP") + "#DeletePortMapping", "<NewExternalPort>4001<");
    }

    @Test
    void a_used_port_and_a_router_without_leases_are_worked_around() throws Exception {
        faults.addAll(List.of("718", "725"));
        Mapping mapping = upnp(PATIENT).map(80, 80, LIFETIME);
        assertThat(mapping.external().getPort()).isGreaterThan(1023);
        assertThat(mapping.lifetime()).isZero();
        assertThat(router.httpRequests.getLast()).contains("<NewLeaseDuration>0<", "<NewInternalPort>80<");

        faults.addAll(Collections.nCopies(100, "718"));
        assertFails("refused: error 718 No?[2J");
        assertThat(faults).hasSize(95);
    }

    @Test
    void urls_of_other_hosts_are_not_followed() {
        description = ok(service("IP", "http://127.0.0.2:1/ctl"));
        assertFails("does not point to the gateway");
        description = "HTTP/1.1 302 Found\r\nLocation: " + router.url() + "/other\r\nContent-Length: 0\r\n\r\n";
        assertFails("HTTP status 302");
        for (String other : List.of(
                "http://127.0.0.2:1/", "http://127.0.0.1@127.0.0.2:1/", "file:/a", "a:b", "http://127.0.0.1:99999/")) {
            location = other;
            assertFails("does not point to the gateway");
        }
        location = router.url() + "/a b";
        assertFails("malformed");
        assertThat(router.httpRequests).hasSize(2);
    }

    @Test
    void a_search_response_from_another_host_is_ignored() {
        var route = new Route(MockRouter.LOOPBACK, InetAddress.ofLiteral("127.0.0.2"));
        assertThatThrownBy(() -> new Ssdp(route, List.of(router.udpAddress()), Duration.ofMillis(100)).search())
                .hasMessage("no response");
    }

    @Test
    void malformed_huge_and_endless_responses_are_refused() {
        address = ok(ADDRESS.formatted("router.test"));
        assertFails("not IPv4");
        address = ok(ADDRESS.formatted("0.0.0.0"));
        assertFails("no external address");
        address = ok("<html>Log in</html>");
        assertFails("invalid response to GetExternalIPAddress");
        description = ok("<service><serviceType ".repeat(5000));
        assertFails("offers no port mapping");
        description = ok("x".repeat(200_000));
        assertFails("exceeds 128 KiB");
        description = "HTTP/1.1 200 OK\r\nContent-Length: 10\r\n\r\n";
        assertThatThrownBy(() -> upnp(Duration.ofMillis(100)).map(4001, 4001, LIFETIME))
                .hasMessage("no response");
    }

    @Test
    void no_prefix_of_a_response_is_taken_for_the_whole() {
        for (String whole :
                List.of(ok("abc"), "HTTP/1.0 200 OK\r\ntransfer-encoding: Chunked\r\n\r\n2\r\nab\r\n1\r\nc\r\n0\r\n")) {
            assertThat(GatewayHttp.parse(whole, false)).contains(new GatewayHttp.Response(200, "abc"));
            for (int length = 0; length < whole.length(); length++) {
                assertThat(GatewayHttp.parse(whole.substring(0, length), true)).isEmpty();
            }
        }
        assertThat(GatewayHttp.parse("HTTP/1.0 200 OK\r\n\r\nabc", true)).isPresent();
    }
}
