package network.mycelium.ipfs.core.unixfs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.ipld.DagPb;
import network.mycelium.ipfs.core.ipld.DagPb.Link;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import org.junit.jupiter.api.Test;

class DirectoryBombTest {
    private final Map<Cid, Block> blocks = new HashMap<>();
    private final UnixFsReader reader = new UnixFsReader(blocks::get);

    private Cid shard(List<Link> links) {
        var data = new UnixFs(
                UnixFs.Type.HAMT_SHARD,
                Optional.of(new byte[32]),
                OptionalLong.empty(),
                List.of(),
                OptionalLong.of(0x22),
                OptionalLong.of(256),
                OptionalInt.empty(),
                Optional.empty());
        Block block = Block.of(Multicodec.DAG_PB, new DagPb(links, Optional.of(data.encode())).encode());
        blocks.put(block.cid(), block);
        return block.cid();
    }

    @Test
    void a_few_blocks_that_link_each_other_a_million_million_times_are_refused_soon() {
        Cid below = shard(List.of());
        for (int level = 0; level < 40; level++) {
            below = shard(List.of(Link.of(below, "00", 1), Link.of(below, "01", 1)));
        }
        Cid bomb = below;
        assertThatThrownBy(() -> reader.list(bomb))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("HAMT");
    }

    @Test
    void no_more_entries_are_read_than_are_wanted() throws IOException {
        var directory = new DirectoryBuilder(Profile.V1_2025, block -> blocks.put(block.cid(), block));
        for (int i = 0; i < 2_000; i++) {
            directory.add("file " + i, new Entry(shard(List.of()), 0, 10));
        }
        Cid trie = directory.sharded().cid();
        assertThat(reader.list(trie, 10))
                .hasSize(10)
                .isEqualTo(reader.list(trie).subList(0, 10));
        assertThat(reader.list(trie)).hasSize(2_000);
    }
}
