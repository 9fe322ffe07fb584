package network.mycelium.support.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.mycelium.testing.ProxiedServer.respond;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import network.mycelium.support.web.WebRequest.Body;
import network.mycelium.testing.ProxiedServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WebClientTest {
    private static final String SITE = "https://a.corp.invalid";

    @TempDir
    Path temp;

    private ProxiedServer server;
    private WebClient client;

    @BeforeEach
    void start() throws Exception {
        server = new ProxiedServer(temp.resolve("keys"));
        server.serve("/echo", exchange -> {
            String seen = "%s %s %s"
                    .formatted(
                            exchange.getRequestMethod(),
                            exchange.getRequestHeaders().getFirst("Authorization"),
                            new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            respond(exchange, 200, seen.strip().getBytes(UTF_8));
        });
        server.serve("/redirect", exchange -> {
            exchange.getResponseHeaders()
                    .set("Location", exchange.getRequestURI().getQuery());
            respond(exchange, 307, new byte[0]);
        });
        client = through(server.proxy());
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
    }

    private WebClient through(String proxy) {
        return WebClient.of(Map.of(
                "HTTPS_PROXY",
                proxy,
                "HTTP_PROXY",
                proxy,
                "SSL_CERT_FILE",
                server.authority().toString()));
    }

    private static WebRequest request(String method, String url) {
        return new WebRequest(method, URI.create(url), Duration.ofMinutes(1));
    }

    private String text(WebRequest request) throws IOException {
        try (WebResponse response = client.send(request)) {
            return new String(response.bytes(100, "too large"), UTF_8);
        }
    }

    @Test
    void a_name_goes_to_the_proxy_and_the_loopback_does_not() throws IOException {
        assertThat(text(request("GET", server.direct() + "/echo"))).isEqualTo("GET null");
        assertThat(server.proxied()).isEmpty();
        assertThat(text(request("GET", SITE + "/echo"))).isEqualTo("GET null");
        assertThat(text(request("GET", "http://b.corp.invalid/echo"))).isEqualTo("GET null");
        assertThat(server.proxied())
                .contains("CONNECT a.corp.invalid:443 HTTP/1.1", "GET http://b.corp.invalid/echo HTTP/1.1");
    }

    @Test
    void a_private_authority_is_trusted_as_soon_as_its_file_appears_and_only_for_its_names() throws IOException {
        Path trusted = Files.createDirectory(temp.resolve("trusted"));
        client = WebClient.of(Map.of("HTTPS_PROXY", server.proxy(), "SSL_CERT_DIR", trusted.toString()));
        assertThatIOException()
                .isThrownBy(() -> text(request("GET", SITE + "/echo")))
                .withMessageContainingAll("a.corp.invalid is from an unknown authority", "SSL_CERT_DIR");
        Files.copy(server.authority(), trusted.resolve("corp.pem"));
        assertThat(text(request("GET", SITE + "/echo"))).isEqualTo("GET null");
        assertThatIOException()
                .isThrownBy(() -> text(request("GET", "https://other.invalid/echo")))
                .withMessageContaining("the certificate of other.invalid is invalid");
    }

    @ParameterizedTest
    @ValueSource(strings = {SITE, "http://a.corp.invalid"})
    void the_proxy_gets_its_password_also_for_a_body_and_a_wrong_one_only_once(String site) throws IOException {
        server.requireLogin("ci:p@ss");
        client = through("ci:guess@" + server.proxy());
        assertThatIOException()
                .isThrownBy(() -> text(request("GET", site + "/echo")))
                .withMessage("the proxy requires a valid user and password in its URL");
        assertThat(server.proxied())
                .filteredOn(ProxiedServer.authorization("ci:guess")::equalsIgnoreCase)
                .hasSize(1);
        client = through("ci:p%40ss@" + server.proxy());
        assertThat(text(request("POST", site + "/echo").withoutKeepAlive().body(Body.of(new byte[] {'x'}))))
                .isEqualTo("POST null x");
    }

    @Test
    void credentials_follow_a_redirect_only_within_their_origin() throws IOException {
        for (var target : Map.of(
                        "/echo",
                        "GET secret",
                        "https://b.corp.invalid/echo",
                        "GET null",
                        SITE + ":8443/echo",
                        "GET null",
                        "http://a.corp.invalid/echo",
                        "GET null")
                .entrySet()) {
            assertThat(text(request("GET", SITE + "/redirect?" + target.getKey())
                            .header("authorization", "secret")
                            .followRedirects(1)
                            .allowDowngrade()))
                    .as(target.getKey())
                    .isEqualTo(target.getValue());
        }
    }

    @Test
    void redirects_are_followed_only_on_request_within_the_limit_and_not_away_from_tls() throws IOException {
        try (WebResponse response = client.send(request("GET", SITE + "/redirect?/echo"))) {
            assertThat(response.status()).isEqualTo(307);
            assertThat(response.location()).hasToString(SITE + "/echo");
        }
        Map.of(
                        "/redirect?/echo",
                        "it redirects more than 1 times",
                        "http://a.corp.invalid/echo",
                        "which is not followed",
                        temp.toUri().toString(),
                        "which is not followed",
                        "https:///echo",
                        "invalid address")
                .forEach((target, problem) -> assertThatIOException()
                        .isThrownBy(() -> text(
                                request("GET", SITE + "/redirect?" + target).followRedirects(1)))
                        .withMessageContaining(problem));
    }

    @Test
    void the_guard_sees_each_address_before_it_is_contacted() {
        List<String> seen = new ArrayList<>();
        WebRequest request = request("GET", server.direct() + "/redirect?" + SITE)
                .followRedirects(1)
                .guard((to, isProxied) -> {
                    seen.add(to.getHost() + " " + isProxied);
                    if (isProxied) {
                        throw new IOException("closed");
                    }
                });
        assertThatIOException().isThrownBy(() -> text(request)).withMessage("closed");
        assertThat(seen).containsExactly("127.0.0.1 false", "a.corp.invalid true");
        assertThat(server.proxied()).isEmpty();
    }

    @Test
    void an_error_has_its_status_and_content_also_after_a_body() throws IOException {
        server.serve("/closed", exchange -> respond(exchange, 401, "why".getBytes(UTF_8)));
        assertThat(text(request("GET", SITE + "/closed"))).isEqualTo("why");
        try (WebResponse response = client.send(request("PUT", SITE + "/closed").body(Body.of(new byte[1])))) {
            assertThat(response.status()).isEqualTo(401);
        }
    }

    @Test
    void only_a_file_that_is_there_opens() throws IOException {
        try (var in = client.open(request("GET", SITE + "/echo"))) {
            assertThat(in).hasContent("GET null");
        }
        assertThatIOException()
                .isThrownBy(() -> client.open(request("GET", SITE + "/none")))
                .isInstanceOf(NoSuchFileException.class);
        assertThatIOException()
                .isThrownBy(() -> client.open(request("GET", SITE + "/redirect?/echo")))
                .withMessageEndingWith("answered 307");
    }

    @Test
    void a_request_with_a_body_is_not_repeated_when_its_response_is_lost() {
        var count = new AtomicInteger();
        server.serve("/lost", _ -> count.incrementAndGet());
        assertThatIOException().isThrownBy(() -> text(request("POST", server.direct() + "/lost")));
        assertThat(count).hasValue(1);
    }

    @Test
    void content_beyond_the_limit_or_short_of_its_length_is_refused() throws IOException {
        server.serve(
                "/size",
                exchange -> respond(
                        exchange,
                        200,
                        new byte[Integer.parseInt(exchange.getRequestURI().getQuery())]));
        server.serve("/short", exchange -> {
            exchange.sendResponseHeaders(200, 2);
            exchange.getResponseBody().write(0);
            exchange.getResponseBody().flush();
            throw new IOException("The server closes the connection");
        });
        assertThat(text(request("GET", SITE + "/size?100"))).hasSize(100);
        assertThatIOException()
                .isThrownBy(() -> text(request("GET", SITE + "/size?101")))
                .withMessage("too large");
        assertThatIOException()
                .isThrownBy(() -> text(request("GET", server.direct() + "/short")))
                .withMessageMatching(".*(incomplete|Premature EOF).*");
    }

    @Test
    void a_server_that_makes_no_progress_times_out() {
        var ended = new CompletableFuture<Void>();
        server.serve("/stalled", _ -> ended.join());
        try {
            assertThatIOException()
                    .isThrownBy(() -> text(
                            new WebRequest("GET", URI.create(server.direct() + "/stalled"), Duration.ofMillis(100))))
                    .isInstanceOf(SocketTimeoutException.class);
        } finally {
            ended.complete(null);
        }
    }
}
