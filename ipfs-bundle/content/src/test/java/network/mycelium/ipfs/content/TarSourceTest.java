package network.mycelium.ipfs.content;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.zip.GZIPOutputStream;
import network.mycelium.ipfs.core.unixfs.Entry;
import network.mycelium.ipfs.core.unixfs.Profile;
import network.mycelium.ipfs.store.Pin;
import network.mycelium.tar.TarException;
import network.mycelium.testing.Seeds;
import network.mycelium.testkit.images.TarMaker;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Archives as no tool would write them. That those of tools give the CIDs of their folders is in [TreesTest].
class TarSourceTest {
    private static final AddOptions ALL = AddOptions.of(Profile.V1_2025).withHidden(true);

    @TempDir
    private Path folder;

    private TestContent node;

    @BeforeEach
    void open() {
        node = new TestContent(folder.resolve("node"));
    }

    @AfterEach
    void close() throws IOException {
        node.close();
    }

    private Entry add(byte[] archive, AddOptions options) throws IOException {
        try (Adding adding = node.content.add(options, AddListener.NONE)) {
            Entry root = adding.tar(new ByteArrayInputStream(archive));
            adding.keep(root);
            return root;
        }
    }

    private Path written(TarMaker archive, AddOptions options) throws IOException {
        Path out = folder.resolve("out");
        try (Reading reading = node.content.read(Duration.ZERO)) {
            assertThat(reading.writeTo(add(archive.bytes(), options).cid(), out))
                    .isEmpty();
        }
        return out;
    }

    private void refused(TarMaker archive, String why) {
        List<Pin> before = pins();
        assertThatThrownBy(() -> add(archive.bytes(), ALL))
                .isInstanceOf(TarException.class)
                .hasMessageContaining(why);
        assertThat(pins()).isEqualTo(before);
    }

    private List<Pin> pins() {
        List<Pin> pins = new ArrayList<>();
        node.pins.forEach(pins::add);
        return pins;
    }

    @Test
    void names_that_lead_out_are_refused() {
        for (String name : new String[] {"/etc/passwd", "../x", "a/../../x", "a/..", "/"}) {
            refused(new TarMaker().file("good", "x").file(name, "x"), "leads out of it");
            refused(new TarMaker().folder(name), "leads out of it");
        }
        refused(new TarMaker().file("a", "x").link("b", "../a"), "leads out of it");
        refused(new TarMaker().pax("path=../../x").file("a", "x"), "leads out of it");
        refused(new TarMaker().file("./", "x").file(".", "x"), "without a name");
    }

    @Test
    void of_two_files_of_one_name_the_later_one_counts() throws Exception {
        Path out = written(
                new TarMaker()
                        .file("a/b", "old")
                        .folder("./a/")
                        .file("a//b", "new")
                        .file("./c", "c"),
                ALL);
        assertThat(out.resolve("a/b")).hasContent("new");
        assertThat(out.resolve("c")).hasContent("c");
    }

    @Test
    void nothing_is_written_through_a_link_or_below_a_file() {
        refused(
                new TarMaker().symlink("a", "/etc").file("a/passwd", "x"),
                "both a directory and another kind of entry");
        refused(new TarMaker().file("a", "x").folder("a"), "both a directory and another kind of entry");
        refused(new TarMaker().file("a/b", "x").file("a", "x"), "both a directory and another kind of entry");
    }

    @Test
    void a_hard_link_is_another_name() throws Exception {
        Path out = written(new TarMaker().file(".a", "x").link("b/c", "./.a"), AddOptions.DEFAULT);
        assertThat(out.resolve("b/c")).hasContent("x");
        assertThat(out.resolve(".a")).doesNotExist();
        refused(new TarMaker().link("b", "a").file("a", "x"), "not an earlier file");
        refused(new TarMaker().folder("a").link("b", "a"), "not an earlier file");
        refused(new TarMaker().device("dev/null"), "not a file, directory or link");
    }

    @Test
    void a_size_that_lies_is_refused() {
        byte[] content = "x".repeat(600).getBytes(UTF_8);
        refused(
                new TarMaker().entry('0', "a", "", content, 0644, header -> TarMaker.put(header, 124, "00007777777")),
                "cut off");
        refused(
                new TarMaker().entry('0', "a", "", content, 0644, header -> TarMaker.put(header, 124, "00000000001")),
                "damaged header");
    }

    @Test
    void an_archive_may_end_right_after_the_content_of_its_last_file() throws Exception {
        byte[] whole = new TarMaker().file("a", "hello").bytes();
        int end = 512 + "hello".length();
        assertThat(add(Arrays.copyOf(whole, end), ALL).cid())
                .isEqualTo(add(whole, ALL).cid());
        assertThatThrownBy(() -> add(Arrays.copyOf(whole, end - 1), ALL)).hasMessageContaining("cut off");
        assertThatThrownBy(() -> add(Arrays.copyOf(whole, end + 1), ALL)).hasMessageContaining("cut off");
    }

    @Test
    void a_compressed_archive_says_what_to_do() throws Exception {
        byte[] noise = new byte[2_000];
        new Random(1).nextBytes(noise);
        var packed = new ByteArrayOutputStream();
        try (var gzip = new GZIPOutputStream(packed)) {
            gzip.write(new TarMaker()
                    .entry('0', "a", "", noise, 0644, header -> {})
                    .bytes());
        }
        assertThatThrownBy(() -> add(packed.toByteArray(), ALL)).hasMessageContaining("gunzip");
    }

    @Test
    void many_names_cannot_fill_the_memory() {
        String deep = "a/".repeat(1000);
        var archive = new TarMaker();
        for (int i = 0; i < 10; i++) {
            archive.pax("path=" + i + "/" + deep + "x").file("x", "");
        }
        assertThatThrownBy(() -> {
                    try (Adding adding = node.content.add(ALL, AddListener.NONE);
                            InputStream in = new ByteArrayInputStream(archive.bytes())) {
                        new TarSource(adding, ALL, AddListener.NONE, 1 << 20).add(in);
                    }
                })
                .hasMessageContaining("more files than fit in this node's memory");
    }

    @Test
    void whatever_comes_is_added_or_refused() {
        var random = new Random(Seeds.first());
        // Before the sum is counted, so that what is changed is read.
        Consumer<byte[]> damage = header -> {
            for (int i = random.nextInt(3); i > 0; i--) {
                header[random.nextInt(header.length)] = (byte) random.nextInt();
            }
        };
        for (int i = Seeds.rounds("mutations", 1_000); i > 0; i--) {
            byte[] names = "15 path=a/long\n18 mtime=-1.500000\n".getBytes(UTF_8);
            damage.accept(names);
            byte[] archive = new TarMaker()
                    .entry('5', "a/", "", new byte[0], 0755, damage)
                    .entry('0', "a/b", "", "hello".getBytes(UTF_8), 0644, damage)
                    .entry('2', "a/c", "b", new byte[0], 0777, damage)
                    .entry('1', "a/d", "a/b", new byte[0], 0644, damage)
                    .entry('x', "pax", "", names, 0644, damage)
                    .entry('0', "short", "", "x".getBytes(UTF_8), 0644, damage)
                    .bytes();
            try (Adding adding = node.content.add(ALL.withOnlyHash(true).withMetadata(true, true), AddListener.NONE)) {
                assertThat(adding.tar(new ByteArrayInputStream(archive)).total())
                        .isPositive();
            } catch (IOException refused) {
                assertThat(refused).hasMessageNotContaining("null");
            }
        }
    }
}
