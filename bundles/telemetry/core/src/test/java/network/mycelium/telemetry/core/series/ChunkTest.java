package network.mycelium.telemetry.core.series;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.Sample;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

class ChunkTest {
    private static final Labels UP = Labels.of("__name__", "up", "node", "elm");
    private static final double[] SPECIAL = {
        0,
        -0.0,
        Double.NaN,
        Sample.STALE,
        Double.POSITIVE_INFINITY,
        Double.NEGATIVE_INFINITY,
        Double.MIN_VALUE,
        Double.MAX_VALUE
    };

    private static List<String> samples(Chunk chunk) {
        List<String> all = new ArrayList<>();
        chunk.decode((time, value) -> all.add(text(time, value)));
        return all;
    }

    private static String text(long time, double value) {
        return time + " " + Long.toHexString(Double.doubleToRawLongBits(value));
    }

    @Test
    void all_times_and_values_come_back_bit_for_bit() {
        var random = new Random(Seeds.first());
        for (int round = 0; round < 300; round++) {
            var encoder = new ChunkEncoder();
            List<String> given = new ArrayList<>();
            long time = random.nextLong(-1L << 40, 1L << 42);
            double value = 0;
            for (int i = random.nextInt(1, 200); i > 0; i--) {
                time += random.nextBoolean() ? 10_000 : 1 + random.nextLong(1L << random.nextInt(40));
                value = switch (random.nextInt(5)) {
                    case 0 -> value;
                    case 1 -> SPECIAL[random.nextInt(SPECIAL.length)];
                    case 2 -> random.nextInt(1000);
                    case 3 -> random.nextGaussian();
                    default -> Double.longBitsToDouble(random.nextLong() & ~(1L << 62));
                };
                encoder.add(time, value);
                given.add(text(time, value));
            }
            Chunk chunk = Segments.decode(Segments.encode(List.of(encoder.chunk(UP)), Map.of()))
                    .chunks()
                    .getFirst();
            assertThat(chunk.labels()).isEqualTo(UP);
            assertThat(chunk.lastTime()).isEqualTo(time);
            assertThat(samples(chunk)).isEqualTo(given);
        }
    }

    /// The example of docs/protocols/series.md.
    @Test
    void the_bits_are_those_of_the_specification() {
        var encoder = new ChunkEncoder();
        encoder.add(0, 1);
        encoder.add(50, 1);
        encoder.add(100, 1.5);
        // 1.0; then 10 0110010 and 0; then 0 and 11 01100 000000 1.
        assertThat(HexFormat.of().formatHex(encoder.chunk(UP).bits())).isEqualTo("3ff0000000000000" + "991b0080");
    }

    @Test
    void a_constant_series_takes_two_bits_per_sample() {
        var encoder = new ChunkEncoder();
        for (int i = 0; i < 1000; i++) {
            encoder.add(10_000L * i, 42);
        }
        assertThat(encoder.bytes()).isLessThan(1000 / 4 + 16);
    }

    @Test
    void a_trimmed_chunk_keeps_both_ends_of_the_period() {
        var encoder = new ChunkEncoder();
        for (int i = 0; i < 10; i++) {
            encoder.add(i, i);
        }
        assertThat(samples(encoder.chunk(UP).trimmed(3, 4))).containsExactly(text(3, 3), text(4, 4));
        assertThat(encoder.chunk(UP).trimmed(20, 30).count()).isZero();
    }

    @Test
    void a_mutated_segment_is_refused_or_decodes_within_its_count() throws IOException {
        var random = new Random(Seeds.first());
        var encoder = new ChunkEncoder();
        for (int i = 0; i < 20; i++) {
            encoder.add(1000L * i, random.nextDouble());
        }
        byte[] segment = Segments.encode(List.of(encoder.chunk(UP)), Map.of());
        byte[] plain = new InflaterInputStream(new ByteArrayInputStream(segment)).readAllBytes();
        int refused = 0;
        for (int round = 0; round < 1000; round++) {
            byte[] mutated = plain.clone();
            mutated[random.nextInt(mutated.length)] = (byte) random.nextInt();
            try {
                for (Chunk chunk : Segments.decode(deflated(mutated)).chunks()) {
                    assertThat(samples(chunk)).hasSize(chunk.count());
                }
            } catch (IllegalArgumentException e) {
                refused++;
            }
        }
        assertThat(refused).isPositive();
    }

    @Test
    void a_segment_that_inflates_beyond_its_limit_is_refused() throws IOException {
        byte[] bomb = deflated(new byte[5 << 20]);
        assertThatThrownBy(() -> Segments.decode(bomb)).hasMessageContaining("more than 4 MiB");
    }

    private static byte[] deflated(byte[] plain) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var out = new DeflaterOutputStream(bytes)) {
            out.write(plain);
        }
        return bytes.toByteArray();
    }
}
