package network.mycelium.libp2p.portmap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import network.mycelium.libp2p.HostFactory;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.SeparateHost;
import network.mycelium.libp2p.portmap.MappedAddress.Report;
import network.mycelium.libp2p.provider.SeparateHosts;
import network.mycelium.node.metrics.Metrics;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PortMapperTest {
    private static final Multiaddr EXTERNAL = Multiaddr.parse("/ip4/192.0.2.1/tcp/5000");

    private final SeparateHosts hosts = new SeparateHosts();
    private final SeparateHost node = hosts.createTemporary(HostFactory.Limits.DEFAULT);
    private final ScriptedProtocol router = new ScriptedProtocol("pcp");
    private final PortMapper mapper = new PortMapper(
            node.host(),
            node.addresses(),
            () -> MockRouter.ROUTE,
            route -> List.of(router),
            Duration.ofMinutes(1),
            new Metrics());

    @AfterEach
    void stop() throws Exception {
        mapper.stop();
        hosts.close();
    }

    private void listen() throws IOException {
        node.listenOn(List.of(Multiaddr.parse("/ip4/127.0.0.1/tcp/0")));
    }

    @Test
    void the_mapping_follows_the_listening_port_and_a_stop_removes_everything() throws Exception {
        router.granting("192.0.2.1", 5000, 600);
        mapper.start();
        await().until(() -> mapper.status().detail().equals("the node does not listen on 127.0.0.1"));
        listen();
        await().until(() -> mapper.status().state().equals("announced"));
        assertThat(node.addresses().candidates()).containsExactly(EXTERNAL);

        mapper.stop();
        assertThat(router.calls).hasSize(2).endsWith("unmap 5000");
        assertThat(node.host().addresses()).hasSize(1);
        assertThat(node.addresses().candidates()).isEmpty();
    }

    @Test
    void an_address_of_carrier_grade_nat_is_not_announced() throws Exception {
        router.granting("100.64.0.9", 5000, 600);
        listen();
        mapper.start();
        await().until(() -> mapper.status().state().equals("private"));
        assertThat(node.host().addresses()).hasSize(1);
        assertThat(node.addresses().candidates()).isEmpty();
    }

    @Test
    void once_a_member_outside_can_test_the_address_it_is_announced_only_after_proof() throws Exception {
        var address = new MappedAddress(EXTERNAL, node.addresses());
        address.update(List.of(new Report(Multiaddr.parse("/ip4/192.168.1.2/tcp/1"), true)));
        assertThat(node.host().addresses()).containsExactly(EXTERNAL);
        address.update(List.of(new Report(EXTERNAL, false)));
        assertThat(node.host().addresses()).isEmpty();
        address.update(List.of(new Report(EXTERNAL, true)));
        address.update(List.of(new Report(EXTERNAL, false)));
        assertThat(node.host().addresses()).containsExactly(EXTERNAL);
    }
}
