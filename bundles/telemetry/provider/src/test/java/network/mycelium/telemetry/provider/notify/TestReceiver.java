package network.mycelium.telemetry.provider.notify;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.ToIntFunction;
import org.json.JSONObject;

/// An HTTP server on the loopback interface that records its requests.
final class TestReceiver implements AutoCloseable {
    static final String PATH = "/hook/T0KEN";

    record Request(String path, String authorization, String body, int status) {}

    final List<Request> requests = new CopyOnWriteArrayList<>();

    /// The status for a request's body.
    volatile ToIntFunction<String> status = _ -> 200;

    private final HttpServer server;

    TestReceiver() throws IOException {
        this(0);
    }

    TestReceiver(int port) throws IOException {
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", port), 0, "/", this::handle);
        server.start();
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            int code = status.applyAsInt(body);
            requests.add(new Request(
                    exchange.getRequestURI().toString(),
                    exchange.getRequestHeaders().getFirst("Authorization"),
                    body,
                    code));
            exchange.getResponseHeaders().add("Location", "/elsewhere");
            exchange.sendResponseHeaders(code, -1);
        }
    }

    String origin() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    String url() {
        return origin() + PATH;
    }

    List<JSONObject> accepted() {
        return requests.stream()
                .filter(request -> request.status == 200)
                .map(request -> new JSONObject(request.body))
                .toList();
    }

    /// Each accepted notification, such as `disk: elm firing, oak resolved`.
    List<String> summaries() {
        return accepted().stream()
                .map(payload -> {
                    var alerts = payload.getJSONArray("alerts");
                    var text = new StringBuilder(payload.getString("groupKey") + ":");
                    for (int i = 0; i < alerts.length(); i++) {
                        JSONObject alert = alerts.getJSONObject(i);
                        text.append(i == 0 ? " " : ", ")
                                .append(alert.getString("fingerprint"))
                                .append(' ')
                                .append(alert.getString("status"));
                    }
                    return text.toString();
                })
                .toList();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
