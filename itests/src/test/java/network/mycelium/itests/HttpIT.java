package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import network.mycelium.testkit.NodeProcess;
import org.json.JSONArray;
import org.json.JSONObject;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The HTTP API of a node of the distribution.
@Tag("web")
class HttpIT {
    @TempDir
    static Path temp;

    private static NodeProcess node;
    private static String reader;
    private static String operator;
    private static HttpClient client;

    @BeforeAll
    static void load() throws Exception {
        client = HttpClient.newHttpClient();
        Path home = temp.resolve("home");
        Files.createDirectories(home.resolve("config"));
        Files.writeString(home.resolve("config/network.mycelium.http.conf"), "port = 0\n");
        node = NodeProcess.start(home);
        node.send("component", "load", "http").ok();
        await().atMost(SOON).until(() -> Files.exists(home.resolve("run/http-port")));
        reader = token("reader", "read-only");
        operator = token("operator", "full");
    }

    @AfterAll
    static void end() throws Exception {
        node.close();
        client.close();
    }

    private static String token(String name, String access) throws IOException {
        var answer = node.send("http", "token", "new", name, "--access", access, "--json")
                .ok();
        return new JSONObject(answer.out()).getString("token");
    }

    private static String port() throws IOException {
        return Files.readString(node.home.resolve("run/http-port"));
    }

    private static HttpRequest.Builder request(String path, String token) throws IOException {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port() + path))
                .header("Authorization", "Bearer " + token);
    }

    private static HttpResponse<String> get(String path, String token) throws IOException, InterruptedException {
        return send(request(path, token).build());
    }

    private static HttpResponse<String> send(HttpRequest request) throws IOException, InterruptedException {
        return client.send(request, HttpResponse.BodyHandlers.ofString());
    }

    private static HttpResponse<String> post(String path, String token, String body)
            throws IOException, InterruptedException {
        return send(request(path, token)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build());
    }

    /// Sends bytes as they are, and gives the status line of the answer.
    private static String raw(String request) throws IOException {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(port()))) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write(request.getBytes(StandardCharsets.ISO_8859_1));
            String answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
            return answer.lines().findFirst().orElse("");
        }
    }

    private static String rawGet(String path, String... headers) throws IOException {
        String more = headers.length == 0 ? "Host: 127.0.0.1\r\n" : String.join("\r\n", headers) + "\r\n";
        return raw("GET %s HTTP/1.1\r\n%sConnection: close\r\nAuthorization: Bearer %s\r\n\r\n"
                .formatted(path, more, operator));
    }

    @Test
    void a_command_answers_the_json_of_the_shell_under_its_name_and_as_a_resource() throws Exception {
        for (String path : new String[] {"/api/v1/component/list", "/api/v1/components"}) {
            // Between the two questions something may change.
            await().atMost(SOON).untilAsserted(() -> {
                String shell =
                        node.send("component", "list", "--json").ok().out().strip();
                var answer = get(path, reader);
                assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
                assertThat(answer.headers().firstValue("Content-Type")).contains("application/json");
                assertThat(answer.body()).contains("\"http\"").isEqualTo(shell);
            });
        }
    }

    @Test
    void words_and_options_are_in_the_query() throws Exception {
        var answer = get("/api/v1/component/history?word=http&limit=1", reader);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        assertThat(get("/api/v1/component/history?bound=1", reader).statusCode())
                .isEqualTo(400);
        assertThat(get("/api/v1/component/info?word=none-such", reader).statusCode())
                .isEqualTo(422);
        assertThat(get("/api/v1/none/such", reader).statusCode()).isEqualTo(404);
    }

    @Test
    void what_changes_something_is_posted_with_enough_access() throws Exception {
        String body = "{\"words\": [\"greeter\"]}";
        assertThat(get("/api/v1/component/pin", operator).statusCode()).isEqualTo(405);
        assertThat(post("/api/v1/component/load", reader, body).statusCode()).isEqualTo(403);
        var loaded = post("/api/v1/component/load", operator, body);
        assertThat(loaded.statusCode()).as(loaded.body()).isEqualTo(200);
        assertThat(get("/api/v1/components", reader).body()).contains("greeter");
        assertThat(post("/api/v1/component/load", operator, "{\"words\": ").statusCode())
                .isEqualTo(400);
    }

    @Test
    void the_api_describes_itself_and_what_it_describes_is_there() throws Exception {
        var described = get("/api/v1/openapi.json", reader);
        assertThat(described.statusCode()).as(described.body()).isEqualTo(200);
        JSONObject document = new JSONObject(described.body());
        JSONObject paths = document.getJSONObject("paths");
        assertThat(paths.keySet()).contains("/components", "/component/list", "/component/load", "/events");
        assertThat(paths.keySet()).doesNotContain("/http/token");
        int looked = 0;
        for (String path : paths.keySet()) {
            JSONObject operation = paths.getJSONObject(path).optJSONObject("get");
            JSONArray parameters = operation == null ? null : operation.optJSONArray("parameters");
            if (parameters != null && parameters.isEmpty()) {
                var answer = get("/api/v1" + path, reader);
                assertThat(answer.statusCode()).as(path + " " + answer.body()).isIn(200, 422);
                looked++;
            }
        }
        assertThat(looked).isGreaterThan(10);
    }

    @Test
    void whether_the_node_is_well_is_told_to_everybody() throws Exception {
        // It may change between the two questions.
        await().atMost(SOON).untilAsserted(() -> {
            int expected = node.send("node", "health").exit() == 0 ? 200 : 503;
            var answer = send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port() + "/healthz"))
                    .build());
            assertThat(answer.statusCode()).isEqualTo(expected);
            assertThat(answer.body()).isEqualTo("{\"well\":%s}".formatted(expected == 200));
        });
    }

    @Test
    void metrics_of_all_bundles_are_there_as_prometheus_reads_them() throws Exception {
        var answer = metrics();
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        assertThat(Exposition.problems(answer.body())).isEmpty();
        assertThat(answer.body())
                .contains(
                        "process_cpu_seconds_total ",
                        "process_resident_memory_bytes ",
                        "mycelium_components{state=\"active\"} ",
                        "mycelium_libp2p_connections ",
                        "mycelium_libp2p_received_bytes_total ",
                        "# TYPE mycelium_store_bytes gauge");
        assertThat(Exposition.problems("# HELP a A.\n# TYPE a counter\na 1\na 1\nb{c=\"d} 2\n"))
                .hasSize(3);
    }

    /// A bundle that does not report its metrics within a second is left out.
    private static HttpResponse<String> metrics() {
        return await().atMost(SOON)
                .until(() -> get("/metrics", reader), told -> !told.body().contains("mycelium_metrics_missing"));
    }

    @Test
    void promtool_accepts_the_metrics() throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/promtool")), "promtool is not installed");
        Path file = Files.writeString(temp.resolve("metrics"), metrics().body());
        Process process = new ProcessBuilder("/usr/bin/promtool", "check", "metrics")
                .redirectInput(file.toFile())
                .redirectErrorStream(true)
                .start();
        String verdict = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(verdict).isZero();
    }

    @Test
    void tokens_and_keys_are_for_the_nodes_own_shell() throws Exception {
        assertThat(post("/api/v1/http/token", operator, "{}").statusCode()).isEqualTo(403);
        assertThat(post("/api/v1/network/invite", operator, "{}").statusCode()).isEqualTo(403);
    }

    @Test
    void wrong_and_revoked_tokens_get_nothing_and_slow_down_their_address_alone() throws Exception {
        String gone = token("gone", "full");
        assertThat(get("/api/v1/status", gone).statusCode()).isEqualTo(200);
        node.send("http", "token", "revoke", "gone").ok();
        assertThat(get("/api/v1/status", gone).statusCode()).isEqualTo(401);
        int status = 401;
        for (int i = 0; i < 20 && status == 401; i++) {
            status = get("/api/v1/status", "mycelium-http-wrong").statusCode();
        }
        assertThat(status).isEqualTo(429);
        assertThat(get("/api/v1/status", reader).statusCode()).isEqualTo(200);
        assertThat(Files.readString(node.home.resolve("state/http/tokens"))).doesNotContain(reader);
    }

    @Test
    void pages_of_other_sites_and_other_names_get_nothing() throws Exception {
        assertThat(rawGet("/api/v1/status", "Host: evil.example")).contains("403");
        assertThat(rawGet("/api/v1/status", "Host: 127.0.0.1", "Origin: http://evil.example"))
                .contains("403");
        assertThat(rawGet("/api/v1/status", "Host: 127.0.0.1", "Sec-Fetch-Site: cross-site"))
                .contains("403");
        assertThat(rawGet("/api/v1/status", "Host: localhost")).contains("200");
    }

    @Test
    void paths_that_climb_or_hide_slashes_and_what_is_too_large_is_refused() throws Exception {
        assertThat(rawGet("/api/v1/component%2flist")).contains("400");
        assertThat(rawGet("/api/v1/component/..%2f..%2fetc")).contains("400");
        assertThat(rawGet("/healthz/..;/api/v1/status")).contains("400");
        assertThat(rawGet("/api/v1/status", "Host: 127.0.0.1", "X: " + "x".repeat(16 << 10)))
                .contains("431");
        HttpResponse<String> large = post("/api/v1/component/load", operator, " ".repeat(65 << 10));
        assertThat(large.statusCode()).isEqualTo(413);
        // Not read to its end, so nobody may send another request after it.
        assertThat(large.headers().firstValue("Connection")).hasValue("close");
    }

    @Test
    void who_sends_his_request_byte_by_byte_is_cut_off() throws Exception {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(port()))) {
            socket.getOutputStream().write("GET / HTTP/1.1\r\nHost: ".getBytes(StandardCharsets.US_ASCII));
            socket.setSoTimeout(60_000);
            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        }
        assertThat(get("/api/v1/status", reader).statusCode()).isEqualTo(200);
    }
}
