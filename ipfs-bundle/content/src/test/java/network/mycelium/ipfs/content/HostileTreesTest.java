package network.mycelium.ipfs.content;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Stream;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.ipld.DagPb;
import network.mycelium.ipfs.core.ipld.DagPb.Link;
import network.mycelium.ipfs.core.ipld.Ipld;
import network.mycelium.ipfs.core.unixfs.DirectoryBuilder;
import network.mycelium.ipfs.core.unixfs.Profile;
import network.mycelium.ipfs.core.unixfs.UnixFs;
import network.mycelium.ipfs.core.unixfs.UnixFs.Type;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Trees that somebody made to do harm: nothing is written beside the target, and all end soon.
class HostileTreesTest {
    @TempDir
    private Path folder;

    private TestContent node;
    private Reading reading;

    @BeforeEach
    void open() {
        node = new TestContent(folder.resolve("node"));
        reading = node.content.read(Duration.ZERO);
    }

    @AfterEach
    void close() throws IOException {
        reading.close();
        node.close();
    }

    private Cid keep(Block block) throws IOException {
        return node.content.put(block, Optional.empty());
    }

    private Cid node(Type type, List<Link> links, List<Long> sizes) throws IOException {
        OptionalLong size = type == Type.FILE
                ? OptionalLong.of(sizes.stream().mapToLong(Long::longValue).sum())
                : OptionalLong.empty();
        var data = new UnixFs(
                type,
                Optional.empty(),
                size,
                sizes,
                OptionalLong.empty(),
                OptionalLong.empty(),
                OptionalInt.empty(),
                Optional.empty());
        return keep(Block.of(Multicodec.DAG_PB, new DagPb(links, Optional.of(data.encode())).encode()));
    }

    private Cid directory(Link... links) throws IOException {
        return node(Type.DIRECTORY, List.of(links), List.of());
    }

    private Cid text(String content) throws IOException {
        return keep(Block.of(Multicodec.RAW, content.getBytes(UTF_8)));
    }

    private Cid symlink(String target) throws IOException {
        return DirectoryBuilder.symlink(target, Profile.V1_2025, this::keep).cid();
    }

    private List<String> files() throws IOException {
        try (Stream<Path> all = Files.list(folder)) {
            return all.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    private void refused(Cid tree, String why) throws IOException {
        assertThatThrownBy(() -> reading.writeTo(tree, folder.resolve("out")))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(why);
        assertThat(files()).containsExactly("node");
        assertThatThrownBy(() -> reading.writeTar(tree, "out", Symlinks.ALL, OutputStream.nullOutputStream()))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(why);
    }

    @Test
    void names_that_lead_elsewhere_are_refused_and_nothing_is_left() throws Exception {
        Cid file = text("x");
        for (String name : List.of("..", ".", "", "/etc/x", "../x", "a/b", "a\0b")) {
            refused(directory(Link.of(file, "good", 1), Link.of(file, name, 1)), "an invalid file name");
        }
        // Archives served over HTTP resolve a relative name, as long as it stays inside.
        for (String name : List.of("..", ".", "", "/etc/x", "../x", "a/../../x", "a//b", "a/\0")) {
            Cid tree = directory(Link.of(file, name, 1));
            assertThatThrownBy(() -> reading.writeTar(tree, "out", OutputStream.nullOutputStream()))
                    .hasMessageContaining("an invalid file name");
        }
    }

    @Test
    void of_two_entries_of_one_name_the_first_counts() throws Exception {
        Cid inner = directory(Link.of(text("inside"), "passwd", 6));
        Cid tree = directory(
                Link.of(symlink("/etc"), "a", 1),
                Link.of(inner, "a", 1),
                Link.of(text("1"), "b", 1),
                Link.of(text("2"), "b", 1));
        assertThat(reading.writeTo(tree, folder.resolve("out"))).containsExactly("out/a -> /etc");
        assertThat(folder.resolve("out/b")).hasContent("1");
        assertThat(folder.resolve("out/a")).doesNotExist();
    }

    @Test
    void symlinks_that_may_lead_out_are_left_out() throws Exception {
        List<Link> links = new ArrayList<>();
        List<String> out = List.of("/etc/passwd", "..", "../x", "a/../../x", "b/..", "./../x", "../../..");
        for (String target : out) {
            links.add(Link.of(symlink(target), "out" + links.size(), 1));
        }
        Cid deep = directory(Link.of(symlink("../b"), "up", 1), Link.of(symlink("../../b"), "far", 1));
        links.add(Link.of(text("b"), "b", 1));
        links.add(Link.of(deep, "deep", 1));
        links.add(Link.of(symlink("deep/up"), "in", 1));
        Cid tree = directory(links.toArray(Link[]::new));
        assertThat(reading.writeTo(tree, folder.resolve("tree")))
                .hasSize(out.size() + 1)
                .contains("tree/deep/far -> ../../b");
        assertThat(folder.resolve("tree/in")).hasContent("b");
    }

    @Test
    void a_target_that_is_there_is_not_touched() throws Exception {
        Files.writeString(folder.resolve("there"), "mine");
        Files.createSymbolicLink(folder.resolve("link"), folder.resolve("nowhere"));
        for (String name : List.of("there", "link")) {
            assertThatThrownBy(() -> reading.writeTo(text("yours"), folder.resolve(name)))
                    .hasMessageContaining("already exists");
        }
        assertThat(folder.resolve("there")).hasContent("mine");
        assertThat(folder.resolve("nowhere")).doesNotExist();
    }

    @Test
    void a_directory_ten_thousand_levels_deep_is_refused_and_is_exported() throws Exception {
        Cid tree = directory(Link.of(text("x"), "a", 1));
        for (int i = 0; i < 10_000; i++) {
            tree = directory(Link.of(tree, "a", 1));
        }
        refused(tree, "exceeds the limit");
        var car = new ByteArrayOutputStream();
        assertThat(reading.writeCar(List.of(tree), car)).isEqualTo(10_002);
        var names = new ArrayList<String>();
        for (int i = 0; i < 10_001; i++) {
            names.add("a");
        }
        assertThat(reading.find(new ContentPath(tree, names))).isEqualTo(text("x"));
    }

    @Test
    void a_file_of_2_to_the_50_bytes_in_51_blocks_does_not_fill_the_disk() throws Exception {
        Cid file = text("7");
        long size = 1;
        for (int i = 0; i < 50; i++) {
            var link = new Link(file, Optional.of(""), OptionalLong.of(size));
            file = node(Type.FILE, List.of(link, link), List.of(size, size));
            size *= 2;
        }
        Cid bomb = file;
        assertThatThrownBy(() -> reading.writeTo(bomb, folder.resolve("out"))).hasMessageContaining("are free");
        assertThat(files()).containsExactly("node");
        assertThat(reading.writeCar(List.of(bomb), OutputStream.nullOutputStream()))
                .isEqualTo(51);
        try (InputStream end = reading.open(bomb, size - 3, Long.MAX_VALUE)) {
            assertThat(end.readAllBytes()).asString().isEqualTo("777");
        }
    }

    @Test
    void a_file_that_lies_about_its_size_leaves_nothing() throws Exception {
        Cid leaf = text("seven b");
        Cid liar = node(Type.FILE, List.of(new Link(leaf, Optional.of(""), OptionalLong.of(7))), List.of(9L));
        refused(directory(Link.of(liar, "liar", 9)), "its length differs");
    }

    @Test
    void what_is_missing_or_no_tree_is_named() throws Exception {
        Cid missing = Block.of(Multicodec.RAW, new byte[] {1, 2}).cid();
        refused(directory(Link.of(missing, "gone", 1)), missing.toString());
        Cid value = node.content.put(new Ipld.Int(7), Multicodec.DAG_CBOR, Optional.empty());
        refused(directory(Link.of(value, "value", 1)), "neither dag-pb nor raw");
    }

    @Test
    void a_car_that_is_damaged_or_cut_adds_no_pin() throws Exception {
        Cid tree = directory(Link.of(text("one"), "a", 1), Link.of(text("two"), "b", 1));
        var out = new ByteArrayOutputStream();
        reading.writeCar(List.of(tree), out);
        byte[] car = out.toByteArray();
        car[car.length - 1]++;
        assertThatThrownBy(() -> node.content.readCar(new ByteArrayInputStream(car), Optional.of("")))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("does not match its CID");
        assertThatThrownBy(
                        () -> node.content.readCar(new ByteArrayInputStream(car, 0, car.length - 2), Optional.of("")))
                .isInstanceOf(IOException.class);
        assertThat(node.pins.of(tree)).isEmpty();
    }
}
