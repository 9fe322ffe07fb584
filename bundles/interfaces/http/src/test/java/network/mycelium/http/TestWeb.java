package network.mycelium.http;

import jakarta.servlet.Servlet;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import network.mycelium.http.access.AccessFilter;
import network.mycelium.http.access.FailedAttempts;
import network.mycelium.http.access.Origins;
import network.mycelium.http.access.ReadingPaths;
import network.mycelium.http.access.Tokens;
import network.mycelium.http.command.LimitedPaths;
import network.mycelium.http.server.WebServer;
import network.mycelium.node.command.Access;
import org.osgi.framework.Constants;
import org.osgi.framework.ServiceRegistration;
import org.osgi.framework.launch.Framework;
import org.osgi.framework.launch.FrameworkFactory;

/// The server as it is, on a port of its own, in a framework without bundles: servlets are services of the test.
public final class TestWeb implements AutoCloseable {
    private final Framework framework;
    private final WebServer server;
    public final Tokens tokens;
    public final HttpClient client = HttpClient.newHttpClient();

    public TestWeb(Path home) throws Exception {
        this(home, Clock.systemUTC(), 128);
    }

    public TestWeb(Path home, Clock clock, int maxConnections) throws Exception {
        framework = ServiceLoader.load(FrameworkFactory.class)
                .findFirst()
                .orElseThrow()
                .newFramework(Map.of(
                        Constants.FRAMEWORK_STORAGE, home.resolve("framework").toString()));
        framework.start();
        tokens = new Tokens(home.resolve("tokens"), clock);
        var paths = new LimitedPaths(new TestRunner(words -> TestRunner.answer(0, "")));
        server = new WebServer(
                framework.getBundleContext(),
                InetAddress.getLoopbackAddress(),
                0,
                Optional.empty(),
                maxConnections,
                new AccessFilter(
                        new Origins(List.of()),
                        tokens,
                        new FailedAttempts(() -> 0),
                        false,
                        paths,
                        paths::isScoped,
                        new ReadingPaths(framework.getBundleContext())));
    }

    public ServiceRegistration<?> serve(String pattern, Servlet servlet, String... reading) {
        return framework
                .getBundleContext()
                .registerService(
                        Servlet.class,
                        servlet,
                        new Hashtable<>(Map.of(
                                "osgi.http.whiteboard.servlet.pattern", pattern, "mycelium.http.reading", reading)));
    }

    public String token(String name, Access access) throws IOException {
        return tokens.make(name, access, Optional.empty()).secret();
    }

    /// A token whose bearer may have the node sign.
    public String operatorToken(String name) throws IOException {
        return tokens.make(name, Access.FULL, true, Optional.empty()).secret();
    }

    public HttpRequest.Builder request(String path, String token) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + path))
                .header("Authorization", "Bearer " + token);
    }

    public HttpResponse<String> get(String path, String token) throws IOException, InterruptedException {
        return client.send(request(path, token).build(), HttpResponse.BodyHandlers.ofString());
    }

    public HttpResponse<String> post(String path, String token, String body) throws IOException, InterruptedException {
        return client.send(
                request(path, token)
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(body))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    public HttpResponse<InputStream> stream(HttpRequest request) throws IOException, InterruptedException {
        return client.send(request, HttpResponse.BodyHandlers.ofInputStream());
    }

    /// A connection on which these bytes were sent.
    public Socket connect(String sent) throws IOException {
        var socket = new Socket(InetAddress.getLoopbackAddress(), server.port());
        socket.setSoTimeout(60_000);
        socket.getOutputStream().write(sent.getBytes(StandardCharsets.ISO_8859_1));
        return socket;
    }

    /// Sends bytes as they are, and gives all that comes until the server ends the connection.
    public String raw(String sent) throws IOException {
        try (Socket socket = connect(sent)) {
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
        }
    }

    public int connections() {
        return server.connections();
    }

    @Override
    public void close() throws Exception {
        client.close();
        server.close();
        framework.stop();
        framework.waitForStop(10_000);
    }
}
