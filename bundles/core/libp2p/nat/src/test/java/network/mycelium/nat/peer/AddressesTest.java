package network.mycelium.nat.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import org.junit.jupiter.api.Test;

class AddressesTest {
    private static final PeerId RELAY = PeerId.parse("12D3KooWD3eckifWpRn9wQpMG9R9hX3sD158z7EqHWmweQAJU5SA");

    private static List<Multiaddr> tcp(String... hosts) {
        return Stream.of(hosts).map(host -> Multiaddr.parse(host + "/tcp/1")).toList();
    }

    @Test
    void a_public_ipv6_address_does_not_displace_a_private_ipv4_one() {
        Multiaddr lan = Multiaddr.parse("/ip4/192.168.1.2/tcp/1");
        Multiaddr global = Multiaddr.parse("/ip6/2001:db8::1/tcp/1");
        Multiaddr loopback = Multiaddr.parse("/ip4/127.0.0.1/tcp/1");
        assertThat(Addresses.widest(List.of(loopback, lan, global))).containsExactly(lan, global);
        assertThat(Addresses.widest(List.of(loopback, global))).containsExactly(global);
    }

    @Test
    void private_shared_and_local_ranges_are_not_public() {
        assertThat(tcp(
                        "/ip4/10.0.0.1",
                        "/ip4/172.31.0.1",
                        "/ip4/192.168.1.1",
                        "/ip4/100.64.0.1",
                        "/ip4/100.127.0.1",
                        "/ip4/169.254.0.1",
                        "/ip4/127.0.0.1",
                        "/ip4/0.1.0.0",
                        "/ip4/224.0.0.1",
                        "/ip6/::1",
                        "/ip6/fd00::1",
                        "/ip6/fe80::1",
                        "/ip6/::ffff:10.0.0.1"))
                .noneMatch(Addresses::isPublic);
        assertThat(tcp("/ip4/203.0.113.1", "/ip4/100.128.0.1", "/ip4/172.32.0.1", "/ip6/2001:db8::1", "/dns/a.example"))
                .allMatch(Addresses::isPublic);
    }

    @Test
    void the_widest_addresses_are_public_else_private_else_loopback() {
        List<Multiaddr> all = tcp("/ip4/127.0.0.1", "/ip4/10.0.0.1", "/ip4/203.0.113.1");
        for (int count = 1; count <= all.size(); count++) {
            assertThat(Addresses.widest(all.subList(0, count))).containsExactly(all.get(count - 1));
        }
        assertThat(Addresses.widest(List.of(Addresses.circuit(all.getLast(), RELAY))))
                .isEmpty();
    }

    @Test
    void only_an_address_with_one_named_relay_is_a_circuit() {
        String relay = "/ip4/203.0.113.1/tcp/1/p2p/" + RELAY;

        assertThat(Addresses.relayAddress(Multiaddr.parse(relay + "/p2p-circuit/p2p/" + RELAY)))
                .contains(Multiaddr.parse(relay));
        assertThat(Stream.of(
                                relay,
                                "/p2p-circuit",
                                "/ip4/203.0.113.1/tcp/1/p2p-circuit",
                                relay + "/p2p-circuit/webrtc",
                                relay + "/p2p-circuit/p2p/" + RELAY + "/p2p-circuit")
                        .flatMap(text -> Addresses.relay(Multiaddr.parse(text)).stream()))
                .isEmpty();
    }
}
