package network.mycelium.ipfs.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import network.mycelium.ipfs.core.Block;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.storage.provider.disk.PowerDisk;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// One scrub finds each damaged block, and puts it right from replicas.
class ScrubTest {
    private static final int BLOCKS = Integer.getInteger("blocks", 10_000);
    private static final int WIDTH = 500;

    /// No number is that of another one when it is shifted by a byte.
    private static final int FIRST = 0x41000000;

    @TempDir
    Path temp;

    /// Its bytes are its number, again and again, so that it is found on the disk.
    private static Block leaf(int number) {
        var bytes = ByteBuffer.allocate(64);
        while (bytes.hasRemaining()) {
            bytes.putInt(FIRST + number);
        }
        return Block.of(Multicodec.RAW, bytes.array());
    }

    private static int damage(PowerDisk disk, Random random) {
        Set<Integer> hit = new HashSet<>();
        while (hit.size() < BLOCKS / 100) {
            hit.add(FIRST + 1 + random.nextInt(BLOCKS));
        }
        int damaged = 0;
        for (String name : disk.names()) {
            if (name.endsWith(".blocks")) {
                byte[] file = disk.bytes(name).clone();
                var words = ByteBuffer.wrap(file);
                for (int at = 0; at + 64 <= file.length; at++) {
                    int word = words.getInt(at);
                    if (hit.contains(word) && words.getInt(at + 60) == word && words.getInt(at + 28) == word) {
                        file[at + random.nextInt(64)] ^= (byte) (1 << random.nextInt(8));
                        damaged++;
                        hit.remove(word);
                    }
                }
                disk.bytes(name, file);
            }
        }
        return damaged;
    }

    @Test
    void one_block_in_a_hundred_is_damaged_and_all_are_found_and_repaired() throws IOException {
        var random = new Random(Seeds.first());
        List<Block> all = new ArrayList<>();
        List<Cid> nodes = new ArrayList<>();
        for (int i = 1; i <= BLOCKS; i += WIDTH) {
            List<Cid> leaves = new ArrayList<>();
            for (int number = i; number < i + WIDTH; number++) {
                all.add(leaf(number));
                leaves.add(all.getLast().cid());
            }
            all.add(Dags.node(leaves));
            nodes.add(all.getLast().cid());
        }
        all.add(Dags.node(nodes));
        Cid root = all.getLast().cid();
        var disk = new PowerDisk();
        Path index = temp.resolve("index");
        try (var blocks =
                network.mycelium.storage.provider.blocks.BlockStore.open(disk, index, 1L << 30, random::nextLong)) {
            new BlockStore(blocks).pins().add(root, "", true, Dags.source(all));
        }
        int damaged = damage(disk, random);
        assertThat(damaged).isEqualTo(BLOCKS / 100);
        try (var blocks =
                network.mycelium.storage.provider.blocks.BlockStore.open(disk, index, 1L << 30, random::nextLong)) {
            var store = new BlockStore(blocks);
            Scrubbed without = store.scrub(Optional.empty(), soFar -> true);
            assertThat(without.blocks()).isEqualTo(all.size());
            assertThat(without.damaged()).isEqualTo(damaged);
            assertThat(without.repaired()).isZero();
            assertThat(without.lost()).hasSize(damaged);
            var shown = new AtomicLong();
            long begin = System.nanoTime();
            Scrubbed repaired = store.scrub(Optional.of(Dags.source(all)), soFar -> shown.incrementAndGet() > 0);
            System.out.printf(
                    "%,d damaged blocks of %,d: %,d repaired by one scrub in %.1f s%n",
                    damaged, BLOCKS, repaired.repaired(), (System.nanoTime() - begin) / 1e9);
            assertThat(repaired.repaired()).isEqualTo(damaged);
            assertThat(repaired.lost()).isEmpty();
            assertThat(shown.get()).isPositive();
            assertThat(store.scrub(Optional.empty(), soFar -> true).damaged()).isZero();
            assertThat(all).allMatch(block -> store.get(block.cid()).equals(Optional.of(block)));
        }
    }

    @Test
    void a_replica_with_other_bytes_repairs_nothing() throws IOException {
        var random = new Random(1);
        var disk = new PowerDisk();
        Block block = leaf(7);
        try (var blocks = network.mycelium.storage.provider.blocks.BlockStore.open(
                disk, temp.resolve("index"), 1L << 30, random::nextLong)) {
            var store = new BlockStore(blocks);
            store.pins().add(block.cid(), "", true, Dags.source(List.of(block)));
            blocks.remove(List.of(block.cid().hash().bytes()));
            Scrubbed scrubbed = store.scrub(Optional.of(cid -> new Block(cid, new byte[64])), soFar -> true);
            assertThat(scrubbed.damaged()).isEqualTo(1);
            assertThat(scrubbed.lost())
                    .singleElement()
                    .satisfies(lost -> assertThat(lost.why()).contains("was not stored"));
            assertThat(store.has(block.cid())).isFalse();
        }
    }
}
