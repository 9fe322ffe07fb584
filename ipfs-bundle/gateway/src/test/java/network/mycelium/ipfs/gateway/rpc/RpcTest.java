package network.mycelium.ipfs.gateway.rpc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.ipld.DagCbor;
import network.mycelium.ipfs.core.ipld.Ipld;
import network.mycelium.ipfs.core.unixfs.Entry;
import network.mycelium.ipfs.gateway.HttpAccess;
import network.mycelium.ipfs.gateway.HttpSettings;
import network.mycelium.ipfs.gateway.TestContent;
import network.mycelium.ipfs.gateway.TestDns;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.libp2p.multiformats.Multihash;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RpcTest {
    @TempDir
    Path folder;

    private final HttpClient client = HttpClient.newHttpClient();
    private TestContent content;
    private TestDns dns;
    private HttpAccess access;

    @BeforeEach
    void start() throws IOException {
        content = new TestContent(folder);
        dns = new TestDns();
        start(RpcAccess.LOCAL);
    }

    private void start(RpcAccess who) throws IOException {
        HttpSettings usual = HttpSettings.DEFAULT;
        access = new HttpAccess(
                new HttpSettings(
                        Optional.empty(),
                        HttpSettings.address("127.0.0.1:0"),
                        usual.limits(),
                        usual.content(),
                        usual.agent(),
                        who,
                        List.of(dns.address())),
                content.content,
                content.store,
                content.store.pins(),
                content.exchange,
                content.host);
    }

    @AfterEach
    void stop() throws IOException {
        access.close();
        dns.close();
        content.close();
        client.close();
    }

    private int port() {
        return access.api().orElseThrow().getPort();
    }

    private HttpResponse<String> ask(String method, String path, String body, String... headers) throws Exception {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:%d/api/v0/%s".formatted(port(), path)))
                .method(method, BodyPublishers.ofString(body));
        if (headers.length > 0) {
            request.headers(headers);
        }
        return client.send(request.build(), BodyHandlers.ofString());
    }

    private HttpResponse<String> post(String path, String... headers) throws Exception {
        return ask("POST", path, "", headers);
    }

    private HttpResponse<String> add(String options, String... files) throws Exception {
        var body = new StringBuilder();
        for (int i = 0; i < files.length; i += 2) {
            body.append(
                    "--b\r\nContent-Disposition: form-data; name=\"file\"; filename=\"%s\"\r\n".formatted(files[i]));
            body.append("Content-Type: application/octet-stream\r\n\r\n%s\r\n".formatted(files[i + 1]));
        }
        return ask("POST", "add?" + options, body + "--b--\r\n", "Content-Type", "multipart/form-data; boundary=b");
    }

    @Test
    void a_page_of_somebody_else_can_do_nothing() throws Exception {
        assertThat(post("id").statusCode()).isEqualTo(200);
        assertThat(post("id", "Origin", "http://127.0.0.1:" + port()).statusCode())
                .isEqualTo(200);
        assertThat(post("id", "Origin", "http://evil.example").statusCode()).isEqualTo(403);
        assertThat(post("id", "Origin", "http://127.0.0.1:1").statusCode()).isEqualTo(403);
        assertThat(post("id", "Origin", "http://127.0.0.1.evil.example:" + port())
                        .statusCode())
                .isEqualTo(403);
        assertThat(post("id", "Origin", "null").statusCode()).isEqualTo(403);
        assertThat(post("id", "Referer", "http://evil.example/127.0.0.1").statusCode())
                .isEqualTo(403);
        assertThat(post("id", "User-Agent", "Mozilla/5.0").statusCode()).isEqualTo(403);
        assertThat(ask("GET", "id", "").statusCode()).isEqualTo(405);
        assertThat(ask("PUT", "id", "").statusCode()).isEqualTo(405);
        assertThat(ask("OPTIONS", "id", "").headers().firstValue("Access-Control-Allow-Origin"))
                .isEmpty();
    }

    @Test
    void errors_are_told_as_kubo_does() throws Exception {
        assertThat(post("nonsense").statusCode()).isEqualTo(404);
        HttpResponse<String> none = post("cat");
        assertThat(none.statusCode()).isEqualTo(400);
        assertThat(none.body()).contains("\"Code\":1", "\"Type\":\"error\"");
        Cid missing = Block.of(Multicodec.RAW, "missing".getBytes(UTF_8)).cid();
        HttpResponse<String> error = post("cat?offline=true&arg=" + missing);
        assertThat(error.statusCode()).isEqualTo(500);
        assertThat(error.body()).contains("\"Code\":0", "\"Message\":", missing.toString());
        assertThat(post("cat?arg=/ipns/example.org").statusCode()).isEqualTo(500);
        assertThat(post("cat?timeout=soon&arg=" + missing).statusCode()).isEqualTo(400);
    }

    @Test
    void refs_fetches_each_leaf_and_fails_for_one_that_nobody_has() throws Exception {
        Block leaf = Block.of(Multicodec.RAW, "leaf".getBytes(UTF_8));
        Cid root = content.put(Block.of(Multicodec.DAG_CBOR, DagCbor.encode(new Ipld.Link(leaf.cid()))));
        for (String options : List.of("recursive=true", "recursive=false")) {
            HttpResponse<String> failed = post("refs?offline=true&%s&arg=%s".formatted(options, root));
            assertThat(failed.statusCode()).isEqualTo(500);
            assertThat(failed.body()).contains(leaf.cid() + " is not on this node");
        }
        content.put(leaf);
        assertThat(post("refs?offline=true&recursive=true&arg=" + root).body())
                .contains("\"Ref\":\"" + leaf.cid())
                .doesNotContain("error");
    }

    @Test
    void files_of_folders_that_nobody_named_get_folders() throws Exception {
        HttpResponse<String> added =
                add("wrap-with-directory=true", "a/b/c.txt", "one", "a/d.txt", "two", "e+%C3%BC", "3");
        assertThat(added.body().lines().toList()).hasSize(6).last().asString().contains("\"Name\":\"\"");
        String root = added.body().lines().toList().getLast().replaceAll(".*\"Hash\":\"([^\"]+)\".*", "$1");
        assertThat(post("cat?arg=%s/a/b/c.txt&arg=%s/a/d.txt&offset=1&length=4".formatted(root, root))
                        .body())
                .isEqualTo("netw");
        assertThat(post("cat?arg=%s/e%%20%%C3%%BC".formatted(root)).body()).isEqualTo("3");
        assertThat(post("pin/ls").body()).contains(root).contains("recursive");
    }

    @Test
    void what_cannot_be_a_file_is_refused_and_an_error_amid_values_cuts_the_connection() throws Exception {
        assertThat(add("", "../x", "one").statusCode()).isEqualTo(400);
        assertThat(add("trickle=true", "x", "one").statusCode()).isEqualTo(400);
        assertThat(add("cid-version=7", "x", "one").statusCode()).isEqualTo(400);
        assertThatThrownBy(() -> add("wrap-with-directory=true", "x", "one", "x", "two"))
                .isInstanceOf(IOException.class);
    }

    @Test
    void a_directory_named_dot_holds_the_files_that_follow() throws Exception {
        String body = """
                --b
                Content-Disposition: form-data; filename="."
                Content-Type: application/x-directory


                --b
                Content-Disposition: form-data; filename="./a"

                one
                --b--
                """.replace("\n", "\r\n");
        String added = ask("POST", "add", body, "Content-Type", "multipart/form-data; boundary=b")
                .body();
        assertThat(added.lines().toList().getLast())
                .contains(content.directory(Map.of("a", content.file("one")))
                        .cid()
                        .toString());
    }

    @Test
    void an_error_in_the_first_bytes_has_a_status() throws Exception {
        Cid missing = Block.of(Multicodec.RAW, "missing".getBytes(UTF_8)).cid();
        Cid root = content.directory(Map.of("a", new Entry(missing, 7, 7))).cid();
        for (String command : List.of("get", "dag/export")) {
            HttpResponse<String> failed = post(command + "?offline=true&arg=" + root);
            assertThat(failed.statusCode()).isEqualTo(500);
            assertThat(failed.body()).contains(missing + " is not on this node");
        }
    }

    @Test
    void options_have_aliases_and_any_case_and_unknown_ones_are_refused() throws Exception {
        assertThat(add("trickle=False&w=True", "x", "one").body().lines()).hasSize(2);
        assertThat(add("t=TRUE", "x", "one").body()).contains("does not offer the option trickle of add");
        assertThat(post("id?colour=red").body()).contains("does not offer the option colour of id");
        assertThat(post("id?encoding=xml").statusCode()).isEqualTo(400);
    }

    @Test
    void an_unknown_hash_function_is_named_at_once() throws Exception {
        assertThat(post("block/get?arg=" + Cid.of(Multicodec.RAW, new Multihash(0x1012, new byte[32])))
                        .body())
                .contains("does not support its hash function 0x1012");
    }

    @Test
    void paths_may_begin_with_a_domain() throws Exception {
        Cid root = content.directory(Map.of("a", content.file("hello"))).cid();
        dns.set("one.test", "dnslink=/ipns/two.test");
        dns.set("two.test", "dnslink=/ipfs/" + root);
        assertThat(post("cat?arg=/ipns/one.test/a").body()).isEqualTo("hello");
        assertThat(post("resolve?arg=/ipns/one.test/a&r=false").body()).contains("/ipns/two.test/a");
        assertThat(post("resolve?arg=/ipns/one.test/Data").body()).contains("There is no 'Data'");
        assertThat(post("dag/get?arg=/ipns/one.test/Links/0/Name").body()).isEqualTo("\"a\"");
    }

    @Test
    void a_token_and_origins_decide_who_may_call() throws Exception {
        String token = "0123456789abcdef";
        String page = "https://app.test";
        access.close();
        start(new RpcAccess(Optional.of(token), List.of(page)));
        assertThat(post("id").statusCode()).isEqualTo(401);
        assertThat(post("id", "Authorization", "Bearer " + token + "0").statusCode())
                .isEqualTo(401);
        assertThat(post("id", "Authorization", "Basic %%").statusCode()).isEqualTo(401);
        assertThat(post("id", "Origin", page).statusCode()).isEqualTo(401);
        String login = Base64.getEncoder().encodeToString(("any:" + token).getBytes(UTF_8));
        assertThat(post("id", "Authorization", "Basic " + login).statusCode()).isEqualTo(200);
        HttpResponse<String> allowed = post("id", "Authorization", "Bearer " + token, "Origin", page);
        assertThat(allowed.statusCode()).isEqualTo(200);
        assertThat(allowed.headers().firstValue("Access-Control-Allow-Origin")).contains(page);
        assertThat(ask("OPTIONS", "id", "", "Origin", page)
                        .headers()
                        .firstValue("Access-Control-Allow-Headers")
                        .orElseThrow())
                .contains("Authorization");
        assertThat(post("id", "Authorization", "Bearer " + token, "Origin", page + ".other.test")
                        .statusCode())
                .isEqualTo(403);

        assertThatThrownBy(() -> new RpcAccess(Optional.of(""), List.of())).hasMessageContaining("at least 16");
        assertThatThrownBy(() -> new RpcAccess(Optional.empty(), List.of("*"))).hasMessageContaining("needs a token");
        assertThatThrownBy(() -> new RpcAccess(Optional.empty(), List.of(page + "/")))
                .hasMessageContaining("Invalid origin");
    }
}
