package network.mycelium.telemetry.provider.notify;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Base64;
import javax.net.ssl.SSLException;
import network.mycelium.node.command.Json;
import network.mycelium.support.web.WebClient;
import network.mycelium.support.web.WebRequest;
import network.mycelium.support.web.WebResponse;
import network.mycelium.telemetry.channel.DeliveryException;
import network.mycelium.telemetry.channel.Receiver;
import network.mycelium.telemetry.core.tls.CertificateAuthorities;

/// Posts JSON to a receiver.
final class HttpPost {
    private static final WebClient CLIENT = WebClient.ofHost();
    /// The dispatcher's interrupt normally comes first.
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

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
        var request = new WebRequest("POST", url, TIMEOUT)
                .withoutKeepAlive()
                .header("Content-Type", "application/json")
                .header("User-Agent", "Mycelium")
                .body(WebRequest.Body.of(body));
        if (receiver.secret().isPresent()) {
            request.header("Authorization", authorization(receiver));
        }
        try (WebResponse response = client(receiver.setting("ca")).send(request)) {
            return response.status();
        }
    }

    /// @param authorities the only ones to trust, in PEM format; empty for the host's
    private static WebClient client(String authorities) {
        return authorities.isEmpty()
                ? CLIENT
                : new WebClient(
                        CLIENT.proxies(),
                        () -> CertificateAuthorities.sockets(authorities),
                        "the channel trusts only those of its CA file");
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
