package network.mycelium.telemetry.provider.notify;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.net.Authenticator;
import java.net.HttpRetryException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.Base64;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLException;
import network.mycelium.node.command.Json;
import network.mycelium.telemetry.channel.DeliveryException;
import network.mycelium.telemetry.channel.Receiver;
import network.mycelium.telemetry.core.tls.CertificateAuthorities;

/// Posts JSON to a receiver. It avoids `java.net.http`, whose first request takes 36 MB of memory.
final class HttpPost {
    /// The dispatcher's interrupt normally comes first.
    private static final int TIMEOUT_MILLIS = 60_000;

    private HttpPost() {}

    static void send(Receiver receiver, URI url, Object json) throws DeliveryException {
        int status;
        try {
            status = post(receiver, url, Json.write(json).getBytes(UTF_8));
        } catch (UnknownHostException e) {
            throw new DeliveryException("The host %s was not found.".formatted(url.getHost()), false, e);
        } catch (SSLException e) {
            throw new DeliveryException(
                    "TLS with %s failed: %s. For a private certificate authority, add --ca-file."
                            .formatted(url.getAuthority(), e.getMessage()),
                    false,
                    e);
        } catch (IOException e) {
            throw new DeliveryException(
                    "The connection to %s failed: %s.".formatted(url.getAuthority(), e.getMessage()), false, e);
        }
        if (status / 100 != 2) {
            throw refusal(status);
        }
    }

    /// The response's body is never shown, because it often repeats the URL.
    private static DeliveryException refusal(int status) {
        String text = "The receiver responded with HTTP " + status + ".";
        return switch (status) {
            case 400, 413, 422 -> new DeliveryException(text + " It rejects the content.", true, null);
            case 401, 403 -> new DeliveryException(text + " Check the URL and the secret.");
            case 404, 405, 410 -> new DeliveryException(text + " Check the URL.");
            case 301, 302, 303, 307, 308 ->
                new DeliveryException(text + " Redirects are not followed; use the final URL.");
            default -> new DeliveryException(text);
        };
    }

    private static int post(Receiver receiver, URI url, byte[] body) throws IOException, DeliveryException {
        var connection = (HttpURLConnection) url.toURL().openConnection();
        try {
            if (connection instanceof HttpsURLConnection tls) {
                tls.setSSLSocketFactory(CertificateAuthorities.sockets(receiver.setting("ca")));
            }
            connection.setRequestMethod("POST");
            connection.setInstanceFollowRedirects(false);
            connection.setConnectTimeout(TIMEOUT_MILLIS);
            connection.setReadTimeout(TIMEOUT_MILLIS);
            connection.setRequestProperty("Content-Type", "application/json");
            connection.setRequestProperty("User-Agent", "Mycelium");
            // An idle connection would keep a thread of the JDK alive.
            connection.setRequestProperty("Connection", "close");
            // The JDK pools a connection unless the receiver confirms the close, and the next request would race with
            // that close. It shares none between two authenticators.
            connection.setAuthenticator(new Authenticator() {});
            if (receiver.secret().isPresent()) {
                connection.setRequestProperty("Authorization", authorization(receiver));
            }
            connection.setDoOutput(true);
            // Without streaming, the client repeats a request whose response is lost.
            connection.setFixedLengthStreamingMode(body.length);
            try (OutputStream out = connection.getOutputStream()) {
                out.write(body);
            }
            return connection.getResponseCode();
        } catch (HttpRetryException e) {
            return e.responseCode();
        } finally {
            connection.disconnect();
        }
    }

    private static String authorization(Receiver receiver) throws DeliveryException {
        String secret = receiver.secret().orElseThrow();
        String user = receiver.setting("user");
        if (!user.isEmpty()) {
            return "Basic " + Base64.getEncoder().encodeToString((user + ":" + secret).getBytes(UTF_8));
        }
        if (!secret.matches("\\p{Print}+")) {
            throw new DeliveryException("The secret is not a token: expected one line of ASCII characters.");
        }
        return "Bearer " + secret;
    }
}
