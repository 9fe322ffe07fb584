package network.mycelium.containers.images.registry;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Map;
import java.util.Optional;

/// Requests by the client that every Java has: `java.net.http` would be a module more in each node's runtime.
/// Threading:
/// any.
final class Web {
    private static final int MAX_REDIRECTS = 5;
    private static final int MAX_ERROR = 4096;
    private static final String AUTHORIZATION = "Authorization";

    private final RegistrySettings settings;

    Web(RegistrySettings settings) {
        this.settings = settings;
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

        /// What went wrong, in its own words.
        IOException failure() throws IOException {
            byte[] text = new byte[0];
            try (InputStream in = connection.getErrorStream()) {
                text = in == null ? text : in.readNBytes(MAX_ERROR);
            }
            String said = RegistryErrors.read(text);
            String hint = switch (status) {
                case 401, 403 -> "it denied access; give this node a login for the registry";
                case 429 -> "it is rate limiting requests; wait, or give this node a login";
                default -> "it answers " + status;
            };
            return new IOException(said.isEmpty() ? hint : hint + " (" + said + ")");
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
            Answer answer = once(method, at, headers, body, sameHost(to, at));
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

    private Answer once(String method, URI to, Map<String, String> headers, Body body, boolean trusted)
            throws IOException {
        // Who is in between could read logins, and what is private.
        if (!"https".equals(to.getScheme())
                && !("http".equals(to.getScheme()) && settings.isPlain(to.getRawAuthority()))) {
            throw new IOException("%s does not use TLS; if that is intended, name the host in the settings"
                    .formatted(to.getRawAuthority()));
        }
        var connection = (HttpURLConnection) to.toURL().openConnection();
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
