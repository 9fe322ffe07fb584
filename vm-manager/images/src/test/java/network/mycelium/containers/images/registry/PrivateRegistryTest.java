package network.mycelium.containers.images.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.testing.ProxiedServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A registry with its own certificate authority, behind a proxy. Only the proxy knows where the registry is.
class PrivateRegistryTest {
    private static final String HOST = "registry.corp.invalid";
    private static final Login LOGIN = new Login("ann", "secret");

    @TempDir
    Path home;

    @Test
    void it_is_reached_through_the_proxy_once_its_authority_is_trusted() throws Exception {
        Path trusted = Files.createDirectory(home.resolve("trusted"));
        try (ProxiedServer server = registry()) {
            Registries registries = through(server.proxy(), trusted);
            assertThatIOException()
                    .isThrownBy(() -> registries.accepts(HOST, LOGIN))
                    .withMessageContaining(HOST + " is from an unknown authority")
                    .withMessageContaining("registry.ca.files");

            String certificate = Files.readString(server.authority()).replace("\n", "\r\n");
            Files.writeString(trusted.resolve("own.crt"), "\ufeff# Our CA\r\n" + certificate);
            assertThat(registries.accepts(HOST, LOGIN)).isTrue();
            assertThatIOException()
                    .isThrownBy(() -> registries.accepts("other.invalid", LOGIN))
                    .withMessageContaining("the certificate of other.invalid is invalid");
            assertThat(server.proxied()).contains("CONNECT " + HOST + ":443 HTTP/1.1");
        }
    }

    @Test
    void the_proxy_gets_its_password_and_a_wrong_one_only_once() throws Exception {
        try (ProxiedServer server = registry()) {
            server.requireLogin("ci:p@ss:1");
            assertThatIOException()
                    .isThrownBy(() -> through("ci:guess@" + server.proxy(), server.authority())
                            .accepts(HOST, LOGIN))
                    .withMessageContaining("the proxy requires a valid user and password")
                    .withMessageNotContaining("guess");
            assertThat(server.proxied())
                    .filteredOn(ProxiedServer.authorization("ci:guess")::equalsIgnoreCase)
                    .hasSize(1);
            assertThat(through("ci:p%40ss:1@" + server.proxy(), server.authority())
                            .accepts(HOST, LOGIN))
                    .isTrue();
        }
    }

    private static Registries through(String proxy, Path trusted) {
        var routes = RegistryRoutes.of(List.of(), proxy, List.of(trusted.toString()), Map.of());
        return new Registries(new RegistrySettings(
                (_, _) -> Optional.empty(), _ -> false, Duration.ofMinutes(1), _ -> true, () -> routes));
    }

    private ProxiedServer registry() throws Exception {
        var server = new ProxiedServer(home.resolve("keys"));
        server.serve("/v2/", exchange -> exchange.sendResponseHeaders(200, -1));
        return server;
    }
}
