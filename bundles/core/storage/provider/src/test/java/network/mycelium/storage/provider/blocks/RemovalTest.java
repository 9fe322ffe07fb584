package network.mycelium.storage.provider.blocks;

import static network.mycelium.storage.provider.blocks.BlockStoreTest.QUOTA;
import static network.mycelium.storage.provider.blocks.BlockStoreTest.block;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import network.mycelium.storage.StorageException;
import network.mycelium.storage.provider.disk.PowerDisk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What others may do while blocks are removed, and what a disk that fails meanwhile does to them.
class RemovalTest {
    @TempDir
    Path temp;

    private final PowerDisk disk = new PowerDisk();

    private BlockStore open() throws Exception {
        return BlockStore.open(disk, temp.resolve("index"), QUOTA, 20_000, new Random(1)::nextLong);
    }

    @Test
    void others_add_blocks_while_a_removal_is_written_down() throws Exception {
        try (var blocks = open()) {
            byte[] gone = blocks.put(block(1, 100));
            var added = new CompletableFuture<byte[]>();
            disk.beforeSync(place -> {
                if (place.endsWith("journal") && !added.isDone()) {
                    Thread.startVirtualThread(() -> added.complete(blocks.put(block(2, 100))));
                    added.orTimeout(1, TimeUnit.MINUTES).join();
                }
            });
            assertThat(blocks.remove(List.of(gone))).isEqualTo(1);
            assertThat(blocks.has(gone)).isFalse();
            assertThat(blocks.has(added.join())).isTrue();
        }
    }

    @Test
    void a_removal_that_is_not_written_down_is_told_and_others_go_on() throws Exception {
        try (var blocks = open()) {
            byte[] lost = blocks.put(block(1, 100));
            byte[] kept = blocks.put(block(2, 100));
            blocks.sync();
            disk.failSync(true);
            assertThatThrownBy(() -> blocks.remove(List.of(lost))).isInstanceOf(StorageException.class);
            disk.failSync(false);
            assertThat(blocks.get(kept)).isPresent();
            blocks.put(block(1, 100));
            assertThat(blocks.get(lost)).isPresent();
        }
    }
}
