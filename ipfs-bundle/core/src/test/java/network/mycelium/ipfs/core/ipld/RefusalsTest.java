package network.mycelium.ipfs.core.ipld;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Random;
import java.util.function.Function;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What is in no form, or in another one than its own.
class RefusalsTest {
    @ParameterizedTest
    @CsvSource({
        "1800, not in its shortest form",
        "190001, not in its shortest form",
        "1a00000001, not in its shortest form",
        "1b0000000000000001, not in its shortest form",
        "9f01ff, indefinite lengths",
        "f7, unsupported value",
        "f93c00, unsupported value",
        "fb7ff0000000000000, Unsupported value Infinity",
        "fb7ff8000000000000, Unsupported value NaN",
        "a2616201616102, keys are out of order",
        "a2616101616102, keys are out of order",
        "a10102, a key is not a string",
        "c11a514b67b0, a tag that is not a link",
        "d82a4101, does not begin with 0",
        "62c328, not UTF-8",
        "0000, follow the value",
        "5affffffff, too short for 4294967295 values",
        "9b7fffffffffffffff, too short for 9223372036854775807 values",
        "bbffffffffffffffff, too short for 18446744073709551615 values",
        "82, too short for 2 values"
    })
    void dag_cbor_has_one_form(String hex, String why) {
        assertThatThrownBy(() -> DagCbor.decode(HexFormat.of().parseHex(hex)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(why);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{",
                "[1,]",
                "{\"a\":1,\"a\":2}",
                "01",
                "1.",
                "NaN",
                "nul",
                "\"\\x\"",
                "\"\\u12\"",
                "\"a\nb\"",
                "1 2",
                "{\"/\":1}",
                "{\"/\":{\"bytes\":1}}",
                "{\"/\":\"none\"}",
                "99999999999999999999999",
                "1e999"
            })
    void dag_json_is_json_and_no_more(String text) {
        assertThatThrownBy(() -> DagJson.decode(text.getBytes(StandardCharsets.UTF_8)))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void what_is_too_deep_is_refused_before_the_stack_ends() {
        byte[] deep = new byte[1 << 20];
        Arrays.fill(deep, (byte) 0x81);
        assertThatThrownBy(() -> DagCbor.decode(deep)).hasMessageContaining("nested more than");
        Arrays.fill(deep, (byte) '[');
        assertThatThrownBy(() -> DagJson.decode(deep)).hasMessageContaining("nested deeper than 1000");
    }

    @Test
    void spaces_are_read_and_numbers_are_written_as_others_do() {
        byte[] spaced = " { \"a\" : [ 1 , 2.50 ] , \"b\" : null } ".getBytes(StandardCharsets.UTF_8);
        assertThat(new String(DagJson.encode(DagJson.decode(spaced)), StandardCharsets.UTF_8))
                .isEqualTo("{\"a\":[1,2.5],\"b\":null}");
        double[] numbers = {1, -0.0, 1e21, 1e22, 1.5e300, 1e-6, 1e-7, 123456.789, Double.MIN_VALUE, Double.MAX_VALUE};
        String[] texts = {
            "1.0",
            "-0.0",
            "1e+21",
            "1e+22",
            "1.5e+300",
            "0.000001",
            "1e-7",
            "123456.789",
            "5e-324",
            "1.7976931348623157e+308"
        };
        for (int i = 0; i < numbers.length; i++) {
            assertThat(DagJson.text(numbers[i])).isEqualTo(texts[i]);
        }
    }

    @Test
    void garbage_is_refused_or_read_back_as_it_was() {
        long seed = Seeds.first();
        var random = new Random(seed);
        for (int i = 0; i < Seeds.rounds("mutations", 20_000); i++) {
            byte[] bytes = new byte[random.nextInt(40)];
            random.nextBytes(bytes);
            check(bytes, DagCbor::decode, DagCbor::encode);
            check(bytes, DagPb::decode, DagPb::encode);
        }
    }

    private static <T> void check(byte[] bytes, Function<byte[], T> decode, Function<T, byte[]> encode) {
        T value;
        try {
            value = decode.apply(bytes);
        } catch (IllegalArgumentException refused) {
            return;
        }
        byte[] again = encode.apply(value);
        assertThat(encode.apply(decode.apply(again))).isEqualTo(again);
    }
}
