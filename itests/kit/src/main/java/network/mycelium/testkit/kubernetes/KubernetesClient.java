package network.mycelium.testkit.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.json.JSONObject;

/// Sends raw requests to the server of a kubeconfig, over HTTP/1.1.
public final class KubernetesClient implements AutoCloseable {
    private final HttpClient client;
    private final SSLContext tls;
    private final String server;
    private final String token;

    /// A response.
    ///
    /// @param warnings the values of its `Warning` headers
    public record Reply(int code, String body, List<String> warnings) {
        public JSONObject json() {
            return new JSONObject(body);
        }

        /// @throws AssertionError unless the request succeeded
        public JSONObject ok() {
            if (code / 100 != 2) {
                throw new AssertionError("HTTP %d: %s".formatted(code, body));
            }
            return json();
        }
    }

    /// @param kubeconfig in YAML, with one cluster and one user
    public KubernetesClient(Path kubeconfig) throws IOException, GeneralSecurityException {
        String text = Files.readString(kubeconfig);
        server = field(text, "server");
        token = field(text, "token");
        var trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        byte[] chain = Base64.getDecoder().decode(field(text, "certificate-authority-data"));
        for (var certificate :
                CertificateFactory.getInstance("X.509").generateCertificates(new ByteArrayInputStream(chain))) {
            trusted.setCertificateEntry("certificate " + trusted.size(), certificate);
        }
        var trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(trusted);
        tls = SSLContext.getInstance("TLS");
        tls.init(null, trust.getTrustManagers(), null);
        client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .proxy(HttpClient.Builder.NO_PROXY)
                .sslContext(tls)
                .build();
    }

    private static String field(String text, String name) {
        Matcher match = Pattern.compile("(?m)^\\s*" + name + ": \"?([^\"\\s]*)").matcher(text);
        if (!match.find()) {
            throw new IllegalArgumentException("The kubeconfig has no field " + name);
        }
        return match.group(1);
    }

    public Reply get(String path) throws IOException, InterruptedException {
        return send("GET", path, "");
    }

    /// @param headers names and values, which replace the defaults. The body is JSON by default
    public Reply send(String method, String path, String body, String... headers)
            throws IOException, InterruptedException {
        HttpResponse<String> response =
                client.send(request(method, path, body, headers), HttpResponse.BodyHandlers.ofString());
        return new Reply(
                response.statusCode(), response.body(), response.headers().allValues("Warning"));
    }

    /// The body of a response in a binary format.
    public byte[] bytes(String path, String mediaType) throws IOException, InterruptedException {
        return client.send(request("GET", path, "", "Accept", mediaType), HttpResponse.BodyHandlers.ofByteArray())
                .body();
    }

    /// The lines of a long response, such as the events of a watch. Closing the reader disconnects.
    public BufferedReader lines(String path) throws IOException, InterruptedException {
        InputStream body = client.send(request("GET", path, ""), HttpResponse.BodyHandlers.ofInputStream())
                .body();
        return new BufferedReader(new InputStreamReader(body, UTF_8));
    }

    /// Opens a WebSocket, and reports each whole text message.
    public WebSocket webSocket(String path, Consumer<String> messages) {
        var text = new StringBuilder();
        return client.newWebSocketBuilder()
                .header("Authorization", "Bearer " + token)
                .buildAsync(URI.create(server.replace("https:", "wss:") + path), new WebSocket.Listener() {
                    @Override
                    public CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean last) {
                        text.append(part);
                        if (last) {
                            messages.accept(text.toString());
                            text.setLength(0);
                        }
                        return WebSocket.Listener.super.onText(socket, part, last);
                    }
                })
                .join();
    }

    /// Sends a GET on a connection of its own, and reads nothing.
    ///
    /// @param headers whole lines
    public Socket connect(String path, String... headers) throws IOException {
        URI address = URI.create(server);
        Socket socket = tls.getSocketFactory().createSocket(address.getHost(), address.getPort());
        String extra = Stream.of(headers).map(line -> line + "\r\n").collect(Collectors.joining());
        socket.getOutputStream()
                .write("GET %s HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer %s\r\n%s\r\n"
                        .formatted(path, token, extra)
                        .getBytes(UTF_8));
        return socket;
    }

    private HttpRequest request(String method, String path, String body, String... headers) {
        var builder = HttpRequest.newBuilder(URI.create(server + path))
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .header("Authorization", "Bearer " + token)
                .header("User-Agent", "test")
                .header("Content-Type", "application/json");
        for (int i = 0; i < headers.length; i += 2) {
            builder.setHeader(headers[i], headers[i + 1]);
        }
        return builder.build();
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
