package network.mycelium.telemetry.provider.prometheus;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnknownFieldSet.Field;
import io.airlift.compress.snappy.SnappyCompressor;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.mycelium.telemetry.provider.MemoryTimeSeries;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.Sample;
import org.junit.jupiter.api.Test;

class RemoteWriteTest {
    private static final Map<String, String> HEADERS =
            Map.of("Content-Type", "application/x-protobuf", "Content-Encoding", "snappy");
    private static final ByteString UP = label("__name__", "up");

    private final MemoryTimeSeries store = new MemoryTimeSeries();
    private final PrometheusServlet servlet = new PrometheusServlet(store);

    private static ByteString field(int number, Field.Builder value) {
        return UnknownFieldSet.newBuilder()
                .addField(number, value.build())
                .build()
                .toByteString();
    }

    private static ByteString message(int number, ByteString... fields) {
        return field(number, Field.newBuilder().addLengthDelimited(ByteString.copyFrom(List.of(fields))));
    }

    private static ByteString label(String name, String value) {
        return message(1, message(1, ByteString.copyFromUtf8(name)), message(2, ByteString.copyFromUtf8(value)));
    }

    private static ByteString sample(long time, double value) {
        return message(
                2,
                field(1, Field.newBuilder().addFixed64(Double.doubleToRawLongBits(value))),
                field(2, Field.newBuilder().addVarint(time)));
    }

    private static ByteString series(ByteString... fields) {
        return message(1, fields);
    }

    private static byte[] compress(byte[] plain) {
        var snappy = new SnappyCompressor();
        byte[] packed = new byte[snappy.maxCompressedLength(plain.length)];
        return Arrays.copyOf(packed, snappy.compress(plain, 0, plain.length, packed, 0, packed.length));
    }

    private Exchange post(byte[] body) {
        return new Exchange(servlet, "POST", "write", HEADERS, body);
    }

    private Exchange write(ByteString... fields) {
        return post(compress(ByteString.copyFrom(List.of(fields)).toByteArray()));
    }

    @Test
    void samples_are_stored_bit_for_bit_and_synced_before_the_answer() {
        Exchange answer =
                write(series(sample(1, -0.0), sample(2, Double.NaN), sample(3, Sample.STALE), label("a", "ä"), UP));

        assertThat(answer.status).isEqualTo(204);
        assertThat(store.unsynced()).isZero();
        assertThat(store.samples().getFirst())
                .isEqualTo(new Sample(Labels.of("__name__", "up", "a", "ä", "node", "elm"), 1, -0.0));
        assertThat(store.samples())
                .extracting(sample -> Sample.isStale(sample.value()))
                .containsExactly(false, false, true);
    }

    @Test
    void a_long_series_is_stored_whole_and_an_omitted_field_is_zero() {
        ByteString samples = ByteString.copyFrom(
                IntStream.range(1, 5000).mapToObj(i -> sample(i, i)).toList());

        assertThat(write(series(UP, samples), series(label("__name__", "zero"), message(2))).status)
                .isEqualTo(204);

        assertThat(store.samples()).hasSize(5000);
        assertThat(store.samples().getLast()).isEqualTo(new Sample(Labels.of("__name__", "zero", "node", "elm"), 0, 0));
    }

    @Test
    void metadata_exemplars_and_an_empty_request_are_accepted() {
        assertThat(write().status).isEqualTo(204);
        assertThat(write(message(3, UP), series(UP, message(3, UP))).status).isEqualTo(204);
        assertThat(store.samples()).isEmpty();
    }

    @Test
    void refused_samples_give_400_with_the_reason_and_the_others_are_synced() {
        ByteString manyLabels = ByteString.copyFrom(IntStream.range(0, RemoteWrite.MAX_LABELS)
                .mapToObj(i -> label("l" + i, "v"))
                .toList());
        Map<String, ByteString> bad = Map.of(
                "is late", series(UP, sample(0, 1)),
                "appears twice", series(UP, UP, sample(9, 1)),
                "limit of 128 labels", series(UP, manyLabels, sample(9, 1)),
                "Native histograms", series(UP, message(4)));
        write(series(UP, sample(5, 1)));

        bad.forEach((reason, refused) -> {
            Exchange answer = write(refused, series(label("__name__", reason), sample(1, 1)));
            assertThat(answer.status).isEqualTo(400);
            assertThat(answer.text()).contains("stored: 1, refused: 1.", reason);
            assertThat(store.unsynced()).isZero();
        });
        assertThat(store.samples()).hasSize(5);
    }

    @Test
    void a_full_disk_makes_the_sender_try_again() {
        store.diskFull(true);
        Exchange full = write(series(UP, sample(1, 1)));
        store.diskFull(false);

        assertThat(full.status).isEqualTo(503);
        assertThat(full.text()).contains("The disk is full.");
        assertThat(write(series(UP, sample(1, 1))).status).isEqualTo(204);
        assertThat(store.unsynced()).isZero();
    }

    @Test
    void version_2_and_other_encodings_give_415() {
        byte[] body = compress(new byte[0]);
        String type = "application/x-protobuf;proto=";

        assertThat(Stream.of(
                                Map.of("Content-Type", type + "io.prometheus.write.v2.Request"),
                                Map.of("Content-Encoding", "zstd"),
                                Map.of("Content-Type", type + "prometheus.WriteRequest"))
                        .map(headers -> new Exchange(servlet, "POST", "api/v1/write", headers, body).status))
                .containsExactly(415, 415, 204);
    }

    @Test
    void a_body_past_a_limit_gives_413() {
        assertThat(post(new byte[RemoteWrite.MAX_COMPRESSED + 1]).status).isEqualTo(413);
        assertThat(post(compress(new byte[RemoteWrite.MAX_DECOMPRESSED + 1])).text())
                .contains("limit of 8 MiB");
        assertThat(write(series(UP, ByteString.copyFrom(Collections.nCopies(300_000, message(2))))).status)
                .isEqualTo(413);
    }

    @Test
    void damaged_bodies_are_refused_or_stored_but_never_fail() {
        byte[] plain = series(UP, label("job", "a"), sample(1, 1), sample(2, 2)).toByteArray();
        var random = new Random(1);
        assertThat(post(new byte[0]).status).isEqualTo(400);

        for (int round = 0; round < 2000; round++) {
            boolean packed = random.nextBoolean();
            byte[] body = packed ? compress(plain) : plain.clone();
            body[random.nextInt(body.length)] = (byte) random.nextInt(256);
            body = Arrays.copyOf(body, body.length - random.nextInt(3));

            assertThat(post(packed ? body : compress(body)).status).isIn(204, 400, 413);
        }
    }
}
