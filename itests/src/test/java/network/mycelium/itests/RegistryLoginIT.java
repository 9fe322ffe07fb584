package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.hosts.ContainerNetwork;
import network.mycelium.testkit.images.LayoutMaker;
import network.mycelium.testkit.images.TarMaker;
import org.json.JSONObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Credentials that an operator sets let another member pull a private image.
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("containers")
class RegistryLoginIT {
    /// Each host has the same registry on its own loopback.
    private static final String REGISTRY = "127.0.0.1:5100";

    @TempDir
    Path temp;

    private String manifest;

    @Test
    void a_login_is_checked_and_shared_until_it_is_removed() throws Exception {
        byte[] layer = new TarMaker().file("a", "x").bytes();
        String architecture = System.getProperty("os.arch").replace("aarch64", "arm64");
        manifest = new JSONObject(
                        new LayoutMaker(temp.resolve("layout")).image(architecture, layer, LayoutMaker.digest(layer)))
                .getString("digest");
        try (var network = new ContainerNetwork(temp, 2);
                AutoCloseable _ = network.host(0).call(this::registry);
                AutoCloseable _ = network.host(1).call(this::registry)) {
            for (NodeProcess node : network.nodes) {
                node.send("component", "load", "containers").ok();
            }
            NodeProcess member = network.nodes.get(1);
            assertThat(member.send("container", "pull", REGISTRY + "/tool:1").err())
                    .contains("container login");
            assertThat(login(network, "wrong").err()).contains("refused the user ann", "Nothing was stored");
            assertThat(login(network, "secret").ok().out()).contains("as a secret of the network");

            await().atMost(SOON)
                    .until(() -> rows(member, "container", "secret", "list").size() == 1);
            assertThat(member.send("container", "pull", REGISTRY + "/tool:1")
                            .ok()
                            .out())
                    .contains(manifest);

            network.container("login", REGISTRY).ok();
            await().atMost(SOON)
                    .until(() -> rows(member, "container", "secret", "list").isEmpty());
            assertThat(member.send("container", "pull", REGISTRY + "/other:1").err())
                    .contains("denied access");
        }
    }

    private NodeProcess.Answer login(ContainerNetwork network, String password) throws IOException {
        Path file = Files.writeString(temp.resolve("password"), password + "\r\n");
        return network.container("login", "http://" + REGISTRY + "/v2/", "--user", "ann", "--file", file.toString());
    }

    private AutoCloseable registry() throws IOException {
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 5100), 0);
        server.createContext("/v2/", this::answer);
        server.start();
        return () -> server.stop(0);
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String name = exchange.getRequestURI().getPath().replaceFirst(".*/", "");
            if (!"Basic YW5uOnNlY3JldA==".equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
                exchange.getResponseHeaders().set("WWW-Authenticate", "Basic realm=\"test\"");
                exchange.sendResponseHeaders(401, -1);
                return;
            }
            exchange.sendResponseHeaders(200, 0);
            if (!name.isEmpty()) {
                String digest = name.contains(":") ? name : manifest;
                Files.copy(temp.resolve("layout/blobs").resolve(digest.replace(':', '/')), exchange.getResponseBody());
            }
        }
    }
}
