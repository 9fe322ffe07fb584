package network.mycelium.ipfs.provider.command;

import static network.mycelium.ipfs.provider.TestNode.give;
import static network.mycelium.ipfs.provider.TestNode.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.ipfs.content.AddOptions;
import network.mycelium.ipfs.content.Content;
import network.mycelium.ipfs.content.Reading;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.ipld.DagPb;
import network.mycelium.ipfs.core.ipld.Ipld;
import network.mycelium.ipfs.provider.Replicas;
import network.mycelium.ipfs.provider.TestNode;
import network.mycelium.ipfs.replication.PinStatus.State;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.libp2p.multiformats.Multihash;
import network.mycelium.node.Fakes;
import network.mycelium.node.command.UsageException;
import network.mycelium.simulation.host.MemoryNetwork;
import network.mycelium.simulation.host.MemoryNetwork.Conditions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IpfsCommandsTest {
    /// Of "hello world", by `ipfs add --cid-version=1` of Kubo.
    private static final String HELLO = "bafkreifzjut3te2nhyekklss27nh3k72ysco7y32koao5eei66wof36n5e";

    @TempDir
    private Path folder;

    private MemoryNetwork network;
    private TestNode node;
    private FileCommands files;
    private KeepCommands keep;
    private DataCommands data;

    @BeforeEach
    void open() throws IOException {
        network = new MemoryNetwork(1, Conditions.LOCAL);
        node = new TestNode(network, folder.resolve("node"));
        files = new FileCommands(node.ipfs);
        keep = new KeepCommands(node.ipfs);
        data = new DataCommands(node.ipfs);
        Files.writeString(folder.resolve("hello.txt"), "hello world");
    }

    @AfterEach
    void close() throws Exception {
        node.close();
        network.close();
    }

    private String path(String name) {
        return folder.resolve(name).toString();
    }

    @Test
    void a_directory_is_listed_although_an_entry_is_not_unixfs() throws Exception {
        Cid value = node.ipfs.content().put(new Ipld.Int(1), Multicodec.DAG_CBOR, Optional.empty());
        var directory = new DagPb(List.of(DagPb.Link.of(value, "value", 1)), Optional.of(new byte[] {8, 1}));
        Cid root = node.ipfs.content().put(Block.of(Multicodec.DAG_PB, directory.encode()), Optional.empty());
        assertThat(give(files, "ls", root.toString())).contains(value.toString(), "block", "value");
    }

    @Test
    void a_file_is_added_shown_listed_and_written_again() throws Exception {
        assertThat(give(files, "add", path("hello.txt"))).contains(HELLO, "11", "hello.txt");
        assertThat(give(files, "cat", HELLO)).isEqualTo("hello world");
        assertThat(json(files, "cat", HELLO, "--json")).isEqualTo("{\"text\":\"hello world\"}");
        String wrapped = give(files, "add", path("hello.txt"), "--wrap");
        String root = wrapped.lines().toList().getLast().split(" ")[0];
        assertThat(give(files, "ls", root)).contains("file", "11", "hello.txt");
        assertThat(give(files, "get", root + "/hello.txt", path("again"))).contains("to " + path("again"));
        assertThat(folder.resolve("again")).hasContent("hello world");
        assertThatThrownBy(() -> give(files, "get", HELLO, path("again"))).hasMessageContaining("already exists");
        assertThat(give(files, "get", root, path("tree.tar"), "--tar")).contains("tree.tar");
        assertThat(give(
                        files,
                        "ls",
                        give(files, "add", path("tree.tar"), "--tar").split("\\s+")[3]))
                .contains("folder", root);
        assertThatThrownBy(() -> give(files, "add", path("hello.txt"), "--tar"))
                .hasMessageContaining(path("hello.txt") + ": This is no tar archive");
        assertThatThrownBy(() -> give(files, "add", path("none"))).hasMessageContaining("does not exist");
        assertThatThrownBy(() -> give(files, "add", path("hello.txt"), "--profile", "v7"))
                .isInstanceOf(UsageException.class);
    }

    @Test
    void what_is_pinned_stays_and_the_rest_goes() throws Exception {
        give(files, "add", path("hello.txt"), "--name", "greeting");
        assertThat(give(keep, "pin", "ls")).contains(HELLO, "recursive", "greeting");
        assertThat(give(keep, "gc")).startsWith("0 blocks");
        assertThat(give(keep, "why", HELLO)).contains("pinned here");
        assertThat(give(keep, "stat", HELLO)).contains("file", "11", "true");
        assertThat(json(keep, "stat")).contains("\"blocks\":1", "\"pins\":1", "\"free\":");
        give(keep, "pin", "rm", HELLO);
        assertThatThrownBy(() -> give(keep, "pin", "rm", HELLO)).hasMessageContaining("is not pinned");
        assertThat(json(keep, "gc")).contains("\"blocks\":1", "\"bytes\":11");
        assertThat(give(keep, "scrub")).contains("all are intact");
        assertThat(give(keep, "peers")).isEqualTo("(none)");
    }

    @Test
    void replicas_are_counted_and_explained() throws Exception {
        assertThat(give(keep, "replicas")).isEqualTo("(none)");
        keep.replicas = Fakes.of(
                Replicas.class,
                Map.of(
                        "of", a -> List.of(new Replicas.Replica("ann", "kept", "first of 3 by rendezvous")),
                        "overview", a -> new Replicas.Overview(7, 2),
                        "pins", a -> List.of(pinOfBob())));
        assertThat(give(keep, "why", HELLO)).contains("ann", "first of 3 by rendezvous");
        assertThat(json(keep, "stat")).contains("\"replicas missing\":2");
        give(files, "add", path("hello.txt"), "--name", "greeting");
        assertThat(json(keep, "replicas"))
                .startsWith("[{\"cid\":\"%s\",\"name\":\"greeting\",\"kept\":1,\"wanted\":3,\"nodes\":[\"ann\"],"
                        .formatted(HELLO))
                .contains("\"owners\":[\"bob\"],\"state\":\"degraded\"");
    }

    private static Replicas.Pinned pinOfBob() {
        return new Replicas.Pinned(
                Cid.parse(HELLO), "standard", 11, List.of("bob"), List.of("ann"), 3, State.DEGRADED, "1 of 3");
    }

    @Test
    void the_pins_of_others_are_removed_only_on_request_and_after_confirmation() throws Exception {
        List<Object> removed = new ArrayList<>();
        keep.replicas = Fakes.of(
                Replicas.class,
                Map.of(
                        "unpin", a -> false,
                        "pin", a -> Optional.of(pinOfBob()),
                        "pinsOf", a -> List.of(pinOfBob()),
                        "unpinAll", a -> removed.add(a.getFirst()),
                        "unpinRevoked", a -> removed.add(a.getFirst())));
        assertThatThrownBy(() -> give(keep, "pin", "rm", HELLO)).hasMessageContaining("still pinned by bob");
        assertThatThrownBy(() -> give(keep, "pin", "rm", HELLO, "--all")).hasMessageContaining("--yes");
        assertThatThrownBy(() -> give(keep, "pin", "rm", "--of", "bob", "--json"))
                .hasMessageContaining("--yes");
        assertThatThrownBy(() -> give(keep, "pin", "ls", "--of", "bob"))
                .hasMessageContaining("--of does not apply to ls");
        assertThat(removed).isEmpty();
        give(keep, "pin", "rm", HELLO, "--all", "--yes");
        assertThat(give(keep, "pin", "rm", "--of", "bob", "--yes")).startsWith("1 pins of bob are removed");
        assertThat(removed).containsExactly(Cid.parse(HELLO), "bob");
    }

    @Test
    void a_cut_list_of_pins_says_how_to_continue() throws Exception {
        List<String> cids = new ArrayList<>();
        for (byte i = 0; i < 3; i++) {
            cids.add(node.ipfs.add(new ByteArrayInputStream(new byte[] {i})).toString());
        }
        Collections.sort(cids);
        assertThat(give(keep, "pin", "ls", "--limit", "2"))
                .endsWith("1 more. Continue with --after " + cids.get(1))
                .doesNotContain(cids.get(2));
        assertThat(give(keep, "pin", "ls", "--after", cids.get(1)))
                .contains(cids.get(2))
                .doesNotContain(cids.get(1), "more");
    }

    @Test
    void symlinks_that_lead_out_are_written_on_request_and_into_archives_for_clients() throws Exception {
        Path tree = Files.createDirectory(folder.resolve("tree"));
        Files.createSymbolicLink(tree.resolve("abs"), folder.resolve("hello.txt"));
        Files.createSymbolicLink(tree.resolve("up"), Path.of("../x"));
        Cid root = node.ipfs.content().add(tree, AddOptions.DEFAULT).cid();
        assertThat(give(files, "get", root.toString(), path("safe"))).contains("--all-symlinks", "up -> ../x");
        give(files, "get", root.toString(), path("whole"), "--all-symlinks");
        assertThat(Files.readSymbolicLink(folder.resolve("whole/abs"))).isEqualTo(folder.resolve("hello.txt"));
        assertThat(Files.readSymbolicLink(folder.resolve("whole/up"))).isEqualTo(Path.of("../x"));

        var archive = new ByteArrayOutputStream();
        try (Reading reading = node.ipfs.content().read(Duration.ZERO)) {
            reading.writeTar(root, "tree", archive);
        }
        assertThat(archive.toString(StandardCharsets.ISO_8859_1)).contains("tree/abs", "tree/up", "../x");
    }

    @Test
    void a_block_of_an_unknown_codec_is_not_pinned_as_a_leaf() throws Exception {
        byte[] bytes = {1};
        var jose = new Block(new Cid(1, 0x85, Multihash.digest(Multicodec.SHA2_256, bytes)), bytes);
        Content content = node.ipfs.content();
        content.put(jose, Optional.empty());
        Cid above = content.put(new Ipld.Link(jose.cid()), Multicodec.DAG_CBOR, Optional.empty());
        for (Cid root : List.of(jose.cid(), above)) {
            assertThatThrownBy(() -> give(keep, "pin", "add", root.toString())).hasMessageContaining("codec 0x85");
            assertThatThrownBy(() -> give(data, "dag", "export", root.toString(), path(root + ".car")))
                    .hasMessageContaining("codec 0x85");
        }
        assertThat(give(keep, "pin", "ls")).isEqualTo("(none)");
        give(keep, "pin", "add", jose.cid().toString(), "--direct");
    }

    @Test
    void values_and_blocks_are_put_and_got() throws Exception {
        Files.writeString(folder.resolve("value.json"), "{\"a\":[1,true,null],\"b\":{\"/\":{\"bytes\":\"AQI\"}}}");
        String cid = give(data, "dag", "put", path("value.json"));
        assertThat(cid).startsWith("bafyrei");
        assertThat(give(data, "dag", "get", cid + "/a/0")).isEqualTo("1");
        assertThat(json(data, "dag", "get", cid)).isEqualTo("{\"a\":[1,true,null],\"b\":{\"/\":{\"bytes\":\"AQI\"}}}");
        assertThat(give(data, "dag", "export", cid, path("value.car"))).startsWith("Wrote 1 blocks");
        assertThat(give(data, "dag", "import", path("value.car"))).contains(cid);
        assertThat(give(data, "dag", "export", cid, path("value2.car"), "--version", "2"))
                .startsWith("Wrote 1 blocks");
        assertThat(Files.readAllBytes(folder.resolve("value2.car"))).hasSizeGreaterThan(51 + 40);
        assertThat(give(data, "dag", "import", path("value2.car"))).contains(cid);
        assertThatThrownBy(() -> give(data, "dag", "export", cid, path("value3.car"), "--version", "3"))
                .isInstanceOf(UsageException.class);
        String block = give(data, "block", "put", path("hello.txt"));
        assertThat(block).isEqualTo(HELLO);
        assertThat(give(data, "block", "stat", block)).contains("11");
        give(data, "block", "get", block, path("block"));
        assertThat(folder.resolve("block")).hasContent("hello world");
        assertThat(give(data, "block", "rm", block)).startsWith("1 blocks");
        assertThatThrownBy(() -> give(data, "block", "rm", cid)).hasMessageContaining(cid);
        assertThatThrownBy(() -> give(data, "dag", "eat", cid)).isInstanceOf(UsageException.class);
    }
}
