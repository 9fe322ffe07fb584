package network.mycelium.testing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.EOFException;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/// A web server behind a proxy, both on the loopback. The proxy leads every name to this server, over HTTP and HTTPS.
/// A private authority has certified it for `*.corp.invalid`, which no resolver knows. Thread-safe.
public final class ProxiedServer implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(ProxiedServer.class.getName());
    private static final InetSocketAddress LOOPBACK = new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0);
    private static final String CERTIFY = """
            new='openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2'
            $new -subj /CN=authority -keyout ca.key -out ca.pem &&
            $new -subj /CN=server -keyout server.key -out server.pem -CA ca.pem -CAkey ca.key \
            -addext basicConstraints=CA:FALSE -addext 'subjectAltName=DNS:*.corp.invalid' &&
            openssl pkcs12 -export -in server.pem -inkey server.key -passout pass:test -out server.p12""";

    private final List<String> heads = new CopyOnWriteArrayList<>();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Path directory;
    private final HttpsServer secure;
    private final HttpServer plain;
    private final ServerSocket proxy;
    private volatile String login = "";

    /// Skips the test if `openssl` is not installed.
    ///
    /// @param directory for keys and certificates
    public ProxiedServer(Path directory) throws IOException, InterruptedException, GeneralSecurityException {
        this.directory = Files.createDirectories(directory);
        var tls = new HttpsConfigurator(certify(directory));
        secure = HttpsServer.create(LOOPBACK, 0);
        secure.setHttpsConfigurator(tls);
        plain = HttpServer.create(LOOPBACK, 0);
        for (HttpServer server : List.of(secure, plain)) {
            server.setExecutor(threads);
            server.start();
        }
        proxy = new ServerSocket(0, 50, LOOPBACK.getAddress());
        background(() -> {
            while (!proxy.isClosed()) {
                Socket client = proxy.accept();
                background(() -> relay(client));
            }
        });
    }

    private static SSLContext certify(Path directory)
            throws IOException, InterruptedException, GeneralSecurityException {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/openssl")), "openssl is missing");
        Process openssl = new ProcessBuilder("sh", "-c", CERTIFY)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(openssl.getInputStream().readAllBytes(), UTF_8);
        if (openssl.waitFor() != 0) {
            throw new IOException("openssl failed: " + output);
        }
        char[] password = "test".toCharArray();
        var keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(KeyStore.getInstance(directory.resolve("server.p12").toFile(), password), password);
        var tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), null, null);
        return tls;
    }

    /// The PEM file of the private authority.
    public Path authority() {
        return directory.resolve("ca.pem");
    }

    /// `HOST:PORT` of the proxy.
    public String proxy() {
        return "127.0.0.1:" + proxy.getLocalPort();
    }

    /// The URL of the server without the proxy and without TLS.
    public String direct() {
        return "http://127.0.0.1:" + plain.getAddress().getPort();
    }

    /// The header with which a client shows `USER:PASSWORD` to a proxy.
    public static String authorization(String login) {
        return "Proxy-Authorization: Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8));
    }

    /// Makes the proxy require `USER:PASSWORD`.
    public void requireLogin(String required) {
        login = required;
    }

    /// The request line and the headers with which each connection to the proxy began.
    public List<String> proxied() {
        return List.copyOf(heads);
    }

    /// Handles a path and all below it, and closes each exchange.
    public void serve(String path, HttpHandler handler) {
        for (HttpServer server : List.of(secure, plain)) {
            server.createContext(path, exchange -> {
                try (exchange) {
                    handler.handle(exchange);
                }
            });
        }
    }

    /// Sends a whole response.
    public static void respond(HttpExchange exchange, int status, byte[] body) throws IOException {
        exchange.getRequestBody().readAllBytes();
        boolean isEmpty = body.length == 0 || "HEAD".equals(exchange.getRequestMethod());
        exchange.sendResponseHeaders(status, isEmpty ? -1 : body.length);
        if (!isEmpty) {
            exchange.getResponseBody().write(body);
        }
    }

    private void relay(Socket client) throws IOException {
        try (client) {
            var text = new StringBuilder();
            while (text.indexOf("\r\n\r\n") < 0) {
                int next = client.getInputStream().read();
                if (next < 0) {
                    throw new EOFException();
                }
                text.append((char) next);
            }
            List<String> head = text.toString().strip().lines().toList();
            heads.addAll(head);
            if (!login.isEmpty() && head.stream().noneMatch(authorization(login)::equalsIgnoreCase)) {
                write(
                        client,
                        "HTTP/1.1 407 Proxy Authentication Required\r\nProxy-Authenticate: Basic realm=\"proxy\"\r\n"
                                + "Connection: close\r\nContent-Length: 0\r\n\r\n");
                return;
            }
            boolean isTunnel = head.getFirst().startsWith("CONNECT ");
            try (var server = new Socket()) {
                server.connect((isTunnel ? secure : plain).getAddress());
                if (isTunnel) {
                    write(client, "HTTP/1.1 200 OK\r\n\r\n");
                } else {
                    write(server, text.toString());
                }
                background(() -> {
                    client.getInputStream().transferTo(server.getOutputStream());
                    server.shutdownOutput();
                });
                server.getInputStream().transferTo(client.getOutputStream());
            }
        }
    }

    private static void write(Socket to, String text) throws IOException {
        to.getOutputStream().write(text.getBytes(ISO_8859_1));
    }

    private interface Task {
        void run() throws IOException;
    }

    private void background(Task task) {
        threads.execute(() -> {
            try {
                task.run();
            } catch (IOException e) {
                LOG.log(Level.DEBUG, "A connection has ended", e);
            }
        });
    }

    @Override
    public void close() throws IOException {
        proxy.close();
        secure.stop(0);
        plain.stop(0);
        threads.shutdownNow();
    }
}
