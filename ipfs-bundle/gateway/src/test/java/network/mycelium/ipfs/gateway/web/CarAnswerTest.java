package network.mycelium.ipfs.gateway.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import network.mycelium.ipfs.content.Names;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.BlockSource;
import network.mycelium.ipfs.core.car.CarReader;
import network.mycelium.ipfs.core.ipld.DagPb;
import network.mycelium.ipfs.core.unixfs.Entry;
import network.mycelium.ipfs.core.unixfs.Profile;
import network.mycelium.ipfs.core.unixfs.UnixFsReader;
import network.mycelium.ipfs.gateway.TestContent;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.support.http.WebServer;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A client that trusts nothing: it reads from the blocks of the archive alone, each of which is checked.
class CarAnswerTest {
    private static final Profile SMALL = new Profile(1, 1_000, 4, true, false);

    @TempDir
    Path folder;

    private final HttpClient client = HttpClient.newHttpClient();
    private TestContent content;
    private WebServer server;

    @BeforeEach
    void start() throws IOException {
        content = new TestContent(folder);
        server = WebServer.start(
                "gateway",
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                TestContent.LIMITS,
                new Gateway(
                        content.store,
                        content.exchange,
                        Names.NONE,
                        new GatewaySettings(Duration.ZERO, 1 << 20, 100, Set.of())));
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
        content.close();
        client.close();
    }

    private HttpResponse<byte[]> get(String path, String accept) throws Exception {
        return client.send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:%d%s"
                                .formatted(server.address().getPort(), path)))
                        .header("Accept", accept)
                        .build(),
                BodyHandlers.ofByteArray());
    }

    /// The blocks of an archive, each checked against its name.
    private List<Block> blocks(String path) throws Exception {
        HttpResponse<byte[]> response = get(path, "*/*");
        assertThat(response.statusCode()).as(new String(response.body(), UTF_8)).isEqualTo(200);
        return blocks(response.body());
    }

    private static List<Block> blocks(byte[] car) throws IOException {
        var reader = new CarReader(new ByteArrayInputStream(car));
        List<Block> blocks = new ArrayList<>();
        for (Optional<Block> next; (next = reader.next()).isPresent(); ) {
            blocks.add(next.get());
        }
        return blocks;
    }

    private static UnixFsReader reader(List<Block> blocks) {
        Map<Cid, Block> all = new HashMap<>();
        blocks.forEach(block -> all.put(block.cid(), block));
        BlockSource source =
                cid -> Optional.ofNullable(all.get(cid)).orElseThrow(() -> new IOException(cid + " is missing"));
        return new UnixFsReader(source);
    }

    private static byte[] read(List<Block> blocks, Cid file, long from, long to) throws IOException {
        var out = new ByteArrayOutputStream();
        reader(blocks).read(file, from, to, out);
        return out.toByteArray();
    }

    private byte[] random(int size, long seed) {
        byte[] bytes = new byte[size];
        new Random(seed).nextBytes(bytes);
        return bytes;
    }

    @Test
    void a_part_of_a_file_comes_with_what_proves_it_and_nothing_else() throws Exception {
        long seed = Seeds.first();
        byte[] bytes = random(100_000, seed);
        Entry file = content.file(bytes, SMALL);
        Cid root = content.directory(Map.of("file", file, "other", content.file("other")))
                .cid();
        var random = new Random(seed);
        for (int i = 0; i < 20; i++) {
            int from = random.nextInt(bytes.length);
            int to = from + random.nextInt(Math.min(5_000, bytes.length - from));
            List<Block> blocks = blocks("/ipfs/%s/file?format=car&entity-bytes=%d:%d".formatted(root, from, to));
            assertThat(blocks.getFirst().cid()).isEqualTo(root);
            assertThat(reader(blocks).find(root, "file").orElseThrow().cid()).isEqualTo(file.cid());
            assertThat(read(blocks, file.cid(), from, to + 1)).isEqualTo(Arrays.copyOfRange(bytes, from, to + 1));
            long leaves = blocks.stream()
                    .filter(block -> block.cid().codec() == Multicodec.RAW.code())
                    .count();
            assertThat(leaves).isEqualTo(to / 1_000 - from / 1_000 + 1);
        }
        assertThat(read(blocks("/ipfs/" + file.cid() + "?format=car&entity-bytes=-10:*"), file.cid(), 99_990, 100_000))
                .isEqualTo(Arrays.copyOfRange(bytes, 99_990, 100_000));
        assertThat(blocks("/ipfs/" + file.cid() + "?format=car&entity-bytes=50:-100000"))
                .hasSize(1);
        assertThat(get("/ipfs/" + file.cid() + "?format=car&entity-bytes=100000:*", "*/*")
                        .statusCode())
                .isEqualTo(400);
        assertThat(get("/ipfs/" + file.cid() + "?format=car&entity-bytes=1-2", "*/*")
                        .statusCode())
                .isEqualTo(400);
    }

    @Test
    void the_scope_says_how_much_comes() throws Exception {
        Entry file = content.file(random(10_000, 1), SMALL);
        Cid sub = content.directory(Map.of("file", file)).cid();
        Cid root = content.directory(Map.of("sub", content.directory(Map.of("file", file))))
                .cid();
        assertThat(blocks("/ipfs/" + root + "/sub?format=car&dag-scope=block").stream()
                        .map(Block::cid))
                .containsExactly(root, sub);
        assertThat(blocks("/ipfs/" + root + "/sub?format=car&dag-scope=entity").stream()
                        .map(Block::cid))
                .containsExactly(root, sub);
        List<Block> all = blocks("/ipfs/" + root + "?format=car");
        assertThat(all).hasSizeGreaterThan(12);
        assertThat(read(all, file.cid(), 0, 10_000)).isEqualTo(random(10_000, 1));
        assertThat(blocks("/ipfs/" + root + "/sub/file?format=car&dag-scope=entity"))
                .hasSize(all.size());
        assertThat(get("/ipfs/" + root + "?format=car&dag-scope=x", "*/*").statusCode())
                .isEqualTo(400);
        // A range counts for files alone.
        assertThat(blocks("/ipfs/" + root + "?format=car&entity-bytes=5:10")).hasSize(1);
    }

    @Test
    void duplicates_come_when_they_are_wanted() throws Exception {
        Cid zeros = content.file(new byte[8_000], SMALL).cid();
        assertThat(blocks("/ipfs/" + zeros + "?format=car")).hasSize(4 - 1);
        HttpResponse<byte[]> twice =
                get("/ipfs/" + zeros, "application/vnd.ipld.car; version=1; order=dfs; dups=y, */*");
        assertThat(twice.headers().firstValue("Content-Type"))
                .contains("application/vnd.ipld.car; version=1; order=dfs; dups=y");
        assertThat(blocks(twice.body())).hasSize(1 + 2 + 8);
        assertThat(get("/ipfs/" + zeros, "application/vnd.ipld.car; version=2").statusCode())
                .isEqualTo(400);
        assertThat(blocks("/ipfs/bafkqaaa?format=car")).isEmpty();
    }

    @Test
    void an_archive_that_lacks_a_block_is_cut_off() throws Exception {
        Cid missing = Block.of(Multicodec.RAW, new byte[] {1, 2, 3}).cid();
        var node = new DagPb(
                List.of(
                        DagPb.Link.of(content.file(new byte[100_000]).cid(), "a", 100_000),
                        DagPb.Link.of(missing, "b", 3)),
                Optional.empty());
        Cid root = content.put(Block.of(Multicodec.DAG_PB, node.encode()));
        assertThatThrownBy(() -> get("/ipfs/" + root + "?format=car", "*/*")).isInstanceOf(IOException.class);
        assertThat(get("/ipfs/" + missing + "?format=car", "*/*").statusCode()).isEqualTo(404);
    }

    @Test
    void a_few_blocks_that_link_each_other_without_end_come_once_each() throws Exception {
        Cid below = content.file("leaf").cid();
        Set<Cid> made = new HashSet<>(Set.of(below));
        for (int level = 0; level < 5_000; level++) {
            var node = new DagPb(List.of(DagPb.Link.of(below, "a", 1), DagPb.Link.of(below, "b", 1)), Optional.empty());
            below = content.put(Block.of(Multicodec.DAG_PB, node.encode()));
            made.add(below);
        }
        assertThat(blocks("/ipfs/" + below + "?format=car")).hasSize(made.size());
    }
}
