package network.mycelium.ipfs.core.bitswap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import network.mycelium.ipfs.core.Block;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.libp2p.multiformats.Multihash;
import network.mycelium.schemas.Comparisons;
import network.mycelium.schemas.RandomMessages;
import network.mycelium.schemas.Schema;
import network.mycelium.testing.Seeds;
import network.mycelium.wire.Delimited;
import network.mycelium.wire.ProtoWriter;
import org.junit.jupiter.api.Test;

class MessageTest {
    private static final Schema SCHEMA = Schema.of("mycelium/ipfs/v1/bitswap.proto");
    private static final Function<Random, Object> CIDS =
            random -> cid(random.nextInt(1_000)).bytes();

    private static Cid cid(int number) {
        byte[] data = {(byte) number, (byte) (number >> 8)};
        return number % 2 == 0
                ? Block.of(Multicodec.RAW, data).cid()
                : new Cid(0, Multicodec.DAG_PB.code(), Multihash.digest(Multicodec.SHA2_256, data));
    }

    private static Message read(byte[] bytes) throws IOException {
        return MessageReader.read(new ByteArrayInputStream(bytes), bytes.length, true);
    }

    private static Message of(Payload... blocks) {
        return new Message(List.of(), false, List.of(blocks), List.of(), 0);
    }

    @Test
    void messages_follow_their_schema() {
        assertThat(SCHEMA.objections()).isEmpty();
        Seeds.each(5, seed -> {
            var random = new Random(seed);
            var messages = new RandomMessages(random)
                    .where("WantlistEntry.cid", CIDS)
                    .where("BlockPresence.cid", CIDS)
                    .where(
                            "BlockPayload.prefix",
                            any -> Payload.of(Block.of(Multicodec.RAW, new byte[0]))
                                    .prefix());
            try {
                Comparisons.check(
                        SCHEMA.message("BitswapMessage"), messages, random, MessageTest::read, Message::toBytes);
            } catch (Exception e) {
                throw new AssertionError(e.getMessage(), e);
            }
        });
    }

    @Test
    void a_block_has_the_name_that_its_bytes_have() throws IOException {
        Block raw = Block.of(Multicodec.RAW, new byte[100_000]);
        Block old = new Block(cid(1), new byte[] {1, 0});
        Message message =
                read(of(Payload.of(raw), Payload.of(old), Payload.of(old).withoutPrefix())
                        .toBytes());
        assertThat(message.blocks()).extracting(Payload::block).containsExactly(raw, old, old);
    }

    @Test
    void a_frame_is_the_length_and_the_message_and_copies_no_large_block() throws IOException {
        byte[] data = new byte[1 << 20];
        Message message =
                of(Payload.of(Block.of(Multicodec.RAW, data)), Payload.of(Block.of(Multicodec.RAW, new byte[9])));
        var out = new ByteArrayOutputStream();
        message.frame().forEach(out::writeBytes);
        assertThat(out.toByteArray()).isEqualTo(Delimited.frame(message.toBytes()));
        assertThat(message.frame()).anyMatch(piece -> piece == data).hasSize(3);
    }

    @Test
    void blocks_that_nobody_asked_for_are_passed_over() throws IOException {
        byte[] bytes = new Message(
                        List.of(Want.have(cid(4), 3)),
                        true,
                        List.of(
                                Payload.of(Block.of(Multicodec.RAW, new byte[1_000])),
                                new Payload(new byte[0], new byte[3])),
                        List.of(),
                        7)
                .toBytes();
        assertThat(MessageReader.read(new ByteArrayInputStream(bytes), bytes.length, false))
                .isEqualTo(new Message(List.of(Want.have(cid(4), 3)), true, List.of(), List.of(), 7));
    }

    @Test
    void what_is_larger_than_the_bounds_is_refused_before_memory_is_taken() {
        var nothing = new ByteArrayInputStream(new byte[0]);
        assertThatIllegalArgumentException().isThrownBy(() -> MessageReader.read(nothing, Message.MAX + 1, true));
        byte[] block = of(Payload.of(Block.of(Multicodec.RAW, new byte[Block.MAX + 1])))
                .toBytes();
        assertThatIllegalArgumentException()
                .isThrownBy(() -> read(block))
                .withMessageContaining("the limit is 2097152");
        byte[] presences = new Message(
                        List.of(),
                        false,
                        List.of(),
                        Collections.nCopies(MessageReader.MAX_ITEMS + 1, new Presence(cid(1), true)),
                        0)
                .toBytes();
        assertThatIllegalArgumentException().isThrownBy(() -> read(presences)).withMessageContaining("more than");
        byte[] liar = new ProtoWriter().varint(1, 0).toBytes();
        assertThatIllegalArgumentException().isThrownBy(() -> read(liar));
    }

    @Test
    void wants_beyond_what_anybody_remembers_are_passed_over() throws IOException {
        byte[] bytes = new Message(
                        Collections.nCopies(MessageReader.MAX_WANTS + 7, Want.cancel(cid(1))),
                        true,
                        List.of(),
                        List.of(),
                        5)
                .toBytes();
        Message message = read(bytes);
        assertThat(message.wants()).hasSize(MessageReader.MAX_WANTS);
        assertThat(message.full()).isTrue();
        assertThat(message.pendingBytes()).isEqualTo(5);
    }

    @Test
    void a_message_that_is_cut_off_is_none() {
        byte[] bytes = Message.wants(List.of(Want.block(cid(2), 1))).toBytes();
        assertThatThrownBy(() -> MessageReader.read(new ByteArrayInputStream(bytes), bytes.length + 1, true))
                .isInstanceOf(EOFException.class);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> MessageReader.read(new ByteArrayInputStream(bytes), bytes.length - 1, true));
    }
}
