package network.mycelium.node.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TextFileTest {
    /// In UTF-16, U+010A and U+0D0A contain the bytes of line ends.
    private static final String FIRST = " Grüße \u010A\u0D0A \uD83C\uDF44";

    private static final String TEXT = FIRST + "\n\nlast\n";

    @TempDir
    Path temp;

    private static List<byte[]> savedForms() {
        List<byte[]> forms = new ArrayList<>();
        for (String end : List.of("\n", "\r\n", "\r")) {
            String text = TEXT.replace("\n", end);
            forms.add(text.getBytes(UTF_8));
            List.of(UTF_8, UTF_16LE, UTF_16BE).forEach(charset -> forms.add(("\uFEFF" + text).getBytes(charset)));
        }
        return forms;
    }

    @Test
    void every_encoding_and_line_end_gives_the_same_text() throws IOException {
        for (byte[] form : savedForms()) {
            assertThat(TextFile.read(Files.write(temp.resolve("saved"), form))).isEqualTo(TEXT);
            assertThat(TextFile.firstLine(new ByteArrayInputStream(form), "input"))
                    .isEqualTo(FIRST);
        }
        assertThat(TextFile.decode(new byte[0], "empty")).isEmpty();
        assertThat(TextFile.decode("\uFEFFa\r\n\uFEFFb".getBytes(UTF_8), "concatenated"))
                .isEqualTo("a\nb");
    }

    @Test
    void the_first_line_leaves_the_next_in_the_stream() throws IOException {
        var in = new ByteArrayInputStream("y\nnext".getBytes(UTF_8));
        assertThat(TextFile.firstLine(in, "input")).isEqualTo("y");
        assertThat(TextFile.firstLine(in, "input")).isEqualTo("next");
        assertThat(TextFile.firstLine(in, "input")).isEmpty();
    }

    @Test
    void another_encoding_is_refused_with_file_position_and_remedy() {
        assertThatThrownBy(() -> TextFile.decode("{\r\n\"T\":\"Grüße\"}".getBytes(ISO_8859_1), "net.json"))
                .hasMessageStartingWith("net.json, line 2: invalid UTF-8 at column 8. Save the file as UTF-8")
                .hasMessageNotContaining("Gr");
        assertThatThrownBy(() -> TextFile.decode("abc".getBytes(UTF_16LE), "a.conf"))
                .hasMessageContaining("a.conf, line 1: NUL byte at column 2", "UTF-16 without a byte order mark");
        assertThatThrownBy(() -> TextFile.decode(Arrays.copyOf("\uFEFFabc".getBytes(UTF_16LE), 7), "a.conf"))
                .hasMessageContaining("a.conf is invalid or truncated UTF-16");
        assertThatThrownBy(() -> TextFile.decode(Arrays.copyOf("aä".getBytes(UTF_8), 2), "a.conf"))
                .hasMessageContaining("invalid UTF-8 at column 2");
    }

    @Test
    void a_source_over_the_limit_is_refused_without_reading_all_of_it() throws IOException {
        Path large = temp.resolve("large");
        try (var sparse = new RandomAccessFile(large.toFile(), "rw")) {
            sparse.setLength(3L << 30);
        }
        var endless = new InputStream() {
            @Override
            public int read() {
                return 'a';
            }

            @Override
            public int read(byte[] into, int offset, int length) {
                Arrays.fill(into, offset, offset + length, (byte) 'a');
                return length;
            }
        };
        assertThatThrownBy(() -> TextFile.read(large)).hasMessageStartingWith(large + " has more than 1048576 bytes");
        assertThatThrownBy(() -> TextFile.bytes(endless, "pipe", 10)).hasMessageContaining("more than 10 bytes");
        assertThatThrownBy(() -> TextFile.firstLine(endless, "pipe")).hasMessageContaining("longer than 65536 bytes");
        assertThat(TextFile.bytes(new ByteArrayInputStream(new byte[10]), "pipe", 10))
                .hasSize(10);
    }
}
