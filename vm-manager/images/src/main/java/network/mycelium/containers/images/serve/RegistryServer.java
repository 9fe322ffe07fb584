package network.mycelium.containers.images.serve;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.function.Function;

/// A registry for the programs of this machine, by plain HTTP on its loopback. Whoever may use the machine may use it.
/// Threading: any.
public final class RegistryServer implements AutoCloseable {
    /// Answered at once; others wait.
    private static final int AT_ONCE = 32;

    private final HttpServer server;
    private final PlainHttpRelay relay;
    private final Function<Request, Response> registry;
    private final ExecutorService workers = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("registry-", 0).factory());
    private final Semaphore places = new Semaphore(AT_ONCE);

    /// @param port 0 for any that is free
    /// @param registry as [Registry#answer]
    public RegistryServer(int port, Function<Request, Response> registry) throws IOException {
        this.registry = registry;
        this.server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(workers);
        server.createContext("/", this::handle);
        server.start();
        try {
            this.relay = new PlainHttpRelay(port, server.getAddress());
        } catch (IOException e) {
            server.stop(0);
            throw e;
        }
    }

    public int port() {
        return relay.port();
    }

    private void handle(HttpExchange exchange) throws IOException {
        places.acquireUninterruptibly();
        try (exchange) {
            // A page in a browser can have a name of its own lead here.
            Response response = isLocal(exchange.getRequestHeaders().getFirst("Host"))
                    ? registry.apply(request(exchange))
                    : new RegistryError(403, "DENIED", "Only programs of this machine are answered here.").response();
            response.headers().forEach(exchange.getResponseHeaders()::set);
            boolean head = "HEAD".equals(exchange.getRequestMethod());
            if (head) {
                exchange.getResponseHeaders().set("Content-Length", Long.toString(response.length()));
            }
            exchange.sendResponseHeaders(response.status(), head || response.length() == 0 ? -1 : response.length());
            if (!head && response.length() > 0) {
                try (OutputStream out = exchange.getResponseBody()) {
                    response.body().writeTo(out);
                }
            }
        } finally {
            places.release();
        }
    }

    private static boolean isLocal(String host) {
        String name = host == null ? "" : host.replaceFirst(":\\d+$", "").toLowerCase(Locale.ROOT);
        return "localhost".equals(name) || "[::1]".equals(name) || name.matches("127(\\.\\d{1,3}){3}");
    }

    private static Request request(HttpExchange exchange) {
        Map<String, String> headers = new HashMap<>();
        exchange.getRequestHeaders()
                .forEach((name, values) -> headers.put(name.toLowerCase(Locale.ROOT), values.getFirst()));
        Map<String, String> query = new HashMap<>();
        String raw = exchange.getRequestURI().getRawQuery();
        for (String pair : raw == null ? new String[0] : raw.split("&")) {
            int equals = pair.indexOf('=');
            if (equals > 0) {
                query.putIfAbsent(decode(pair.substring(0, equals)), decode(pair.substring(equals + 1)));
            }
        }
        return new Request(
                exchange.getRequestMethod(),
                exchange.getRequestURI().getPath(),
                query,
                headers,
                exchange.getRequestBody());
    }

    /// What is no escape stays as it is, and then means nothing.
    private static String decode(String text) {
        try {
            return URLDecoder.decode(text, UTF_8);
        } catch (IllegalArgumentException e) {
            return text;
        }
    }

    /// Ends at once.
    @Override
    public void close() {
        relay.close();
        server.stop(0);
        workers.shutdownNow();
    }
}
