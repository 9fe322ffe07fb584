package network.mycelium.telemetry.core.stream;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import network.mycelium.schemas.VectorPage;
import network.mycelium.telemetry.core.wire.StreamRead;
import network.mycelium.telemetry.core.wire.StreamRequest;
import network.mycelium.telemetry.core.wire.StreamResponse;
import network.mycelium.telemetry.stream.StreamBatch;
import network.mycelium.telemetry.stream.StreamException;
import network.mycelium.telemetry.stream.StreamException.Kind;
import network.mycelium.telemetry.stream.StreamMessage;
import org.junit.jupiter.api.Test;

class StreamCodecTest {
    private static final long TIME = 1_800_000_000_000L;
    private static final byte[] PAYLOAD = "open".getBytes(UTF_8);
    private static final StreamResponse RESPONSE =
            StreamCodec.response(new StreamBatch(5, 2, List.of(new StreamMessage(7, TIME, PAYLOAD)), 8));

    @Test
    void the_page_has_the_bytes_that_the_node_writes() throws IOException {
        var read = StreamRead.newBuilder().setName("doors").setOffset(5).setWaitMillis(10_000);
        VectorPage.check(
                "streams.md",
                Map.of(
                        "read", StreamRequest.newBuilder().setRead(read).build().toByteArray(),
                        "batch", RESPONSE.toByteArray(),
                        "record", StreamCodec.record(TIME, PAYLOAD)));
    }

    @Test
    void a_response_whose_offsets_exceed_its_end_is_refused() {
        assertThat(StreamCodec.batch(5, RESPONSE).messages().getFirst().offset())
                .isEqualTo(7);
        for (long missed : new long[] {3, -1, Long.MAX_VALUE}) {
            StreamResponse wrong = RESPONSE.toBuilder().setMissed(missed).build();
            assertThatIllegalArgumentException().isThrownBy(() -> StreamCodec.batch(5, wrong));
        }
    }

    @Test
    void each_failure_keeps_its_kind_except_that_a_stopped_server_is_unreachable() {
        for (Kind kind : Kind.values()) {
            StreamResponse response = StreamCodec.response(new StreamException(kind, "why"));
            assertThat(StreamCodec.failure("elm", response.getError()).kind())
                    .isEqualTo(kind == Kind.CLOSED ? Kind.UNREACHABLE : kind);
        }
    }
}
