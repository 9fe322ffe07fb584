package network.mycelium.kubernetes.core.ingress;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.mycelium.kubernetes.core.ingress.IngressCluster.annotated;
import static network.mycelium.kubernetes.core.ingress.IngressCluster.backend;
import static network.mycelium.kubernetes.core.ingress.IngressCluster.ingress;
import static network.mycelium.kubernetes.core.ingress.IngressCluster.rule;
import static network.mycelium.kubernetes.core.object.JsonObject.object;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.testing.KubernetesPrograms;
import network.mycelium.testkit.FreePorts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The real Traefik with the generated arguments and file, on the loopback interface.
@Tag("slow")
class TraefikTest {
    private static final List<String> AWKWARD_PATHS =
            List.of("/a\")||PathPrefix(\"", "/b`)||PathPrefix(`", "/{{len}}", "/c\\d", "/größe", "/e.*");

    @TempDir
    Path temp;

    private final IngressCluster cluster = new IngressCluster();
    private final List<AutoCloseable> started = new ArrayList<>();
    private int http;
    private int https;

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable each : started) {
            each.close();
        }
    }

    @Test
    void requests_reach_the_backends_that_the_ingress_specification_names() throws Exception {
        for (String name : List.of("root", "prefix", "exact", "characters", "wildcard", "fallback", "text")) {
            startBackend(name);
        }
        cluster.writes.upsert(ingress(
                "shop",
                "site",
                rule("shop.example", "Prefix", "/", "root"),
                rule("shop.example", "Prefix", "/api/", "prefix"),
                rule("shop.example", "Exact", "/api", "exact"),
                rule("shop.example", "ImplementationSpecific", "/img", "characters"),
                rule("shop.example", "Prefix", "/admin", "absent"),
                rule("*.example", "Prefix", "/a/longer/path", "wildcard")));
        cluster.writes.upsert(ingress("shop", "rest").withAt(List.of("spec", "defaultBackend"), backend("fallback")));
        for (String path : AWKWARD_PATHS) {
            cluster.writes.upsert(
                    ingress("shop", "text" + AWKWARD_PATHS.indexOf(path), rule("text.test", "Exact", path, "text")));
        }
        startTraefik();

        awaitResponse("shop.example", "/", "root 200");
        assertThat(get("SHOP.example:80", "/apiary")).isEqualTo("root 200");
        assertThat(get("shop.example", "/api")).isEqualTo("exact 200");
        assertThat(get("shop.example", "/api/")).isEqualTo("prefix 200");
        assertThat(get("shop.example", "/api/v1")).isEqualTo("prefix 200");
        assertThat(get("shop.example", "/imgs")).isEqualTo("characters 200");
        assertThat(get("shop.example", "/admin")).endsWith(" 503");
        assertThat(get("shop.example", "/a/longer/path")).isEqualTo("root 200");
        assertThat(get("blog.example", "/a/longer/path")).isEqualTo("wildcard 200");
        for (String host : List.of("a.blog.example", "example", "blogxexample", "text.test")) {
            assertThat(get(host, "/a/longer/path")).as(host).isEqualTo("fallback 200");
        }
        assertThat(get("text.test", "/else")).isEqualTo("fallback 200");
        for (String path : List.of("/{{len}}", "/größe", "/e.*", "/b`)||PathPrefix(`")) {
            String encoded = URLEncoder.encode(path, UTF_8)
                    .replace("%2F", "/")
                    .replace("%28", "(")
                    .replace("%29", ")");
            assertThat(get("text.test", encoded)).as(path).isEqualTo("text 200");
        }
        assertThat(Files.readString(temp.resolve("log"))).doesNotContain("ERR");
    }

    @Test
    void a_new_file_takes_effect_with_its_certificate() throws Exception {
        startBackend("root");
        cluster.writes.upsert(ingress("shop", "empty"));
        startTraefik();
        awaitResponse("shop.example", "/", "404 page not found\n 404");

        run(
                "openssl",
                "req",
                "-x509",
                "-newkey",
                "ec",
                "-pkeyopt",
                "ec_paramgen_curve:P-256",
                "-nodes",
                "-subj",
                "/CN=shop.example",
                "-addext",
                "subjectAltName=DNS:shop.example",
                "-keyout",
                "tls.key",
                "-out",
                "tls.crt");
        cluster.writes.upsert(Kind.SECRET
                .newObject("shop", "tls")
                .with("data", object("tls.crt", asSaved("tls.crt"), "tls.key", asSaved("tls.key"))));
        cluster.writes.upsert(annotated(
                        ingress("shop", "site", rule("shop.example", "Prefix", "/", "root")),
                        "traefik.ingress.kubernetes.io/router.tls",
                        "true")
                .withAt(List.of("spec", "tls"), List.of(object("secretName", "tls"))));
        writeRoutes();

        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(curl(
                                "--cacert", "tls.crt", "--connect-to", "::127.0.0.1:" + https, "https://shop.example/"))
                        .isEqualTo("root 200"));
        assertThat(get("shop.example", "/")).endsWith(" 404");
    }

    /// With CRLF, and with text that would break Traefik's template.
    private String asSaved(String file) throws IOException {
        String text = "\uFEFF{{ comment\n" + Files.readString(temp.resolve(file));
        return Base64.getEncoder().encodeToString(text.replace("\n", "\r\n").getBytes(UTF_8));
    }

    private void startBackend(String name) throws IOException {
        var server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        started.add(server);
        cluster.addService("shop", name, server.getLocalPort());
        Thread.ofVirtual().start(() -> {
            while (!server.isClosed()) {
                try (Socket socket = server.accept()) {
                    var _ = socket.getInputStream().read(new byte[8192]);
                    socket.getOutputStream().write(("HTTP/1.0 200 OK\r\n\r\n" + name).getBytes(UTF_8));
                } catch (IOException e) {
                    // The test has closed the server.
                }
            }
        });
    }

    private void writeRoutes() throws IOException {
        Path next = Files.writeString(temp.resolve("next"), new TraefikConfig(cluster.store).text());
        Files.move(
                next,
                Files.createDirectories(temp.resolve("routes")).resolve(TraefikObjects.FILE),
                StandardCopyOption.ATOMIC_MOVE);
    }

    private void startTraefik() throws IOException {
        writeRoutes();
        var ports = new FreePorts(2);
        started.add(ports);
        http = ports.numbers().getFirst();
        https = ports.numbers().getLast();
        Stream<String> arguments = TraefikObjects.arguments().stream()
                .map(argument -> argument.replace("=:" + TraefikObjects.HTTP_PORT, "=127.0.0.1:" + http)
                        .replace("=:" + TraefikObjects.HTTPS_PORT, "=127.0.0.1:" + https)
                        .replace("=:" + TraefikObjects.PING_PORT, "=127.0.0.1:0")
                        .replace(
                                TraefikObjects.DIRECTORY, temp.resolve("routes").toString()));
        var builder = new ProcessBuilder(
                Stream.concat(Stream.of(KubernetesPrograms.path("traefik").toString()), arguments)
                        .toList());
        builder.environment().clear();
        Process traefik = builder.directory(temp.toFile())
                .redirectErrorStream(true)
                .redirectOutput(temp.resolve("log").toFile())
                .start();
        started.add(() -> traefik.destroyForcibly().waitFor());
    }

    private void awaitResponse(String host, String path, String expected) {
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(get(host, path))
                        .as(Files.readString(temp.resolve("log")))
                        .isEqualTo(expected));
    }

    /// The body and the status.
    private String get(String host, String path) throws Exception {
        return curl("--header", "Host: " + host, "http://127.0.0.1:" + http + path);
    }

    private String curl(String... arguments) throws Exception {
        return run(Stream.concat(
                        Stream.of("curl", "-q", "-sS", "--noproxy", "*", "--write-out", " %{http_code}"),
                        Stream.of(arguments))
                .toArray(String[]::new));
    }

    private String run(String... command) throws Exception {
        Process process = new ProcessBuilder(command)
                .directory(temp.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        process.waitFor();
        return output;
    }
}
