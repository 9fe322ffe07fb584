package network.mycelium.ipfs.core.unixfs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import network.mycelium.ipfs.core.Block;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChunkingTest {
    private static List<byte[]> cut(String how, byte[] content) {
        Chunker chunker = Chunking.parse(how).cut(new ByteArrayInputStream(content));
        List<byte[]> pieces = new ArrayList<>();
        try {
            for (byte[] piece; (piece = chunker.next()).length > 0; ) {
                pieces.add(piece);
            }
        } catch (IOException e) {
            throw new AssertionError(e);
        }
        return pieces;
    }

    private static byte[] random(Random random, int size) {
        byte[] bytes = new byte[size];
        random.nextBytes(bytes);
        return bytes;
    }

    private static Set<Cid> names(List<byte[]> pieces) {
        Set<Cid> names = new HashSet<>();
        pieces.forEach(piece -> names.add(Block.of(Multicodec.RAW, piece).cid()));
        return names;
    }

    @Test
    void pieces_together_are_the_content_and_have_the_sizes_that_they_may() {
        Seeds.each(10, seed -> {
            byte[] content = random(new Random(seed), new Random(seed).nextInt(3 << 20));
            List<byte[]> pieces = cut("fastcdc-16384", content);
            var together = new ByteArrayOutputStream();
            pieces.forEach(together::writeBytes);
            assertThat(together.toByteArray()).isEqualTo(content);
            assertThat(pieces).allMatch(piece -> piece.length <= 65_536);
            assertThat(pieces.subList(0, Math.max(0, pieces.size() - 1))).allMatch(piece -> piece.length > 4_096);
        });
    }

    @Test
    void pieces_of_one_size_are_full_but_for_the_last() {
        for (int length : new int[] {0, 1, 16_384, 16_385, 99_999, 100_000, 100_001, 250_000}) {
            byte[] content = random(new Random(length), length);
            var together = new ByteArrayOutputStream();
            List<byte[]> pieces = cut("size-100000", content);
            pieces.forEach(together::writeBytes);
            assertThat(together.toByteArray()).isEqualTo(content);
            assertThat(pieces).hasSize((length + 99_999) / 100_000);
        }
    }

    @Test
    void usual_content_has_pieces_of_the_usual_size() {
        List<byte[]> pieces = cut("fastcdc-16384", random(new Random(1), 8 << 20));
        assertThat((8 << 20) / pieces.size()).isBetween(12_000, 24_000);
    }

    @Test
    void a_byte_more_at_the_beginning_changes_few_pieces() {
        Seeds.each(5, seed -> {
            byte[] content = random(new Random(seed), 2 << 20);
            byte[] changed = new byte[content.length + 1];
            System.arraycopy(content, 0, changed, 1, content.length);
            Set<Cid> after = names(cut("fastcdc-16384", changed));
            int all = after.size();
            after.removeAll(names(cut("fastcdc-16384", content)));
            assertThat(after.size()).isLessThan(all / 4);
        });
    }

    /// The cuts are a format: other nodes find the same pieces only if they never change.
    @Test
    void cuts_are_where_they_always_were() {
        byte[] content = new byte[1 << 20];
        for (int i = 0; i < content.length; i++) {
            content[i] = (byte) (i * (long) i >>> 7);
        }
        assertThat(cut("fastcdc-16384", content).stream()
                        .mapToInt(piece -> piece.length)
                        .limit(4))
                .containsExactly(22_133, 22_105, 27_047, 22_105);
    }

    @Test
    void equal_bytes_are_cut_at_the_largest_size() {
        assertThat(cut("fastcdc-1024", new byte[10_000]))
                .map(piece -> piece.length)
                .containsExactly(4096, 4096, 1808);
        assertThat(cut("size-4000", new byte[10_000]))
                .map(piece -> piece.length)
                .containsExactly(4000, 4000, 2000);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "size-0",
                "size-1048577",
                "size--1",
                "fastcdc-512",
                "fastcdc-524288",
                "fastcdc-3000",
                "rabin",
                "size-99999999999"
            })
    void other_ways_are_refused(String text) {
        assertThatThrownBy(() -> Chunking.parse(text)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void a_way_is_written_as_it_is_read() {
        for (String text : List.of("size-1048576", "fastcdc-262144")) {
            assertThat(Chunking.parse(text)).hasToString(text);
        }
    }
}
