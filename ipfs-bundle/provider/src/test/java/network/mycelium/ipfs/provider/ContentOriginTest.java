package network.mycelium.ipfs.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import network.mycelium.ipfs.ContentOrigin;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.exchange.Session;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.simulation.host.MemoryNetwork;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ContentOriginTest {
    private static final Duration SHORT = Duration.ofMillis(30);

    @TempDir
    Path temp;

    private final MemoryNetwork network = new MemoryNetwork(1, MemoryNetwork.Conditions.LOCAL);
    private final Origin origin = new Origin();
    private TestNode node;
    private TestNode elsewhere;

    /// Serves from a node that the other is not connected to.
    private final class Origin implements ContentOrigin {
        private final Set<Cid> roots = new HashSet<>();
        private final List<Cid> asked = new ArrayList<>();
        private int open;
        private int widest;
        private int failsAfter = -1;
        private boolean corrupts;

        @Override
        public boolean offers(Cid root) {
            return roots.contains(root);
        }

        @Override
        public Transfer open(Cid root, Duration timeout) {
            open++;
            Queue<Cid> waiting = new ArrayDeque<>();
            return new Transfer() {
                @Override
                public void request(List<Cid> blocks) {
                    asked.addAll(blocks);
                    waiting.addAll(blocks);
                    widest = Math.max(widest, waiting.size());
                }

                @Override
                public Optional<byte[]> next() throws IOException {
                    if (failsAfter-- == 0) {
                        throw new IOException("the bridge has failed");
                    }
                    Optional<byte[]> data =
                            elsewhere.ipfs.store().get(waiting.remove()).map(Block::data);
                    return corrupts ? Optional.of(new byte[] {1}) : data;
                }

                @Override
                public void close() {
                    open--;
                }
            };
        }
    }

    @BeforeEach
    void start() throws IOException {
        node = new TestNode(network, temp.resolve("node"));
        elsewhere = new TestNode(network, temp.resolve("elsewhere"));
        node.ipfs.addOrigin(origin);
    }

    @AfterEach
    void stop() throws Exception {
        node.close();
        elsewhere.close();
        network.close();
        assertThat(origin.open).isZero();
    }

    private Cid file(int number) throws IOException {
        return elsewhere.ipfs.add(new ByteArrayInputStream(new byte[] {(byte) number}));
    }

    private Cid offered(int files) throws IOException {
        Map<String, Cid> entries = new HashMap<>();
        for (int i = 0; i < files; i++) {
            entries.put("f" + i, file(i));
        }
        Cid root = elsewhere.ipfs.holder("test").addDirectory(entries);
        origin.roots.add(root);
        return root;
    }

    private Block read(Cid cid) throws IOException {
        try (Session session = node.ipfs.exchange().open(SHORT)) {
            return session.get(cid);
        }
    }

    @Test
    void a_tree_arrives_with_requests_ahead_and_each_block_once() throws IOException {
        Cid root = offered(40);

        node.ipfs.pin(root);

        assertThat(origin.asked).hasSize(41).doesNotHaveDuplicates().allMatch(node.ipfs::has);
        assertThat(origin.widest).isBetween(16, 32);
    }

    @Test
    void the_origin_learns_only_its_roots_and_their_links() throws IOException {
        Cid root = offered(1);
        Cid inner = file(0);
        Cid other = file(9);
        assertThatThrownBy(() -> read(inner)).hasMessageContaining("did not arrive");

        read(root);
        read(inner);

        assertThatThrownBy(() -> read(other)).hasMessageContaining("did not arrive");
        assertThat(origin.asked).containsExactly(root, inner);
    }

    @Test
    void nothing_is_asked_after_the_offer_ended_or_for_another_network() throws IOException {
        Cid root = offered(1);
        Cid inner = file(0);
        try (Session session = node.ipfs.exchange().openInNetwork(SHORT)) {
            assertThatThrownBy(() -> session.get(root)).hasMessageContaining("did not arrive");
        }
        read(root);

        origin.roots.clear();

        assertThatThrownBy(() -> read(inner)).hasMessageContaining("did not arrive");
        assertThat(origin.asked).containsExactly(root);
    }

    @Test
    void a_corrupt_block_is_not_stored() throws IOException {
        Cid root = offered(1);
        origin.corrupts = true;

        assertThatThrownBy(() -> read(root)).hasMessageContaining("it sent a corrupt block");

        assertThat(node.ipfs.has(root)).isFalse();
    }

    @Test
    void a_transfer_that_breaks_continues_on_another() throws IOException {
        Cid root = offered(10);
        origin.failsAfter = 4;

        node.ipfs.pin(root);

        assertThat(node.ipfs.has(file(9))).isTrue();
    }
}
