package network.mycelium.identity.provider.seed;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executors;

/// A web server on loopback on which anybody may put texts, with ETags and conditions as RFC 9110 has them. A
/// test changes what it does by the handler of a path.
public final class SeedServer implements AutoCloseable {
    private static final int PRECONDITION_FAILED = 412;

    private record Text(String content, int version) {}

    /// Answers a request in place of the server.
    @FunctionalInterface
    public interface Answer {
        void to(HttpExchange exchange) throws IOException;
    }

    private final Map<String, Text> texts = new HashMap<>();
    private final Map<String, Answer> answers = new HashMap<>();
    private final HttpServer server;
    private int versions;
    private boolean careless;
    private String needed;

    public SeedServer() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::handle);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.start();
    }

    public URI uri(String path) {
        return URI.create("http://127.0.0.1:%d%s".formatted(server.getAddress().getPort(), path));
    }

    public synchronized void answer(String path, Answer answer) {
        answers.put(path, answer);
    }

    /// From now on conditions are not looked at.
    public synchronized void ignoreConditions() {
        careless = true;
    }

    /// From now on a PUT needs this header.
    public synchronized void authorize(String authorization) {
        needed = authorization;
    }

    public synchronized String text(String path) {
        Text text = texts.get(path);
        return text == null ? null : text.content;
    }

    public synchronized void put(String path, String content) {
        texts.put(path, new Text(content, ++versions));
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            Answer answer;
            synchronized (this) {
                answer = answers.get(exchange.getRequestURI().getPath());
            }
            if (answer != null) {
                answer.to(exchange);
            } else if (exchange.getRequestMethod().equals("PUT")) {
                put(exchange);
            } else {
                get(exchange);
            }
        }
    }

    private void get(HttpExchange exchange) throws IOException {
        Text text;
        synchronized (this) {
            text = texts.get(exchange.getRequestURI().getPath());
        }
        if (text == null) {
            exchange.sendResponseHeaders(404, -1);
            return;
        }
        exchange.getResponseHeaders().set("ETag", tag(text));
        byte[] body = text.content.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().write(body);
    }

    private static String tag(Text text) {
        return "\"%d\"".formatted(text.version);
    }

    private void put(HttpExchange exchange) throws IOException {
        String content;
        try (InputStream in = exchange.getRequestBody()) {
            content = new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
        exchange.sendResponseHeaders(status(exchange, content), -1);
    }

    private synchronized int status(HttpExchange exchange, String content) {
        if (needed != null && !needed.equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
            return 401;
        }
        String path = exchange.getRequestURI().getPath();
        Text present = texts.get(path);
        String match = exchange.getRequestHeaders().getFirst("If-Match");
        String none = exchange.getRequestHeaders().getFirst("If-None-Match");
        boolean fails =
                match != null && (present == null || !match.equals(tag(present))) || none != null && present != null;
        if (fails && !careless) {
            return PRECONDITION_FAILED;
        }
        put(path, content);
        return present == null ? 201 : 204;
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
