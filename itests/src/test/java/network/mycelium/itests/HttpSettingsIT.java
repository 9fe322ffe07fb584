package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.FileInputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import network.mycelium.testkit.NodeProcess;
import org.json.JSONObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Where the HTTP API listens, and what is left when it is unloaded.
@Tag("web")
class HttpSettingsIT {
    @TempDir
    Path home;

    private void set(String... lines) throws IOException {
        Files.createDirectories(home.resolve("config"));
        Files.writeString(home.resolve("config/network.mycelium.http.conf"), String.join("\n", lines) + "\n");
    }

    private int port() throws IOException {
        return Integer.parseInt(Files.readString(home.resolve("run/http-port")));
    }

    private SSLContext trust(Path certificate) throws Exception {
        var store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        try (var in = new FileInputStream(certificate.toFile())) {
            store.setCertificateEntry(
                    "node", CertificateFactory.getInstance("X.509").generateCertificate(in));
        }
        var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        var context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }

    private static String threads(NodeProcess node) throws Exception {
        return node.jcmd("Thread.print");
    }

    @Test
    void it_listens_elsewhere_with_tls_only_and_leaves_nothing_behind() throws Exception {
        set("host = 0.0.0.0", "port = 0");
        try (var node = NodeProcess.start(home)) {
            node.send("component", "load", "http").ok();
            assertThat(home.resolve("run/http-port")).doesNotExist();
            await().untilAsserted(() -> assertThat(node.send("node", "health").err())
                    .contains("HTTP does not listen", "unencrypted. Set tls"));

            set("host = 127.0.0.1", "port = 0", "tls = true");
            await().until(() -> Files.exists(home.resolve("run/http-port")));
            var made = node.send("http", "token", "new", "reader", "--json").ok();
            String token = new JSONObject(made.out()).getString("token");
            try (var client = HttpClient.newBuilder()
                    .sslContext(trust(home.resolve("state/http/certificate.pem")))
                    .build()) {
                var answer = client.send(
                        HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + port() + "/api/v1/status"))
                                .header("Authorization", "Bearer " + token)
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
                assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
            }
            assertThat(threads(node)).contains("\"http");

            int port = port();
            node.send("component", "unload", "http").ok();
            assertThatThrownBy(() -> new Socket(InetAddress.getLoopbackAddress(), port).close())
                    .isInstanceOf(ConnectException.class);
            await().untilAsserted(() -> assertThat(threads(node)).doesNotContain("\"http"));
            assertThat(node.send("http", "status").exit())
                    .as("its component is not loaded")
                    .isEqualTo(78);
        }
    }

    /// Its connection ends with it, and whoever waits there for the answer is interrupted.
    @Test
    void who_unloads_it_over_itself_leaves_nothing_behind_either() throws Exception {
        set("port = 0");
        try (var node = NodeProcess.start(home);
                var client = HttpClient.newHttpClient()) {
            node.send("component", "load", "http").ok();
            var made = node.send("http", "token", "new", "operator", "--access", "full", "--json")
                    .ok();
            var answer = client.sendAsync(
                    HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port() + "/api/v1/component/unload"))
                            .header("Authorization", "Bearer " + new JSONObject(made.out()).getString("token"))
                            .header("Content-Type", "application/json")
                            .POST(HttpRequest.BodyPublishers.ofString("{\"words\": [\"http\"]}"))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
            await().untilAsserted(() -> assertThat(
                            node.send("component", "history", "http").ok().out())
                    .contains("UNLOADED"));
            assertThat(answer.handle((given, cut) -> true))
                    .as("answered or cut")
                    .succeedsWithin(SOON);
            await().untilAsserted(() -> assertThat(threads(node)).doesNotContain("\"http"));
            assertThat(node.send("component", "history", "http").ok().out()).doesNotContain("LEAKED");
            assertThat(node.send("component", "list").ok().out()).doesNotContain("http");
        }
    }
}
