package network.mycelium.containers.images.registry;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import network.mycelium.containers.images.TestLayouts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A registry with its own certificate authority, behind a proxy. Only the proxy knows where the registry is.
class PrivateRegistryTest {
    private static final String HOST = "registry.invalid";
    private static final Login LOGIN = new Login("ann", "secret");
    private static final String CHALLENGE = "HTTP/1.1 407 Proxy Authentication Required\r\n"
            + "Proxy-Authenticate: Basic realm=\"proxy\"\r\nConnection: close\r\nContent-Length: 0\r\n\r\n";

    @TempDir
    Path home;

    private final List<String> tunnels = new CopyOnWriteArrayList<>();

    @Test
    void it_is_reached_through_the_proxy_once_its_authority_is_trusted() throws Exception {
        Path trusted = Files.createDirectory(home.resolve("trusted"));
        HttpsServer server = registry();
        try (var proxy = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            Thread.ofVirtual().start(() -> serve(proxy, server.getAddress(), _ -> true));
            Registries registries = through("127.0.0.1:" + proxy.getLocalPort(), trusted);
            assertThatIOException()
                    .isThrownBy(() -> registries.accepts(HOST, LOGIN))
                    .withMessageContaining("registry.invalid is from an unknown authority")
                    .withMessageContaining("registry.ca.files");

            String certificate = Files.readString(home.resolve("cert.pem")).replace("\n", "\r\n");
            Files.writeString(trusted.resolve("own.crt"), "\ufeff# Our CA\r\n" + certificate);
            assertThat(registries.accepts(HOST, LOGIN)).isTrue();
            assertThatIOException()
                    .isThrownBy(() -> registries.accepts("other.invalid", LOGIN))
                    .withMessageContaining("the certificate of other.invalid is invalid");
            assertThat(tunnels).contains("CONNECT registry.invalid:443 HTTP/1.1");
        } finally {
            server.stop(0);
        }
    }

    @Test
    void the_proxy_gets_its_password_and_a_wrong_one_only_once() throws Exception {
        HttpsServer server = registry();
        Path trusted = home.resolve("cert.pem");
        try (var proxy = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            Thread.ofVirtual()
                    .start(() -> serve(
                            proxy,
                            server.getAddress(),
                            head -> head.stream().anyMatch(authorization("ci:p@ss:1")::equalsIgnoreCase)));
            String address = "@127.0.0.1:" + proxy.getLocalPort();

            assertThatIOException()
                    .isThrownBy(() -> through("ci:guess" + address, trusted).accepts(HOST, LOGIN))
                    .withMessageContaining("the proxy requires a valid user and password")
                    .withMessageNotContaining("guess");
            assertThat(tunnels)
                    .filteredOn(authorization("ci:guess")::equalsIgnoreCase)
                    .hasSize(1);
            assertThat(through("ci:p%40ss:1" + address, trusted).accepts(HOST, LOGIN))
                    .isTrue();
        } finally {
            server.stop(0);
        }
    }

    private static String authorization(String login) {
        return "Proxy-Authorization: Basic " + Base64.getEncoder().encodeToString(login.getBytes(US_ASCII));
    }

    private static Registries through(String proxy, Path trusted) {
        var routes = RegistryRoutes.of(List.of(), proxy, List.of(trusted.toString()), Map.of());
        return new Registries(new RegistrySettings(
                (_, _) -> Optional.empty(), _ -> false, Duration.ofMinutes(1), _ -> true, () -> routes));
    }

    private HttpsServer registry() throws Exception {
        TestLayouts.need("openssl");
        TestLayouts.run("sh", "-c", """
                cd "$0" && openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=test \
                -addext subjectAltName=DNS:$1 -keyout key.pem -out cert.pem &&
                openssl pkcs12 -export -in cert.pem -inkey key.pem -passout pass:test -out keys.p12""", home, HOST);
        char[] password = "test".toCharArray();
        var keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(KeyStore.getInstance(home.resolve("keys.p12").toFile(), password), password);
        var tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), null, null);
        var server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        server.createContext("/v2/", exchange -> {
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        server.start();
        return server;
    }

    private void serve(ServerSocket proxy, InetSocketAddress target, Predicate<List<String>> admits) {
        while (!proxy.isClosed()) {
            try {
                Socket client = proxy.accept();
                var head = new BufferedReader(new InputStreamReader(client.getInputStream(), US_ASCII));
                List<String> lines =
                        head.lines().takeWhile(line -> !line.isEmpty()).toList();
                tunnels.addAll(lines);
                if (!admits.test(lines)) {
                    try (client) {
                        client.getOutputStream().write(CHALLENGE.getBytes(US_ASCII));
                    }
                    continue;
                }
                var server = new Socket(target.getAddress(), target.getPort());
                client.getOutputStream().write("HTTP/1.1 200 OK\r\n\r\n".getBytes(US_ASCII));
                Thread.ofVirtual().start(() -> copy(client, server));
                Thread.ofVirtual().start(() -> copy(server, client));
            } catch (IOException e) {
                tunnels.add(e.toString());
            }
        }
    }

    private void copy(Socket from, Socket to) {
        try (to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException e) {
            tunnels.add(e.toString());
        }
    }
}
