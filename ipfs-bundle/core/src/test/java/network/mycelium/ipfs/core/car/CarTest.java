package network.mycelium.ipfs.core.car;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import network.mycelium.ipfs.core.Block;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.testing.PublicFiles;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

/// The fixtures of ipld/ipld, and damaged ones.
class CarTest {
    private static byte[] fixture(String name) throws IOException {
        return Files.readAllBytes(PublicFiles.path("car/%s/%s.car".formatted(name, name)));
    }

    private static List<Block> read(byte[] bytes) throws IOException {
        var car = new CarReader(new ByteArrayInputStream(bytes));
        List<Block> all = new ArrayList<>();
        for (Optional<Block> next; (next = car.next()).isPresent(); ) {
            all.add(next.get());
        }
        return all;
    }

    @Test
    void a_car_is_written_as_it_was_read() throws Exception {
        byte[] first = fixture("carv1-basic");
        List<Block> blocks = read(first);
        assertThat(blocks).hasSize(8);
        var car = new CarReader(new ByteArrayInputStream(first));
        assertThat(car.roots()).hasSize(2).first().isEqualTo(blocks.getFirst().cid());
        var out = new ByteArrayOutputStream();
        var writer = new CarWriter(out, car.roots());
        for (Block block : blocks) {
            writer.put(block);
        }
        assertThat(out.toByteArray()).isEqualTo(first);
    }

    @Test
    void the_blocks_of_the_second_version_are_read_without_its_index() throws Exception {
        byte[] whole = fixture("carv2-basic");
        assertThat(read(whole)).hasSize(5);
        for (int length = 0; length < 400; length += 7) {
            byte[] cut = Arrays.copyOf(whole, length);
            assertThatThrownBy(() -> read(cut)).isInstanceOf(IllegalArgumentException.class);
        }
    }

    /// The fixture is older than its specification: its index does not begin with a format, and has no codes of hashes.
    @Test
    void the_second_version_is_written_as_go_car_does() throws Exception {
        byte[] fixture = fixture("carv2-basic");
        var car = new CarReader(new ByteArrayInputStream(fixture));
        var out = new ByteArrayOutputStream();
        var writer = new IndexedCarWriter(out, car.roots());
        for (Block block : read(fixture)) {
            writer.put(block);
        }
        byte[] header = writer.finish();
        byte[] written = out.toByteArray();
        System.arraycopy(header, 0, written, 0, header.length);
        int index = 499;
        byte[] format = HexFormat.of().parseHex("8108" + "01000000" + "1200000000000000");
        var expected = ByteBuffer.allocate(fixture.length + format.length)
                .put(fixture, 0, index)
                .put(format)
                .put(fixture, index, fixture.length - index);
        assertThat(written).isEqualTo(expected.array());
    }

    @Test
    void a_block_that_its_name_has_in_it_is_not_in_the_index() throws Exception {
        var out = new ByteArrayOutputStream();
        var writer = new IndexedCarWriter(out, List.of());
        writer.put(new Block(Cid.parse("bafkqablimvwgy3y"), "hello".getBytes(UTF_8)));
        writer.finish();
        assertThat(HexFormat.of().formatHex(out.toByteArray())).endsWith("68656c6c6f" + "8108" + "00000000");
    }

    @Test
    void what_is_damaged_is_refused_or_gives_blocks_that_are_right() throws Exception {
        byte[] right = fixture("carv1-basic");
        for (int length = 0; length < right.length; length += 13) {
            byte[] cut = Arrays.copyOf(right, length);
            try {
                assertThat(read(cut)).allMatch(Block::isGenuine);
            } catch (IllegalArgumentException refused) {
                assertThat(refused).hasMessageNotContaining("null");
            }
        }
        long seed = Seeds.first();
        var random = new Random(seed);
        for (int i = 0; i < Seeds.rounds("mutations", 2_000); i++) {
            byte[] changed = right.clone();
            changed[random.nextInt(changed.length)] ^= (byte) (1 << random.nextInt(8));
            try {
                assertThat(read(changed)).allMatch(Block::isGenuine);
            } catch (IllegalArgumentException refused) {
                assertThat(refused).hasMessageNotContaining("null");
            }
        }
        byte[] huge = {(byte) 0xff, (byte) 0xff, (byte) 0xff, (byte) 0xff, 0x7f};
        assertThatThrownBy(() -> read(huge)).hasMessageContaining("the limit is");
    }
}
