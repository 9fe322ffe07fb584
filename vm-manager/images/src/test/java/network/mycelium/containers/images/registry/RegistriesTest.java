package network.mycelium.containers.images.registry;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import network.mycelium.containers.images.document.MediaTypes;
import network.mycelium.containers.images.fetch.Fetcher;
import network.mycelium.containers.images.model.DeniedException;
import network.mycelium.containers.images.model.Descriptor;
import network.mycelium.containers.images.model.Digest;
import network.mycelium.containers.images.model.ImageFault;
import network.mycelium.containers.images.model.Reference;
import network.mycelium.containers.images.store.ImageStore;
import network.mycelium.containers.images.unpack.UnpackRules;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Registries that ask who is there, break off, send on, and lie.
class RegistriesTest {
    private static final byte[] BLOB = new byte[300_000];
    private static final Descriptor LAYER = layer();

    @TempDir
    Path home;

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private HttpServer server;
    private String host;
    private ImageStore store;
    private Fetcher fetcher;
    private Registries registries;
    private RegistryRoutes routes = RegistryRoutes.DIRECT;
    private RegistrySettings.LoginSource logins =
            (name, _) -> Optional.of(new Login("ann", "secret")).filter(login -> name.equals(host));

    private static Descriptor layer() {
        new Random(1).nextBytes(BLOB);
        return new Descriptor(MediaTypes.LAYER, Digest.of(BLOB), BLOB.length);
    }

    @BeforeEach
    void a_registry() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.start();
        host = "127.0.0.1:" + server.getAddress().getPort();
        store = new ImageStore(home, 1 << 30, UnpackRules.USUAL);
        registries = new Registries(new RegistrySettings(
                (name, problems) -> logins.of(name, problems),
                name -> false,
                Duration.ofSeconds(20),
                RegistrySettings::isLoopback,
                () -> routes));
        fetcher = new Fetcher(store, List.of(registries));
    }

    @AfterEach
    void nobody_listens() {
        server.stop(0);
    }

    private interface Answer {
        void to(HttpExchange exchange) throws IOException;
    }

    private void on(String path, Answer answer) {
        server.createContext(path, exchange -> {
            try (exchange) {
                requests.add("%s %s %s"
                        .formatted(
                                exchange.getRequestURI(),
                                exchange.getRequestHeaders().getFirst("Authorization"),
                                exchange.getRequestHeaders().getFirst("Range")));
                answer.to(exchange);
            }
        });
    }

    private static void send(HttpExchange exchange, int status, byte[] body) throws IOException {
        exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
        exchange.getResponseBody().write(body);
    }

    private Reference name() {
        return Reference.parse(host + "/a/web:1");
    }

    @ParameterizedTest
    @CsvSource({"Basic, 200, 401", "Bearer, 401, 401", "Bearer, 200, 401", "Bearer, 200, 403"})
    void a_denial_names_why_credentials_were_missing(String scheme, int ofToken, int withToken) throws IOException {
        logins = (_, problems) -> {
            problems.accept("the helper failed");
            return Optional.empty();
        };
        on("/token", exchange -> send(exchange, ofToken, "{\"token\":\"t1\"}".getBytes(UTF_8)));
        on("/v2/a/web/", exchange -> {
            exchange.getResponseHeaders()
                    .set("WWW-Authenticate", "%s realm=\"http://%s/token\"".formatted(scheme, host));
            send(exchange, exchange.getRequestHeaders().containsKey("Authorization") ? withToken : 401, new byte[0]);
        });

        assertThatThrownBy(() -> registries.find(name())).hasMessage("it denied access, and the helper failed");
        assertThatThrownBy(() -> registries.find(name()))
                .as("with a kept token")
                .hasMessageContaining("the helper failed");
    }

    @Test
    void a_token_is_fetched_once_and_shown_then() throws IOException {
        on("/token", exchange -> send(exchange, 200, "{\"token\":\"t1\",\"expires_in\":300}".getBytes(UTF_8)));
        on("/v2/a/web/", exchange -> {
            if ("Bearer t1".equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
                send(exchange, 200, BLOB);
            } else {
                exchange.getResponseHeaders()
                        .set(
                                "WWW-Authenticate",
                                "Bearer realm=\"http://%s/token\",service=\"reg\",scope=\"repository:a/web:pull\""
                                        .formatted(host));
                send(exchange, 401, new byte[0]);
            }
        });
        fetcher.fetch(name(), LAYER);
        assertThat(store.blob(LAYER.digest())).isPresent();
        assertThat(requests.get(1))
                .startsWith("/token?scope=repository%3Aa%2Fweb%3Apull&service=reg Basic YW5uOnNlY3JldA==");
        assertThatThrownBy(() -> fetcher.fetch(name(), new Descriptor(MediaTypes.LAYER, Digest.of(new byte[3]), 3)))
                .isInstanceOf(ImageFault.class);
        assertThat(requests.stream().filter(request -> request.startsWith("/token")))
                .hasSize(1);
    }

    @Test
    void what_breaks_off_is_gone_on_with() throws IOException {
        on("/v2/a/web/blobs/", exchange -> {
            String range = exchange.getRequestHeaders().getFirst("Range");
            int from = range == null ? 0 : Integer.parseInt(range.replaceAll("\\D", ""));
            if (from > 0) {
                exchange.getResponseHeaders()
                        .set("Content-Range", "bytes %d-%d/%d".formatted(from, BLOB.length - 1, BLOB.length));
            }
            exchange.sendResponseHeaders(from > 0 ? 206 : 200, BLOB.length - from);
            int to = Math.min(BLOB.length, from + 100_000);
            exchange.getResponseBody().write(Arrays.copyOfRange(BLOB, from, to));
            exchange.getResponseBody().flush();
        });
        fetcher.fetch(name(), LAYER);
        assertThat(store.blob(LAYER.digest()).orElseThrow()).hasBinaryContent(BLOB);
        assertThat(requests).hasSizeBetween(3, 4);
        assertThat(requests.getLast()).contains("bytes=");
    }

    @Test
    void a_blob_that_is_another_one_is_refused() {
        byte[] other = BLOB.clone();
        other[7]++;
        on("/v2/a/web/blobs/", exchange -> send(exchange, 200, other));
        assertThatThrownBy(() -> fetcher.fetch(name(), LAYER)).hasMessageContaining("does not match its digest");
        assertThat(store.blob(LAYER.digest())).isEmpty();
        assertThat(store.used()).isZero();
    }

    @Test
    void nobody_else_is_told_the_login() throws IOException {
        on("/v2/a/web/blobs/", exchange -> {
            if (exchange.getRequestHeaders().containsKey("Authorization")) {
                exchange.getResponseHeaders()
                        .set(
                                "Location",
                                "http://localhost:%d/far"
                                        .formatted(server.getAddress().getPort()));
                send(exchange, 307, new byte[0]);
            } else {
                exchange.getResponseHeaders().set("WWW-Authenticate", "Basic realm=\"x\"");
                send(exchange, 401, new byte[0]);
            }
        });
        on("/far", exchange -> send(exchange, 200, BLOB));
        fetcher.fetch(name(), LAYER);
        assertThat(requests)
                .containsExactly(
                        "/v2/a/web/blobs/%s null null".formatted(LAYER.digest()),
                        "/v2/a/web/blobs/%s Basic YW5uOnNlY3JldA== null".formatted(LAYER.digest()),
                        "/far null null");
    }

    @Test
    void without_tls_only_this_machine_is_spoken_to() {
        on("/v2/a/web/blobs/", exchange -> {
            exchange.getResponseHeaders().set("Location", "http://example.com/far");
            send(exchange, 307, new byte[0]);
        });
        assertThatThrownBy(() -> fetcher.fetch(name(), LAYER)).hasMessageContaining("example.com does not use TLS");
    }

    @Test
    void what_the_registry_says_is_told_without_its_control_characters() {
        on(
                "/v2/a/web/manifests/",
                exchange -> send(
                        exchange,
                        403,
                        "{\"errors\":[{\"code\":\"DENIED\",\"message\":\"go \\u001b[2Jaway\"}]}".getBytes(UTF_8)));
        assertThatThrownBy(() -> fetcher.find(name()))
                .hasMessageContaining("denied access")
                .hasMessageContaining("(go  [2Jaway)");
    }

    @Test
    void a_request_is_repeated_while_the_registry_is_busy() throws IOException {
        on("/v2/a/web/blobs/", exchange -> {
            exchange.getResponseHeaders().set("Retry-After", "0");
            send(exchange, List.of(429, 503, 200).get(requests.size() - 1), requests.size() < 3 ? new byte[0] : BLOB);
        });
        fetcher.fetch(name(), LAYER);
        assertThat(store.blob(LAYER.digest())).isPresent();
        assertThat(requests).hasSize(3);
    }

    @Test
    void mirrors_are_asked_in_order_before_the_registry() throws IOException {
        routes = RegistryRoutes.of(
                List.of(host + "=" + host + "/empty", host + "=" + host + "/full"), "", List.of(), Map.of());
        on("/v2/", exchange -> send(exchange, 404, new byte[0]));
        on("/v2/full/a/web/blobs/", exchange -> send(exchange, 200, BLOB));
        fetcher.fetch(name(), LAYER);
        assertThat(registries.find(name())).isEmpty();
        assertThat(requests)
                .map(request -> request.split("/", -1)[2])
                .containsExactly("empty", "full", "empty", "empty", "full", "full", "a", "a");
    }

    @Test
    void credentials_are_tried_at_the_token_service() throws IOException {
        on("/token", exchange -> {
            boolean right =
                    "Basic Ym9iOnJpZ2h0".equals(exchange.getRequestHeaders().getFirst("Authorization"));
            send(exchange, right ? 200 : 401, "{\"token\":\"t1\"}".getBytes(UTF_8));
        });
        on("/v2/", exchange -> {
            exchange.getResponseHeaders()
                    .set("WWW-Authenticate", "Bearer realm=\"http://%s/token\",service=\"reg\"".formatted(host));
            send(exchange, exchange.getRequestHeaders().containsKey("Authorization") ? 200 : 401, new byte[0]);
        });
        assertThat(registries.accepts(host, new Login("bob", "right"))).isTrue();
        assertThat(registries.accepts(host, new Login("bob", "wrong"))).isFalse();
        assertThat(requests.get(1)).startsWith("/token?service=reg ");
        for (String alias : List.of("https://index.docker.io/v1/", "registry-1.docker.io", "docker.io")) {
            assertThat(Reference.registry(alias)).isEqualTo("docker.io");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "200, true, HEAD GET HEAD",
        "200, false, HEAD GET HEAD GET",
        "405, true, HEAD GET HEAD GET",
        "404, true, HEAD GET HEAD GET"
    })
    void a_known_tag_costs_no_get_if_head_describes_it(int status, boolean hasDigest, String expected)
            throws IOException {
        byte[] index = "{\"schemaVersion\":2,\"manifests\":[]}".getBytes(UTF_8);
        List<String> methods = new CopyOnWriteArrayList<>();
        on("/v2/a/web/manifests/", exchange -> {
            methods.add(exchange.getRequestMethod());
            exchange.getResponseHeaders().set("Content-Type", MediaTypes.INDEX);
            if (hasDigest) {
                exchange.getResponseHeaders()
                        .set("Docker-Content-Digest", Digest.of(index).toString());
            }
            if (exchange.getRequestMethod().equals("HEAD")) {
                exchange.getResponseHeaders().set("Content-Length", "" + index.length);
                send(exchange, status, new byte[0]);
            } else {
                send(exchange, 200, index);
            }
        });

        var image = new Descriptor(MediaTypes.INDEX, Digest.of(index), index.length);
        assertThat(List.of(fetcher.find(name()), fetcher.find(name()))).containsOnly(image);

        assertThat(store.blob(image.digest()).orElseThrow()).hasBinaryContent(index);
        assertThat(String.join(" ", methods)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"registry, 0", "redirect, 1", "token, 1"})
    void a_closed_address_is_contacted_only_for_a_trusted_registry(String way, int open) throws IOException {
        on("/far", exchange -> send(exchange, 200, "{\"token\":\"t1\"}".getBytes(UTF_8)));
        on("/v2/a/web/blobs/", exchange -> {
            exchange.getResponseHeaders().set("Location", "http://%s/far".formatted(host));
            exchange.getResponseHeaders().set("WWW-Authenticate", "Bearer realm=\"http://%s/far\"".formatted(host));
            boolean hasToken = exchange.getRequestHeaders().containsKey("Authorization");
            send(exchange, hasToken ? 200 : way.equals("token") ? 401 : 307, new byte[0]);
        });
        // The test has one address, which closes after the requests that stand for a public one.
        Predicate<InetAddress> isOpen = _ -> requests.size() < open;

        Registries confined = registries.within(new RegistryPolicy(_ -> false, isOpen, "is closed"));
        assertThatThrownBy(() -> confined.open(name(), LAYER, 0))
                .isInstanceOf(DeniedException.class)
                .hasMessage(host + " is closed");
        assertThat(requests).hasSize(open);

        Registries trusted = registries.within(new RegistryPolicy(host::equals, isOpen, "is closed"));
        trusted.open(name(), LAYER, 0).orElseThrow().close();
        assertThat(requests).anyMatch(request -> request.startsWith("/far"));
    }

    @Test
    void challenges_are_read() {
        assertThat(Challenge.parse("Bearer realm=\"https://a/t?x=1\", service=b,scope=\"r:a:pull,push\""))
                .contains(new Challenge(
                        "bearer", Map.of("realm", "https://a/t?x=1", "service", "b", "scope", "r:a:pull,push")));
        assertThat(Challenge.parse("Basic")).contains(new Challenge("basic", Map.of()));
        assertThat(Challenge.parse(null)).isEmpty();
        assertThat(Challenge.parse("x".repeat(10_000))).isEmpty();
    }
}
