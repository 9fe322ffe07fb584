package network.mycelium.ipfs.dht;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.support.address.AddressScope;
import network.mycelium.testing.Seeds;
import network.mycelium.wire.ProtoWriter;
import org.junit.jupiter.api.Test;

class DhtMessageTest {
    private static final HexFormat HEX = HexFormat.of();

    private final Random random = new Random(Seeds.first());
    private final Contact peer = SimulatedSwarm.contact(random, "/ip4/11.0.0.1/udp/4001/quic-v1");

    @Test
    void keys_equal_the_examples_of_the_specification() {
        assertThat(KadKey.of(PeerId.parse(HEX.parseHex(
                                "002408011220" + "9e3b433cbd31c2b8a6ebbdca998bd0f4c2141c9c9af5422e976051b1e63af14d"))
                        .bytes()))
                .isEqualTo(new KadKey(0xe43d28f0996557c0L, 0xd5571d75c62a57a5L));
        assertThat(KadKey.of(Cid.parse("bafybeihfg3d7rdltd43u3tfvncx7n5loqofbsobojcadtmokrljfthuc7y")
                        .hash()
                        .bytes()))
                .isEqualTo(new KadKey(0xd623250f3f660ab4L, 0xc3a53d3c97b3f6a0L));
    }

    @Test
    void a_put_without_its_default_type_is_read_and_a_mismatched_key_is_refused() {
        assertThat(DhtMessage.decode(HEX.parseHex("12016b1a060a016b1201765001")))
                .isEqualTo(DhtMessage.putValue(new byte[] {'k'}, new byte[] {'v'}));
        assertThatThrownBy(() -> DhtMessage.decode(HEX.parseHex("12016b1a060a0178120176")))
                .hasMessageContaining("another key");
        assertThatThrownBy(() -> DhtMessage.decode(HEX.parseHex("0806"))).hasMessageContaining("Unknown");
    }

    @Test
    void unknown_addresses_and_surplus_peers_are_skipped() {
        var out = new ProtoWriter().varint(1, 4);
        for (int i = 0; i < 100; i++) {
            out.message(
                    8,
                    new ProtoWriter()
                            .bytes(1, peer.id().bytes())
                            .bytes(2, new byte[] {0x7f})
                            .bytes(2, new byte[0])
                            .bytes(2, peer.addresses().getFirst().bytes()));
        }
        assertThat(DhtMessage.decode(out.toBytes()).closer()).hasSize(Dht.K + 1).containsOnly(peer);
    }

    @Test
    void a_damaged_message_is_read_or_refused() {
        byte[] whole = new DhtMessage(
                        DhtMessage.Type.GET_VALUE,
                        new byte[] {1},
                        Optional.of(new byte[9]),
                        List.of(peer, SimulatedSwarm.contact(random, "/ip6/2600::1/tcp/1")),
                        List.of(SimulatedSwarm.contact(random, "/dns4/example.org/tcp/1")))
                .encode();
        int refused = 0;
        for (int round = 0; round < 5_000; round++) {
            byte[] damaged = Arrays.copyOf(whole, whole.length - random.nextInt(2));
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            try {
                DhtMessage read = DhtMessage.decode(damaged);
                assertThat(DhtMessage.decode(read.encode()).closer()).hasSameSizeAs(read.closer());
            } catch (IllegalArgumentException e) {
                refused++;
            }
        }
        assertThat(refused).isBetween(1, 4_999);
    }

    @Test
    void addresses_have_the_scope_of_their_range() {
        Map.of(
                        AddressScope.LOOPBACK, "ip4/127.9.9.9 ip6/::1",
                        AddressScope.PRIVATE,
                                "ip4/10.1.1.1 ip4/172.31.0.1 ip4/192.168.0.1 ip4/100.127.0.1 ip6/fd00::1 ip6/::ffff:10.0.0.1",
                        AddressScope.GLOBAL, "ip4/11.0.0.1 ip4/172.32.0.1 ip4/100.128.0.1 ip6/2600::1",
                        AddressScope.UNROUTABLE,
                                "ip4/0.0.0.0 ip4/169.254.1.1 ip4/224.0.0.1 ip4/255.255.255.255 ip6/fe80::1 ip6/:: ip6/64:ff9b::a00:1 ip6/2002:a00:1::")
                .forEach((scope, addresses) -> assertThat(addresses.split(" ", -1))
                        .allSatisfy(text -> assertThat(DhtAddresses.isIn(Multiaddr.parse("/" + text + "/tcp/1"), scope))
                                .as(text)
                                .isTrue()));
        assertThat(Multiaddr.parse("/dns4/example.org/tcp/1")).matches(DhtAddresses::isName);
        assertThat(List.of("dns4/example.org", "ip4/192.0.2.1", "ip6/64:ff9b::b00:1", "ip6/2002:b00:1::"))
                .noneMatch(text -> DhtAddresses.isGlobal(Multiaddr.parse("/" + text + "/tcp/1")));
    }
}
