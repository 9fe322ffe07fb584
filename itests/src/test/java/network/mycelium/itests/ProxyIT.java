package network.mycelium.itests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.mycelium.testing.ProxiedServer.respond;
import static network.mycelium.testkit.TestNetwork.awaitActive;
import static network.mycelium.testkit.TestNetwork.direct;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import network.mycelium.testing.ProxiedServer;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestBundle;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.images.LayoutMaker;
import network.mycelium.testkit.images.TarMaker;
import org.json.JSONObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A node in a company's network: only a proxy with a password knows the servers, and a private CA certifies them.
@Tag("core")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ProxyIT {
    @TempDir
    Path temp;

    private ProxiedServer server;
    private Path files;

    @Test
    void every_kind_of_server_is_reached_through_the_proxy_with_a_private_authority() throws Exception {
        files = Files.createDirectory(temp.resolve("files"));
        try (var started = new ProxiedServer(temp.resolve("keys"));
                var network = new TestNetwork(temp)) {
            server = started;
            server.requireLogin("node:secret");
            server.serve(
                    "/",
                    exchange -> send(
                            exchange,
                            files.resolve(exchange.getRequestURI().getPath().substring(1))));
            List<String> environment = List.of(
                    "env",
                    "HTTPS_PROXY=http://node:secret@" + server.proxy(),
                    "NO_PROXY=localhost",
                    "SSL_CERT_DIR=" + server.authority().getParent());
            NodeProcess node = network.node("founder", environment);
            network.init(node);

            joinBySeed(node, network.node("member", environment));
            loadFromRepository(node);
            installInShell(node);
            importFromMaven(node);
            pullFromRegistry(node);
            direct(node, "telemetry");
            awaitActive(node, "telemetry");
            scrapeExporter(node);
            notifyWebhook(node);

            assertThat(List.of("seed", "repository", "shell", "maven", "sources", "registry", "exporter", "webhook"))
                    .map(name -> "CONNECT " + name + ".corp.invalid:443 HTTP/1.1")
                    .isSubsetOf(server.proxied());
        }
    }

    private static void send(HttpExchange exchange, Path file) throws IOException {
        boolean exists = Files.isRegularFile(file);
        respond(exchange, exists ? 200 : 404, exists ? Files.readAllBytes(file) : new byte[0]);
    }

    private void joinBySeed(NodeProcess founder, NodeProcess member) throws IOException {
        founder.send(
                        "network",
                        "invite",
                        "--seed-spore",
                        files.resolve("home.spore").toString())
                .ok();
        member.send("network", "join", "--seed-spore", "https://seed.corp.invalid/home.spore", "--name", "member")
                .ok();
        TestNetwork.awaitAlive(founder, "member");
    }

    private void loadFromRepository(NodeProcess node) throws IOException {
        node.send("repo", "keygen", temp.resolve("publisher.key").toString()).ok();
        publish(
                node,
                "repo",
                TestBundle.named("test.shop", "1.0.0")
                        .component("shop")
                        .write(temp)
                        .toString());
        node.send("repo", "add", "https://repository.corp.invalid/repo", "--unsigned")
                .ok();
        node.send("component", "load", "shop").ok();
        awaitActive(node, "shop");
    }

    private void publish(NodeProcess node, String repository, String source) throws IOException {
        String key = temp.resolve("publisher.key").toString();
        node.send("repo", "publish", files.resolve(repository).toString(), source, "--key", key)
                .ok();
    }

    private void installInShell(NodeProcess node) throws IOException {
        Files.move(TestBundle.named("test.tool", "1.0.0").write(temp), files.resolve("tool.jar"));
        assertThat(node.send("felix:install", "https://shell.corp.invalid/tool.jar")
                        .ok()
                        .out())
                .contains("Bundle ID");
    }

    private void importFromMaven(NodeProcess node) throws IOException {
        Path artifact = Files.createDirectories(files.resolve("maven/org/example/library/1.0"));
        Files.move(TestBundle.named("test.library", "1.0.0").write(temp), artifact.resolve("library-1.0.jar"));
        Files.writeString(files.resolve("features.xml"), """
                <features name="test" xmlns="http://karaf.apache.org/xmlns/features/v1.4.0">
                  <feature name="app" version="1.0.0">
                    <bundle>mvn:org.example/library/1.0</bundle>
                    <bundle>https://sources.corp.invalid/tool.jar</bundle>
                  </feature>
                </features>""");
        Path settings = Files.writeString(temp.resolve("settings.xml"), """
                <settings>
                  <localRepository>%s</localRepository>
                  <mirrors>
                    <mirror><id>corp</id><mirrorOf>*</mirrorOf><url>https://maven.corp.invalid/maven</url></mirror>
                  </mirrors>
                </settings>""".formatted(temp.resolve("m2")));
        node.send("node", "config", "network.mycelium.repository.maven", "settings=" + settings)
                .ok();
        node.send("component", "load", "maven").ok();
        assertThat(node.send("maven", "settings").ok().out())
                .contains("by the proxy " + server.proxy())
                .doesNotContain("secret");
        publish(node, "imported", files.resolve("features.xml").toString());
    }

    private void pullFromRegistry(NodeProcess node) throws IOException {
        byte[] layer = new TarMaker().file("a", "x").bytes();
        String architecture = System.getProperty("os.arch").replace("aarch64", "arm64");
        Path layout = temp.resolve("layout");
        String manifest = new JSONObject(new LayoutMaker(layout).image(architecture, layer, LayoutMaker.digest(layer)))
                .getString("digest");
        server.serve("/v2/", exchange -> {
            String name = exchange.getRequestURI().getPath().replaceFirst(".*/", "");
            send(exchange, layout.resolve("blobs").resolve((name.equals("1") ? manifest : name).replace(':', '/')));
        });
        node.send("component", "load", "containers").ok();
        assertThat(node.send("container", "pull", "registry.corp.invalid/tool:1")
                        .ok()
                        .out())
                .contains(manifest);
    }

    private void scrapeExporter(NodeProcess node) throws IOException {
        Files.writeString(files.resolve("metrics"), "pump_rpm 7\n");
        JSONObject added = rows(node, "metrics", "scrape", "add", "pump", "https://exporter.corp.invalid/metrics")
                .getFirst();
        assertThat(added.getString("problem")).isEmpty();
        assertThat(added.getInt("samples")).isEqualTo(1);
    }

    private void notifyWebhook(NodeProcess node) throws IOException {
        List<JSONObject> received = new CopyOnWriteArrayList<>();
        server.serve("/hook", exchange -> {
            received.add(new JSONObject(new String(exchange.getRequestBody().readAllBytes(), UTF_8)));
            respond(exchange, 200, new byte[0]);
        });
        // The matcher keeps the host's own alerts away.
        node.send("alert", "channel", "ops", "--webhook", "https://webhook.corp.invalid/hook", "--match", "team=none")
                .ok();
        node.await("the channel").until(() -> rows(node, "alert", "channels").size() == 1);
        node.send("alert", "test", "ops").ok();
        assertThat(received).extracting(payload -> payload.get("version")).containsExactly("4");
    }
}
