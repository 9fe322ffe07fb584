package network.mycelium.support.protobuf;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.google.protobuf.ListValue;
import com.google.protobuf.UInt32Value;
import com.google.protobuf.Value;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Uses protobuf's own `Value`, which has a `oneof`, an enum (1), a string (3), a flag (4) and a list of values (6).
class StrictParserTest {
    private static final StrictParser<Value> VALUES = new StrictParser<>(Value.getDescriptor(), Value.parser());

    private static byte[] hex(String digits) {
        return HexFormat.of().parseHex(digits);
    }

    private static Value list(Value... values) {
        return Value.newBuilder()
                .setListValue(ListValue.newBuilder().addAllValues(List.of(values)))
                .build();
    }

    @ParameterizedTest
    @CsvSource({
        "20012000, too many values",
        "20011a00, too many values",
        "32060a0420012000, too many values",
        "1801, wrong wire type",
        "088080808010, does not fit into 32 bits",
        "a08080801001, does not fit into 32 bits",
        "1a8080808010, does not fit into 32 bits",
        "2002, neither 0 nor 1",
        "1a0561, ended unexpectedly",
        "1a01ff, UTF-8",
        "0001, invalid tag",
        "7c, ends a group"
    })
    void an_ambiguous_or_malformed_message_is_rejected(String message, String reason) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> VALUES.parse(hex(message)))
                .withMessageContaining(reason);
    }

    @Test
    void unknown_fields_are_accepted_and_discarded() {
        assertThat(VALUES.parse(hex("7801" + "7801" + "7a0161" + "7b08017c" + "2001"))
                        .toByteArray())
                .isEqualTo(hex("2001"));
    }

    @Test
    void a_32_bit_number_may_be_sign_extended() {
        var numbers = new StrictParser<>(UInt32Value.getDescriptor(), UInt32Value.parser());
        assertThat(numbers.parse(hex("08ffffffff0f")).getValue()).isEqualTo(-1);
        assertThat(numbers.parse(hex("08ffffffffffffffffff01")).getValue()).isEqualTo(-1);
    }

    @Test
    void a_limit_applies_to_each_list_at_any_depth() {
        StrictParser<Value> pairs = VALUES.limit(ListValue.getDescriptor(), "values", 2);
        Value pair = list(list(), list());
        assertThat(pairs.parse(list(pair, pair).toByteArray())).isEqualTo(list(pair, pair));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> pairs.parse(list(list(pair, pair, pair)).toByteArray()))
                .withMessageEndingWith("ListValue.values has too many values; the limit is 2");
        assertThatIllegalArgumentException().isThrownBy(() -> VALUES.limit(Value.getDescriptor(), "bool_value", 1));
    }

    @Test
    void deep_nesting_is_rejected() {
        Value deep = list();
        for (int i = 0; i < 60; i++) {
            deep = list(deep);
        }
        byte[] bytes = deep.toByteArray();
        assertThatIllegalArgumentException()
                .isThrownBy(() -> VALUES.parse(bytes))
                .withMessageContaining("nested deeper than 100");
    }
}
