package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.mycelium.testkit.NodeProcess;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Unmodified features from Maven Central do on a node what they do on Karaf, under the same Java. Each row is
/// installed, called, restarted, called again and removed. `-Dkaraf.rows=REGEX` selects rows.
@Tag("core")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class KarafFeaturesIT {
    @TempDir
    static Path temp;

    private static final Map<KarafRow, Path> APPLICATIONS = new HashMap<>();

    private static Map<String, Path> jars;
    private static int port;
    private static KarafProcess karaf;
    private static NodeProcess node;
    private static NodeContents empty;

    static List<KarafRow> rows() throws IOException {
        return KarafRow.all().stream()
                .filter(row -> row.name().matches(System.getProperty("karaf.rows", ".*")))
                .toList();
    }

    static int freePort() throws IOException {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    @BeforeAll
    static void fetch() throws Exception {
        Stream<String> apis = rows().stream().flatMap(row -> row.words("api").stream());
        jars = MavenCentral.fetch(
                Stream.concat(Stream.of(KarafProcess.ARCHIVE), apis).distinct().toList(), temp.resolve("jars"));
        port = freePort();
    }

    @AfterAll
    static void stop() throws Exception {
        if (karaf != null) {
            karaf.close();
        }
        if (node != null) {
            node.close();
        }
    }

    /// The same files go into Karaf's `etc` and the node's `config`.
    private static Map<String, String> settings() {
        String http = "org.osgi.service.http.port = " + port + "\n";
        return Map.of(
                "org.ops4j.pax.web.cfg", http + "org.ops4j.pax.web.listening.addresses = 127.0.0.1\n",
                "org.apache.felix.http.cfg", http + "org.apache.felix.http.host = 127.0.0.1\n",
                "users.properties", "karaf = secret,admin,viewer\n");
    }

    private static KarafProcess karaf() throws Exception {
        if (karaf == null) {
            karaf = new KarafProcess(jars.get(KarafProcess.ARCHIVE), temp.resolve("karaf"), settings());
            assertThat(karaf.send("boot")).isEqualTo("ok");
        }
        return karaf;
    }

    private static NodeProcess node() throws Exception {
        if (node == null) {
            Path config = Files.createDirectories(temp.resolve("home/config"));
            for (var file : settings().entrySet()) {
                Files.writeString(config.resolve(file.getKey()), file.getValue());
            }
            node = NodeProcess.start(temp.resolve("home"));
            node.send("repo", "keygen", temp.resolve("key.pem").toString()).ok();
            node.send("component", "load", "maven").ok();
            empty = NodeContents.of(node);
        }
        // Otherwise a server would listen on all addresses.
        assertThat(node.send("node", "config", "org.ops4j.pax.web").ok().out()).contains("127.0.0.1");
        return node;
    }

    /// The features file of the row's application.
    private static Path application(KarafRow row) throws Exception {
        if (!APPLICATIONS.containsKey(row)) {
            Path directory = temp.resolve(row.feature());
            Map<String, String> headers = new HashMap<>();
            row.entries("header").map(header -> header.value().split(": ", 2)).forEach(h -> headers.put(h[0], h[1]));
            Path bundle = ProbeBundle.build(
                    directory,
                    row.bundle() + ".Probe",
                    row.source().replace("@PORT@", Integer.toString(port)),
                    row.words("api").stream().map(jars::get).toList(),
                    headers,
                    row.files());
            String features = row.featuresFile(bundle.toUri().toString());
            APPLICATIONS.put(row, Files.writeString(directory.resolve("features.xml"), features));
        }
        return APPLICATIONS.get(row);
    }

    @Test
    void at_least_30_rows_work_on_karaf() throws IOException {
        assertThat(KarafRow.all())
                .filteredOn(row -> row.value("karaf-fails").isEmpty())
                .hasSizeGreaterThanOrEqualTo(30);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("rows")
    void on_karaf(KarafRow row) throws Exception {
        String features = application(row).toUri().toString();
        int before = karaf().log().length();
        try {
            assertThat(karaf.send("install", features, row.feature())).isEqualTo("ok");
            if (!row.value("karaf-fails").isEmpty()) {
                assertLogged(List.of(row.value("karaf-fails")), karaf.log());
                return;
            }
            assertThat(karaf.send("call"))
                    .as("with the log of Karaf:%n%s", karaf.log().substring(before))
                    .isEqualTo("result: " + row.value("returns"));
            assertThat(karaf.send("restart")).isEqualTo("ok");
            assertThat(karaf.send("call")).as("after the restart").isEqualTo("result: " + row.value("returns"));
            assertLogged(row.words("logs"), karaf.log());
        } finally {
            assertThat(karaf.send("remove", features, row.feature())).isEqualTo("ok");
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("rows")
    void on_a_node(KarafRow row) throws Exception {
        String repository = temp.resolve("repository").toString();
        String key = temp.resolve("key.pem").toString();
        node().send(
                        "repo",
                        "publish",
                        repository,
                        application(row).toString(),
                        "--key",
                        key,
                        "--license",
                        "see the project")
                .ok();
        node.send("repo", "add", repository, "--unsigned").ok();
        node.send("component", "load", row.feature()).ok();
        try {
            assertThat(callOnNode()).isEqualTo("result: " + row.value("returns"));
            node.send("component", "restart", row.feature()).ok();
            assertThat(callOnNode()).as("after the restart").isEqualTo("result: " + row.value("returns"));
            assertLogged(row.words("logs"), Files.readString(node.home.resolve("log/node.0.log")));
            node.send("node", "health").ok();
        } finally {
            node.send("component", "unload", row.feature()).ok();
        }
        empty.awaitNothingAdded(node, row.words("leaves"));
        node.send("node", "health").ok();
    }

    /// Without what libraries print.
    private static String callOnNode() throws IOException {
        return node.send("probe:call")
                .ok()
                .out()
                .replaceFirst("(?s).*?(?=result: |failure: )", "")
                .strip();
    }

    private static void assertLogged(List<String> patterns, String log) {
        patterns.forEach(text -> assertThat(log.lines().anyMatch(line -> line.matches(".*" + text + ".*")))
                .as("a line with %s in the log", text)
                .isTrue());
    }
}
