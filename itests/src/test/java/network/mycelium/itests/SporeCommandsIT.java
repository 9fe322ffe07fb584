package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static network.mycelium.testkit.TestNetwork.awaitVoters;
import static network.mycelium.testkit.TestNetwork.direct;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestBundle;
import network.mycelium.testkit.TestNetwork;
import org.json.JSONObject;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Large values, rights and locks on a real node, by its command line and by HTTP.
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("consensus")
class SporeCommandsIT {
    @TempDir
    Path temp;

    private TestNetwork network;
    private NodeProcess node;

    @BeforeEach
    void start() throws Exception {
        network = new TestNetwork(temp).set("network.mycelium.http", "port = 0");
        node = network.founder();
        direct(node, "spores");
        awaitVoters(node, 1);
    }

    @AfterEach
    void stop() throws Exception {
        network.close();
    }

    /// Starts a shell script in which `mycelium` speaks to the node.
    private Process script(String script) throws IOException {
        var builder = new ProcessBuilder("sh", "-ec", script)
                .directory(temp.toFile())
                .redirectErrorStream(true)
                .redirectOutput(temp.resolve("output").toFile());
        builder.environment().put("PATH", NodeProcess.dist() + ":" + System.getenv("PATH"));
        builder.environment().put("MYCELIUM_HOME", node.home.toString());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        return builder.start();
    }

    private String output() throws IOException {
        return Files.readString(temp.resolve("output"));
    }

    @Test
    void one_large_key_is_overwritten_more_often_than_the_heap_could_hold() throws Exception {
        Path file = Files.write(temp.resolve("value"), TestBundle.noise(1 << 20, 1));
        for (int i = 0; i < 600; i++) {
            node.send("spore", "put", "large", "--file", file.toString()).ok();
        }
        Process copy = script("mycelium spore get large --raw | mycelium spore put copy --stdin;"
                + " mycelium spore get copy --raw | cmp - value");
        assertThat(copy.waitFor()).as(output()).isZero();
    }

    @Test
    void a_program_runs_as_its_caller_and_never_outlives_its_lock() throws Exception {
        Process failing = script("mycelium spore lock job -- sh -c 'pwd; echo $MYCELIUM_LOCK_TOKEN; exit 7'");
        assertThat(failing.waitFor()).as(output()).isEqualTo(7);
        assertThat(output()).matches(Pattern.quote(temp.toRealPath().toString()) + "\n\\d+\n");
        assertThat(rows(node, "spore", "locks")).isEmpty();

        Process client = script("exec mycelium spore lock job -- sh -c 'echo $$ >pid.new; mv pid.new pid; exec cat'");
        try {
            await().atMost(SOON).until(() -> Files.exists(temp.resolve("pid")));
            long pid = Long.parseLong(Files.readString(temp.resolve("pid")).strip());
            assertThat(node.send("spore", "lock", "job", "--wait", "0").err()).contains("is held by");
            node.freeze();
            assertThat(client.waitFor()).isOne();
            assertThat(output()).contains("the lock is no longer certain");
            assertThat(ProcessHandle.of(pid)).isEmpty();
        } finally {
            client.destroyForcibly();
        }
    }

    @Test
    void http_takes_a_whole_value_applies_the_rules_and_records_no_value() throws Exception {
        node.send("component", "load", "http").ok();
        String url = await().atMost(SOON)
                .until(() -> node.send("http", "status").out(), status -> status.contains("http://"))
                .replaceAll("(?s).*?(http://[0-9.]+:\\d+).*", "$1");
        String token = new JSONObject(node.send("http", "token", "new", "app", "--access", "standard", "--json")
                        .ok()
                        .out())
                .getString("token");
        node.send("spore", "restrict", "db/", "--write", "full").ok();
        node.send("spore", "put", "db/password", "hunter2").ok();
        String value = "\"".repeat(1 << 20);

        try (HttpClient client = HttpClient.newHttpClient()) {
            for (String key : List.of("app/large", "db/password")) {
                HttpResponse<String> response = client.send(
                        HttpRequest.newBuilder(URI.create(url + "/api/v1/spore/put"))
                                .header("Authorization", "Bearer " + token)
                                .header("Content-Type", "application/json")
                                .POST(HttpRequest.BodyPublishers.ofString(new JSONObject()
                                        .put("words", List.of(key, value))
                                        .toString()))
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
                assertThat(response.body()).contains(key.startsWith("db/") ? "requires full access" : "revision");
            }
        }
        assertThat(node.send("spore", "get", "app/large", "--raw").ok().out()).isEqualTo(value);
        assertThat(node.send("network", "audit").ok().out())
                .contains("db/password <7 bytes>")
                .doesNotContain("hunter2");
        assertThat(script("grep -r -F 'db/password <7 bytes>' founder/log; ! grep -r hunter2 founder/log")
                        .waitFor())
                .as(output())
                .isZero();
    }
}
