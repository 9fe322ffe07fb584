package network.mycelium.containers.provider.replicated.copy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import network.mycelium.containers.core.mirror.CopyState;
import network.mycelium.containers.core.mirror.ExtentChecksum;
import network.mycelium.containers.core.mirror.FlushHistory;
import network.mycelium.containers.core.mirror.FlushHistory.Position;
import network.mycelium.containers.core.mirror.Reply;
import network.mycelium.containers.core.mirror.Request;
import network.mycelium.schemas.Schema;
import network.mycelium.schemas.VectorPage;
import network.mycelium.testing.Seeds;
import network.mycelium.wire.Delimited;
import network.mycelium.wire.ProtoWriter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MirrorCodecTest {
    private static final Request OPEN =
            new Request.Open("db_data", 7, "oak", 2, 1L << 30, Request.Completeness.INCOMPLETE);
    private static final Request WRITE = new Request.Write(4096, new byte[] {1, 2, 3}, 99);
    private static final Reply STAMPS = new Reply.Stamps(new long[] {0, -2});
    private static final Position POSITION = new Position(7, -3, 12);
    private static final FlushHistory HISTORY = new FlushHistory(2, List.of(POSITION), new Position(7, -3, 11));
    private static final List<Request> REQUESTS = List.of(
            OPEN,
            new Request.Open(
                    "db_data", 7, "oak", 2, 1 << 20, Request.Completeness.COMPLETE, Optional.of(HISTORY), true),
            new Request.Flush(true, POSITION, HISTORY.acknowledged()),
            new Request.Describe("db_data"),
            new Request.ListChecksums("db_data", 64, 32),
            new Request.Fetch("db_data", 5, -7),
            WRITE,
            new Request.Zero(1L << 39, 1L << 32, -1),
            new Request.Flush(true),
            new Request.Flush(false),
            new Request.ListStamps(8192, 100),
            new Request.Check(5, Long.MIN_VALUE, new byte[32]),
            new Request.Extent(5, -1, new byte[CopyFile.EXTENT]));

    @Test
    @Tag("slow")
    void messages_are_read_as_they_were_written() throws IOException {
        for (Request request : REQUESTS) {
            byte[] message = MirrorCodec.encode(request);
            assertThat(message.length).isLessThanOrEqualTo(MirrorCodec.MAX_REQUEST);
            assertThat(MirrorCodec.request(message, "oak"))
                    .usingRecursiveComparison()
                    .isEqualTo(request);
        }
        for (Reply reply : List.of(
                new Reply.Done(),
                STAMPS,
                new Reply.Differs(),
                new Reply.Busy(),
                new Reply.Rejected(),
                new Reply.Newer(),
                new Reply.Report(new CopyState(7, "", 0, true), HISTORY, 1L << 30, true),
                new Reply.Checksums(List.of(new ExtentChecksum(-1, -2))),
                new Reply.Content(new byte[] {1}),
                new Reply.Failed("full"))) {
            assertThat(MirrorCodec.reply(MirrorCodec.encode(reply)))
                    .hasSameClassAs(reply)
                    .usingRecursiveComparison()
                    .isEqualTo(reply);
        }
    }

    @Test
    void a_reason_reaches_no_terminal_with_control_characters() throws IOException {
        byte[] message = new ProtoWriter().varint(1, 6).text(3, "a\u001b[2J\nb").toBytes();
        assertThat(MirrorCodec.reply(message)).isEqualTo(new Reply.Failed("a [2J b"));
    }

    @Test
    void damaged_messages_are_read_or_refused_as_invalid() {
        var random = new Random(Seeds.first());
        int refused = 0;
        for (int round = 0; round < 5_000; round++) {
            byte[] message = MirrorCodec.encode(REQUESTS.get(random.nextInt(REQUESTS.size() - 1)));
            message[random.nextInt(message.length)] = (byte) random.nextInt();
            try {
                MirrorCodec.request(message, "oak");
                MirrorCodec.reply(message);
            } catch (IOException e) {
                assertThat(e).hasMessageStartingWith("invalid");
                refused++;
            }
        }
        assertThat(refused).isPositive();
    }

    @Test
    void the_page_has_these_bytes() throws Exception {
        assertThat(Schema.of("mycelium/containers/v1/volumes.proto").objections())
                .isEmpty();
        VectorPage.check(
                "volumes.md",
                Map.of(
                        "open",
                        MirrorCodec.encode(OPEN),
                        "write",
                        MirrorCodec.encode(WRITE),
                        "stamps",
                        MirrorCodec.encode(STAMPS)));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 127, 128, 16_384, CopyFile.EXTENT})
    void a_write_that_is_not_copied_has_the_same_bytes(int length) throws IOException {
        var write = new Request.Write(1L << 39, new byte[length], -1);
        Arrays.fill(write.data(), (byte) 7);
        var out = new ByteArrayOutputStream();
        MirrorCodec.write(write, out);
        assertThat(out.toByteArray()).isEqualTo(Delimited.frame(MirrorCodec.encode(write)));
    }
}
