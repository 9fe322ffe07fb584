package network.mycelium.ipfs.exchange.providers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.ipfs.core.Block;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.simulation.host.MemoryHost;
import network.mycelium.simulation.host.MemoryNetwork;
import network.mycelium.simulation.host.MemoryNetwork.Conditions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ProviderIndexTest {
    private static final Cid CID = Block.of(Multicodec.RAW, new byte[] {7}).cid();

    private final MemoryNetwork network = new MemoryNetwork(1, Conditions.LOCAL);
    private final TestMembers members = new TestMembers();
    private final Map<PeerId, ProviderIndex> nodes = new HashMap<>();
    private final List<PeerId> ids = new ArrayList<>();

    @BeforeEach
    void start() {
        for (int i = 0; i < 8; i++) {
            PeerId id = PeerId.ofPublicKey(new byte[] {(byte) i, 1});
            MemoryHost host = network.host(id);
            ids.add(id);
            nodes.put(id, new ProviderIndex(host, members, peer -> true).start());
        }
        members.set(ids);
    }

    @AfterEach
    void close() throws IOException {
        for (ProviderIndex node : nodes.values()) {
            node.close();
        }
        network.close();
    }

    private List<PeerId> find(PeerId by) throws IOException {
        List<PeerId> found = new ArrayList<>();
        nodes.get(by).findProviders(CID, (peer, addresses) -> found.add(peer));
        return found;
    }

    @Test
    void whoever_asks_finds_who_has_a_block_and_three_keep_that() throws IOException {
        nodes.get(ids.get(0)).provide(CID);
        nodes.get(ids.get(1)).provide(CID);
        for (PeerId id : ids) {
            assertThat(find(id)).containsExactlyInAnyOrder(ids.get(0), ids.get(1));
        }
        assertThat(nodes.values().stream().mapToInt(ProviderIndex::kept).sum()).isEqualTo(6);
    }

    @Test
    void when_all_keepers_are_gone_others_are_told() throws IOException {
        nodes.get(ids.get(0)).provide(CID);
        List<PeerId> others = ids.stream()
                .filter(id -> id.equals(ids.get(0)) || nodes.get(id).kept() == 0)
                .toList();
        members.set(others);
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(find(others.getLast())).containsExactly(ids.get(0)));
    }

    @Test
    void who_is_no_member_is_neither_heard_nor_named() throws IOException {
        nodes.get(ids.get(0)).provide(CID);
        members.set(ids.subList(1, 8));
        assertThat(find(ids.get(3))).isEmpty();
        PeerId stranger = PeerId.ofPublicKey(new byte[] {99, 1});
        try (var index = new ProviderIndex(network.host(stranger), members, peer -> true)) {
            assertThatThrownBy(() -> index.findProviders(CID, (peer, addresses) -> {}))
                    .isInstanceOf(IOException.class);
        }
    }
}
