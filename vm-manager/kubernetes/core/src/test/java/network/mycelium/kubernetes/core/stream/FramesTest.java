package network.mycelium.kubernetes.core.stream;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.zip.Adler32;
import java.util.zip.Deflater;
import network.mycelium.support.websocket.WebSocketCodec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What kubectl does not send: fragments, and invalid or oversized frames.
class FramesTest {
    private static final HexFormat HEX = HexFormat.of();
    private static final String CLOSE = "888000000000";

    private final ByteArrayOutputStream sent = new ByteArrayOutputStream();
    private final List<String> events = new ArrayList<>();

    private WebSocket socket(String hex) {
        return new WebSocket(new ByteArrayInputStream(HEX.parseHex(hex.replace(" ", ""))), sent);
    }

    @Test
    void the_handshake_and_the_dictionary_have_the_values_of_their_specifications() {
        assertThat(WebSocketCodec.acceptance("dGhlIHNhbXBsZSBub25jZQ==")).isEqualTo("s3pPLMBiTxaQ9kYGzzhZRbK+xOo=");
        var checksum = new Adler32();
        checksum.update(SpdyHeaders.dictionary());
        assertThat(checksum.getValue()).isEqualTo(0xe3c6a7c2L);
    }

    @Test
    void fragments_form_one_message_and_a_ping_between_them_is_answered() throws IOException {
        WebSocket socket = socket("0183 37fa213d 7f9f4d" + "8981 00000000 07" + "8082 00000000 6c6f"
                + "8282 00000000 0102" + "8280 00000000" + CLOSE);

        assertThat(socket.next()).isTrue();
        assertThat(new String(socket.message().readAllBytes(), UTF_8)).isEqualTo("Hello");
        assertThat(HEX.formatHex(sent.toByteArray())).isEqualTo("8a0107");
        assertThat(socket.next()).isTrue();
        assertThat(socket.next()).as("after an unread message").isTrue();
        assertThat(socket.message().read()).isEqualTo(-1);
        assertThat(socket.next()).isFalse();
    }

    @Test
    void lengths_take_their_shortest_form_and_nothing_follows_the_close_frame() throws IOException {
        WebSocket socket = socket("");
        for (var form : Map.of(125, "827d", 126, "827e007e", 65_536, "827f0000000000010000")
                .entrySet()) {
            sent.reset();
            socket.send(new byte[1], new byte[form.getKey()], 1, form.getKey() - 1);
            assertThat(HEX.formatHex(sent.toByteArray())).isEqualTo(form.getValue() + "00".repeat(form.getKey()));
        }
        sent.reset();
        socket.close(WebSocketCodec.NORMAL_CLOSURE);
        socket.heartbeat();
        assertThatThrownBy(() -> socket.send(new byte[1], new byte[0], 0, 0)).isInstanceOf(IOException.class);
        assertThat(HEX.formatHex(sent.toByteArray())).isEqualTo("880203e8");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "8201 00",
                "c280 00000000",
                "8080 00000000",
                "8380 00000000",
                "0980 00000000",
                "89fe 007e 00000000",
                "82ff 0000000002000001",
                "82ff ffffffffffffffff"
            })
    void an_invalid_or_oversized_frame_is_refused_by_its_header(String frame) {
        assertThatThrownBy(socket(frame)::next).isInstanceOf(ProtocolException.class);
    }

    @Test
    void a_truncated_message_does_not_look_complete() throws IOException {
        WebSocket socket = socket("8285 00000000 0102");
        socket.next();
        assertThatThrownBy(socket.message()::readAllBytes).isInstanceOf(EOFException.class);
    }

    @Test
    void spdy_frames_may_span_messages_and_a_ping_is_echoed() throws IOException {
        readSpdy(session());

        assertThat(events).containsExactly("opened 1 {port=80}", "received 1 hi", "finished 1", "reset 1");
        assertThat(HEX.formatHex(sent.toByteArray())).isEqualTo("820c" + "800300060000000400000007");
    }

    @Test
    void spdy_headers_that_inflate_beyond_the_limit_are_refused() {
        assertThatThrownBy(() -> readSpdy(open("x".repeat(1 << 20))))
                .isInstanceOf(ProtocolException.class)
                .hasMessageContaining("more than 8192 bytes");
        assertThatThrownBy(() -> readSpdy(HEX.parseHex("8003000100ffffff"))).isInstanceOf(ProtocolException.class);
    }

    @Test
    void a_damaged_spdy_session_ends_with_an_io_exception_at_worst() {
        var random = new Random(1);
        byte[] session = session();
        for (int round = 0; round < 500; round++) {
            byte[] damaged = session.clone();
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            Throwable failure = catchThrowable(() -> readSpdy(damaged));
            assertThat(failure == null || failure instanceof IOException)
                    .as("%s: %s", HEX.formatHex(damaged), failure)
                    .isTrue();
        }
    }

    private static byte[] session() {
        return HEX.parseHex(HEX.formatHex(open("80"))
                + "0000000101000002" + "6869"
                + "800300060000000400000007"
                + "80030003000000080000000100000005");
    }

    private static byte[] open(String port) {
        ByteBuffer block = ByteBuffer.allocate(16 + port.length());
        block.putInt(1)
                .putInt(4)
                .put("Port".getBytes(UTF_8))
                .putInt(port.length())
                .put(port.getBytes(UTF_8));
        byte[] compressed = new byte[4096];
        try (var deflater = new Deflater()) {
            deflater.setDictionary(SpdyHeaders.dictionary());
            deflater.setInput(block.array());
            int length = deflater.deflate(compressed, 0, compressed.length, Deflater.SYNC_FLUSH);
            return ByteBuffer.allocate(18 + length)
                    .putInt(0x80030001)
                    .putInt(10 + length)
                    .putInt(1)
                    .put(new byte[6])
                    .put(compressed, 0, length)
                    .array();
        }
    }

    /// Sends each byte as a message of its own.
    private void readSpdy(byte[] bytes) throws IOException {
        var messages = new StringBuilder();
        for (byte each : bytes) {
            messages.append("828100000000").append(HEX.toHexDigits(each));
        }
        try (var connection = new SpdyConnection(socket(messages + CLOSE))) {
            connection.read(new SpdyConnection.Listener() {
                @Override
                public void opened(int stream, Map<String, String> headers) {
                    events.add("opened " + stream + " " + headers);
                }

                @Override
                public void received(int stream, byte[] data, int length) {
                    events.add("received " + stream + " " + new String(Arrays.copyOf(data, length), UTF_8));
                }

                @Override
                public void finished(int stream) {
                    events.add("finished " + stream);
                }

                @Override
                public void reset(int stream) {
                    events.add("reset " + stream);
                }
            });
        }
    }
}
