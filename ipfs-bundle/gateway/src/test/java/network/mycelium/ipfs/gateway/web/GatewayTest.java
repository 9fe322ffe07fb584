package network.mycelium.ipfs.gateway.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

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
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import network.mycelium.ipfs.content.Names;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.ipld.DagCbor;
import network.mycelium.ipfs.core.ipld.DagPb;
import network.mycelium.ipfs.core.ipld.Ipld;
import network.mycelium.ipfs.core.ipld.NameBytes;
import network.mycelium.ipfs.core.unixfs.DirectoryBuilder;
import network.mycelium.ipfs.core.unixfs.Entry;
import network.mycelium.ipfs.core.unixfs.Profile;
import network.mycelium.ipfs.gateway.TestContent;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.support.http.WebServer;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GatewayTest {
    private static final Cid MISSING =
            Block.of(Multicodec.RAW, "nobody has this".getBytes(UTF_8)).cid();

    @TempDir
    Path folder;

    private final HttpClient client = HttpClient.newHttpClient();
    private TestContent content;
    private WebServer server;

    @BeforeEach
    void start() throws IOException {
        content = new TestContent(folder);
        start(Set.of(), Duration.ZERO);
    }

    private void start(Set<Cid> refused, Duration patience) throws IOException {
        var settings = new GatewaySettings(
                patience,
                1 << 20,
                100,
                Set.copyOf(refused.stream().map(Cid::hash).toList()));
        server = WebServer.start(
                "gateway",
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                TestContent.LIMITS,
                new Gateway(content.store, content.exchange, Names.NONE, settings));
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
        content.close();
        client.close();
    }

    private HttpResponse<byte[]> ask(String method, String path, String... headers) throws Exception {
        var request = HttpRequest.newBuilder(URI.create(
                        "http://127.0.0.1:%d%s".formatted(server.address().getPort(), path)))
                .method(method, HttpRequest.BodyPublishers.noBody());
        if (headers.length > 0) {
            request.headers(headers);
        }
        return client.send(request.build(), BodyHandlers.ofByteArray());
    }

    private HttpResponse<byte[]> get(String path, String... headers) throws Exception {
        return ask("GET", path, headers);
    }

    private static String header(HttpResponse<?> response, String name) {
        return response.headers().firstValue(name).orElse("");
    }

    @Test
    void a_file_is_given_with_its_type_and_may_be_kept_for_ever() throws Exception {
        Cid root = content.directory(Map.of("hello world.txt", content.file("hello")))
                .cid();
        HttpResponse<byte[]> file = get("/ipfs/" + root + "/hello%20world.txt");
        assertThat(file.statusCode()).isEqualTo(200);
        assertThat(file.body()).asString().isEqualTo("hello");
        assertThat(header(file, "Content-Type")).isEqualTo("text/plain; charset=utf-8");
        assertThat(header(file, "Content-Length")).isEqualTo("5");
        assertThat(header(file, "Cache-Control")).isEqualTo("public, max-age=29030400, immutable");
        assertThat(header(file, "X-Ipfs-Path")).isEqualTo("/ipfs/" + root + "/hello%20world.txt");
        assertThat(header(file, "X-Ipfs-Roots"))
                .isEqualTo(root + "," + content.file("hello").cid());

        String tag = header(file, "Etag");
        HttpResponse<byte[]> again = get("/ipfs/" + root + "/hello%20world.txt", "If-None-Match", "\"x\", W/" + tag);
        assertThat(again.statusCode()).isEqualTo(304);
        assertThat(again.body()).isEmpty();
    }

    @Test
    void parts_of_a_file_of_many_blocks_are_its_bytes() throws Exception {
        long seed = Seeds.first();
        var random = new Random(seed);
        byte[] bytes = new byte[300_000];
        random.nextBytes(bytes);
        Cid file = content.file(bytes, new Profile(1, 1_000, 7, true, false)).cid();
        assertThat(get("/ipfs/" + file).body()).isEqualTo(bytes);
        for (int i = 0; i < 30; i++) {
            int from = random.nextInt(bytes.length);
            int to = from + random.nextInt(bytes.length - from);
            HttpResponse<byte[]> part = get("/ipfs/" + file, "Range", "bytes=%d-%d".formatted(from, to));
            assertThat(part.statusCode()).isEqualTo(206);
            assertThat(part.body()).isEqualTo(Arrays.copyOfRange(bytes, from, to + 1));
            assertThat(header(part, "Content-Range")).isEqualTo("bytes %d-%d/300000".formatted(from, to));
        }
        assertThat(get("/ipfs/" + file, "Range", "bytes=-10").body())
                .isEqualTo(Arrays.copyOfRange(bytes, 299_990, 300_000));
        assertThat(get("/ipfs/" + file, "Range", "bytes=299999-999999999999999").body())
                .hasSize(1);
        HttpResponse<byte[]> beyond = get("/ipfs/" + file, "Range", "bytes=300000-");
        assertThat(beyond.statusCode()).isEqualTo(416);
        assertThat(header(beyond, "Content-Range")).isEqualTo("bytes */300000");
        // What makes no sense, or is for another version, stands for the whole file.
        assertThat(get("/ipfs/" + file, "Range", "bytes=99999999999999999999999-")
                        .statusCode())
                .isEqualTo(200);
        assertThat(get("/ipfs/" + file, "Range", "bytes=5-2").statusCode()).isEqualTo(200);
        assertThat(get("/ipfs/" + file, "Range", "bytes=1-2", "If-Range", "\"other\"")
                        .statusCode())
                .isEqualTo(200);
    }

    @Test
    void head_tells_the_length_and_nothing_more() throws Exception {
        Cid file = content.file(new byte[5_000]).cid();
        HttpResponse<byte[]> head = ask("HEAD", "/ipfs/" + file);
        assertThat(head.statusCode()).isEqualTo(200);
        assertThat(header(head, "Content-Length")).isEqualTo("5000");
        assertThat(head.body()).isEmpty();
        assertThat(ask("HEAD", "/ipfs/" + MISSING).statusCode()).isEqualTo(404);
    }

    @Test
    void a_directory_is_a_page_whatever_its_entries_are_called() throws Exception {
        Cid root = content.directory(Map.of(
                        "<script>alert(1)", content.file("x"),
                        "a:b", content.file("y"),
                        "sub", content.directory(Map.of("100% \"sure\" & ü.txt", content.file("z")))))
                .cid();
        HttpResponse<byte[]> moved = get("/ipfs/" + root + "?x=1");
        assertThat(moved.statusCode()).isEqualTo(301);
        assertThat(header(moved, "Location")).isEqualTo("/ipfs/" + root + "/?x=1");

        String page = new String(get("/ipfs/" + root + "/").body(), UTF_8);
        assertThat(page)
                .doesNotContain("<script>")
                .contains("&lt;script&gt;alert(1)", "href=\"./%3Cscript%3E", "href=\"./a%3Ab\"");
        String below = new String(get("/ipfs/" + root + "/sub/").body(), UTF_8);
        assertThat(below).contains("href=\"../\"", "100% &quot;sure&quot; &amp; ü.txt");
        assertThat(get("/ipfs/" + root + "/sub/100%25%20%22sure%22%20%26%20%C3%BC.txt")
                        .body())
                .asString()
                .isEqualTo("z");
    }

    @Test
    void a_site_shows_its_index() throws Exception {
        Cid root = content.directory(Map.of("index.html", content.file("<!doctype html>home")))
                .cid();
        HttpResponse<byte[]> page = get("/ipfs/" + root + "/");
        assertThat(page.body()).asString().endsWith("home");
        assertThat(header(page, "Content-Type")).isEqualTo("text/html; charset=utf-8");
    }

    @Test
    void errors_are_told_as_the_specification_says() throws Exception {
        Cid root = content.directory(Map.of("a", content.file("x"))).cid();
        assertThat(get("/ipfs/nonsense").statusCode()).isEqualTo(400);
        assertThat(get("/ipfs/" + root + "/b").statusCode()).isEqualTo(404);
        assertThat(get("/ipfs/" + root + "/a/b").statusCode()).isEqualTo(404);
        assertThat(get("/ipfs/" + root + "/../../../etc/passwd").statusCode()).isEqualTo(404);
        assertThat(get("/ipfs/" + root + "/%2e%2e/%2e%2e/etc/passwd").statusCode())
                .isEqualTo(404);
        assertThat(get("/ipfs/" + MISSING).statusCode()).isEqualTo(404);
        assertThat(get("/ipfs/" + MISSING, "Cache-Control", "only-if-cached").statusCode())
                .isEqualTo(412);
        assertThat(get("/ipfs/" + root + "?format=nonsense").statusCode()).isEqualTo(400);
        assertThat(get("/ipfs/" + root + "?format=dag-json").statusCode()).isEqualTo(406);
        assertThat(get("/ipns/example.org").statusCode()).isEqualTo(403);
        assertThat(get("/").statusCode()).isEqualTo(404);
        assertThat(get("/ipfs/" + root, "Service-Worker", "script").statusCode())
                .isEqualTo(400);
        HttpResponse<byte[]> post = ask("POST", "/ipfs/" + root);
        assertThat(post.statusCode()).isEqualTo(405);
        assertThat(header(post, "Allow")).isEqualTo("GET, HEAD, OPTIONS");
    }

    @Test
    void what_is_refused_is_given_to_nobody_nor_as_a_part() throws Exception {
        Cid bad = content.file("bad").cid();
        Cid root = content.directory(Map.of("bad", content.file("bad"), "good", content.file("good")))
                .cid();
        server.close();
        start(Set.of(bad), Duration.ZERO);
        assertThat(get("/ipfs/" + bad).statusCode()).isEqualTo(410);
        assertThat(get("/ipfs/" + root + "/bad").statusCode()).isEqualTo(410);
        assertThat(get("/ipfs/" + root + "/good").statusCode()).isEqualTo(200);
    }

    @Test
    void what_does_not_come_in_time_may_come_later() throws Exception {
        server.close();
        content.exchange.start();
        start(Set.of(), Duration.ofMillis(200));
        HttpResponse<byte[]> late = get("/ipfs/" + MISSING);
        assertThat(late.statusCode()).isEqualTo(504);
        assertThat(header(late, "Retry-After")).isNotEmpty();
    }

    @Test
    void json_among_other_accepted_types_does_not_change_what_a_file_is() throws Exception {
        String axios = "application/json, text/plain, */*";
        Cid root = content.directory(Map.of("a.png", content.file("x"), "data", content.file("{\"a\": [1, null]}")))
                .cid();
        assertThat(header(get("/ipfs/" + root + "/a.png", "Accept", axios), "Content-Type"))
                .isEqualTo("image/png");
        assertThat(get("/ipfs/" + root + "/", "Accept", axios).statusCode()).isEqualTo(200);
        assertThat(get("/ipfs/" + root + "/a.png", "Accept", "application/json").statusCode())
                .isEqualTo(406);
        assertThat(header(get("/ipfs/" + root + "/data?format=json"), "Content-Type"))
                .isEqualTo("application/json");
        assertThat(header(
                        get("/ipfs/" + root, "Accept", "application/x-tar;q=0.1, application/vnd.ipld.raw"),
                        "Content-Type"))
                .isEqualTo("application/vnd.ipld.raw");
    }

    @Test
    void types_are_sniffed() {
        Map.of(
                        "<?xml version=\"1.0\"?>\n<!-- c -->\n<!DOCTYPE svg PUBLIC \"x\">\n<svg/>", "image/svg+xml",
                        "<?xml version=\"1.0\"?><feed/>", "application/xml",
                        "<!DOCTYPE html><p>", "text/html; charset=utf-8",
                        " {\"a\\\"\": [-1.5e3, true]}\n", "application/json",
                        "[section]", "text/plain; charset=utf-8")
                .forEach((text, type) -> assertThat(MediaTypes.of("", text.getBytes(UTF_8)))
                        .as(text)
                        .isEqualTo(type));
        byte[] cut = Arrays.copyOf(("[\"" + "\\n".repeat(2_000)).getBytes(UTF_8), MediaTypes.HEAD);
        assertThat(MediaTypes.of("", cut)).isEqualTo("application/json");
        assertThat(MediaTypes.of("a.xhtml", new byte[0])).isEqualTo("application/xhtml+xml");
    }

    @Test
    void paths_are_resolved_and_names_are_bytes() throws Exception {
        Cid root = content.directory(
                        Map.of("sub", content.directory(Map.of(NameBytes.fromUrl("caf%E9"), content.file("x")))))
                .cid();
        assertThat(get("/ipfs/" + root + "/sub/../sub/caf%E9").body())
                .asString()
                .isEqualTo("x");
        assertThat(get("/ipfs/" + root + "/sub/caf%E8").statusCode()).isEqualTo(404);
        assertThat(get("/ipfs/" + root + "/sub/").body()).asString().contains("href=\"./caf%E9\"");
        assertThat(get("/ipfs/" + root + "/Data").statusCode()).isEqualTo(404);
    }

    @Test
    void structured_blocks_have_names_ranges_and_a_page() throws Exception {
        byte[] value = DagCbor.encode(new Ipld.Fields(Map.of("a", new Ipld.Int(1))));
        Cid cid = content.put(Block.of(Multicodec.DAG_CBOR, value));
        HttpResponse<byte[]> cbor = get("/ipfs/" + cid + "?format=cbor");
        assertThat(header(cbor, "Content-Disposition")).isEqualTo("attachment; filename=\"%s.cbor\"".formatted(cid));
        assertThat(header(cbor, "Access-Control-Expose-Headers")).contains("Content-Range", "X-Ipfs-Roots");
        HttpResponse<byte[]> part = get("/ipfs/" + cid + "?format=raw", "Range", "bytes=1-2");
        assertThat(part.statusCode()).isEqualTo(206);
        assertThat(part.body()).isEqualTo(Arrays.copyOfRange(value, 1, 3));
        assertThat(get("/ipfs/" + cid + "/", "Accept", "text/html").body())
                .asString()
                .contains("?format=dag-cbor");
        assertThat(get("/ipfs/" + cid + "/a").statusCode()).isEqualTo(501);
    }

    private Entry withAnyNames(Map<String, Entry> entries) throws IOException {
        List<DagPb.Link> links = new TreeMap<>(entries)
                .entrySet().stream()
                        .map(entry -> DagPb.Link.of(entry.getValue().cid(), entry.getKey(), 1))
                        .toList();
        return new Entry(
                content.put(Block.of(Multicodec.DAG_PB, new DagPb(links, Optional.of(new byte[] {8, 1})).encode())),
                0,
                1);
    }

    @Test
    void an_archive_resolves_names_inside_its_root_and_an_early_error_has_a_status() throws Exception {
        Entry up = withAnyNames(Map.of("../file", content.file("x")));
        Cid inside = withAnyNames(Map.of("sub", up)).cid();
        assertThat(get("/ipfs/" + inside + "?format=tar").body()).asString().contains(inside + "/file\0");
        HttpResponse<byte[]> outside = get("/ipfs/" + up.cid() + "?format=tar");
        assertThat(outside.statusCode()).isEqualTo(500);
        assertThat(outside.body()).asString().contains("invalid file name");
        Entry link = DirectoryBuilder.symlink("/etc", Profile.V1_2025, content::put);
        Cid through =
                withAnyNames(Map.of("a", link, "a/file", content.file("x"))).cid();
        assertThat(get("/ipfs/" + through + "?format=tar").statusCode()).isEqualTo(500);
        Cid incomplete = withAnyNames(Map.of("a", new Entry(MISSING, 1, 1))).cid();
        assertThat(get("/ipfs/" + incomplete + "?format=tar").statusCode()).isEqualTo(404);
    }

    @Test
    void each_kind_of_response_names_its_roots_and_each_stored_body_has_ranges() throws Exception {
        Entry link = DirectoryBuilder.symlink("target", Profile.V1_2025, content::put);
        Entry file = content.file("WEBVTT");
        Cid root = withAnyNames(Map.of("link", link, "a.vtt", file)).cid();
        for (var entry : Map.of("link", link, "a.vtt", file).entrySet()) {
            for (String query : List.of("", "?format=raw", "?format=car", "?format=tar")) {
                String path = "/ipfs/%s/%s%s".formatted(root, entry.getKey(), query);
                HttpResponse<byte[]> part = get(path, "Range", "bytes=1-2");
                assertThat(header(part, "X-Ipfs-Roots"))
                        .as(path)
                        .isEqualTo(root + "," + entry.getValue().cid());
                if (!query.endsWith("ar")) {
                    assertThat(part.statusCode()).as(path).isEqualTo(206);
                    assertThat(part.body())
                            .containsExactly(get(path).body()[1], get(path).body()[2]);
                }
            }
        }
        assertThat(header(get("/ipfs/" + root + "/a.vtt"), "Content-Type")).startsWith("text/vtt");
        assertThat(MediaTypes.parse(List.of("# a/b c", "", "text/a\tA b # c", "x/y", "application/octet-stream bin")))
                .isEqualTo(Map.of("a", "text/a; charset=utf-8", "b", "text/a; charset=utf-8"));
    }

    @Test
    void a_folder_is_given_as_an_archive() throws Exception {
        Cid root = content.directory(Map.of("a", content.file("hello"))).cid();
        HttpResponse<byte[]> tar = get("/ipfs/" + root + "?format=tar");
        assertThat(header(tar, "Content-Type")).isEqualTo("application/x-tar");
        assertThat(new String(tar.body(), UTF_8)).startsWith(root + "\0").contains(root + "/a\0", "hello");
    }

    @Test
    void a_block_is_given_as_it_is() throws Exception {
        byte[] value = DagCbor.encode(
                new Ipld.Fields(Map.of("a", new Ipld.Link(content.file("x").cid()))));
        Cid cid = content.put(Block.of(Multicodec.DAG_CBOR, value));
        HttpResponse<byte[]> raw = get("/ipfs/" + cid + "?format=raw", "Accept", "application/vnd.ipld.car");
        assertThat(raw.body()).isEqualTo(value);
        assertThat(header(raw, "Content-Type")).isEqualTo("application/vnd.ipld.raw");
        assertThat(header(raw, "Content-Disposition")).isEqualTo("attachment; filename=\"%s.bin\"".formatted(cid));
        assertThat(header(raw, "Etag")).isEqualTo("\"%s.raw\"".formatted(cid));

        HttpResponse<byte[]> byHeader = get("/ipfs/" + cid, "Accept", "text/html, application/vnd.ipld.raw;q=0.5");
        assertThat(byHeader.body()).isEqualTo(value);
        assertThat(header(byHeader, "Content-Location")).isEqualTo("/ipfs/" + cid + "?format=raw");
        assertThat(get("/ipfs/" + cid + "?format=dag-cbor").body()).isEqualTo(value);
        assertThat(get("/ipfs/" + cid).body()).isEqualTo(value);
        assertThat(get("/ipfs/" + cid + "/a").body()).asString().isEqualTo("x");
        assertThat(get("/ipfs/bafkqaaa?format=raw").statusCode()).isEqualTo(200);
        assertThat(ask("HEAD", "/ipfs/bafkqaaa").statusCode()).isEqualTo(200);
    }
}
