package network.mycelium.libp2p.provider.addresses;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.SocketException;
import java.util.List;
import network.mycelium.libp2p.Multiaddr;
import org.junit.jupiter.api.Test;

class InterfacesTest {
    private static final Multiaddr ANY = Multiaddr.parse("/ip4/0.0.0.0/tcp/4001");
    private static final Multiaddr LOOPBACK = Multiaddr.parse("/ip4/127.0.0.1/tcp/4001");

    @Test
    void any_address_stands_for_those_of_the_interfaces_that_are_up() {
        assertThat(Interfaces.expand(ANY)).contains(LOOPBACK).doesNotContain(ANY);
        assertThat(Interfaces.expand(ANY, _ -> false)).isEmpty();
        assertThat(Interfaces.expand(LOOPBACK, _ -> false)).containsExactly(LOOPBACK);
    }

    @Test
    void an_interface_that_is_gone_since_it_was_listed_takes_no_other_with_it() {
        List<Multiaddr> found = Interfaces.expand(ANY, network -> {
            if (!network.isLoopback()) {
                throw new SocketException("No such device");
            }
            return true;
        });
        assertThat(found).contains(LOOPBACK);
    }
}
