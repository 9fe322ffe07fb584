package network.mycelium.ipfs.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import network.mycelium.ipfs.core.Block;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.storage.Blocks;
import network.mycelium.storage.provider.stores.TestStores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Garbage goes while sixteen others add: they go on, and lose nothing.
class CollectBesideAddsTest {
    private static final int ADDERS = 16;
    private static final int GARBAGE = 10_000;
    private static final int SIZE = 4_096;

    @TempDir
    Path temp;

    private static Block block(Random random) {
        byte[] bytes = new byte[SIZE];
        random.nextBytes(bytes);
        return Block.of(Multicodec.RAW, bytes);
    }

    private enum Phase {
        BEFORE,
        COLLECTING,
        AFTER
    }

    /// @return how many adds began and ended while garbage was collected
    private static int add(BlockStore store, Hold hold, long seed, CountDownLatch begun, AtomicReference<Phase> phase)
            throws Exception {
        var random = new Random(seed);
        List<Cid> added = new ArrayList<>();
        int beside = 0;
        while (phase.get() != Phase.AFTER) {
            Block block = block(random);
            boolean isBeside = phase.get() == Phase.COLLECTING;
            hold.put(block);
            if (isBeside && phase.get() == Phase.COLLECTING) {
                beside++;
            }
            added.add(block.cid());
            begun.countDown();
            // Sixteen that never pause on two processors would wait for each other.
            LockSupport.parkNanos(1_000_000);
        }
        assertThat(added).allMatch(store::has);
        return beside;
    }

    @Test
    void adds_go_on_beside_a_collection() throws Exception {
        try (var stores = TestStores.in(temp, "network.mycelium.ipfs");
                var threads =
                        Executors.newThreadPerTaskExecutor(Thread.ofPlatform().factory())) {
            var store = new BlockStore(stores.stores().blocks("blocks", new Blocks.Options(4L << 30)));
            var random = new Random(1);
            for (int i = 0; i < GARBAGE; i++) {
                try (Hold hold = store.hold()) {
                    hold.put(block(random));
                }
            }
            var begun = new CountDownLatch(10 * ADDERS);
            var phase = new AtomicReference<>(Phase.BEFORE);
            List<Hold> holds = new ArrayList<>();
            List<Future<Integer>> adders = new ArrayList<>();
            for (int i = 0; i < ADDERS; i++) {
                Hold hold = store.hold();
                holds.add(hold);
                long seed = random.nextLong();
                adders.add(threads.submit(() -> add(store, hold, seed, begun, phase)));
            }
            assertThat(begun.await(60, TimeUnit.SECONDS)).isTrue();
            phase.set(Phase.COLLECTING);
            long collected;
            try {
                collected = store.collect().blocks();
            } finally {
                phase.set(Phase.AFTER);
            }
            int beside = 0;
            for (Future<Integer> adder : adders) {
                beside += adder.get();
            }
            holds.forEach(Hold::close);
            // If they waited for the collection, there would be none.
            assertThat(beside).isGreaterThan(ADDERS);
            assertThat(collected).isEqualTo(GARBAGE);
        }
    }
}
