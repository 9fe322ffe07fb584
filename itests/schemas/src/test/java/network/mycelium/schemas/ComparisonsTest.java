package network.mycelium.schemas;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import java.util.Random;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

class ComparisonsTest {
    private static final Descriptor TYPE = Schema.compile("a/v1/x.proto", """
                    syntax = "proto3";
                    package a.v1;
                    message Pair { string text = 1; uint32 number = 2; Pair inner = 3; repeated bytes parts = 4; }
                    """).message("Pair");

    private static void check(Comparisons.Reader<DynamicMessage> reader, Comparisons.Writer<DynamicMessage> writer)
            throws Exception {
        long seed = Seeds.first();
        var random = new Random(seed);
        Comparisons.check(TYPE, new RandomMessages(random), random, reader, writer);
    }

    private static DynamicMessage read(byte[] message) throws Exception {
        return DynamicMessage.parseFrom(TYPE, message);
    }

    private static DynamicMessage without(String field, DynamicMessage message) {
        return message.toBuilder().clearField(TYPE.findFieldByName(field)).build();
    }

    @Test
    void a_codec_that_follows_the_schema_passes() throws Exception {
        check(ComparisonsTest::read, DynamicMessage::toByteArray);
    }

    @Test
    void a_reader_that_misses_a_field_is_found() {
        assertThatThrownBy(() -> check(message -> without("number", read(message)), DynamicMessage::toByteArray))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("is read as what is written as");
    }

    @Test
    void a_reader_that_refuses_what_is_right_is_found() {
        assertThatThrownBy(() -> check(
                        message -> {
                            if (message.length > 20) {
                                throw new IllegalArgumentException("too long");
                            }
                            return read(message);
                        },
                        DynamicMessage::toByteArray))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("is refused: too long");
    }

    @Test
    void a_reader_that_takes_what_protobuf_refuses_is_found() {
        assertThatThrownBy(() -> check(
                        message -> {
                            try {
                                return read(message);
                            } catch (com.google.protobuf.InvalidProtocolBufferException e) {
                                return DynamicMessage.getDefaultInstance(TYPE);
                            }
                        },
                        DynamicMessage::toByteArray))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("is taken, but");
    }
}
