package network.mycelium.ipfs.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.LongStream;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.libp2p.multiformats.Multihash;
import network.mycelium.storage.Blocks;
import network.mycelium.storage.provider.stores.TestStores;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Opening a store reads no more than the pins that are asked for. `mycelium bench ipfs` times it with a million.
class ManyPinsTest {
    private static final int PINS = Seeds.rounds("pins", 100_000);
    private static final int BATCH = 20_000;

    @TempDir
    Path temp;

    private static Cid root(int number) {
        byte[] data = ByteBuffer.allocate(4).putInt(number).array();
        return Cid.of(Multicodec.RAW, Multihash.digest(Multicodec.SHA2_256, data));
    }

    private static byte[] key(char kind, byte[] of) {
        return ByteBuffer.allocate(1 + of.length).put((byte) kind).put(of).array();
    }

    /// As they are on the disk. In the order of their keys, as each page of the index is written once then.
    private static void pin(Blocks blocks) {
        long[] order = LongStream.range(0, PINS)
                .map(i -> (long) ByteBuffer.wrap(root((int) i).hash().digest()).getInt() << Integer.SIZE | i)
                .sorted()
                .toArray();
        note(blocks, order, root -> new Blocks.Note(key('b', root.hash().bytes()), new byte[] {0x55, 1}));
        note(blocks, order, root -> new Blocks.Note(key('p', root.bytes()), new byte[] {1, 'm', 'e'}));
    }

    private static void note(Blocks blocks, long[] order, Function<Cid, Blocks.Note> note) {
        for (int from = 0; from < PINS; from += BATCH) {
            blocks.note(Arrays.stream(order, from, Math.min(PINS, from + BATCH))
                    .mapToObj(number -> note.apply(root((int) number)))
                    .toList());
        }
    }

    private static Blocks recording(Blocks blocks, List<String> calls) {
        return (Blocks) Proxy.newProxyInstance(
                Blocks.class.getClassLoader(), new Class<?>[] {Blocks.class}, (_, method, arguments) -> {
                    calls.add(method.getName());
                    return method.invoke(blocks, arguments);
                });
    }

    @Test
    void many_pins_are_opened_without_a_scan() {
        try (var stores = TestStores.in(temp, "network.mycelium.ipfs")) {
            pin(stores.stores().blocks("blocks", Blocks.Options.DEFAULT));
        }
        try (var stores = TestStores.in(temp, "network.mycelium.ipfs")) {
            List<String> calls = new ArrayList<>();
            long begin = System.nanoTime();
            var store = new BlockStore(recording(stores.stores().blocks("blocks", Blocks.Options.DEFAULT), calls));
            assertThat(store.pins().of(root(PINS / 2))).hasValue(new Pin(root(PINS / 2), "me", true));
            assertThat(store.pins().isKept(root(0))).isTrue();
            assertThat(store.pins().isKept(root(PINS))).isFalse();
            System.out.printf("%,d pins are opened in %d ms%n", PINS, (System.nanoTime() - begin) / 1_000_000);
            assertThat(calls).hasSizeLessThan(10).noneMatch(call -> call.startsWith("forEach"));

            var listed = new AtomicLong();
            store.pins().forEach(pin -> listed.incrementAndGet() > 0);
            assertThat(listed.get()).isEqualTo(PINS);
        }
    }
}
