package network.mycelium.ipfs.gateway.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import network.mycelium.ipfs.content.NameResolver;
import network.mycelium.ipfs.content.Names;
import network.mycelium.ipfs.gateway.TestContent;
import network.mycelium.ipfs.gateway.TestDns;
import network.mycelium.ipfs.gateway.dns.DnsLink;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.support.http.HttpLimits;
import network.mycelium.support.http.WebServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The subdomain gateway, DNSLink and `_redirects`.
class SitesTest {
    private static final String KEY = "12D3KooWLQzUv2FHWGVPXTXSZpdHs7oHbXub2G5WC8Tx4NQhyd2d";
    private static final String KEY_LABEL = "k51qzi5uqu5dk3v4rmjber23h16xnr23bsggmqqil9z2gduiis5se8dht36dam";
    private static final String RULES = """
            # A comment, and a blank line.

            /old /page.html
            /posts/:year/:slug /articles/:slug/:year?from=:year&keep=1 302
            /away/* https://other.test/:splat 308
            /up/* /:splat
            /gone/* /error.html 410
            /app/* /index.html 200
            """;

    @TempDir
    Path folder;

    private final AtomicLong clock = new AtomicLong();
    private TestContent content;
    private TestDns dns;
    private WebServer server;
    private Cid site;

    private record Response(int status, String head, String body) {
        private String header(String name) {
            return head.lines()
                    .filter(line -> line.regionMatches(true, 0, name + ": ", 0, name.length() + 2))
                    .map(line -> line.substring(name.length() + 2))
                    .findFirst()
                    .orElse("");
        }

        private String redirect() {
            return status + " " + header("Location");
        }
    }

    @BeforeEach
    void start() throws IOException {
        content = new TestContent(folder);
        dns = new TestDns();
        site = content.directory(Map.of(
                        "index.html", content.file("home"),
                        "page.html", content.file("page"),
                        "error.html", content.file("sorry"),
                        "app", content.directory(Map.of("real", content.file("real"))),
                        "_redirects", content.file(RULES)))
                .cid();
        NameResolver keys = new NameResolver() {
            @Override
            public Optional<Target> resolve(String name, Duration timeout) {
                return Optional.of(new Target("/ipfs/" + site, Duration.ofSeconds(7)))
                        .filter(any -> name.equals(KEY));
            }

            @Override
            public Optional<byte[]> record(String name, Duration timeout) {
                return Optional.of("signed".getBytes(UTF_8));
            }
        };
        var sites = new SiteSettings(List.of("gw.test"), List.of("my-site.test", "*.sites.test"));
        server = WebServer.start(
                "gateway",
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                HttpLimits.DEFAULT,
                new Gateway(
                        content.store,
                        content.exchange,
                        new Names(keys, new DnsLink(List.of(dns.address()), clock::get)),
                        new GatewaySettings(Duration.ofSeconds(30), 1 << 20, 100, Set.of(), sites)));
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
        dns.close();
        content.close();
    }

    /// By hand, since the JDK's client does not let a caller set `Host`.
    private Response get(String host, String path, String... headers) throws IOException {
        try (var socket =
                new Socket(server.address().getAddress(), server.address().getPort())) {
            String more = headers.length == 0 ? "" : String.join("\r\n", headers) + "\r\n";
            socket.getOutputStream()
                    .write("GET %s HTTP/1.0\r\nHost: %s\r\n%s\r\n"
                            .formatted(path, host, more)
                            .getBytes(UTF_8));
            String[] parts = new String(socket.getInputStream().readAllBytes(), UTF_8).split("\r\n\r\n", 2);
            return new Response(Integer.parseInt(parts[0].substring(9, 12)), parts[0], parts[1]);
        }
    }

    @Test
    void paths_move_to_an_origin_of_their_own() throws IOException {
        assertThat(get("gw.test:81", "/ipfs/QmbWqxBEKC3P8tqsKc98xmWNzrzDtRLMiMPL8wBuTGsMnR/a%20b?x=1")
                        .redirect())
                .isEqualTo("301 http://bafybeigdyrzt5sfp7udm7hu76uh7y26nf3efuylqabf3oclgtqy55fbzdi"
                        + ".ipfs.gw.test:81/a%20b?x=1");
        assertThat(get("proxy", "/ipns/my-site.test", "X-Forwarded-Host: gw.test", "X-Forwarded-Proto: https")
                        .redirect())
                .isEqualTo("301 https://my--site-test.ipns.gw.test/");
        assertThat(get("gw.test", "/ipns/" + KEY).redirect()).isEqualTo("301 http://" + KEY_LABEL + ".ipns.gw.test/");
        assertThat(get("gw.test", "/ipfs/?uri=ipfs%3A%2F%2F" + site + "%2Fa%0D%0Ab")
                        .redirect())
                .isEqualTo("301 /ipfs/" + site + "/a%0D%0Ab");
        assertThat(get("gw.test", "/ipfs/?uri=https%3A%2F%2Fother.test").status())
                .isEqualTo(400);
        assertThat(get("gw.test", "/ipfs/nonsense").status()).isEqualTo(400);
        assertThat(get("other.gw.test", "/").status()).isEqualTo(400);

        String host = site + ".ipfs.gw.test";
        assertThat(get(host, "/").body()).isEqualTo("home");
        assertThat(get(host, "/").header("Etag")).isEqualTo("\"" + site + "\"");
        assertThat(get(host, "/app").redirect()).isEqualTo("301 /app/");
        assertThat(get(host, "/ipfs/" + site + "/").status()).isEqualTo(404);
        assertThat(get("127.0.0.1", "/ipfs/" + site + "/").body()).isEqualTo("home");
    }

    @Test
    void a_key_is_cached_for_its_ttl_and_its_record_is_served() throws IOException {
        Response page = get(KEY_LABEL + ".ipns.gw.test", "/page.html");
        assertThat(page.body()).isEqualTo("page");
        assertThat(page.header("Cache-Control")).isEqualTo("public, max-age=7");
        assertThat(page.header("X-Ipfs-Path")).isEqualTo("/ipns/" + KEY_LABEL + "/page.html");
        assertThat(get("127.0.0.1", "/ipns/" + KEY + "/a").redirect()).isEqualTo("302 /ipns/" + KEY_LABEL + "/a");
        assertThat(get("127.0.0.1", "/ipns/" + KEY_LABEL + "?format=ipns-record")
                        .body())
                .isEqualTo("signed");
        assertThat(get("127.0.0.1", "/ipns/" + KEY_LABEL + "/a?format=ipns-record")
                        .status())
                .isEqualTo(400);
    }

    @Test
    void dnslink_follows_chains_with_their_paths_and_caches_them() throws IOException {
        dns.set("my-site.test", "v=spf1", "dnslink=/other/x", "dnslink=/ipfs/" + site);
        dns.set("a.sites.test", "dnslink=/ipns/my-site.test/app");
        assertThat(get("My-Site.test:8080", "/").body()).isEqualTo("home");
        assertThat(get("my--site-test.ipns.gw.test", "/page.html").body()).isEqualTo("page");
        assertThat(get("a.sites.test", "/real").body()).isEqualTo("real");
        assertThat(get("a.sites.test", "/../page.html").status()).isEqualTo(404);
        clock.addAndGet(Duration.ofSeconds(100).toNanos());
        assertThat(get("127.0.0.1", "/ipns/my-site.test/").header("Cache-Control"))
                .isEqualTo("public, max-age=200");
        assertThat(dns.asked).containsExactly("_dnslink.my-site.test", "_dnslink.a.sites.test");

        // This answer is too long for a datagram.
        dns.set("my-site.test", "a".repeat(250), "b".repeat(250), "dnslink=/ipfs/" + site + "/page.html");
        clock.addAndGet(Duration.ofSeconds(TestDns.TTL).toNanos());
        assertThat(get("my-site.test", "/").body()).isEqualTo("page");
    }

    @Test
    void a_client_makes_the_node_query_only_listed_domains() throws IOException {
        assertThat(get("stranger.test", "/").status()).isEqualTo(404);
        assertThat(get("evilsites.test", "/ipfs/" + site + "/").body()).isEqualTo("home");
        assertThat(get("127.0.0.1", "/", "X-Forwarded-Host: stranger.test").status())
                .isEqualTo(404);
        assertThat(get("127.0.0.1", "/ipns/stranger.test").status()).isEqualTo(403);
        assertThat(get("stranger-test.ipns.gw.test", "/").status()).isEqualTo(403);
        assertThat(get("127.0.0.1", "/ipns/my-site.test", "Cache-Control: only-if-cached")
                        .status())
                .isEqualTo(412);
        assertThat(dns.asked).isEmpty();
    }

    @Test
    void names_that_do_not_resolve_say_why() throws IOException {
        dns.set("loop.sites.test", "dnslink=/ipns/loop.sites.test");
        assertThat(get("loop.sites.test", "/").status()).isEqualTo(400);
        assertThat(get("127.0.0.1", "/ipns/none.sites.test").body()).contains("has no record");
        Response broken = get("broken.sites.test", "/");
        assertThat(broken.status()).isEqualTo(502);
        assertThat(broken.body()).contains("SERVFAIL");
        assertThat(get("broken.sites.test", "/ipfs/" + site + "/").status()).isEqualTo(502);
    }

    @Test
    void redirects_apply_to_missing_paths_of_an_isolated_site() throws IOException {
        String host = site + ".ipfs.gw.test";
        assertThat(get(host, "/old").redirect()).isEqualTo("301 /page.html");
        assertThat(get(host, "/posts/2026/a%20b?from=me").redirect())
                .isEqualTo("302 /articles/a%20b/2026?keep=1&from=me");
        assertThat(get(host, "/away/a/b").redirect()).isEqualTo("308 https://other.test/a/b");
        assertThat(get(host, "/up//%2Fother.test").redirect()).isEqualTo("301 /%2Fother.test");
        assertThat(get(host, "/gone/x")).returns(410, Response::status).returns("sorry", Response::body);
        assertThat(get(host, "/app/route")).returns(200, Response::status).returns("home", Response::body);
        assertThat(get(host, "/app/real").body()).isEqualTo("real");
        assertThat(get(host, "/other").status()).isEqualTo(404);
        assertThat(get(host, "/app/route?format=raw").status()).isEqualTo(404);
        assertThat(get("127.0.0.1", "/ipfs/" + site + "/old").status()).isEqualTo(404);
    }

    @Test
    void an_invalid_redirects_file_is_an_error_of_the_server() throws IOException {
        for (String rules :
                List.of("/a", "/a /b 301!", "/a /b 418", "/:x/:x /b", "/*/a /b", "/a /b\n".repeat(11_000))) {
            Cid broken =
                    content.directory(Map.of("_redirects", content.file(rules))).cid();
            Response response = get(broken + ".ipfs.gw.test", "/a");
            assertThat(response.status()).isEqualTo(500);
            assertThat(response.body()).startsWith("could not parse _redirects: ");
        }
    }

    @Test
    void invalid_settings_are_refused() {
        assertThatThrownBy(() -> new SiteSettings(List.of("localhost:8080"), List.of()))
                .hasMessageContaining("without a port");
        assertThatThrownBy(() -> new SiteSettings(List.of(), List.of("*example.org")))
                .hasMessageContaining("*.example.org");
    }
}
