package network.mycelium.storage.provider.blocks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import network.mycelium.storage.provider.disk.Disk;
import network.mycelium.storage.provider.disk.DiskFile;
import network.mycelium.storage.provider.disk.PowerDisk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CompactionTest {
    private static final int SEGMENT = 20_000;
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    @TempDir
    Path temp;

    private final PowerDisk disk = new PowerDisk();
    private final Random salts = new Random(1);
    private Runnable whenCopied = () -> {};
    private Runnable whenDeleting = () -> {};

    private BlockStore open(String index) throws Exception {
        return BlockStore.open(watched(Disk.class, disk, 0), temp.resolve(index), 1L << 30, SEGMENT, salts::nextLong);
    }

    /// Runs what is to happen when all is copied and the copy has no name yet: the first sync is that of its header.
    private <T> T watched(Class<T> type, T real, int before) {
        int[] syncs = {before};
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, given) -> {
                    if (method.getName().equals("delete")) {
                        whenDeleting.run();
                    }
                    Object result;
                    try {
                        result = method.invoke(real, given);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                    if (method.getName().equals("create") && given[0].equals(BlockOpening.UNFINISHED)) {
                        return watched(DiskFile.class, (DiskFile) result, 1);
                    }
                    if (method.getName().equals("sync") && syncs[0] > 0 && syncs[0]++ == 2) {
                        whenCopied.run();
                    }
                    return result;
                }));
    }

    @Test
    void others_add_and_remove_blocks_while_some_are_copied() throws Exception {
        List<byte[]> keys = new ArrayList<>();
        byte[] late = BlockStoreTest.block(100, 1000);
        try (var blocks = open("index")) {
            for (int i = 0; i < 10; i++) {
                keys.add(blocks.put(BlockStoreTest.block(i, 1000)));
            }
            blocks.remove(keys.subList(0, 5));
            var isDone = new boolean[1];
            whenCopied = () -> {
                Thread other = Thread.startVirtualThread(() -> {
                    blocks.put(late);
                    blocks.remove(List.of(keys.get(5), keys.get(6)));
                    blocks.put(BlockStoreTest.block(6, 1000));
                });
                try {
                    isDone[0] = other.join(PATIENCE);
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            };
            blocks.compact();
            assertThat(isDone[0]).as("others wait for the copy").isTrue();
            check(blocks, keys, late);
        }
        for (String index : List.of("index", "made anew")) {
            try (var blocks = open(index)) {
                check(blocks, keys, late);
            }
        }
    }

    private static void check(BlockStore blocks, List<byte[]> keys, byte[] late) {
        assertThat(blocks.count()).isEqualTo(5);
        assertThat(keys.subList(0, 6)).noneMatch(blocks::has);
        for (int i = 6; i < 10; i++) {
            assertThat(blocks.get(keys.get(i)).orElseThrow()).isEqualTo(BlockStoreTest.block(i, 1000));
        }
        assertThat(blocks.has(BlockHash.sha256(late))).isTrue();
        assertThat(blocks.problems()).isEmpty();
    }

    /// The index of before knows no number that was taken since: those of the segments that are deleted must not be
    /// taken again, or what is put meanwhile goes with them.
    @Test
    void what_is_put_while_an_emptied_segment_is_deleted_stays() throws Exception {
        Path index = temp.resolve("index");
        Path ofBefore = temp.resolve("of before");
        List<byte[]> keys = new ArrayList<>();
        try (var blocks = open("index")) {
            keys.add(blocks.put(BlockStoreTest.block(0, 1000)));
        }
        Files.copy(index, ofBefore);
        try (var blocks = open("index")) {
            for (int i = 1; i < 60; i++) {
                keys.add(blocks.put(BlockStoreTest.block(i, 1000)));
            }
        }
        List<byte[]> late = new ArrayList<>();
        try (var blocks = open("of before")) {
            whenDeleting = () -> {
                for (int i = 0; i < 30; i++) {
                    late.add(blocks.put(BlockStoreTest.block(100 + late.size(), 1000)));
                }
            };
            blocks.remove(keys);
            blocks.compact();
            whenDeleting = () -> {};
            assertThat(late).isNotEmpty().allMatch(key -> blocks.get(key).isPresent());
            assertThat(blocks.remove(late.subList(0, 10))).isEqualTo(10);
        }
        try (var blocks = open("of before")) {
            assertThat(blocks.problems()).isEmpty();
            assertThat(blocks.count()).isEqualTo(late.size() - 10);
        }
    }

    @Test
    void removed_blocks_stay_away_when_the_power_goes_before_their_segment_is_deleted() throws Exception {
        List<byte[]> keys = new ArrayList<>();
        var left = new ArrayList<PowerDisk>();
        Path index = temp.resolve("left");
        try (var blocks = open("index")) {
            for (int i = 0; i < 60; i++) {
                keys.add(blocks.put(BlockStoreTest.block(i, 1000)));
            }
            blocks.sync();
            whenDeleting = () -> {
                if (left.isEmpty()) {
                    // So many changes make a checkpoint.
                    for (int i = 0; i < 33_000; i++) {
                        blocks.pin(BlockHash.sha256(BlockStoreTest.block(i, 10)));
                    }
                    try {
                        Files.copy(temp.resolve("index"), index);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                    left.add(disk.afterCut(salts));
                }
            };
            blocks.remove(keys);
            blocks.compact();
        }
        try (var blocks = BlockStore.open(left.getFirst(), index, 1L << 30, SEGMENT, salts::nextLong)) {
            assertThat(blocks.count()).isZero();
        }
    }
}
