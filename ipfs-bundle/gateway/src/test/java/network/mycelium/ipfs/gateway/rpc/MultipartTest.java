package network.mycelium.ipfs.gateway.rpc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import network.mycelium.ipfs.gateway.rpc.Multipart.Part;
import network.mycelium.support.http.HttpException;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

class MultipartTest {
    private static final String TYPE = "multipart/form-data; boundary=-x-";

    /// Gives as few bytes at once as networks may.
    private static InputStream slow(byte[] bytes, Random random) {
        return new FilterInputStream(new ByteArrayInputStream(bytes)) {
            @Override
            public int read(byte[] to, int offset, int length) throws IOException {
                return super.read(to, offset, Math.min(length, 1 + random.nextInt(random.nextBoolean() ? 5 : 50_000)));
            }
        };
    }

    private static byte[] request(List<byte[]> files) {
        var out = new ByteArrayOutputStream();
        for (int i = 0; i < files.size(); i++) {
            out.writeBytes(
                    "---x-\r\nContent-Disposition: form-data; name=\"file?mode=0644\"; filename=\"%d+%%C3%%BC\"\r\n"
                            .formatted(i)
                            .getBytes(UTF_8));
            out.writeBytes("Content-Type: application/octet-stream\r\n\r\n".getBytes(UTF_8));
            out.writeBytes(files.get(i));
            out.writeBytes("\r\n".getBytes(UTF_8));
        }
        out.writeBytes("---x---\r\n".getBytes(UTF_8));
        return out.toByteArray();
    }

    @Test
    void files_arrive_as_they_were_whatever_is_in_them_and_however_they_come() throws IOException {
        var random = new Random(Seeds.first());
        for (int round = 0; round < 50; round++) {
            List<byte[]> files = new ArrayList<>();
            for (int i = random.nextInt(6); i >= 0; i--) {
                byte[] file = new byte[random.nextInt(random.nextBoolean() ? 4 : 200_000)];
                // Full of what almost is a delimiter.
                for (int at = 0; at < file.length; at++) {
                    file[at] = (byte) "\r\n---x".charAt(random.nextInt(6));
                }
                files.add(new String(file, UTF_8)
                        .replace("\r\n---x-", "\r\n---x+")
                        .getBytes(UTF_8));
            }
            var parts = new Multipart(TYPE, slow(request(files), random));
            for (int i = 0; i < files.size(); i++) {
                Part part = parts.next().orElseThrow();
                assertThat(part.file()).isEqualTo(i + "+%C3%BC");
                assertThat(part.name()).isEqualTo("file?mode=0644");
                if (random.nextInt(4) > 0) {
                    assertThat(part.body().readAllBytes()).isEqualTo(files.get(i));
                }
            }
            assertThat(parts.next()).isEmpty();
            assertThat(parts.next()).isEmpty();
        }
    }

    @Test
    void what_is_cut_off_is_never_taken_for_whole() {
        byte[] whole = request(List.of(new byte[100], new byte[5]));
        for (int size = 0; size < whole.length - 6; size++) {
            byte[] cut = Arrays.copyOf(whole, size);
            assertThatThrownBy(() -> {
                        var parts = new Multipart(TYPE, new ByteArrayInputStream(cut));
                        while (parts.next().isPresent()) {}
                    })
                    .as("of %d bytes", size)
                    .isInstanceOf(HttpException.class);
        }
    }

    @Test
    void heads_have_an_end() {
        byte[] endless = ("---x-\r\n" + "a: b\r\n".repeat(100_000)).getBytes(UTF_8);
        assertThatThrownBy(() -> new Multipart(TYPE, new ByteArrayInputStream(endless)).next())
                .isInstanceOf(HttpException.class);
        byte[] line = ("---x-\r\n" + "a".repeat(100_000)).getBytes(UTF_8);
        assertThatThrownBy(() -> new Multipart(TYPE, new ByteArrayInputStream(line)).next())
                .isInstanceOf(HttpException.class);
        assertThatThrownBy(() -> new Multipart("text/plain", new ByteArrayInputStream(line)))
                .isInstanceOf(HttpException.class);
    }
}
