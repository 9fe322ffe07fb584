package network.mycelium.kubernetes.provider.workload;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import network.mycelium.libp2p.Multiaddr;
import org.junit.jupiter.api.Test;

class NodeAddressesTest {
    private static Stream<Multiaddr> tcp(String... addresses) {
        return Stream.of(addresses).map(address -> Multiaddr.parse("/ip4/" + address + "/tcp/4001"));
    }

    @Test
    void a_node_is_not_shown_at_a_container_bridge() {
        var choice = new NodeAddresses(Set.of("10.97.0.1"));
        List<Multiaddr> announced =
                tcp("127.0.0.1", "10.97.0.1", "192.0.2.1", "192.0.2.2").toList();

        assertThat(choice.choose(announced, tcp())).isEqualTo("192.0.2.1");
        assertThat(choice.choose(announced, tcp("192.0.2.2"))).isEqualTo("192.0.2.2");
        assertThat(choice.choose(announced, tcp("198.51.100.1")))
                .as("behind NAT")
                .isEqualTo("192.0.2.1");
        assertThat(choice.choose(announced.subList(0, 2), tcp("127.0.0.1"))).isEmpty();
    }
}
