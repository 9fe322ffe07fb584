package network.mycelium.containers.images.serve;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Locale;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import network.mycelium.support.http.HttpLimits;
import network.mycelium.support.http.HttpRequest;
import network.mycelium.support.http.WebServer;

/// A registry for programs on this host, over plain HTTP on the loopback interface. Every local user can use it.
/// Thread-safe.
public final class RegistryServer implements AutoCloseable {
    /// Answered at once; others wait.
    private static final int AT_ONCE = 32;

    private final WebServer server;
    private final PlainHttpRelay relay;
    private final Function<RegistryRequest, Response> registry;
    private final Semaphore places = new Semaphore(AT_ONCE);

    /// @param port 0 for any that is free
    /// @param registry as [Registry#answer]
    public RegistryServer(int port, Function<RegistryRequest, Response> registry) throws IOException {
        this.registry = registry;
        this.server = WebServer.start(
                "registry",
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                HttpLimits.DEFAULT,
                this::handle);
        try {
            this.relay = new PlainHttpRelay(port, server.address());
        } catch (IOException e) {
            server.close();
            throw e;
        }
    }

    public int port() {
        return relay.port();
    }

    private void handle(HttpRequest http) throws IOException {
        places.acquireUninterruptibly();
        try {
            // A page in a browser can have a name of its own lead here.
            Response response = isLocal(http.header("Host").orElse(""))
                    ? registry.apply(request(http))
                    : new RegistryError(403, "DENIED", "This registry serves only programs on its own host.")
                            .response();
            response.headers().forEach(http::set);
            OutputStream out = http.answer(response.status(), response.length());
            if (!http.isHead() && response.length() > 0) {
                response.body().writeTo(out);
            }
        } finally {
            places.release();
        }
    }

    private static boolean isLocal(String host) {
        String name = host.replaceFirst(":\\d+$", "").toLowerCase(Locale.ROOT);
        return "localhost".equals(name) || "[::1]".equals(name) || name.matches("127(\\.\\d{1,3}){3}");
    }

    private static RegistryRequest request(HttpRequest http) {
        return new RegistryRequest(
                http.method(), http.decodedPath(), http.query().firstValues(), http.headers(), http.body());
    }

    /// Cuts off all requests.
    @Override
    public void close() {
        relay.close();
        server.close();
    }
}
