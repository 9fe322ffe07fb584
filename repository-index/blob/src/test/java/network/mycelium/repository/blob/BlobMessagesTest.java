package network.mycelium.repository.blob;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.BitSet;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import network.mycelium.repository.blob.BlobProtocol.Answer;
import network.mycelium.repository.blob.BlobProtocol.Request;
import network.mycelium.schemas.Comparisons;
import network.mycelium.schemas.RandomMessages;
import network.mycelium.schemas.Schema;
import network.mycelium.schemas.VectorPage;
import network.mycelium.testing.Seeds;
import network.mycelium.wire.ProtoReader;
import org.junit.jupiter.api.Test;

class BlobMessagesTest {
    private static final Schema SCHEMA = Schema.of("mycelium/repository/v1/blobs.proto");

    private final Random random = new Random(Seeds.first());

    /// Chunks end with the last that is set: zero bytes after it are not written.
    private static final Function<Random, Object> CHUNKS = random -> {
        byte[] chunks = new byte[random.nextInt(20)];
        random.nextBytes(chunks);
        return BitSet.valueOf(chunks).toByteArray();
    };

    @Test
    void messages_follow_their_schema() throws Exception {
        assertThat(SCHEMA.objections()).isEmpty();
        var messages = new RandomMessages(random)
                .where("BlobRequest.sha256", RandomMessages.bytes(32))
                .where("BlobRequest.offset", RandomMessages.numbers(0, Integer.MAX_VALUE))
                .where("BlobRequest.length", RandomMessages.numbers(0, 1 << 20))
                .where("BlobRequest.known_plus_one", RandomMessages.numbers(0, 32 * 1024))
                .where("BlobRequest.chunk_plus_one", RandomMessages.numbers(0, 32 * 1024))
                .where("BlobAnswer.size_plus_one", RandomMessages.numbers(0, Integer.MAX_VALUE))
                .where("BlobAnswer.chunks", CHUNKS)
                .where("BlobAnswer.given", CHUNKS);
        Comparisons.check(
                SCHEMA.message("BlobRequest"),
                messages,
                random,
                message -> BlobProtocol.BUNDLES.request(new ProtoReader(message)),
                Request::toBytes);
        Comparisons.check(
                SCHEMA.message("BlobAnswer"),
                messages,
                random,
                message -> {
                    checkShortest(message);
                    return trimmed(BlobProtocol.BUNDLES.answer(new ProtoReader(message)));
                },
                Answer::toBytes);
    }

    /// A damage may leave a zero at the end of chunks, which says the same and is written without it.
    private static void checkShortest(byte[] answer) {
        var in = new ProtoReader(answer);
        for (int field; (field = in.next()) != 0; ) {
            if (field == 2 || field == 3) {
                byte[] chunks = in.bytes();
                if (chunks.length > 0 && chunks[chunks.length - 1] == 0) {
                    throw new IllegalArgumentException("another form of the same");
                }
            }
        }
    }

    /// No chunks, and none that are said to be there, are the same bytes.
    private static Answer trimmed(Answer answer) {
        return new Answer(answer.size(), answer.chunks().filter(chunks -> !chunks.isEmpty()), answer.given());
    }

    @Test
    void the_page_has_these_bytes() throws Exception {
        BitSet chunks = BitSet.valueOf(new long[] {0b101});
        VectorPage.check(
                "blobs.md",
                Map.of(
                        "part", new Request("ab".repeat(32), 65_536, 32_768, -1, 2).toBytes(),
                        "overview", new Request("ab".repeat(32), 0, 0, 2, -1).toBytes(),
                        "some", new Answer(98_304, Optional.of(chunks), new BitSet()).toBytes(),
                        "nothing", Answer.NOTHING.toBytes()));
    }
}
