package network.mycelium.repository.delta.vcdiff;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Random;
import network.mycelium.repository.delta.Xdelta;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VcdiffTest {
    @TempDir
    Path temp;

    private static byte[] encode(byte[] source, byte[] target) throws IOException {
        var delta = new ByteArrayOutputStream();
        VcdiffEncoder.encode(ByteBuffer.wrap(source), ByteBuffer.wrap(target), delta);
        return delta.toByteArray();
    }

    private static byte[] decode(byte[] source, byte[] delta, long limit) throws IOException {
        var target = new ByteArrayOutputStream();
        VcdiffDecoder.decode(ByteBuffer.wrap(source), new ByteArrayInputStream(delta), target, limit);
        return target.toByteArray();
    }

    private static byte[] noise(Random random, int size) {
        byte[] bytes = new byte[size];
        random.nextBytes(bytes);
        return bytes;
    }

    /// Pieces of the source in any order, new bytes, runs, and short repetitions.
    private static byte[] edited(Random random, byte[] source, int size) {
        var target = new ByteArrayOutputStream();
        while (target.size() < size) {
            switch (random.nextInt(5)) {
                case 0 -> target.writeBytes(noise(random, 1 + random.nextInt(30)));
                case 1 -> target.writeBytes(new byte[random.nextInt(40)]);
                case 2 -> target.writeBytes(("wxyz" + random.nextInt(30)).getBytes(US_ASCII));
                default -> {
                    int from = random.nextInt(source.length + 1);
                    target.write(source, from, Math.min(source.length - from, random.nextInt(1 << random.nextInt(12))));
                }
            }
        }
        return target.toByteArray();
    }

    @Test
    void a_delta_gives_its_target() {
        Seeds.each(300, seed -> {
            var random = new Random(seed);
            byte[] source = noise(random, random.nextInt(1 << random.nextInt(15)));
            byte[] target = edited(random, source, random.nextInt(1 << random.nextInt(15)));
            try {
                assertThat(decode(source, encode(source, target), target.length))
                        .isEqualTo(target);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    @Test
    void xdelta3_reads_our_deltas_and_we_read_its_deltas() throws Exception {
        assumeTrue(Xdelta.isInstalled(), "xdelta3 is not installed");
        var random = new Random(Seeds.first());
        for (int size : new int[] {1, 100, 30_000, 2_500_000}) {
            byte[] source = noise(random, size);
            byte[] target = edited(random, source, size);

            byte[] ours = encode(source, target);
            byte[] theirs = Xdelta.run(temp, source, target, "-e", "-S", "none", "-A=", "-n", "-W", "1048576");

            assertThat(Xdelta.run(temp, source, ours, "-d")).isEqualTo(target);
            assertThat(decode(source, theirs, target.length)).isEqualTo(target);
        }
    }

    @Test
    void a_damaged_delta_is_refused_or_stays_within_the_limit() throws IOException {
        var random = new Random(Seeds.first());
        byte[] source = noise(random, 2000);
        byte[] target = edited(random, source, 2000);
        byte[] delta = encode(source, target);
        int refused = 0;
        for (int round = 0; round < 2000; round++) {
            byte[] damaged = delta.clone();
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            try {
                assertThat(decode(source, damaged, target.length)).hasSizeLessThanOrEqualTo(target.length);
            } catch (IOException e) {
                refused++;
            }
        }
        assertThat(refused).isPositive();
    }

    @ParameterizedTest
    @CsvSource({
        "d6c3c40001, not plain VCDIFF",
        "d6c3c4000002, unsupported kind 2",
        "d6c3c40000010501, beyond the end of its base",
        "d6c3c400000000ffffffff7f, more than 31 bits",
        "d6c3c40000000084808001, has a window of 8388609 bytes",
        "d6c3c40000000000, has a window of 0 bytes",
        "d6c3c40000000065, more than 100 bytes",
        "d6c3c4000000000101, secondary compression",
        "d6c3c400000000010087ffffff7f0000, more instructions",
        "d6c3c4000000000100010100, truncated",
        "d6c3c40000000001000101004103, overrun",
        "d6c3c40000000002000101004102, do not fill",
        "d6c3c40000000004000001011400, outside its window",
    })
    void a_malformed_delta_is_refused_with_its_fault(String hex, String message) {
        assertThatThrownBy(() -> decode(new byte[5], HexFormat.of().parseHex(hex), 100))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(message);
    }
}
