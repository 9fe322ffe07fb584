package network.mycelium.ipfs.content;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import network.mycelium.ipfs.core.ipld.DagJson;
import network.mycelium.ipfs.core.ipld.Ipld;
import network.mycelium.ipfs.core.ipld.Ipld.Fields;
import network.mycelium.ipfs.core.ipld.Ipld.Items;
import network.mycelium.ipfs.core.unixfs.Entry;
import network.mycelium.ipfs.core.unixfs.Profile;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ContentTest {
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

    private Path tree() throws IOException {
        Path tree = Files.createDirectories(folder.resolve("tree/sub")).getParent();
        Files.writeString(tree.resolve("a.txt"), "hello");
        Files.writeString(tree.resolve("sub/b.txt"), "world");
        Files.writeString(tree.resolve(".hidden"), "secret");
        return tree;
    }

    @Test
    void what_is_hidden_is_added_on_request_only() throws Exception {
        Path tree = tree();
        Entry without = node.content.add(tree, AddOptions.DEFAULT);
        assertThat(reading.list(without.cid())).extracting(Item::name).containsExactly("a.txt", "sub");
        Entry with = node.content.add(tree, AddOptions.DEFAULT.withHidden(true));
        assertThat(reading.list(with.cid())).extracting(Item::name).containsExactly(".hidden", "a.txt", "sub");
        Entry itself = node.content.add(tree.resolve(".hidden"), AddOptions.DEFAULT);
        assertThat(reading.stat(itself.cid()).size()).isEqualTo(6);
        assertThat(node.pins.of(without.cid())).isPresent();
    }

    @Test
    void to_hash_alone_gives_the_same_cid_and_stores_nothing() throws Exception {
        Path tree = tree();
        Entry hashed = node.content.add(tree, AddOptions.DEFAULT.withOnlyHash(true));
        assertThat(node.store.has(hashed.cid())).isFalse();
        assertThat(node.pins.of(hashed.cid())).isEmpty();
        assertThat(node.content.add(tree, AddOptions.DEFAULT)).isEqualTo(hashed);
    }

    @Test
    void each_file_is_told_when_it_is_added() throws Exception {
        Map<String, Long> told = new TreeMap<>();
        try (Adding adding = node.content.add(AddOptions.DEFAULT, (path, entry) -> told.put(path, entry.size()))) {
            adding.path(tree());
        }
        assertThat(told).isEqualTo(Map.of("tree", 0L, "tree/a.txt", 5L, "tree/sub", 0L, "tree/sub/b.txt", 5L));
    }

    @Test
    void a_folder_with_what_is_no_file_is_refused_with_its_name() throws Exception {
        Path tree = tree();
        assertThat(new ProcessBuilder("mkfifo", tree.resolve("pipe").toString())
                        .start()
                        .waitFor())
                .isZero();
        assertThatThrownBy(() -> node.content.add(tree, AddOptions.DEFAULT)).hasMessageContaining("pipe is not a file");
    }

    @Test
    void files_are_read_from_any_byte_on() throws Exception {
        byte[] content = new byte[3 << 20];
        new Random(1).nextBytes(content);
        Cid file = node.content
                .add(new ByteArrayInputStream(content), AddOptions.of(Profile.V0_2015))
                .cid();
        try (InputStream part = reading.open(file, 300_000, 2_000_001)) {
            assertThat(part.readAllBytes()).isEqualTo(Arrays.copyOfRange(content, 300_000, 2_000_001));
            assertThat(part.read()).isEqualTo(-1);
        }
        try (InputStream none = reading.open(file, content.length, Long.MAX_VALUE)) {
            assertThat(none.read()).isEqualTo(-1);
        }
        Stat stat = reading.stat(file);
        assertThat(stat.size()).isEqualTo(content.length);
        assertThat(stat.cumulative()).isGreaterThan(content.length);
        assertThat(stat.links()).isEqualTo(12);
    }

    @Test
    void a_path_leads_through_folders_values_and_links() throws Exception {
        Cid tree = node.content.add(tree(), AddOptions.DEFAULT).cid();
        Ipld value = new Fields(
                Map.of("list", new Items(List.of(new Ipld.Int(7), new Ipld.Link(tree))), "name", new Ipld.Text("x")));
        Cid first = node.content.put(value, Multicodec.DAG_JSON, Optional.empty());
        Cid root = node.content.put(
                new Fields(Map.of("next", new Ipld.Link(first))), Multicodec.DAG_CBOR, Optional.of("mine"));
        assertThat(node.pins.of(root)).isPresent();

        Cid file = reading.find(ContentPath.parse(root + "/next/list/1/sub/b.txt"));
        assertThat(new String(reading.open(file).readAllBytes(), UTF_8)).isEqualTo("world");
        ResolvedPath place = reading.resolve(ContentPath.parse("/ipfs/%s/next/list/0".formatted(root)));
        assertThat(place).isEqualTo(new ResolvedPath(first, List.of("list", "0")));
        assertThat(reading.value(place)).isEqualTo(new Ipld.Int(7));
        assertThat(reading.value(reading.resolveValue(ContentPath.parse(tree + "/Links/0/Name"))))
                .isEqualTo(new Ipld.Text("a.txt"));
        for (String none : List.of(
                "/next/list/2",
                "/next/list/01",
                "/next/list/-1",
                "/next/none",
                "/next/name/x",
                "/next/list/1/none",
                "/next/list/1/a.txt/x")) {
            assertThatThrownBy(() -> reading.resolve(ContentPath.parse(root + none)))
                    .as(none)
                    .isInstanceOf(NotThereException.class);
        }
        assertThatThrownBy(() -> reading.find(ContentPath.parse(root + "/next/name")))
                .hasMessageContaining("is a part of the value");
        assertThat(DagJson.encode(reading.value(new ResolvedPath(root, List.of()))))
                .asString()
                .contains(first.toString());
    }

    @Test
    void a_car_carries_a_tree_to_another_node() throws Exception {
        Cid tree = node.content.add(tree(), AddOptions.DEFAULT).cid();
        var car = new ByteArrayOutputStream();
        assertThat(reading.writeCar(List.of(tree, tree), car)).isEqualTo(4);
        try (var other = new TestContent(folder.resolve("other"));
                Reading there = other.content.read(Duration.ZERO)) {
            var result = other.content.readCar(new ByteArrayInputStream(car.toByteArray()), Optional.of("car"));
            assertThat(result.roots()).containsExactly(tree, tree);
            assertThat(result.blocks()).isEqualTo(4);
            assertThat(other.pins.of(tree)).isPresent();
            assertThat(there.writeTo(tree, folder.resolve("again"))).isEmpty();
            assertThat(folder.resolve("again/sub/b.txt")).hasContent("world");
        }
    }

    @Test
    void paths_are_read_as_others_write_them() {
        String cid = "bafkreifzjut3te2nhyekklss27nh3k72ysco7y32koao5eei66wof36n5e";
        for (String text : List.of("/ipfs/%s/a/b c", "ipfs://%s/a/b c", "%s/a//b c/", "%s/./a/b c")) {
            assertThat(ContentPath.parse(text.formatted(cid))).hasToString("/ipfs/" + cid + "/a/b c");
        }
        for (String text : List.of("", "/", "/ipfs/", "/ipns/" + cid, "/etc/passwd", "none", cid + "x")) {
            assertThatThrownBy(() -> ContentPath.parse(text)).as(text).isInstanceOf(IllegalArgumentException.class);
        }
    }
}
