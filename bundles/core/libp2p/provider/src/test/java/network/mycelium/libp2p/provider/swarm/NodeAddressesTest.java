package network.mycelium.libp2p.provider.swarm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import network.mycelium.libp2p.AddressManager.Observed;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.core.keys.NodeKey;
import network.mycelium.libp2p.hostile.HostilePeer;
import network.mycelium.wire.ProtoWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Where a node says that it is, and who hears of it.
@Timeout(300)
class NodeAddressesTest {
    private static final Multiaddr ROUTER = Multiaddr.parse("/ip4/192.0.2.1/tcp/4001");

    private static List<Multiaddr> known(TwoSwarms two) {
        return two.a.peer(two.b.id()).orElseThrow().addresses();
    }

    /// Dials the node from an address of its own, and says where it found it.
    private static HostilePeer witness(Swarm node, int from, Multiaddr at) throws Exception {
        NodeKey key = HostilePeer.key();
        HostilePeer peer = HostilePeer.dial(
                HostileFramesTest.address(node),
                InetAddress.getByAddress(new byte[] {127, 0, 0, (byte) from}),
                key,
                "/noise");
        IdentifyTest.answer(
                peer,
                new ProtoWriter()
                        .bytes(1, key.publicKey().message())
                        .bytes(4, at.bytes())
                        .toBytes());
        return peer;
    }

    @Test
    void an_address_that_enough_peers_dialled_is_told_to_all() throws Exception {
        List<HostilePeer> witnesses = new ArrayList<>();
        try (var two = new TwoSwarms()) {
            two.connect();
            for (int i = 2; i < 5; i++) {
                witnesses.add(witness(two.b, i, ROUTER));
            }
            await().until(() -> two.b.addressManager().observed().equals(List.of(new Observed(ROUTER, 3, false))));
            assertThat(two.b.addresses()).doesNotContain(ROUTER);

            witnesses.add(witness(two.b, 5, ROUTER));
            await().until(() -> known(two).contains(ROUTER));
            assertThat(two.b.addresses()).endsWith(ROUTER).hasSize(2);
            assertThat(two.a.peer(two.b.id()).orElseThrow().certified()).isTrue();
        } finally {
            for (HostilePeer witness : witnesses) {
                witness.close();
            }
        }
    }

    @Test
    void what_is_listened_on_or_is_of_this_machine_alone_needs_no_witness_and_gets_none() throws Exception {
        try (var two = new TwoSwarms();
                var first = witness(two.b, 2, two.b.addresses().getFirst());
                var second = witness(two.b, 3, Multiaddr.parse("/ip4/127.0.0.9/tcp/1"));
                var third = witness(two.b, 4, ROUTER)) {
            await().until(() -> two.b.addressManager().observed().size() == 1);
            assertThat(two.b.addressManager().observed()).containsExactly(new Observed(ROUTER, 1, false));
            assertThat(List.of(first, second, third)).doesNotContainNull();
        }
    }

    @Test
    void an_address_that_is_added_is_told_until_it_is_taken_back_and_so_is_each_change() throws Exception {
        List<List<Multiaddr>> changes = new CopyOnWriteArrayList<>();
        try (var two = new TwoSwarms()) {
            two.connect();
            AutoCloseable listening = two.b.addressManager().listen(changes::add);
            List<Multiaddr> before = two.b.addresses();
            AutoCloseable added = two.b.addressManager().add(ROUTER.of(two.a.id()));
            await().until(() -> known(two).contains(ROUTER));
            added.close();
            added.close();
            await().until(() -> !known(two).contains(ROUTER));
            two.b.listenOn(List.of());
            await().until(() -> known(two).isEmpty());
            assertThat(changes).containsExactly(List.of(before.getFirst(), ROUTER), before, List.of());
            listening.close();
            two.b.addressManager().add(ROUTER);
            assertThat(changes).hasSize(3);
        }
    }
}
