package network.mycelium.ipfs.provider;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import network.mycelium.ipfs.ContentHolder;
import network.mycelium.ipfs.ContentStore.Entry;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.simulation.host.MemoryNetwork;
import network.mycelium.simulation.host.MemoryNetwork.Conditions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HeldContentTest {
    @TempDir
    private Path folder;

    private final MemoryNetwork network = new MemoryNetwork(1, Conditions.LOCAL);
    private TestNode node;

    @BeforeEach
    void start() {
        node = new TestNode(network, folder.resolve("node"));
    }

    @AfterEach
    void close() throws Exception {
        node.close();
        network.close();
    }

    private static InputStream text(String text) {
        return new ByteArrayInputStream(text.getBytes(UTF_8));
    }

    private boolean survivesCollection(Cid cid) throws Exception {
        node.ipfs.store().collect();
        return node.ipfs.store().has(cid);
    }

    @Test
    void content_stays_until_its_last_holder_or_pin_is_gone() throws Exception {
        Cid cid = node.ipfs.add(text("shared"));
        assertThat(node.ipfs.holder("jobs/a").add(text("shared"))).isEqualTo(cid);
        node.ipfs.holder("jobs/b").pin(cid);
        assertThat(node.ipfs.holders("jobs/")).containsExactly("jobs/a", "jobs/b");

        node.ipfs.holder("jobs/a").release();
        assertThat(node.ipfs.unpin(cid)).as("the operator's pin stayed").isTrue();
        assertThat(survivesCollection(cid)).isTrue();
        assertThat(node.ipfs.holder("jobs/a").unpin(cid)).isFalse();
        assertThat(node.ipfs.holder("jobs/b").unpin(cid)).isTrue();
        assertThat(survivesCollection(cid)).isFalse();
        assertThat(node.ipfs.holders("")).isEmpty();
    }

    @Test
    void a_tree_has_one_cid_however_it_is_added() throws Exception {
        Path tree = folder.resolve("tree");
        Files.createDirectories(tree.resolve("empty"));
        Files.writeString(tree.resolve(".a b"), "hidden");
        ContentHolder holder = node.ipfs.holder("test");
        Cid predicted = node.ipfs.cidOf(tree);
        assertThat(node.ipfs.store().has(predicted)).isFalse();
        assertThat(holder.add(tree)).isEqualTo(predicted);

        Cid file = holder.add(text("hidden"));
        Cid empty = holder.addDirectory(Map.of());
        assertThat(holder.addDirectory(Map.of(".a b", file, "empty", empty))).isEqualTo(predicted);
        assertThat(node.ipfs.list("/ipfs/" + predicted))
                .containsExactly(
                        new Entry(".a b", file, Entry.Type.FILE, 6),
                        new Entry("empty", empty, Entry.Type.DIRECTORY, 4));
        assertThat(node.ipfs.stat("/ipfs/" + predicted + "/empty").cid()).isEqualTo(empty);
    }

    @Test
    void a_holder_fetches_a_block_from_a_peer_and_keeps_it_over_a_restart() throws Exception {
        byte[] block = {(byte) 0x81, 1};
        Cid cid;
        try (var other = new TestNode(network, folder.resolve("other"))) {
            other.host.connect(node.host.id(), List.of());
            cid = other.ipfs.holder("test").addBlock(Multicodec.DAG_CBOR, block);
            node.ipfs.holder("test").pin(cid);
        }
        node.close();
        try (var again = new MemoryNetwork(2, Conditions.LOCAL)) {
            node = new TestNode(again, folder.resolve("node"));
            assertThat(survivesCollection(cid)).isTrue();
            assertThat(node.ipfs.block(cid)).isEqualTo(block);
        }
    }

    @Test
    void a_file_that_changes_while_it_is_added_is_not_pinned() throws Exception {
        Path file = Files.write(folder.resolve("growing"), new byte[3 << 20]);
        // The first chunk is stored before the last one is read.
        try (var _ = node.ipfs
                .store()
                .listen(_ -> assertThat(file.toFile().setLastModified(1000)).isTrue())) {
            assertThatThrownBy(() -> node.ipfs.holder("test").add(file)).hasMessageContaining("changed while");
        }
        assertThat(node.ipfs.holders("")).isEmpty();
    }

    @Test
    void an_empty_holder_name_is_refused() {
        assertThatThrownBy(() -> node.ipfs.holder("")).hasMessageContaining("expected 1 to 200");
    }
}
