package network.mycelium.support.websocket;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class WebSocketCodecTest {
    private static final HexFormat HEX = HexFormat.of();

    private static WebSocketCodec server(String hex) {
        return new WebSocketCodec(
                new ByteArrayInputStream(HEX.parseHex(hex.replace(" ", ""))), Optional.empty(), 1 << 16);
    }

    private static byte[] payload(WebSocketCodec codec) throws IOException {
        byte[] payload = new byte[(int) codec.remaining()];
        for (int at = 0; codec.remaining() > 0; ) {
            at += codec.read(payload, at, Math.min(11, payload.length - at));
        }
        return payload;
    }

    @Test
    void the_examples_of_rfc_6455_hold() throws IOException {
        assertThat(WebSocketCodec.acceptance("dGhlIHNhbXBsZSBub25jZQ==")).isEqualTo("s3pPLMBiTxaQ9kYGzzhZRbK+xOo=");
        WebSocketCodec codec = server("8185 37fa213d 7f9f4d5158");
        assertThat(codec.next()).isEqualTo(WebSocketCodec.TEXT);
        assertThat(payload(codec)).asString(UTF_8).isEqualTo("Hello");
        assertThat(codec.next()).isEqualTo(-1);
        assertThat(codec.encode(WebSocketCodec.TEXT, UTF_8.encode("He"), UTF_8.encode("llo")))
                .isEqualTo(HEX.parseHex("810548656c6c6f"));
        assertThat(codec.encodeClose(WebSocketCodec.NORMAL_CLOSURE)).isEqualTo(HEX.parseHex("880203e8"));
    }

    @Test
    void a_control_frame_may_come_between_fragments() throws IOException {
        WebSocketCodec codec = server("0280 00000000  8981 01000000 06  8080 00000000");

        assertThat(codec.next()).isEqualTo(WebSocketCodec.BINARY);
        assertThat(codec.next()).isEqualTo(WebSocketCodec.PING);
        assertThat(codec.readControl()).containsExactly(7);
        assertThat(codec.isFragmented()).isTrue();
        assertThat(codec.next()).isEqualTo(WebSocketCodec.CONTINUATION);
        assertThat(codec.isFragmented()).isFalse();
    }

    @Test
    void the_server_reads_what_a_client_encodes_in_each_form_of_length() throws IOException {
        var random = new Random(1);
        var client = new WebSocketCodec(InputStream.nullInputStream(), Optional.of(random), 0);
        for (var form : Map.of(
                        0, "8280", 125, "82fd", 126, "82fe007e", 65_535, "82feffff", 65_536, "82ff0000000000010000")
                .entrySet()) {
            byte[] data = new byte[form.getKey()];
            random.nextBytes(data);
            String frame = HEX.formatHex(client.encode(WebSocketCodec.BINARY, ByteBuffer.wrap(data)));
            assertThat(frame).startsWith(form.getValue());
            WebSocketCodec codec = server(frame);
            assertThat(codec.next()).isEqualTo(WebSocketCodec.BINARY);
            assertThat(payload(codec)).isEqualTo(data);
            assertThat(codec.next()).isEqualTo(-1);
        }
    }

    @Test
    void an_invalid_header_is_refused() {
        Map.of(
                        "8201", "masks",
                        "c280", "reserved",
                        "8080 00000000", "opcode 0",
                        "8380 00000000", "opcode 3",
                        "82ff 8000000000000000", "negative",
                        "82ff 0000000000010001", "more than 65536 bytes",
                        "89fe 007e 00000000", "too long",
                        "0980 00000000", "fragmented",
                        "8b80 00000000", "unknown")
                .forEach((hex, problem) -> assertThatThrownBy(server(hex)::next, hex)
                        .isInstanceOf(ProtocolException.class)
                        .hasMessageContaining(problem));
    }

    @Test
    void a_truncated_frame_is_an_error() throws IOException {
        assertThatThrownBy(server("8285 00")::next).isInstanceOf(EOFException.class);
        WebSocketCodec codec = server("8285 00000000 0102");
        codec.next();
        assertThatThrownBy(() -> payload(codec)).isInstanceOf(EOFException.class);
    }
}
