package network.mycelium.containers.images.registry;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.Authenticator;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.URI;
import java.net.URISyntaxException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLHandshakeException;
import network.mycelium.containers.images.model.DeniedException;

/// Requests by the client that every Java has: `java.net.http` would be a module more in each node's runtime.
/// Thread-safe.
final class Web {
    private static final int MAX_REDIRECTS = 5;
    private static final int MAX_ERROR = 4096;
    private static final String AUTHORIZATION = "Authorization";

    private final RegistrySettings settings;
    private final TrustedAuthorities authorities;
    private final Optional<Confinement> confinement;

    Web(RegistrySettings settings) {
        this(settings, new TrustedAuthorities(), Optional.empty());
    }

    private Web(RegistrySettings settings, TrustedAuthorities authorities, Optional<Confinement> confinement) {
        this.settings = settings;
        this.authorities = authorities;
        this.confinement = confinement;
    }

    /// A client that checks each address before it connects.
    Web within(Confinement limits) {
        return new Web(settings, authorities, Optional.of(limits));
    }

    /// Opens the request body, once for each attempt.
    @FunctionalInterface
    interface Content {
        InputStream open() throws IOException;
    }

    /// What is sent with a request.
    record Body(Content content, long length) {
        static final Body NONE = new Body(InputStream::nullInputStream, 0);
    }

    /// An answer, whose connection is to be closed.
    record Answer(HttpURLConnection connection, int status) implements AutoCloseable {
        Optional<String> header(String name) {
            return Optional.ofNullable(connection.getHeaderField(name));
        }

        /// The address that a header names, seen from where the answer came from.
        URI location() throws IOException {
            try {
                return URI.create(connection.getURL().toString())
                        .resolve(new URI(
                                header("Location").orElseThrow(() -> new IOException("it sent no Location header"))));
            } catch (URISyntaxException | IllegalArgumentException e) {
                throw new IOException("it sent an invalid Location header", e);
            }
        }

        InputStream content() throws IOException {
            return connection.getInputStream();
        }

        byte[] content(int max) throws IOException {
            try (InputStream in = content()) {
                byte[] bytes = in.readNBytes(max + 1);
                if (bytes.length > max) {
                    throw new IOException("it answers with more than %d bytes".formatted(max));
                }
                return bytes;
            }
        }

        boolean isHead() {
            return "HEAD".equals(connection.getRequestMethod());
        }

        boolean isDenied() {
            return status == 401 || status == 403;
        }

        /// What went wrong, in its own words.
        IOException failure() throws IOException {
            byte[] text = new byte[0];
            try (InputStream in = connection.getErrorStream()) {
                text = in == null ? text : in.readNBytes(MAX_ERROR);
            }
            String said = RegistryErrors.read(text);
            String hint = switch (status) {
                case 401, 403 -> "it denied access; check the image's name, and set credentials by `container login`";
                case 407 -> "the proxy requires a valid user and password in its URL";
                case 429 -> "it is rate limiting requests; wait, or set credentials by `container login`";
                default -> "it answers " + status;
            };
            String message = said.isEmpty() ? hint : hint + " (" + said + ")";
            return isDenied() ? new DeniedException(message) : new IOException(message);
        }

        @Override
        public void close() {
            connection.disconnect();
        }
    }

    /// Sends a request, and follows where it is sent on to. Who asks is told to the first host alone.
    ///
    /// @param headers with `Authorization`, if there is any
    Answer send(String method, URI to, Map<String, String> headers, Body body) throws IOException {
        URI at = to;
        for (int redirects = 0; redirects <= MAX_REDIRECTS; redirects++) {
            Answer answer = withRetries(method, at, headers, body, sameHost(to, at));
            switch (answer.status()) {
                case 301, 302, 303, 307, 308 -> {
                    at = answer.location();
                    answer.close();
                }
                default -> {
                    return answer;
                }
            }
        }
        throw new IOException("it redirects more than %d times".formatted(MAX_REDIRECTS));
    }

    private static boolean sameHost(URI one, URI other) {
        return one.getScheme().equals(other.getScheme())
                && one.getRawAuthority().equals(other.getRawAuthority());
    }

    private Answer withRetries(String method, URI to, Map<String, String> headers, Body body, boolean trusted)
            throws IOException {
        for (int retries = 0; ; retries++) {
            Answer answer;
            try {
                answer = once(method, to, headers, body, trusted);
            } catch (SSLHandshakeException e) {
                throw e.getCause() instanceof CertificateException ? untrusted(to, e) : e;
            }
            Optional<Duration> delay =
                    RetryPolicy.delay(answer.status(), answer.header("Retry-After"), retries, Instant.now());
            if (delay.isEmpty()) {
                return answer;
            }
            answer.close();
            try {
                Thread.sleep(delay.get());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted before a retry");
            }
        }
    }

    private static IOException untrusted(URI to, SSLHandshakeException failure) {
        Throwable cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        return new IOException(
                cause instanceof CertPathBuilderException
                        ? "the certificate of %s is from an unknown authority; add that to the host's CAs or to the setting registry.ca.files"
                                .formatted(to.getRawAuthority())
                        : "the certificate of %s is invalid: %s".formatted(to.getRawAuthority(), cause.getMessage()),
                failure);
    }

    private HttpURLConnection open(URI to) throws IOException {
        RegistryRoutes routes = settings.currentRoutes();
        Optional<URI> proxy = routes.proxyFor(to);
        if (confinement.isPresent()) {
            confinement.get().require(to, proxy.isPresent());
        }
        HttpURLConnection connection = proxy.isPresent()
                ? through(proxy.get(), to)
                : (HttpURLConnection) to.toURL().openConnection();
        if (connection instanceof HttpsURLConnection secure) {
            secure.setSSLSocketFactory(authorities.sockets(routes.authorities()));
        }
        return connection;
    }

    private static HttpURLConnection through(URI proxy, URI to) throws IOException {
        var address = InetSocketAddress.createUnresolved(proxy.getHost(), proxy.getPort() < 0 ? 80 : proxy.getPort());
        var connection = (HttpURLConnection) to.toURL().openConnection(new Proxy(Proxy.Type.HTTP, address));
        if (proxy.getUserInfo() != null) {
            String[] login = (proxy.getUserInfo() + (proxy.getUserInfo().contains(":") ? "" : ":")).split(":", 2);
            connection.setAuthenticator(new Authenticator() {
                private boolean sent;

                @Override
                protected PasswordAuthentication getPasswordAuthentication() {
                    // The JDK would send a wrong password twenty times, which can lock the account.
                    if (getRequestorType() != RequestorType.PROXY || sent) {
                        return null;
                    }
                    sent = true;
                    return new PasswordAuthentication(login[0], login[1].toCharArray());
                }
            });
        }
        return connection;
    }

    private Answer once(String method, URI to, Map<String, String> headers, Body body, boolean trusted)
            throws IOException {
        // Who is in between could read logins, and what is private.
        if (!"https".equals(to.getScheme())
                && !("http".equals(to.getScheme()) && settings.isPlain(to.getRawAuthority()))) {
            throw new IOException("%s does not use TLS; if that is intended, name the host in the settings"
                    .formatted(to.getRawAuthority()));
        }
        HttpURLConnection connection = open(to);
        connection.setRequestMethod(method);
        connection.setInstanceFollowRedirects(false);
        connection.setUseCaches(false);
        connection.setConnectTimeout((int) settings.patience().toMillis());
        connection.setReadTimeout((int) settings.patience().toMillis());
        headers.forEach((name, value) -> {
            if (trusted || !name.equals(AUTHORIZATION)) {
                connection.setRequestProperty(name, value);
            }
        });
        if (!"GET".equals(method) && !"HEAD".equals(method)) {
            connection.setDoOutput(true);
            connection.setFixedLengthStreamingMode(body.length());
            try (InputStream in = body.content().open();
                    OutputStream out = connection.getOutputStream()) {
                in.transferTo(out);
            }
        }
        return new Answer(connection, connection.getResponseCode());
    }
}
