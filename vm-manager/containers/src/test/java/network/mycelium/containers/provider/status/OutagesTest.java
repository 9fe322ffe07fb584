package network.mycelium.containers.provider.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.Collections;
import java.util.List;
import network.mycelium.containers.network.Access;
import network.mycelium.containers.network.EndpointPolicy;
import network.mycelium.containers.network.Replica;
import network.mycelium.containers.network.ServicePort;
import network.mycelium.containers.network.ServiceView;
import org.junit.jupiter.api.Test;

class OutagesTest {
    private static ServiceView service(String name, int wanted, Replica... replicas) {
        return new ServiceView(
                name,
                "default",
                InetAddress.getLoopbackAddress(),
                List.of(ServicePort.tcp(80, 80)),
                EndpointPolicy.DEFAULT,
                Access.ALL,
                wanted,
                List.of(replicas));
    }

    @Test
    void status_names_the_services_that_are_wanted_and_have_no_ready_replica() {
        ServiceView half = service("web", 2, Replica.elsewhere("web", "oak", 1));
        ServiceView stopped = service("old", 0);

        assertThat(ContainersStatus.outages(List.of(half, stopped))).isEmpty();
        assertThat(ContainersStatus.outages(List.of(half, service("db", 1))))
                .isEqualTo("; no ready replica: db.default (see `container services`)");
        assertThat(ContainersStatus.outages(Collections.nCopies(7, service("db", 1))))
                .contains("db.default and 2 more");
    }
}
