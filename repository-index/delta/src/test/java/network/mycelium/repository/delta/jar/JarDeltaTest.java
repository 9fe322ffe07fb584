package network.mycelium.repository.delta.jar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import network.mycelium.repository.delta.TestJars;
import network.mycelium.repository.delta.Xdelta;
import network.mycelium.repository.delta.vcdiff.VcdiffEncoder;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JarDeltaTest {
    @TempDir
    Path temp;

    private final Map<String, byte[]> before = TestJars.entries(new Random(1), 40, 4000);
    private final Map<String, byte[]> after = TestJars.changed(before);

    private byte[] create(byte[] base, byte[] target) throws IOException {
        Path delta = temp.resolve("delta");
        try (var workspace = new Workspace(temp)) {
            assertThat(JarDelta.create(ByteBuffer.wrap(base), ByteBuffer.wrap(target), delta, workspace))
                    .isTrue();
        }
        byte[] bytes = Files.readAllBytes(delta);
        Files.delete(delta);
        return bytes;
    }

    private byte[] apply(byte[] base, byte[] delta, long limit) throws IOException {
        var target = new ByteArrayOutputStream();
        try (var workspace = new Workspace(temp)) {
            JarDelta.apply(ByteBuffer.wrap(base), new ByteArrayInputStream(delta), target, limit, workspace);
        }
        return target.toByteArray();
    }

    private void assertSmallAndExact(byte[] base, byte[] target) throws IOException {
        byte[] delta = create(base, target);

        assertThat(apply(base, delta, target.length)).isEqualTo(target);
        assertThat(delta.length).isLessThan(target.length / 50);
        assertThat(temp).isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(ints = {TestJars.STORED, 1, 3, 6, 9})
    void a_change_of_one_entry_is_fifty_times_smaller_than_the_jar(int level) throws IOException {
        assertSmallAndExact(TestJars.zip(before, level), TestJars.zip(after, level));
    }

    @Test
    void so_is_one_within_an_embedded_jar_that_is_compressed_as_a_whole() throws IOException {
        assertSmallAndExact(
                TestJars.zip(Map.of("classes.jar", TestJars.zip(before, TestJars.STORED)), 9),
                TestJars.zip(Map.of("classes.jar", TestJars.zip(after, TestJars.STORED)), 9));
    }

    @Test
    void entries_that_no_level_reproduces_are_sent_as_they_are() throws IOException {
        byte[] base = TestJars.zip(before, 6);
        byte[] target = TestJars.zip(after, 0);

        assertThat(apply(base, create(base, target), target.length)).isEqualTo(target);
    }

    @Test
    void damaged_jars_are_compared_as_bytes() {
        Map<String, byte[]> small = TestJars.entries(new Random(1), 3, 60);
        Seeds.each(200, seed -> {
            var random = new Random(seed);
            byte[] base = TestJars.zip(small, 6);
            byte[] target = TestJars.zip(TestJars.changed(small), 6);
            for (byte[] jar : List.of(base, target, base, target)) {
                jar[random.nextInt(jar.length)] = (byte) random.nextInt();
            }
            try {
                assertThat(apply(base, create(base, target), target.length)).isEqualTo(target);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    @Test
    void xdelta3_decodes_the_vcdiff_within_a_delta() throws Exception {
        assumeTrue(Xdelta.isInstalled(), "xdelta3 is not installed");
        byte[] base = TestJars.zip(before, TestJars.STORED);
        byte[] target = TestJars.zip(after, TestJars.STORED);

        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(create(base, target)))) {
            assertThat(in.readNBytes(6)).containsExactly('M', 'Y', 'D', 1, 0, 0);
            assertThat(Xdelta.run(temp, base, in.readAllBytes(), "-d")).isEqualTo(target);
        }
    }

    @Test
    void output_beyond_the_limit_is_refused() throws IOException {
        byte[] base = TestJars.zip(before, 6);
        byte[] target = TestJars.zip(after, 6);
        byte[] delta = create(base, target);

        assertThatThrownBy(() -> apply(base, delta, target.length - 1)).hasMessageContaining("exceeds its limit");
        assertThat(temp).isEmptyDirectory();
    }

    @Test
    void every_truncation_is_refused() throws IOException {
        Map<String, byte[]> small = TestJars.entries(new Random(1), 3, 60);
        byte[] base = TestJars.zip(small, 6);
        byte[] delta = create(base, TestJars.zip(TestJars.changed(small), 6));

        for (int length = 0; length < delta.length; length++) {
            byte[] cut = Arrays.copyOf(delta, length);
            assertThatThrownBy(() -> apply(base, cut, 1 << 20)).isInstanceOf(IOException.class);
        }
    }

    @Test
    void spans_that_do_not_fit_are_refused() throws IOException {
        byte[] base = new byte[100];

        assertThatThrownBy(() -> apply(base, delta(List.of(new Span(90, 11, 0)), List.of()), 1000))
                .hasMessageContaining("beyond the end of its base");
        assertThatThrownBy(() -> apply(base, delta(List.of(new Span(0, 10, 0)), List.of()), 1000))
                .hasMessageContaining("cannot be inflated");
        assertThatThrownBy(() -> apply(base, delta(List.of(), List.of(new Span(5, 10, 6))), 1000))
                .hasMessageContaining("ends within the entries");
        assertThatThrownBy(() -> apply(base, delta(List.of(), List.of(new Span(0, 10, 10))), 1000))
                .hasMessageContaining("invalid entry");
    }

    /// With a target of ten bytes.
    private static byte[] delta(List<Span> inflated, List<Span> compressed) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(bytes)) {
            out.write(JarDelta.MAGIC);
            Span.write(inflated, out);
            Span.write(compressed, out);
            VcdiffEncoder.encode(ByteBuffer.allocate(0), ByteBuffer.allocate(10), out);
        }
        return bytes.toByteArray();
    }
}
