package network.mycelium.containers.images.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import network.mycelium.containers.images.model.Reference;
import org.junit.jupiter.api.Test;

class RegistryRoutesTest {
    @Test
    void mirrors_serve_their_registry_in_order() {
        var routes = RegistryRoutes.of(
                List.of("https://a.example/", "quay.io=b.example/quay", "index.docker.io=c.example:5000"),
                "",
                List.of(),
                Map.of());
        assertThat(routes.mirrored(Reference.parse("nginx:1")))
                .map(Reference::toString)
                .containsExactly("a.example/library/nginx:1", "c.example:5000/library/nginx:1");
        assertThat(routes.mirrored(Reference.parse("quay.io/x/y")))
                .map(Reference::toString)
                .containsExactly("b.example/quay/x/y:latest");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> RegistryRoutes.of(List.of("a b"), "", List.of(), Map.of()))
                .withMessageContaining("mirror \"a b\"");
    }

    @Test
    void the_proxy_comes_from_the_setting_or_the_environment() throws IOException {
        var environment =
                Map.of("https_proxy", "proxy.example:3128", "NO_PROXY", ".corp.example, 192.0.2.0/25,one:5000");
        var routes = RegistryRoutes.of(List.of(), "", List.of(), environment);
        for (String host : List.of("xcorp.example", "192.0.2.128", "one:5001")) {
            assertThat(routes.proxies().select(URI.create("https://" + host)))
                    .contains(URI.create("http://proxy.example:3128"));
        }
        for (String host : List.of("a.CORP.example:1", "corp.example", "192.0.2.127", "one:5000", "localhost:1")) {
            assertThat(routes.proxies().select(URI.create("https://" + host)))
                    .as(host)
                    .isEmpty();
        }
        assertThat(routes.proxies().select(URI.create("http://a.example"))).isEmpty();
        assertThat(RegistryRoutes.of(List.of(), "http://own:1", List.of(), environment)
                        .proxies()
                        .select(URI.create("https://a.example")))
                .contains(URI.create("http://own:1"));
    }

    @Test
    void an_invalid_proxy_is_refused_without_its_password_and_only_where_it_is_needed() throws IOException {
        for (String proxy : List.of("socks5://ann:secret@host:1", "http://ann:secret @host")) {
            var routes = RegistryRoutes.of(
                    List.of(), "", List.of(), Map.of("HTTPS_PROXY", proxy, "NO_PROXY", "near.example"));
            for (String direct : List.of("https://localhost:5000/", "https://near.example/", "http://far.example/")) {
                assertThat(routes.proxies().select(URI.create(direct))).isEmpty();
            }
            assertThatIOException()
                    .isThrownBy(() -> routes.proxies().select(URI.create("https://far.example/")))
                    .withMessageContaining("registry.proxy")
                    .withMessageNotContaining("secret");
        }
    }

    @Test
    void the_authorities_of_the_host_are_trusted() {
        assertThat(RegistryRoutes.of(List.of(), "", List.of("/own"), Map.of()).authorities())
                .contains(Path.of("/own"), Path.of("/etc/ssl/certs/ca-certificates.crt"));
        assertThat(RegistryRoutes.of(List.of(), "", List.of(), Map.of("SSL_CERT_FILE", "/a", "SSL_CERT_DIR", "/b:/c"))
                        .authorities())
                .containsExactly(Path.of("/a"), Path.of("/b"), Path.of("/c"));
    }
}
