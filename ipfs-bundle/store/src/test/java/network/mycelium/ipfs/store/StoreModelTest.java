package network.mycelium.ipfs.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Random;
import network.mycelium.storage.StorageException;
import network.mycelium.storage.provider.blocks.BlockStore;
import network.mycelium.storage.provider.disk.PowerDisk;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Pins, holds and collections in any order keep what a simple model keeps, also when the power goes at any moment.
class StoreModelTest {
    private static final long QUOTA = 1L << 30;

    @TempDir
    Path temp;

    private static BlockStore open(PowerDisk disk, Path index, Random random) throws IOException {
        return BlockStore.open(disk, index, QUOTA, random::nextLong);
    }

    private void run(long seed) throws IOException {
        var random = new Random(seed);
        var disk = new PowerDisk();
        Path index = temp.resolve("index" + seed);
        var model = new StoreModel();
        for (int restart = 0; restart < 3; restart++) {
            try (BlockStore blocks = open(disk, index, random)) {
                var store = new network.mycelium.ipfs.store.BlockStore(blocks);
                for (int i = 0; i < 60; i++) {
                    model.step(store, random);
                }
                model.checkAll(store, blocks, "at the end");
                model.stopped();
            }
        }
    }

    @Test
    void it_keeps_what_a_simple_model_keeps() {
        Seeds.each(5, seed -> {
            try {
                run(seed);
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        });
    }

    private void cut(long seed) throws IOException {
        var random = new Random(seed);
        var disk = new PowerDisk();
        Path index = temp.resolve("cut" + seed);
        var model = new StoreModel();
        BlockStore blocks = open(disk, index, random);
        disk.cutAfter(random.nextInt(250));
        try {
            var store = new network.mycelium.ipfs.store.BlockStore(blocks);
            while (true) {
                model.step(store, random);
            }
        } catch (StorageException | IOException e) {
            assertThat(e.toString()).contains("power is gone");
        }
        model.stopped();
        Path left = temp.resolve("left" + seed);
        if (random.nextInt(3) > 0) {
            Files.copy(index, left, StandardCopyOption.REPLACE_EXISTING);
        }
        blocks.close();
        PowerDisk after = disk.afterCut(random);
        for (int i = 0; i < 2; i++) {
            try (BlockStore again = open(after, left, random)) {
                var store = new network.mycelium.ipfs.store.BlockStore(again);
                model.settle(store);
                model.checkAll(store, again, "after the cut");
                for (int step = 0; step < 10; step++) {
                    model.step(store, random);
                }
                model.checkAll(store, again, "later on");
                model.stopped();
            }
        }
    }

    @Test
    void after_a_power_cut_all_pins_have_what_is_below_them_and_nothing_is_left_over() {
        Seeds.each(60, seed -> {
            try {
                cut(seed);
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        });
    }
}
