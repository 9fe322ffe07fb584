package network.mycelium.containers.provider.namespace;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.network.bridge.Subnet;
import network.mycelium.node.command.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EgressTest {
    private static final Quota OPEN = Quota.UNLIMITED;

    private static Deployment deployment(String namespace, String address, Map<String, Object> access) {
        Map<String, Object> fields =
                Map.of("name", "app", "namespace", namespace, "image", "app", "address", address, "access", access);
        return Document.parse(Json.write(fields)).deployment();
    }

    @Test
    void a_tenant_reaches_its_own_services_and_those_that_name_it() {
        List<Deployment> all = List.of(
                deployment("shop", "10.96.1.16", Map.of()),
                deployment("default", "10.96.2.16", Map.of()),
                deployment("db", "10.96.3.16", Map.of("namespaces", List.of("shop"))),
                deployment("mail", "10.96.4.16", Map.of("services", List.of("app.shop"))),
                deployment("mall", "10.96.5.16", Map.of("services", List.of("app.workshop"))),
                deployment("friend", "10.96.6.16", Map.of()),
                deployment("rival", "10.96.7.16", Map.of()));
        var friend = new Quota(Map.of(), 1, List.of("shop"));

        assertThat(new Egress(Map.of("shop", OPEN, "friend", friend, "rival", OPEN), all).of("shop"))
                .map(Subnet::toString)
                .containsExactly("10.96.1.16/28", "10.96.3.16/28", "10.96.4.16/28", "10.96.6.16/28");
    }

    @ParameterizedTest
    @CsvSource({
        "203.0.113.5, false, true",
        "2001:db8::5, false, true",
        "64:ff9b::203.0.113.5, false, true",
        "192.168.1.20, false, true",
        "192.168.1.20, true, true",
        "203.0.113.5, true, false",
        "192.168.2.20, false, false",
        "10.0.0.1, false, false",
        "100.64.0.1, false, false",
        "169.254.0.1, false, false",
        "127.0.0.2, false, false",
        "0.0.0.0, false, false",
        "::, false, false",
        "::1, false, false",
        "::ffff:10.0.0.1, false, false",
        "64:ff9b::10.0.0.1, false, false",
        "fd00::1, false, false",
        "fe80::1, false, false"
    })
    void a_tenants_registry_is_public_or_in_a_range_that_is_open(String address, boolean isOfHost, boolean isOpen) {
        var quota = new Quota(Map.of(), 1, List.of(), List.of("default", "192.168.1.0/24"));

        assertThat(Egress.isOpen(quota, InetAddress.ofLiteral(address), isOfHost))
                .isEqualTo(isOpen);
    }

    @Test
    void an_operator_opens_namespaces_and_ranges() {
        var quota = Quota.parse(new Quota(Map.of(), 1, List.of(), List.of("default", "192.168.1.0/24")).toBytes());

        assertThat(new Egress(Map.of("shop", quota), List.of(deployment("default", "10.96.2.16", Map.of()))).of("shop"))
                .map(Subnet::toString)
                .containsExactly("10.96.2.16/28", "192.168.1.0/24");
    }
}
