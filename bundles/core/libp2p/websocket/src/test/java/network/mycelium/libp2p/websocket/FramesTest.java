package network.mycelium.libp2p.websocket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class FramesTest {
    private final ByteArrayOutputStream sent = new ByteArrayOutputStream();

    private Frames server(String hex) {
        return server(HexFormat.of().parseHex(hex.replace(" ", "")));
    }

    private Frames server(byte[] bytes) {
        return new Frames(new ByteArrayInputStream(bytes), sent, Optional.empty());
    }

    private static byte[] readAll(Frames frames, Random sizes) throws IOException {
        var all = new ByteArrayOutputStream();
        byte[] buffer = new byte[1003];
        for (int n; (n = frames.read(buffer, 3, 1 + sizes.nextInt(1000))) >= 0; ) {
            all.write(buffer, 3, n);
        }
        return all.toByteArray();
    }

    private String sent() {
        return HexFormat.of().formatHex(sent.toByteArray());
    }

    @Test
    void fragments_are_joined_and_a_ping_between_them_is_answered() throws Exception {
        // The first frame is the masked "Hello" of RFC 6455, section 5.7, as a binary fragment.
        Frames frames = server("0285 37fa213d 7f9f4d5158  8981 00000001 07  0080 00000000  8081 01000000 20");
        assertThat(readAll(frames, new Random(1)))
                .asString(StandardCharsets.UTF_8)
                .isEqualTo("Hello!");
        await().until(() -> sent().equals("8a0107"));
    }

    @Test
    void masked_bytes_survive_each_length_encoding_and_any_read_size() throws Exception {
        var random = new Random(7);
        for (int size : new int[] {1, 7, 8, 125, 126, 65_535, 65_536, 200_001}) {
            byte[] data = new byte[size];
            random.nextBytes(data);
            var wire = new ByteArrayOutputStream();
            new Frames(InputStream.nullInputStream(), wire, Optional.of(random)).write(data, 0, size);
            assertThat(readAll(server(wire.toByteArray()), random)).isEqualTo(data);
        }
    }

    @Test
    void a_close_frame_is_answered_and_ends_both_directions() throws Exception {
        Frames frames = server("8880 00000000 8281 00000000 01");
        assertThat(frames.read(new byte[1], 0, 1)).isEqualTo(-1);
        await().until(() -> sent().equals("880203e8"));
        assertThatThrownBy(() -> frames.write(new byte[1], 0, 1)).hasMessageContaining("closed");
    }

    @Test
    void invalid_frames_are_refused() {
        Map.of(
                        "8201 00", "masks",
                        "c280 00000000", "reserved",
                        "8180 00000000", "opcode 1",
                        "8080 00000000", "opcode 0",
                        "0280 00000000 8280 00000000", "opcode 2",
                        "82ff 8000000000000000 00000000", "negative",
                        "89fe 007e 00000000", "too long",
                        "0980 00000000", "fragmented",
                        "8b80 00000000", "unknown",
                        "82ff 7fffffffffffffff 00000000 01", "inside a WebSocket frame")
                .forEach((hex, problem) -> assertThatThrownBy(() -> readAll(server(hex), new Random(1)), hex)
                        .hasMessageContaining(problem));
        await().until(() -> sent().contains("880203ea"));
    }

    @Test
    void random_bytes_end_in_data_or_an_io_error() {
        var random = new Random(11);
        int refused = 0;
        for (int i = 0; i < 500; i++) {
            byte[] noise = new byte[2 + random.nextInt(40)];
            random.nextBytes(noise);
            noise[0] &= (byte) 0x8b;
            try {
                assertThat(readAll(server(noise), random).length).isLessThan(noise.length);
            } catch (IOException e) {
                refused++;
            }
        }
        assertThat(refused).isPositive();
    }
}
