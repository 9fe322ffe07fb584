package network.mycelium.itests;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import network.mycelium.testkit.NodeProcess;
import org.json.JSONObject;

/// The HTTP port of a node, with a token.
public record HttpAccess(URI root, String token) {
    /// @param component `http`, or `dashboard`, which brings it
    /// @param access a level, or `operator` for a token that may also sign
    static HttpAccess open(NodeProcess node, String component, String access) throws IOException {
        node.send("node", "config", "network.mycelium.http", "port=0").ok();
        node.send("component", "load", component).ok();
        String right = access.equals("operator") ? "--operator" : "--access=" + access;
        var token = new JSONObject(
                node.send("http", "token", "new", access, right, "--json").ok().out());
        String port = await().ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> Files.readString(node.home.resolve("run/http-port")), text -> !text.isEmpty());
        return new HttpAccess(URI.create("http://127.0.0.1:" + port.strip()), token.getString("token"));
    }

    String dashboard() {
        return root + "/dashboard/#token=" + token;
    }

    HttpResponse<String> get(String path) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(root.resolve(path)));
    }

    HttpResponse<String> post(String path, JSONObject body) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(root.resolve(path))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body.toString())));
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        try (var client = HttpClient.newHttpClient()) {
            return client.send(
                    request.header("Authorization", "Bearer " + token).build(), HttpResponse.BodyHandlers.ofString());
        }
    }
}
