package network.mycelium.libp2p.provider.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.provider.connections.Settings;
import org.junit.jupiter.api.Test;

class DualStackTest {
    private static Multiaddr any4(int port) {
        return Multiaddr.parse("/ip4/0.0.0.0/tcp/" + port);
    }

    private static Multiaddr any6(int port) {
        return Multiaddr.parse("/ip6/::/tcp/" + port);
    }

    @Test
    void both_families_share_one_port_and_adding_ipv6_keeps_it() throws IOException {
        try (Swarm swarm = TwoSwarms.swarm(Settings.DEFAULT);
                Swarm other = TwoSwarms.swarm(Settings.DEFAULT)) {
            swarm.listenOn(List.of(any4(0)));
            int port = swarm.ports().get(any4(0));

            swarm.listenOn(List.of(any6(0), any4(0)));
            assertThat(swarm.ports()).containsOnlyKeys(any4(0)).containsValue(port);

            swarm.listenOn(List.of(any4(port), any6(port)));
            Connection connection = other.connect(swarm.id(), List.of(Multiaddr.parse("/ip4/127.0.0.1/tcp/" + port)));
            assertThat(connection.isOpen()).isTrue();
            assertThat(swarm.addresses())
                    .doesNotHaveDuplicates()
                    .allMatch(address -> address.toString().endsWith("/tcp/" + port));
        }
    }
}
