package network.mycelium.containers.provider.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import network.mycelium.containers.core.address.ServiceAddresses;
import network.mycelium.containers.federation.ServiceGateway;
import network.mycelium.containers.federation.ServiceRefusedException;
import network.mycelium.containers.federation.SharedService;
import network.mycelium.containers.network.Access;
import network.mycelium.containers.network.EndpointPolicy;
import network.mycelium.containers.network.ServicePort;
import network.mycelium.containers.network.ServiceView;
import network.mycelium.containers.network.endpoint.EndpointSettings;
import network.mycelium.containers.network.endpoint.Endpoints;
import network.mycelium.containers.network.endpoint.Refused;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ImportedServicesTest {
    private static final SharedService SHOP = new SharedService("shop.default", List.of(), true);
    private static final ServiceGateway.Dialer REFUSES = (network, service, port, udp) -> {
        throw new ServiceRefusedException("%s %s %d".formatted(network, service, port));
    };

    private final ImportedServices imports = new ImportedServices(ServiceAddresses.of("127.96.9.0/24"));
    private final Endpoints endpoints = new Endpoints(EndpointSettings.of("a"), (node, limit) -> {
        throw new IOException("There is no other node");
    });

    @AfterEach
    void end() {
        endpoints.close();
    }

    private InetAddress address(String network) {
        return imports.address(network, "shop.default").orElseThrow();
    }

    @Test
    void equal_names_of_two_networks_get_own_addresses_and_yield_them_to_an_own_service() {
        imports.replace(Map.of("acme", List.of(SHOP), "carol", List.of(SHOP)), REFUSES);
        assertThat(imports.refresh(endpoints, List.of(), false)).isTrue();
        assertThat(imports.refresh(endpoints, List.of(), false)).isFalse();
        InetAddress first = address("acme");
        assertThat(first).isNotEqualTo(address("carol"));

        var own =
                new ServiceView("shop", "default", first, List.of(), EndpointPolicy.DEFAULT, Access.ALL, 0, List.of());
        imports.refresh(endpoints, List.of(own), true);

        assertThat(List.of(first, address("acme"), address("carol"))).doesNotHaveDuplicates();
    }

    @Test
    void a_withdrawn_import_leaves_the_proxy_and_keeps_its_domain() {
        imports.replace(Map.of("acme", List.of(SHOP)), REFUSES);
        imports.refresh(endpoints, List.of(), false);
        assertThatThrownBy(() -> imports.open("shop.default.svc.acme.internal", ServicePort.tcp(80, 80)))
                .isInstanceOf(Refused.class)
                .hasMessage("acme shop.default 80");

        imports.replace(Map.of("acme", List.of()), REFUSES);
        imports.refresh(endpoints, List.of(), false);

        assertThat(endpoints.usage()).isEmpty();
        assertThat(imports.domains()).containsExactly("svc.acme.internal");
    }

    @Test
    void imports_beyond_the_range_are_reported_and_the_others_work() {
        List<SharedService> many = IntStream.range(0, 20)
                .mapToObj(number -> new SharedService("s" + number + ".default", List.of(), true))
                .toList();
        imports.replace(Map.of("acme", many), REFUSES);
        imports.refresh(endpoints, List.of(), false);

        assertThat(imports.views()).hasSize(15);
        assertThat(imports.problem()).contains("All 15 service addresses are in use");
    }
}
