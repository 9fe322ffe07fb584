package network.mycelium.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnknownFieldSet.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

class ProtoReaderTest {
    private static final int ROUNDS = 20_000;

    private final long seed = Seeds.first();
    private final Random random = new Random(seed);

    private static byte[] hex(String text) {
        return HexFormat.of().parseHex(text.replace(" ", ""));
    }

    private static List<Integer> fields(byte[] message) {
        var in = new ProtoReader(message);
        List<Integer> all = new ArrayList<>();
        for (int field; (field = in.next()) != 0; ) {
            all.add(field);
        }
        return all;
    }

    private UnknownFieldSet message(int depth) {
        var message = UnknownFieldSet.newBuilder();
        for (int i = random.nextInt(5); i > 0; i--) {
            var field = Field.newBuilder();
            switch (random.nextInt(depth > 2 ? 4 : 5)) {
                case 0 -> field.addVarint(random.nextLong() >>> random.nextInt(64));
                case 1 -> field.addFixed32(random.nextInt());
                case 2 -> field.addFixed64(random.nextLong());
                case 3 -> field.addLengthDelimited(ByteString.copyFrom(new byte[random.nextInt(200)]));
                default -> field.addGroup(message(depth + 1));
            }
            int number = 1 + random.nextInt(1 << 1 + random.nextInt(28));
            if (!message.hasField(number)) {
                message.addField(number, field.build());
            }
        }
        return message.build();
    }

    @Test
    void reads_whatever_protobuf_writes() {
        for (int round = 0; round < ROUNDS; round++) {
            UnknownFieldSet message = message(0);
            assertThat(fields(message.toByteArray()))
                    .as("seed %d", seed)
                    .containsExactlyElementsOf(message.asMap().keySet());
        }
    }

    @Test
    void takes_nothing_damaged_that_protobuf_refuses() {
        int taken = 0;
        for (int round = 0; round < ROUNDS; round++) {
            byte[] message = message(0).toByteArray();
            if (message.length == 0) {
                continue;
            }
            message[random.nextInt(message.length)] ^= (byte) (1 << random.nextInt(8));
            message = Arrays.copyOf(message, message.length - random.nextInt(2));
            try {
                fields(message);
            } catch (IllegalArgumentException e) {
                continue;
            }
            taken++;
            try {
                assertThat(UnknownFieldSet.parseFrom(message)).isNotNull();
            } catch (InvalidProtocolBufferException e) {
                throw new AssertionError("seed %d: %s is taken, but %s"
                        .formatted(seed, HexFormat.of().formatHex(message), e.getMessage()));
            }
        }
        assertThat(taken).isPositive();
    }

    @Test
    void a_group_is_skipped_with_all_that_is_in_it() {
        assertThat(fields(hex("0b 10 01 1b 1c 0c 20 05"))).containsExactly(1, 4);
        for (String broken : List.of("0b", "0b 10 01", "0b 14", "0c", "0b 0b 0c")) {
            assertThatIllegalArgumentException().isThrownBy(() -> fields(hex(broken)));
        }
        assertThatIllegalArgumentException()
                .isThrownBy(() -> fields(hex("0b".repeat(101) + "0c".repeat(101))))
                .withMessageContaining("more than 100 deep");
        assertThat(fields(hex("0b".repeat(100) + "0c".repeat(100)))).containsExactly(1);
    }

    @Test
    void text_of_proto3_is_utf_8() {
        var good = new ProtoReader(hex("0a 03 ef bf bd"));
        assertThat(good.next()).isEqualTo(1);
        assertThat(good.utf8()).isEqualTo("\ufffd");
        var bad = new ProtoReader(hex("0a 02 61 ff"));
        assertThat(bad.next()).isEqualTo(1);
        assertThatIllegalArgumentException().isThrownBy(bad::utf8).withMessageContaining("UTF-8");
        assertThat(bad.text()).isEqualTo("a\ufffd");
    }

    @Test
    void a_known_field_of_another_wire_type_is_an_error() {
        var in = new ProtoReader(hex("08 01"));
        assertThat(in.next()).isEqualTo(1);
        assertThatIllegalArgumentException().isThrownBy(in::bytes).withMessageContaining("wire type 0; expected 2");
    }

    @Test
    void numbers_and_lengths_that_run_out_of_the_message_are_errors() {
        for (String broken :
                List.of("08", "08 80", "0a 05 01", "0a ff ff ff ff 0f 00", "0d 00", "09 00", "00 01", "0f")) {
            assertThatIllegalArgumentException().as(broken).isThrownBy(() -> fields(hex(broken)));
        }
    }
}
