package network.mycelium.support.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Authenticator;
import java.net.ConnectException;
import java.net.HttpRetryException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.URI;
import java.net.URL;
import java.net.UnknownHostException;
import java.nio.file.NoSuchFileException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocketFactory;

/// Sends HTTP requests. It builds on `HttpURLConnection`, because `java.net.http` would be one more module in each
/// node's runtime, and its first request takes 36 MB of memory instead of 4. Thread-safe; an interrupt ends the request
/// of a virtual thread.
///
/// @param advice what an error recommends for a certificate from an unknown authority
public record WebClient(Proxies proxies, Tls tls, String advice) {
    private static final Set<Integer> REDIRECTS = Set.of(301, 302, 303, 307, 308);
    private static final String PROXY_LOGIN = "the proxy requires a valid user and password in its URL";

    /// Decides which certificates are trusted. It is asked for each request over TLS, and for no other.
    @FunctionalInterface
    public interface Tls {
        SSLSocketFactory sockets() throws IOException;
    }

    /// With the proxies and the certificate authorities of this host. Keep it: it reads the authorities once.
    public static WebClient ofHost() {
        return of(System.getenv());
    }

    /// As [#ofHost], with other environment variables.
    public static WebClient of(Map<String, String> environment) {
        var authorities = new TrustedAuthorities();
        return new WebClient(
                Proxies.of(environment),
                () -> authorities.sockets(TrustedAuthorities.ofHost(environment)),
                "add that to the host's CAs or to SSL_CERT_DIR");
    }

    /// Returns the response of any status, unless it is a redirect that the request follows.
    ///
    /// @throws SSLHandshakeException if the server's certificate is not trusted
    /// @throws IOException if there is no response, or a proxy or a policy refuses the request
    public WebResponse send(WebRequest request) throws IOException {
        URI at = request.to;
        for (int followed = 0; ; followed++) {
            WebResponse response = exchange(request, at);
            if (request.redirects == 0 || !REDIRECTS.contains(response.status())) {
                return response;
            }
            try (response) {
                if (followed == request.redirects) {
                    throw new IOException("it redirects more than %d times".formatted(followed));
                }
                URI next = response.location();
                if (!isHttps(next) && !(isHttp(next) && (isHttp(at) || request.mayDowngrade))) {
                    throw new IOException("it redirects to %s, which is not followed".formatted(next));
                }
                at = next;
            }
        }
    }

    /// Returns the content of a response with the status 200.
    ///
    /// @throws NoSuchFileException for the status 404
    public InputStream open(WebRequest request) throws IOException {
        WebResponse response = send(request);
        if (response.status() == HttpURLConnection.HTTP_OK) {
            return response.content();
        }
        response.close();
        String problem = request.to + " answered " + response.status();
        throw response.status() == HttpURLConnection.HTTP_NOT_FOUND
                ? new NoSuchFileException(problem)
                : new IOException(problem);
    }

    private WebResponse exchange(WebRequest request, URI to) throws IOException {
        if ((!isHttp(to) && !isHttps(to)) || to.getRawAuthority() == null || to.getPort() > 0xffff) {
            throw new IOException("invalid address: expected http[s]://HOST[:PORT]/PATH");
        }
        Optional<URI> proxy = proxies.select(to);
        request.guard.check(to, proxy.isPresent());
        HttpURLConnection connection = proxy.isPresent() ? through(proxy.get(), to) : direct(to.toURL());
        if (!request.keepsAlive && proxy.map(URI::getUserInfo).isEmpty()) {
            // The JDK pools a connection unless the server confirms the close, and the next request would race with
            // that close. It shares none between two authenticators, and a proxy's login has its own.
            connection.setAuthenticator(new Authenticator() {});
        }
        if (connection instanceof HttpsURLConnection secure) {
            secure.setSSLSocketFactory(tls.sockets());
        }
        configure(connection, request, to);
        try {
            connect(connection, to, proxy);
            int status = transmit(connection, request.body);
            if (status == HttpURLConnection.HTTP_PROXY_AUTH) {
                throw new IOException(PROXY_LOGIN);
            }
            return new WebResponse(connection, to, status);
        } catch (IOException | RuntimeException e) {
            connection.disconnect();
            throw e;
        }
    }

    /// Where the environment says nothing about an address, Java's own `https.proxyHost` still applies.
    private HttpURLConnection direct(URL to) throws IOException {
        return (HttpURLConnection) (proxies.isExempt(to) ? to.openConnection(Proxy.NO_PROXY) : to.openConnection());
    }

    private static HttpURLConnection through(URI proxy, URI to) throws IOException {
        var address = InetSocketAddress.createUnresolved(proxy.getHost(), proxy.getPort() < 0 ? 80 : proxy.getPort());
        var connection = (HttpURLConnection) to.toURL().openConnection(new Proxy(Proxy.Type.HTTP, address));
        if (proxy.getUserInfo() != null) {
            String login = proxy.getUserInfo() + (proxy.getUserInfo().contains(":") ? "" : ":");
            if (isHttp(to)) {
                // Unasked, since a request with a body cannot be repeated after a challenge.
                connection.setRequestProperty(
                        "Proxy-Authorization", "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8)));
            }
            connection.setAuthenticator(new Authenticator() {
                private boolean sent = isHttp(to);

                @Override
                protected PasswordAuthentication getPasswordAuthentication() {
                    // The JDK would send a wrong password twenty times, which can lock the account.
                    if (getRequestorType() != RequestorType.PROXY || sent) {
                        return null;
                    }
                    sent = true;
                    String[] parts = login.split(":", 2);
                    return new PasswordAuthentication(parts[0], parts[1].toCharArray());
                }
            });
        }
        return connection;
    }

    private static void configure(HttpURLConnection connection, WebRequest request, URI to) throws IOException {
        connection.setRequestMethod(request.method);
        connection.setInstanceFollowRedirects(false);
        connection.setUseCaches(false);
        int millis = Math.clamp(request.timeout.toMillis(), 0, Integer.MAX_VALUE);
        connection.setConnectTimeout(millis);
        connection.setReadTimeout(millis);
        boolean isSameOrigin = request.to.getScheme().equalsIgnoreCase(to.getScheme())
                && request.to.getRawAuthority().equalsIgnoreCase(to.getRawAuthority());
        request.headers.forEach((name, value) -> {
            if (isSameOrigin || !("Authorization".equalsIgnoreCase(name) || "Cookie".equalsIgnoreCase(name))) {
                connection.setRequestProperty(name, value);
            }
        });
        if (!"GET".equals(request.method) && !"HEAD".equals(request.method)) {
            connection.setDoOutput(true);
            // Without streaming, the JDK repeats a request whose response is lost.
            connection.setFixedLengthStreamingMode(request.body.length());
        }
    }

    /// A step of its own, or the JDK would present a proxy's refusal of a tunnel as the response of the server.
    private void connect(HttpURLConnection connection, URI to, Optional<URI> proxy) throws IOException {
        try {
            connection.connect();
        } catch (SSLHandshakeException e) {
            throw e.getCause() instanceof CertificateException ? untrusted(to, e) : e;
        } catch (ConnectException | NoRouteToHostException | UnknownHostException e) {
            throw proxy.isEmpty()
                    ? e
                    : new IOException(
                            "the proxy %s cannot be reached: %s"
                                    .formatted(proxy.get().getHost(), e),
                            e);
        } catch (IOException e) {
            throw String.valueOf(e.getMessage()).matches(".*\"HTTP/1\\.[01] 407.*")
                    ? new IOException(PROXY_LOGIN, e)
                    : e;
        }
    }

    /// @return the status
    private static int transmit(HttpURLConnection connection, WebRequest.Body body) throws IOException {
        if (connection.getDoOutput()) {
            try (InputStream in = body.content().open();
                    OutputStream out = connection.getOutputStream()) {
                in.transferTo(out);
            }
        }
        try {
            return connection.getResponseCode();
        } catch (HttpRetryException e) {
            // How the JDK reports 401 and 407 for a request with a body.
            return e.responseCode();
        }
    }

    private SSLHandshakeException untrusted(URI to, SSLHandshakeException failure) {
        Throwable cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        String problem = cause instanceof CertPathBuilderException
                ? "is from an unknown authority; " + advice
                : "is invalid: " + cause.getMessage();
        String server = to.getRawAuthority().replaceFirst(".*@", "");
        return new SSLHandshakeException("the certificate of %s %s".formatted(server, problem), failure);
    }

    private static boolean isHttp(URI address) {
        return "http".equalsIgnoreCase(address.getScheme());
    }

    private static boolean isHttps(URI address) {
        return "https".equalsIgnoreCase(address.getScheme());
    }
}
