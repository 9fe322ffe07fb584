package network.mycelium.repository.maven;

import static network.mycelium.repository.maven.MavenFixture.bundle;
import static network.mycelium.repository.maven.MavenFixture.byId;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.sonatype.plexus.components.cipher.DefaultPlexusCipher;

/// `settings.xml` against a repository on a loopback web server.
class MavenSettingsTest {
    private static final String APP = "mvn:org.example/app/1.0";

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private volatile Predicate<HttpExchange> authorized = _ -> true;
    private MavenFixture maven;
    private HttpServer server;
    private String url;

    @BeforeEach
    void start(@TempDir Path temp) throws IOException {
        maven = new MavenFixture(temp);
        maven.deploy("app", "1.0", bundle("app", "1.0.0"));
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", this::serve);
        server.start();
        url = "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            requests.add(exchange.getRequestURI().toString());
            Path file = maven.remote.resolve(exchange.getRequestURI().getPath().substring(1));
            if (!authorized.test(exchange)) {
                exchange.getResponseHeaders().add("WWW-Authenticate", "Basic realm=\"test\"");
                exchange.sendResponseHeaders(401, -1);
            } else if (Files.isRegularFile(file)) {
                exchange.sendResponseHeaders(200, Files.size(file));
                Files.copy(file, exchange.getResponseBody());
            } else {
                exchange.sendResponseHeaders(404, -1);
            }
        }
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private String server(String id, String content) {
        return "<servers><server><id>%s</id>%s</server></servers>".formatted(id, content);
    }

    @Test
    void a_mirror_is_used_with_the_encrypted_password_of_its_server() throws Exception {
        String login = "Basic " + Base64.getEncoder().encodeToString("ada:secret".getBytes(StandardCharsets.UTF_8));
        authorized = exchange -> login.equals(exchange.getRequestHeaders().getFirst("Authorization"));
        String mirror = "<mirrors><mirror><id>m</id><mirrorOf>*</mirrorOf><url>" + url + "</url></mirror></mirrors>";
        maven.settings(url + "/unused", mirror);
        assertThatThrownBy(() -> maven.convert(APP)).hasMessageContaining("401");

        var cipher = new DefaultPlexusCipher();
        Files.writeString(
                maven.directory.resolve("settings-security.xml"),
                "<settingsSecurity><master>%s</master></settingsSecurity>"
                        .formatted(cipher.encryptAndDecorate("master", "settings.security")));
        String password = cipher.encryptAndDecorate("secret", "master");
        maven.settings(
                url + "/unused", mirror + server("m", "<username>ada</username><password>" + password + "</password>"));
        assertThat(byId(maven.convert(APP))).containsOnlyKeys("app 1.0.0");
        assertThat(requests).noneMatch(request -> request.contains("unused"));
    }

    @Test
    void a_server_receives_its_headers() throws Exception {
        authorized = exchange -> "t".equals(exchange.getRequestHeaders().getFirst("Private-Token"));
        maven.settings(url, server("central", """
                <configuration><httpHeaders><property><name>Private-Token</name><value>t</value></property>
                </httpHeaders></configuration>"""));
        assertThat(byId(maven.convert(APP))).containsOnlyKeys("app 1.0.0");
    }

    @Test
    void requests_go_through_the_proxy() throws Exception {
        maven.settings(url, """
                <proxies><proxy><id>p</id><protocol>http</protocol><host>127.0.0.1</host><port>%d</port></proxy></proxies>
                """.formatted(server.getAddress().getPort()));
        maven.convert(APP);
        // Only a proxy is sent absolute URLs.
        assertThat(requests).isNotEmpty().allMatch(request -> request.startsWith(url));
    }

    @Test
    void offline_uses_the_local_repository_alone() throws Exception {
        maven.settings(url, "<offline>true</offline>");
        assertThatThrownBy(() -> maven.convert(APP)).hasMessageContaining("offline");
        assertThat(requests).isEmpty();

        maven.settings(url, "");
        maven.convert(APP);
        requests.clear();
        maven.settings(url, "<offline>true</offline>");
        assertThat(byId(maven.convert(APP))).containsOnlyKeys("app 1.0.0");
        assertThat(requests).isEmpty();
    }

    @Test
    void a_repository_in_the_coordinates_is_asked_and_one_in_a_pom_is_not() throws Exception {
        maven.settings(maven.directory.resolve("empty").toUri().toString(), "");
        assertThat(byId(maven.convert("mvn:" + url + "!org.example/app/1.0"))).containsOnlyKeys("app 1.0.0");

        maven.settings(maven.remote.toUri().toString(), "");
        maven.deploy("lib", "1.0", bundle("lib", "1.0.0"));
        String repository = "<repositories><repository><id>x</id><url>" + url + "</url></repository></repositories>";
        maven.put(
                "lib/1.0/lib-1.0.pom",
                MavenFixture.pom("lib", "1.0", MavenFixture.dependency("gone", "1", ""))
                        .replace("</project>", repository + "</project>"));
        requests.clear();
        assertThatThrownBy(() -> maven.convert("mvn:org.example/lib/1.0")).hasMessageContaining("gone");
        assertThat(requests).isEmpty();
    }

    @Test
    void a_downloaded_features_file_may_not_name_local_files() throws Exception {
        Path jar = Files.write(maven.directory.resolve("local.jar"), bundle("local", "1.0.0"));
        String features = "<features><feature name=\"f\"><bundle>%s</bundle></feature></features>";
        maven.put("features.xml", features.formatted(url + "/org/example/app/1.0/app-1.0.jar"));
        assertThat(byId(maven.convert(url + "/org/example/features.xml")))
                .containsOnlyKeys("app 1.0.0", "karaf.feature.f 0.0.0");
        maven.put("features.xml", features.formatted(jar.toUri()));
        assertThatThrownBy(() -> maven.convert(url + "/org/example/features.xml"))
                .hasMessageContaining("may not name local files");
    }

    @Test
    void broken_settings_fail_the_command_and_the_health_check() throws Exception {
        assertThat(maven.converter.look().problems()).isEmpty();
        maven.settings(url, "<unclosed>");
        assertThatThrownBy(() -> maven.convert(APP)).hasMessageContaining("settings.xml are not valid");
        assertThat(maven.converter.look().problems()).hasSize(1);
        assertThat(maven.converter.read().toString()).contains("mycelium_maven_conversions_total", "failed");
    }
}
