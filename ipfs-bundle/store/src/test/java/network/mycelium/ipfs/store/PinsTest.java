package network.mycelium.ipfs.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.BlockSource;
import network.mycelium.ipfs.core.ipld.DagPb;
import network.mycelium.ipfs.core.ipld.DagPb.Link;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.libp2p.multiformats.Multihash;
import network.mycelium.storage.Blocks;
import network.mycelium.storage.provider.stores.TestStores;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Pins keep what is below them, and nothing else, and are there again after a restart.
class PinsTest {
    @TempDir
    Path temp;

    private TestStores stores;
    private Blocks blocks;
    private BlockStore store;

    @BeforeEach
    void open() {
        stores = TestStores.in(temp, "network.mycelium.ipfs");
        blocks = stores.stores().blocks("blocks", Blocks.Options.DEFAULT);
        store = new BlockStore(blocks);
    }

    @AfterEach
    void close() {
        stores.close();
    }

    /// Blocks elsewhere; each is given as often as it is asked for, and counted.
    static final class Elsewhere implements BlockSource {
        final Map<Cid, Block> blocks = new HashMap<>();
        int given;

        Cid add(Block block) {
            blocks.put(block.cid(), block);
            return block.cid();
        }

        Cid raw(String text) {
            return add(Block.of(Multicodec.RAW, text.getBytes(java.nio.charset.StandardCharsets.UTF_8)));
        }

        Cid node(Cid... below) {
            return node(List.of(below));
        }

        Cid node(List<Cid> below) {
            List<Link> links = new ArrayList<>();
            below.forEach(cid -> links.add(Link.of(cid, "", 1)));
            return add(Block.of(Multicodec.DAG_PB, new DagPb(links, Optional.empty()).encode()));
        }

        @Override
        public Block get(Cid cid) throws IOException {
            given++;
            Block block = blocks.get(cid);
            if (block == null) {
                throw new IOException("nobody has " + cid);
            }
            return block;
        }
    }

    @Test
    void a_recursive_pin_brings_and_keeps_all_below_it_across_a_restart() throws Exception {
        var other = new Elsewhere();
        Cid leaf = other.raw("leaf");
        Cid inner = other.node(leaf, other.raw("another"));
        Cid root = other.node(inner, leaf);
        store.pins().add(root, "mine", true, other);
        assertThat(other.given).isEqualTo(4);
        try (Hold hold = store.hold()) {
            hold.put(Block.of(Multicodec.RAW, new byte[10]));
        }
        assertThat(store.collect()).isEqualTo(new Collected(1, 10));
        close();
        open();
        assertThat(store.pins().of(root)).hasValue(new Pin(root, "mine", true));
        assertThat(store.pins().isKept(leaf)).isTrue();
        assertThat(store.collect()).isEqualTo(new Collected(0, 0));
        assertThat(other.blocks.keySet()).allMatch(store::has);
        assertThat(store.pins().remove(root)).isTrue();
        assertThat(store.pins().remove(root)).isFalse();
        assertThat(store.pins().isKept(leaf)).isFalse();
        assertThat(store.collect().blocks()).isEqualTo(4);
        assertThat(other.blocks.keySet()).noneMatch(store::has);
    }

    @Test
    void a_recursive_pin_of_an_unknown_codec_that_an_older_version_made_is_found() throws Exception {
        var other = new Elsewhere();
        Cid raw = other.raw("signed");
        store.pins().add(raw, "", true, other);
        var jose = new Cid(1, 0x85, raw.hash());
        store.pins().add(jose, "", false, other);
        assertThat(store.pins().withUnknownLinks()).isEmpty();

        store.pins().remove(jose);
        new References(blocks).pin(new Pin(jose, "", true), List.of(jose), List.of());
        assertThat(store.pins().withUnknownLinks()).containsExactly(jose);
        assertThat(store.pins().remove(jose)).isTrue();
        assertThat(store.pins().withUnknownLinks()).isEmpty();
    }

    @Test
    void a_direct_pin_keeps_its_block_alone_until_it_becomes_recursive() throws Exception {
        var other = new Elsewhere();
        Cid leaf = other.raw("leaf");
        Cid root = other.node(leaf);
        store.pins().add(root, "", false, other);
        assertThat(store.has(leaf)).isFalse();
        assertThat(store.pins().isKept(root)).isTrue();
        store.pins().add(root, "", true, other);
        assertThat(store.pins().isKept(leaf)).isTrue();
        assertThat(store.collect().blocks()).isZero();
        assertThatThrownBy(() -> store.pins().add(root, "", false, other)).hasMessageContaining("pinned recursively");
        assertThat(store.pins().remove(root)).isTrue();
        assertThat(store.collect().blocks()).isEqualTo(2);
    }

    @Test
    void what_two_pins_share_stays_until_both_are_gone() throws Exception {
        var other = new Elsewhere();
        Cid shared = other.node(other.raw("leaf"));
        Cid one = other.node(shared, other.raw("one"));
        Cid two = other.node(shared, other.raw("two"));
        store.pins().add(one, "", true, other);
        store.pins().add(two, "", true, other);
        store.pins().remove(one);
        assertThat(store.collect().blocks()).isEqualTo(2);
        assertThat(store.pins().isKept(shared)).isTrue();
        store.pins().remove(two);
        assertThat(store.collect().blocks()).isEqualTo(4);
    }

    @Test
    void a_bomb_of_2_to_the_40_paths_is_41_blocks() throws Exception {
        var other = new Elsewhere();
        Cid root = other.raw("bottom");
        for (int i = 0; i < 40; i++) {
            Cid below = root;
            root = other.add(Block.of(
                    Multicodec.DAG_PB,
                    new DagPb(List.of(Link.of(below, "a", 1), Link.of(below, "b", 1)), Optional.empty()).encode()));
        }
        store.pins().add(root, "", true, other);
        assertThat(other.given).isEqualTo(41);
        store.pins().remove(root);
        assertThat(store.collect().blocks()).isEqualTo(41);
    }

    @Test
    void a_chain_of_10_000_blocks_is_kept_and_let_go() throws Exception {
        var other = new Elsewhere();
        Cid root = other.raw("bottom");
        for (int i = 0; i < 10_000; i++) {
            root = other.node(root);
        }
        store.pins().add(root, "", true, other);
        assertThat(other.given).isEqualTo(10_001);
        assertThat(store.collect().blocks()).isZero();
        store.pins().remove(root);
        assertThat(store.collect().blocks()).isEqualTo(10_001);
    }

    @Test
    void a_pin_that_fails_keeps_nothing() throws Exception {
        var other = new Elsewhere();
        Cid missing = Cid.of(Multicodec.RAW, Multihash.digest(Multicodec.SHA2_256, new byte[3]));
        Cid root = other.node(other.node(other.raw("leaf")), missing);
        assertThatThrownBy(() -> store.pins().add(root, "", true, other)).hasMessageContaining("nobody has " + missing);
        assertThat(store.pins().of(root)).isEmpty();
        assertThat(store.pins().isKept(root)).isFalse();
        assertThat(store.collect().blocks()).isEqualTo(3);
    }

    @Test
    void a_block_that_is_held_is_not_collected() throws Exception {
        Block block = Block.of(Multicodec.RAW, new byte[7]);
        try (Hold hold = store.hold()) {
            hold.put(block);
            assertThat(store.collect().blocks()).isZero();
            assertThatThrownBy(() -> store.remove(block.cid())).hasMessageContaining("a running operation");
        }
        assertThat(store.remove(block.cid())).isTrue();
        assertThat(store.remove(block.cid())).isFalse();
    }
}
