package network.mycelium.containers.network.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import network.mycelium.containers.network.Access;
import network.mycelium.containers.network.EndpointPolicy;
import network.mycelium.containers.network.Replica;
import network.mycelium.containers.network.ServiceView;
import org.junit.jupiter.api.Test;

/// The service changes between a replica's accepting a connection and the endpoint's carrying it.
class ServiceEndpointTest {
    private static final Replica OLD = Replica.elsewhere("web-1", "b", 1);

    private final AtomicInteger uses = new AtomicInteger();
    private final ServiceEndpoint endpoint = new ServiceEndpoint(
            new Common(EndpointSettings.of("a"), null, null, null, null), service(OLD), uses::incrementAndGet);

    private static ServiceView service(Replica replica) {
        return Lab.service(Lab.address("127.96.0.5"), 80, 80, EndpointPolicy.DEFAULT, replica);
    }

    private List<String> carry() {
        List<String> events = new ArrayList<>();
        endpoint.carry(OLD, () -> events.add("reset"), () -> events.add("copy"));
        return events;
    }

    @Test
    void a_connection_to_a_replaced_replica_may_finish() {
        endpoint.update(service(Replica.elsewhere("web-1", "b", 2)));
        assertThat(carry()).containsExactly("copy");
    }

    @Test
    void a_connection_to_a_lost_node_is_reset() {
        endpoint.lost("b");
        assertThat(carry()).startsWith("reset");
    }

    @Test
    void it_needs_no_look_until_a_client_comes() throws IOException {
        assertThat(endpoint.look()).isFalse();
        var request = new ClientRequest(
                endpoint.service().ports().getFirst(),
                Optional.empty(),
                new Access.Source("a", "", true),
                new InetSocketAddress(0));

        endpoint.reach(request, (_, _, _) -> "connected");

        assertThat(uses).hasValue(1);
        assertThat(endpoint.look()).isTrue();
    }
}
