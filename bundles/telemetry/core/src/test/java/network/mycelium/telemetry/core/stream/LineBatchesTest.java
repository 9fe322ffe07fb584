package network.mycelium.telemetry.core.stream;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.telemetry.stream.Streams;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LineBatchesTest {
    private static List<String> lines(InputStream in, Charset charset) throws IOException {
        var batches = new LineBatches(in);
        List<String> lines = new ArrayList<>();
        for (List<byte[]> batch = batches.next(); !batch.isEmpty(); batch = batches.next()) {
            assertThat(batch).hasSizeLessThanOrEqualTo(Streams.MAX_BATCH_MESSAGES);
            batch.forEach(line -> lines.add(new String(line, charset)));
        }
        return lines;
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void a_saved_file_gives_the_lines_of_a_clean_one(String charset) throws IOException {
        String smiles = "😀".repeat(40_000);
        byte[] file = ("\ufeffÄpfel\r\n\r\n b \r\n" + smiles + "\r\nlast").getBytes(Charset.forName(charset));
        assertThat(lines(new ByteArrayInputStream(file), UTF_8)).containsExactly("Äpfel", " b ", smiles, "last");
        InputStream trickle = new ByteArrayInputStream(file) {
            @Override
            public synchronized int read(byte[] into, int offset, int length) {
                return super.read(into, offset, Math.min(length, 3));
            }
        };
        assertThat(lines(trickle, UTF_8)).containsExactly("Äpfel", " b ", smiles, "last");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ÿ", "ÿÿa", "ï»", "ïab", "a\0\rb"})
    void other_bytes_stay_unchanged(String line) throws IOException {
        assertThat(lines(new ByteArrayInputStream(line.getBytes(ISO_8859_1)), ISO_8859_1))
                .containsExactly(line);
    }

    @Test
    void a_line_is_returned_before_the_input_ends() throws IOException {
        try (var out = new PipedOutputStream();
                var in = new PipedInputStream(out)) {
            out.write("1\n2".getBytes(UTF_8));
            assertThat(new LineBatches(in).next()).containsExactly(new byte[] {'1'});
        }
    }

    @Test
    void many_lines_come_in_batches_within_the_limit() throws IOException {
        assertThat(lines(new ByteArrayInputStream("1\n".repeat(70_000).getBytes(UTF_8)), UTF_8))
                .hasSize(70_000);
    }

    @Test
    void a_line_that_is_too_long_is_refused_after_the_lines_before_it() throws IOException {
        String longest = "x".repeat(Streams.MAX_PAYLOAD);
        var batches =
                new LineBatches(new ByteArrayInputStream((longest + "\r\nb\n" + longest + "x\n").getBytes(UTF_8)));
        assertThat(batches.next()).containsExactly(longest.getBytes(UTF_8), new byte[] {'b'});
        assertThatThrownBy(batches::next).hasMessage("Line 3 exceeds the limit of 256 KiB for a message.");
    }

    @Test
    void broken_utf_16_is_refused() {
        byte[] file = "\ufeffab".getBytes(UTF_16LE);
        assertThatThrownBy(() -> lines(new ByteArrayInputStream(file, 0, 5), UTF_8))
                .hasMessageContaining("invalid UTF-16");
    }
}
