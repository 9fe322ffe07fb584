package network.mycelium.capsules.core.senary;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

class SenaryTest {
    /// The definition, written with big integers.
    private static String reference(byte[] bytes) {
        var text = new StringBuilder();
        for (int at = 0; at < bytes.length; at += 10) {
            int length = Math.min(10, bytes.length - at);
            String digits = new BigInteger(1, bytes, at, length).toString(6);
            text.append("0".repeat(3 * length + 1 - digits.length())).append(digits);
        }
        return text.toString();
    }

    @Test
    void bytes_of_every_length_match_the_definition_and_decode_again() {
        Seeds.each(20, seed -> {
            var random = new Random(seed);
            for (int length = 0; length < 45; length++) {
                byte[] noise = new byte[length];
                random.nextBytes(noise);
                byte[] ones = new byte[length];
                Arrays.fill(ones, (byte) -1);
                for (byte[] bytes : List.of(noise, ones, new byte[length])) {
                    assertThat(Senary.encode(bytes)).isEqualTo(reference(bytes));
                    assertThat(Senary.decode(Senary.encode(bytes))).isEqualTo(bytes);
                }
            }
        });
    }

    @Test
    void a_long_stream_survives_line_breaks() throws Exception {
        byte[] bytes = new byte[200_003];
        new Random(1).nextBytes(bytes);
        var digits = new ByteArrayOutputStream();
        Senary.encode(new ByteArrayInputStream(bytes), digits);
        assertThat(digits.toString(US_ASCII)).isEqualTo(reference(bytes));
        assertThat(Senary.decode(digits.toString(US_ASCII).replaceAll(".{76}", "$0\r\n")))
                .isEqualTo(bytes);
    }

    @Test
    void text_that_encodes_no_bytes_is_refused() {
        Map<String, String> cases = Map.of(
                "0006",
                "byte 4 is not a digit",
                "00é0",
                "byte 3 is not a digit",
                "0",
                "has 1 digits",
                "00000",
                "has 5 digits",
                "1104",
                "exceeds 1 bytes",
                "5".repeat(31),
                "exceeds 10 bytes");
        cases.forEach(
                (text, problem) -> assertThatThrownBy(() -> Senary.decode(text)).hasMessageContaining(problem));
    }
}
