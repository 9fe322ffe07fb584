package network.mycelium.bench.telemetry;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.StringJoiner;
import org.json.JSONObject;

/// Calls Prometheus's HTTP API, on a node or on Prometheus itself.
///
/// @param root ends with a slash
public record PrometheusClient(URI root, String token) {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /// For the component `http` at a loopback port.
    public static PrometheusClient ofNode(int port, String token) {
        return new PrometheusClient(URI.create("http://127.0.0.1:" + port + "/api/v1/prometheus/"), token);
    }

    public HttpResponse<String> get(String path) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(root.resolve(path)));
    }

    /// @param parameters names and values in turn
    public HttpResponse<String> post(String path, Object... parameters) throws IOException, InterruptedException {
        var form = new StringJoiner("&");
        for (int i = 0; i < parameters.length; i += 2) {
            form.add(URLEncoder.encode(parameters[i].toString(), UTF_8) + "="
                    + URLEncoder.encode(parameters[i + 1].toString(), UTF_8));
        }
        return send(HttpRequest.newBuilder(root.resolve(path))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(BodyPublishers.ofString(form.toString())));
    }

    /// The field `data` of the response to a POST.
    ///
    /// @throws IOException if the status is not 200
    public JSONObject data(String route, Object... parameters) throws IOException, InterruptedException {
        HttpResponse<String> response = post("api/v1/" + route, parameters);
        if (response.statusCode() != 200) {
            throw new IOException(response + ": " + response.body());
        }
        return new JSONObject(response.body()).getJSONObject("data");
    }

    /// Sends a compressed request of remote write 1.0.
    public HttpResponse<String> write(byte[] body) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(root.resolve("api/v1/write"))
                .header("Content-Type", "application/x-protobuf")
                .header("Content-Encoding", "snappy")
                .POST(BodyPublishers.ofByteArray(body)));
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return HTTP.send(
                request.header("Authorization", "Bearer " + token).build(), HttpResponse.BodyHandlers.ofString());
    }
}
