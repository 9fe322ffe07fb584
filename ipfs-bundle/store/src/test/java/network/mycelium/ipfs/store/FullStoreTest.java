package network.mycelium.ipfs.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import network.mycelium.ipfs.core.Block;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.storage.Blocks;
import network.mycelium.storage.StorageException;
import network.mycelium.storage.provider.disk.PowerDisk;
import network.mycelium.storage.provider.stores.TestStores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A store without room makes some, or says what to do; what it has stays.
class FullStoreTest {
    private static final int SIZE = 20_000;
    private static final long QUOTA = 4 << 20;

    @TempDir
    Path temp;

    private static Block block(long number) {
        byte[] bytes = new byte[SIZE];
        new Random(number).nextBytes(bytes);
        return Block.of(Multicodec.RAW, bytes);
    }

    private static List<Block> fill(BlockStore store, Hold hold) {
        List<Block> put = new ArrayList<>();
        assertThatThrownBy(() -> {
                    while (true) {
                        Block block = block(put.size());
                        hold.put(block);
                        put.add(block);
                    }
                })
                .isInstanceOf(IOException.class)
                .hasMessageContaining("No space for block")
                .hasMessageContaining("raise the quota");
        assertThat(put).allMatch(block -> store.has(block.cid()));
        return put;
    }

    @Test
    void at_the_quota_garbage_makes_room_and_else_the_error_names_both_numbers() throws Exception {
        try (var stores = TestStores.in(temp, "network.mycelium.ipfs")) {
            Blocks blocks = stores.stores().blocks("blocks", new Blocks.Options(QUOTA));
            var store = new BlockStore(blocks);
            List<Block> put;
            try (Hold hold = store.hold()) {
                put = fill(store, hold);
                assertThat(put).hasSizeGreaterThan(150);
                assertThatThrownBy(() -> hold.put(block(-1)))
                        .hasMessageContaining("%,d of %,d bytes".formatted(blocks.bytes(), QUOTA));
                store.pins().add(put.getFirst().cid(), "", true, Dags.source(List.of()));
            }
            try (Hold hold = store.hold()) {
                for (int i = 1; i <= 150; i++) {
                    hold.put(block(-i));
                }
            }
            assertThat(blocks.bytes()).isLessThanOrEqualTo(QUOTA);
            assertThat(store.get(put.getFirst().cid())).hasValue(put.getFirst());
        }
    }

    @Test
    void a_full_disk_takes_nothing_more_and_goes_on_when_there_is_room() throws Exception {
        var random = new Random(1);
        var disk = new PowerDisk();
        try (var blocks = network.mycelium.storage.provider.blocks.BlockStore.open(
                disk, temp.resolve("index"), 1L << 30, random::nextLong)) {
            var store = new BlockStore(blocks);
            Block pinned = block(-1);
            store.pins().add(pinned.cid(), "", true, Dags.source(List.of(pinned)));
            disk.room(1_000_000);
            try (Hold hold = store.hold()) {
                List<Block> put = fill(store, hold);
                assertThatThrownBy(() -> store.pins().add(block(-2).cid(), "", true, Dags.source(List.of(block(-2)))))
                        .hasMessageContaining("No space for block");
                disk.room(Long.MAX_VALUE / 4);
                hold.put(block(-3));
                assertThat(put).allMatch(block -> store.get(block.cid()).isPresent());
            }
            assertThat(store.pins().of(block(-2).cid())).isEmpty();
            assertThat(store.get(pinned.cid())).hasValue(pinned);
        }
    }

    @Test
    void a_disk_that_takes_no_writes_any_more_is_read_and_goes_on_when_it_does() throws Exception {
        var random = new Random(1);
        var disk = new PowerDisk();
        try (var blocks = network.mycelium.storage.provider.blocks.BlockStore.open(
                disk, temp.resolve("index"), 1L << 30, random::nextLong)) {
            var store = new BlockStore(blocks);
            Block pinned = block(1);
            store.pins().add(pinned.cid(), "", true, Dags.source(List.of(pinned)));
            disk.cutAfter(0);
            Block other = block(2);
            assertThatThrownBy(() -> store.pins().add(other.cid(), "", true, Dags.source(List.of(other))))
                    .isInstanceOf(IOException.class);
            assertThatThrownBy(() -> store.pins().remove(pinned.cid())).isInstanceOf(StorageException.class);
            disk.cutAfter(Long.MAX_VALUE / 4);
            assertThat(store.get(pinned.cid())).hasValue(pinned);
            assertThat(store.pins().of(pinned.cid())).isPresent();
            store.pins().add(other.cid(), "", true, Dags.source(List.of(other)));
            assertThat(store.get(other.cid())).hasValue(other);
        }
    }
}
