package network.mycelium.containers.images.registry;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import network.mycelium.containers.images.model.DeniedException;
import network.mycelium.support.web.TrustedAuthorities;
import network.mycelium.support.web.WebClient;
import network.mycelium.support.web.WebRequest;
import network.mycelium.support.web.WebRequest.Body;
import network.mycelium.support.web.WebResponse;

/// Sends requests to registries: by the node's settings, with TLS unless they exempt a host, and with retries.
/// Thread-safe.
final class RegistryClient {
    private static final int MAX_REDIRECTS = 5;
    private static final int MAX_ERROR = 4096;

    private final RegistrySettings settings;
    private final TrustedAuthorities authorities;
    private final Optional<RegistryPolicy> confinement;

    RegistryClient(RegistrySettings settings) {
        this(settings, new TrustedAuthorities(), Optional.empty());
    }

    private RegistryClient(
            RegistrySettings settings, TrustedAuthorities authorities, Optional<RegistryPolicy> confinement) {
        this.settings = settings;
        this.authorities = authorities;
        this.confinement = confinement;
    }

    /// A client that checks each address before it connects.
    RegistryClient within(RegistryPolicy limits) {
        return new RegistryClient(settings, authorities, Optional.of(limits));
    }

    static boolean isDenied(WebResponse response) {
        return response.status() == 401 || response.status() == 403;
    }

    /// The error of a response, with the reason that the registry gives.
    static IOException failure(WebResponse response) throws IOException {
        String said;
        try (InputStream in = response.status() < 400 ? InputStream.nullInputStream() : response.content()) {
            said = RegistryErrors.read(in.readNBytes(MAX_ERROR));
        }
        String hint = switch (response.status()) {
            case 401, 403 -> "it denied access; check the image's name, and set credentials by `container login`";
            case 429 -> "it is rate limiting requests; wait, or set credentials by `container login`";
            default -> "it answers " + response.status();
        };
        String message = said.isEmpty() ? hint : hint + " (" + said + ")";
        return isDenied(response) ? new DeniedException(message) : new IOException(message);
    }

    static byte[] content(WebResponse response, int max) throws IOException {
        return response.bytes(max, "it answers with more than %d bytes".formatted(max));
    }

    /// Follows redirects, and repeats the request after a transient failure.
    ///
    /// @param headers with `Authorization`, if there is any
    WebResponse send(String method, URI to, Map<String, String> headers, Body body) throws IOException {
        var request = new WebRequest(method, to, settings.patience())
                .body(body)
                .followRedirects(MAX_REDIRECTS)
                .allowDowngrade()
                .guard(this::require);
        headers.forEach(request::header);
        for (int retries = 0; ; retries++) {
            WebResponse response = client().send(request);
            Optional<Duration> delay =
                    RetryPolicy.delay(response.status(), response.header("Retry-After"), retries, Instant.now());
            if (delay.isEmpty()) {
                return response;
            }
            response.close();
            try {
                Thread.sleep(delay.get());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted before a retry");
            }
        }
    }

    private WebClient client() throws IOException {
        RegistryRoutes routes = settings.currentRoutes();
        return new WebClient(
                routes.proxies(),
                () -> authorities.sockets(routes.authorities()),
                "add that to the host's CAs or to the setting registry.ca.files");
    }

    private void require(URI to, boolean isProxied) throws IOException {
        // Without TLS, anybody on the path could read logins and private images.
        if (!"https".equals(to.getScheme()) && !settings.isPlain(to.getRawAuthority())) {
            throw new IOException("%s does not use TLS; if that is intended, name the host in the settings"
                    .formatted(to.getRawAuthority()));
        }
        if (confinement.isPresent()) {
            confinement.get().require(to, isProxied);
        }
    }
}
