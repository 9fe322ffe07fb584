package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.stream.Stream;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import org.json.JSONObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What changes on a node and in its network, as events over HTTP.
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("web")
class HttpEventsIT {
    @TempDir
    Path temp;

    /// The data of the next event that has all of these in it.
    private static JSONObject next(Iterator<String> lines, String... words) {
        while (true) {
            String line = lines.next();
            if (line.startsWith("data: ") && Stream.of(words).allMatch(line::contains)) {
                return new JSONObject(line.substring("data: ".length()));
            }
        }
    }

    @Test
    @Tag("smoke")
    void components_members_and_directives_are_told_as_they_change() throws Exception {
        Path config = temp.resolve("founder/config/network.mycelium.http.conf");
        Files.createDirectories(config.getParent());
        Files.writeString(config, "port = 0\n");
        try (var network = new TestNetwork(temp);
                var client = HttpClient.newHttpClient()) {
            NodeProcess node = network.founder();
            node.send("component", "load", "http").ok();
            String token = new JSONObject(node.send("http", "token", "new", "reader", "--json")
                            .ok()
                            .out())
                    .getString("token");
            Path told = node.home.resolve("run/http-port");
            await().atMost(SOON).until(() -> Files.exists(told));
            String port = Files.readString(told);
            var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/api/v1/events"))
                    .header("Authorization", "Bearer " + token);
            try (Stream<String> stream = client.send(request.build(), HttpResponse.BodyHandlers.ofLines())
                    .body()) {
                Iterator<String> lines = stream.iterator();
                node.send("component", "load", "greeter").ok();
                JSONObject loaded = next(lines, "greeter", "LOADED");
                assertThat(loaded.getString("cause")).isEqualTo("operator");

                network.member(node, "other");
                next(lines, "\"other\"", "\"alive\":true");

                network.publish(node, "1.0.0");
                TestNetwork.direct(node, "weather");
                assertThat(next(lines, "weather", "\"change\":\"given\"").has("time"))
                        .isTrue();
                next(lines, "weather", "LOADED");
                node.send("network", "undirect", "weather").ok();
                next(lines, "weather", "\"change\":\"withdrawn\"");
            }
        }
    }
}
