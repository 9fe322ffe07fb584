package network.mycelium.containers.provider.namespace;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.network.bridge.Subnet;
import network.mycelium.node.command.Json;
import org.junit.jupiter.api.Test;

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

    @Test
    void an_operator_opens_namespaces_and_ranges() {
        var quota = Quota.parse(new Quota(Map.of(), 1, List.of(), List.of("default", "192.168.1.0/24")).toBytes());

        assertThat(new Egress(Map.of("shop", quota), List.of(deployment("default", "10.96.2.16", Map.of()))).of("shop"))
                .map(Subnet::toString)
                .containsExactly("10.96.2.16/28", "192.168.1.0/24");
    }
}
