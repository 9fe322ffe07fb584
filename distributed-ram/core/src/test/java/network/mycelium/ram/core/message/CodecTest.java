package network.mycelium.ram.core.message;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import network.mycelium.libp2p.core.keys.NodeKey;
import network.mycelium.ram.core.epoch.Commit;
import network.mycelium.ram.core.epoch.Part;
import network.mycelium.ram.core.pair.Answer;
import network.mycelium.ram.core.pair.Ask;
import network.mycelium.ram.core.simulation.Bytes;
import network.mycelium.schemas.Comparisons;
import network.mycelium.schemas.RandomMessages;
import network.mycelium.schemas.Schema;
import network.mycelium.schemas.VectorPage;
import network.mycelium.testing.Seeds;
import network.mycelium.wire.ProtoReader;
import org.junit.jupiter.api.Test;

class CodecTest {
    private static final Schema SCHEMA = Schema.of("mycelium/ram/v1/ram.proto");

    private final long seed = Seeds.first();
    private final Random random = new Random(seed);
    private final RandomMessages messages = new RandomMessages(random);

    @Test
    void messages_follow_their_schema() throws Exception {
        assertThat(SCHEMA.objections()).isEmpty();
        for (String[] required : new String[][] {
            {"Opening.begin", "Begin"},
            {"Opening.join", "Join"},
            {"Opening.questions", "Questions"},
            {"Opening.relay", "Relay"},
            {"Relay.join", "Join"},
            {"Piece.part", "Part"},
            {"Piece.end", "End"},
            {"Reply.received", "Received"},
            {"Reply.commit", "Commit"}
        }) {
            messages.where(required[0], r -> messages.next(SCHEMA.message(required[1])));
        }
        messages.where("Relay.to", CodecTest::peer);
        check("Opening", Codec::opening, Codec::encode);
        check("Begun", Codec::refusal, Codec::begun);
        check("Ask", Codec::ask, Codec::encode);
        check("Answer", Codec::answer, Codec::encode);
        check("Reply", Codec::reply, Codec::encode);
        check("Piece", bytes -> PieceCodec.piece(bytes, bytes.length), CodecTest::encode);
        check("Content", bytes -> PieceCodec.content(bytes, bytes.length), CodecTest::encode);
    }

    /// Most values are defaults, which nodes write too.
    @Test
    void the_page_has_these_bytes() throws Exception {
        var join = new Opening.Join(7, new byte[0]);
        Map<String, byte[]> vectors = new LinkedHashMap<>();
        vectors.put("begin", Codec.encode(new Opening.Begin("shop", 7, 1 << 20, new byte[0], new byte[] {1})));
        vectors.put("join", Codec.encode(join));
        vectors.put("questions", Codec.encode(new Opening.Questions(7)));
        vectors.put("relay", Codec.encode(new Opening.Relay(new NodeKey(new byte[NodeKey.SEED_SIZE]).peerId(), join)));
        vectors.put("begun", Codec.begun(""));
        vectors.put("ask", Codec.encode(new Ask(0, Ask.Wish.NOTHING)));
        vectors.put("answer", Codec.encode(new Answer(0, Answer.Standing.TOGETHER)));
        vectors.put("received", Codec.encode(new Reply.Received(0, 0)));
        vectors.put("commit", Codec.encode(new Reply.Commit(new Commit(0, new byte[] {1}))));
        vectors.put("failure", Codec.encode(new Reply.Failure("lost")));
        vectors.put("checked", Codec.encode(new Reply.Checked(0)));
        VectorPage.check("ram.md", vectors);
    }

    private static byte[] peer(Random chance) {
        var seed = new byte[NodeKey.SEED_SIZE];
        chance.nextBytes(seed);
        return new NodeKey(seed).peerId().bytes();
    }

    private <T> void check(String message, Comparisons.Reader<T> reader, Comparisons.Writer<T> writer)
            throws Exception {
        Comparisons.check(SCHEMA.message(message), messages, random, reader, writer);
    }

    private static byte[] encode(Piece piece) {
        return switch (piece) {
            case Piece.End(var end) -> PieceCodec.encode(end);
            case Piece.Check check -> PieceCodec.encode(check);
            case Piece.Part part -> {
                var frame = ByteBuffer.allocate(PieceCodec.MAX);
                PieceCodec.write(new Part(part.epoch(), part.number(), part.sum(), part::content), frame);
                yield withoutLength(frame);
            }
        };
    }

    private static byte[] withoutLength(ByteBuffer frame) {
        while (frame.get() < 0) {
            assertThat(frame.hasRemaining()).isTrue();
        }
        return bytes(frame);
    }

    private static byte[] encode(Content content) {
        var out = ByteBuffer.allocate(PieceCodec.MAX);
        PieceCodec.write(content, out);
        return bytes(out.flip());
    }

    private static byte[] bytes(ByteBuffer from) {
        var bytes = new byte[from.remaining()];
        from.get(bytes);
        return bytes;
    }

    @Test
    void a_part_comes_after_its_length() {
        var payload = new Bytes(new AtomicInteger(), 1, 2, 3);
        var frame = ByteBuffer.allocate(PieceCodec.MAX);
        PieceCodec.write(new Part(7, 300, -5, payload), frame);
        int length = frame.get();
        assertThat(length).isEqualTo(frame.remaining());
        byte[] message = withoutLength(frame.rewind());
        assertThat(PieceCodec.piece(message, message.length))
                .isEqualTo(new Piece.Part(7, 300, -5, payload.bytes().duplicate()));
        assertThat(new ProtoReader(message).next()).isEqualTo(1);
    }
}
