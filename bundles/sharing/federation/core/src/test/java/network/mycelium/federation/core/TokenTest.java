package network.mycelium.federation.core;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Offers and answers on their way through terminals and mail.
class TokenTest {
    private static final byte[] BYTES =
            "an offer that is long enough to be wrapped".repeat(4).getBytes(UTF_8);
    private static final String TOKEN = Token.OFFER.encode(BYTES);

    /// The CRC-32 of these nine digits is the algorithm's published check value.
    @Test
    void a_token_is_its_prefix_and_the_base64url_of_its_bytes_and_their_checksum() {
        byte[] checked = HexFormat.of().parseHex("313233343536373839" + "cbf43926");

        assertThat(Token.ANSWER.encode("123456789".getBytes(UTF_8)))
                .isEqualTo("mycelium-answer:"
                        + Base64.getUrlEncoder().withoutPadding().encodeToString(checked));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "%s",
                "Send this offer:\n\n  %s\n\nIt expires in seven days.",
                "%s\nBob",
                "%s\n\nRegards\nBob\n-- \nAcme Ltd.",
                "mycelium-offer:AAAAAAAA\nSorry, take this one:\n%s"
            })
    void a_wrapped_and_quoted_token_is_found_in_a_mail(String mail) {
        String wrapped = mail.formatted(TOKEN.replaceAll("(.{72})", "$1\n"));

        for (String quote : List.of("", "> ", ">> ", "> > ", "\u00a0")) {
            String quoted = wrapped.lines().map(line -> quote + line).collect(Collectors.joining("\r\n"));
            assertThat(Token.OFFER.decode(Token.extract(quoted))).as(quoted).isEqualTo(BYTES);
        }
    }

    @Test
    void a_mail_that_lost_a_line_of_the_token_is_reported_as_damaged() {
        String mail = TOKEN.substring(0, 72) + "\n" + TOKEN.substring(144) + "\nBob";

        assertThatThrownBy(() -> Token.OFFER.decode(Token.extract(mail))).hasMessageContaining("incomplete or damaged");
    }

    @Test
    void a_text_without_a_token_is_refused_with_the_expected_prefix() {
        assertThatThrownBy(() -> Token.ANSWER.decode(Token.extract("Hello,\nhere it is.")))
                .hasMessageEndingWith("starts with mycelium-answer:.");
    }

    @Test
    void every_changed_byte_is_noticed() {
        // The last character may have unused bits.
        for (int at = "mycelium-offer:".length(); at < TOKEN.length() - 1; at++) {
            var changed = new StringBuilder(TOKEN);
            changed.setCharAt(at, TOKEN.charAt(at) == 'A' ? 'B' : 'A');

            assertThatIllegalArgumentException().isThrownBy(() -> Token.OFFER.decode(changed.toString()));
        }
    }
}
