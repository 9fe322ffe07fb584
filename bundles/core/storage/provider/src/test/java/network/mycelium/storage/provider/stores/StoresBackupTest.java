package network.mycelium.storage.provider.stores;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import network.mycelium.storage.Blocks;
import network.mycelium.storage.Log;
import network.mycelium.storage.StoreAdmin.Store;
import network.mycelium.storage.provider.CopiedFiles;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoresBackupTest {
    @TempDir
    Path temp;

    private StoreRegistry registry;
    private BundleStores stores;
    private StoreRegistry copy;

    @BeforeEach
    void start() {
        registry = new StoreRegistry(temp.resolve("data/stores"), TestDisk::endless);
        stores = new BundleStores(registry, "network.one", "network.one 1.0.0");
    }

    @AfterEach
    void stop() {
        registry.deactivate();
        if (copy != null) {
            copy.deactivate();
        }
    }

    private BundleStores backup(boolean full) throws IOException {
        Path home = temp.resolve("copy");
        new StoresBackup(registry).addTo(new CopiedFiles(home, full));
        copy = new StoreRegistry(home.resolve("data/stores"), TestDisk::endless);
        return new BundleStores(copy, "network.one", "network.one 1.0.0");
    }

    private static byte[] record(long number) {
        return ByteBuffer.allocate(3000).putLong(number).array();
    }

    @Test
    void a_log_is_whole_though_it_grows_and_is_cut_meanwhile() throws Exception {
        // Segments of a mebibyte, which a few hundred records fill.
        Log log = stores.log("history", new Log.Options(64 << 20));
        for (long i = 1; i <= 1000; i++) {
            log.append(record(i));
        }
        var ends = new AtomicBoolean();
        var written = new AtomicLong(1000);
        Thread writer = Thread.ofPlatform().start(() -> {
            while (!ends.get()) {
                log.append(record(written.incrementAndGet()));
                log.truncateBefore(written.get() - 900);
            }
        });
        long before = written.get();
        Log copied = backup(false).log("history", new Log.Options(64 << 20));
        ends.set(true);
        writer.join();

        assertThat(copied.scrub()).isEmpty();
        assertThat(copied.next()).isGreaterThan(before);
        List<Long> numbers = new ArrayList<>();
        for (long at = copied.first(); at < copied.next(); at = copied.first() + numbers.size()) {
            copied.read(at, 1 << 20)
                    .forEach(record -> numbers.add(ByteBuffer.wrap(record).getLong()));
        }
        assertThat(numbers.getFirst()).isEqualTo(copied.first());
        assertThat(numbers.getLast()).isEqualTo(copied.next() - 1);
        copied.append(record(0));
    }

    @Test
    void what_must_not_come_back_does_not_and_blocks_do_with_all_else() throws IOException {
        stores.log("votes", new Log.Options(1 << 20, false)).append(new byte[] {1});
        stores.log("closed", Log.Options.DEFAULT).append(new byte[] {2});
        stores.close("closed");
        stores.blocks("files", Blocks.Options.DEFAULT).put(new byte[] {3});
        backup(false);
        assertThat(copy.stores()).extracting(Store::name).containsExactly("closed");
    }

    @Test
    void blocks_come_back_with_their_pins_and_notes() throws IOException {
        Blocks blocks = stores.blocks("files", Blocks.Options.DEFAULT);
        byte[] kept = blocks.put(new byte[] {1});
        byte[] removed = blocks.put(new byte[] {2});
        blocks.pin(kept);
        blocks.note(List.of(new Blocks.Note(new byte[] {7}, new byte[] {8})));
        blocks.remove(List.of(removed));

        BundleStores restored = backup(true);
        Blocks copied = restored.blocks("files", Blocks.Options.DEFAULT);
        assertThat(copied.get(kept)).contains(new byte[] {1});
        assertThat(copied.has(removed)).isFalse();
        assertThat(copied.pinned(kept)).isTrue();
        assertThat(copied.note(new byte[] {7})).contains(new byte[] {8});
        assertThat(copied.problems()).isEmpty();
    }
}
